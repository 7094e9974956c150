/**
 * Finds every outcome of a generated program by brute force, and shares no code with the checker. A call's arrival and its
 * reply are always separate steps, time passes in equal ticks, and a process is its whole history.
 */
import { LONGEST_DEADLINE_MS, type Program, TICK_MS } from './generateProgram.ts'
import { type Event, NativeProcesses, type Wait } from './nativeProcess.ts'
import { EMPTY_STORE, execute, type Store } from './store.ts'

/**
 * What can take time without a pause: only a sleep, a call as well, or even a timer that is due. With `calls` there is no
 * common clock, so each process keeps its own pace.
 */
export type Delays = 'sleeps' | 'calls' | 'anything'

interface Process {
  readonly name: string
  readonly history: number
  readonly actors: readonly string[]
  readonly unsent: readonly Wait[]
  readonly replies: readonly { readonly id: number; readonly value: unknown }[]
  /** In the order in which they fire, if none is late. */
  readonly timers: readonly Timer[]
}

interface Timer {
  readonly id: number
  readonly leftMs: number
  /** Whether another timer's callback has started it, so that it inherits that one's lateness. */
  readonly isChained: boolean
  /** The older and longer timers that are due in the same tick, and that may fire after it. */
  readonly ties: readonly number[]
  readonly ms: number
}

interface World {
  readonly store: Store
  readonly processes: readonly Process[]
  /** The calls whose senders have timed out or crashed. */
  readonly late: readonly Wait[]
  readonly requests: { readonly [name: string]: Request }
  readonly faults: Program['faults']
  /** The clock stands at 0 until the code has read it, and stops mattering a while after each reading. */
  readonly now: number
  readonly clockMattersMs: number
  /** Whether the worker's latest round has seen only the store as it is now. */
  readonly isWorkerCurrent: boolean
  readonly failedPolls: number
}

interface Request {
  readonly result: 'waiting' | 'running' | 'error' | number
  readonly retries: number
}

/** A loop that polls with `hasReached` remembers nothing, so further rounds would add no outcome. */
const MAX_FAILED_POLLS = 2

/** Returns null if the program has more than `maxWorlds` states. */
export async function listOutcomes(
  program: Program,
  delays: Delays,
  maxWorlds: number,
): Promise<Set<string> | null> {
  const rules = new Rules(program, delays)
  const request: Request = { result: 'waiting', retries: 0 }
  const unvisited: World[] = [
    {
      store: EMPTY_STORE,
      processes: [],
      late: [],
      requests: { ann: request, bob: request },
      faults: program.faults,
      now: 0,
      clockMattersMs: 0,
      isWorkerCurrent: !program.hasWorker,
      failedPolls: 0,
    },
  ]
  const seen = new Set<string>()
  const outcomes = new Set<string>()
  for (let world = unvisited.pop(); world !== undefined; world = unvisited.pop()) {
    const results = Object.values(world.requests).map(({ result }) =>
      result === 'waiting' ? 'running' : result,
    )
    const summary = `${results.join(' ')} ${world.store.counter}`
    if (program.isWatched) outcomes.add(`meanwhile ${summary}`)
    if (rules.hasEnded(world)) outcomes.add(results.includes('running') ? 'stuck' : `finally ${summary}`)
    for (const next of await rules.listSuccessors(world)) {
      const key = JSON.stringify(next)
      if (!seen.has(key)) unvisited.push(next)
      seen.add(key)
    }
    if (seen.size > maxWorlds) return null
  }
  return outcomes
}

class Rules {
  private readonly natives: NativeProcesses

  constructor(
    private readonly program: Program,
    private readonly delays: Delays,
  ) {
    this.natives = new NativeProcesses(program.code)
  }

  hasEnded(world: World): boolean {
    const isIdle = ({ unsent, replies, timers }: Process) =>
      replies.length + timers.length === 0 && unsent.every((call) => isFailingPoll(world, call))
    // A worker may find something to do once the lock has expired.
    const isWorkerDone = world.isWorkerCurrent && !(this.program.hasWorker && world.store.lockMs > 0)
    return isWorkerDone && listWaiting(world).length === 0 && world.processes.every(isIdle)
  }

  async listSuccessors(world: World): Promise<World[]> {
    const successors = this.passTime(world)
    for (const actor of listWaiting(world)) {
      const { retries } = world.requests[actor]!
      const started = {
        ...world,
        requests: { ...world.requests, [actor]: { result: 'running' as const, retries } },
      }
      successors.push(await this.start(started, this.program.isShared ? 'server' : actor + retries, actor))
    }
    if (this.program.hasWorker && !world.processes.some(({ name }) => name === 'worker'))
      successors.push(await this.start({ ...world, isWorkerCurrent: true }, 'worker', 'worker'))
    for (const call of world.late)
      successors.push(this.arrive({ ...world, late: without(world.late, call) }, call)[0])
    for (const process of world.processes) {
      successors.push(...(await this.listSteps(world, process)))
      if (world.faults.timeouts > 0) successors.push(...(await this.listTimeouts(world, process)))
      if (world.faults.crashes > 0) successors.push(this.crash(world, process))
    }
    return successors
  }

  private async listSteps(world: World, process: Process): Promise<World[]> {
    const { unsent, replies, timers } = process
    const steps: World[] = []
    for (const call of unsent) {
      const failedPolls = world.failedPolls + Number(isFailingPoll(world, call))
      if (failedPolls > MAX_FAILED_POLLS) continue
      const [after, value] = this.arrive({ ...world, failedPolls }, call)
      const answered = [...replies, { id: call.id, value }].sort((a, b) => a.id - b.id)
      steps.push(replace(after, { ...process, unsent: without(unsent, call), replies: answered }))
    }
    for (const reply of replies)
      steps.push(
        await this.handle(
          world,
          { ...process, replies: without(replies, reply) },
          { kind: 'resolve', ...reply },
        ),
      )
    for (const [place, timer] of timers.entries())
      if (timer.leftMs === 0 && timers.slice(0, place).every(({ id }) => timer.ties.includes(id)))
        steps.push(
          await this.handle(
            world,
            { ...process, timers: without(timers, timer) },
            { kind: 'resolve', id: timer.id, value: null },
            true,
          ),
        )
    return steps
  }

  private async listTimeouts(before: World, process: Process): Promise<World[]> {
    const world = spend(before, 'timeouts', process)
    const { unsent, replies } = process
    const timeouts: World[] = []
    for (const call of unsent)
      timeouts.push(
        await this.handle(
          abandon(world, [call]),
          { ...process, unsent: without(unsent, call) },
          { kind: 'reject', id: call.id },
        ),
      )
    for (const reply of replies)
      timeouts.push(
        await this.handle(
          world,
          { ...process, replies: without(replies, reply) },
          { kind: 'reject', id: reply.id },
        ),
      )
    return timeouts
  }

  private crash(before: World, process: Process): World {
    const world = abandon(spend(before, 'crashes', process), process.unsent)
    const survivors = { ...world, processes: without(world.processes, process) }
    return process.actors.reduce((after, actor) => this.finish(after, actor, 'error'), survivors)
  }

  private passTime(world: World): World[] {
    const isDue = ({ timers }: Process) => timers[0]?.leftMs === 0
    if (this.delays === 'calls')
      return world.processes.flatMap((process) => (isDue(process) ? [] : replace(world, ageTimers(process))))

    const isBusy = (process: Process) => isDue(process) || process.unsent.length + process.replies.length > 0
    const mustStart = this.program.family === 'fastCalls' && listWaiting(world).length > 0
    const isQuiet = world.isWorkerCurrent && !mustStart && !world.processes.some(isBusy)
    const later: World[] = []
    for (let next = this.tick(world); next !== null; next = this.tick(next)) later.push(next)
    if (isQuiet || this.delays === 'anything') return later.slice(0, 1)
    return world.faults.pauses > 0 ? later.map((one) => spend(one, 'pauses')) : []
  }

  /** Returns null if nothing depends on the time. */
  private tick(world: World): World | null {
    const { store, processes, now, clockMattersMs } = world
    const isSleeping = processes.some(({ timers }) => timers.some(({ leftMs }) => leftMs > 0))
    if (!isSleeping && store.lockMs + clockMattersMs === 0) return null
    return {
      ...this.replaceStore(world, { ...store, lockMs: shorten(store.lockMs) }),
      processes: processes.map(ageTimers),
      now: clockMattersMs > 0 ? now + TICK_MS : now,
      clockMattersMs: shorten(clockMattersMs),
    }
  }

  private replaceStore(world: World, store: Store): World {
    const isSame = store.counter === world.store.counter && store.lockMs > 0 === world.store.lockMs > 0
    return { ...world, store, isWorkerCurrent: world.isWorkerCurrent && (isSame || !this.program.hasWorker) }
  }

  private arrive(world: World, { method, args }: Wait): [World, reply: unknown] {
    const [store, reply] = execute(world.store, method, args)
    return [this.replaceStore(world, store), reply]
  }

  private start(world: World, name: string, actor: string): Promise<World> {
    const fresh: Process = { name, history: 0, actors: [], unsent: [], replies: [], timers: [] }
    const process = world.processes.find((one) => one.name === name) ?? fresh
    return this.handle(world, { ...process, actors: [...process.actors, actor] }, { kind: 'start', actor })
  }

  private async handle(world: World, process: Process, event: Event, isChained = false): Promise<World> {
    const { id, waits, results, hasReadClock } = await this.natives.extend(process.history, event, world.now)
    const [sleeps, calls] = [true, false].map((isSleep) =>
      waits.filter(({ method }) => (method === 'sleep') === isSleep),
    )
    const timers = sleeps!.map(({ id, args }) => {
      const ms = Number(args[0])
      const ties = process.timers.filter(
        (old) => old.leftMs === ms && old.ms > ms && (isChained || old.isChained),
      )
      return { id, ms, leftMs: ms, isChained, ties: ties.map((old) => old.id) }
    })
    const after = replace(hasReadClock ? { ...world, clockMattersMs: LONGEST_DEADLINE_MS } : world, {
      ...process,
      history: id,
      actors: process.actors.filter((actor) => !results.some(([finished]) => finished === actor)),
      unsent: [...process.unsent, ...calls!],
      timers: [...process.timers, ...timers].sort((a, b) => a.leftMs - b.leftMs),
    })
    return results.reduce((next, [actor, result]) => this.finish(next, actor, result), after)
  }

  private finish(world: World, actor: string, result: number | 'error'): World {
    if (actor === 'worker') return world
    const { retries } = world.requests[actor]!
    const isRetried = result === 'error' && retries < this.program.clientRetries
    const request: Request = isRetried ? { result: 'waiting', retries: retries + 1 } : { result, retries }
    return { ...world, requests: { ...world.requests, [actor]: request } }
  }
}

function ageTimers(process: Process): Process {
  return { ...process, timers: process.timers.map((timer) => ({ ...timer, leftMs: shorten(timer.leftMs) })) }
}

function shorten(ms: number): number {
  return Math.max(0, ms - TICK_MS)
}

function listWaiting({ requests }: World): string[] {
  return Object.keys(requests).filter((name) => requests[name]!.result === 'waiting')
}

function isFailingPoll({ store }: World, { method, args }: Wait): boolean {
  return method === 'hasReached' && store.counter < Number(args[0])
}

/** A process exits when it has nothing to do, unless it serves all requests. */
function replace(world: World, process: Process): World {
  const { name, unsent, replies, timers } = process
  const others = world.processes.filter((other) => other.name !== name)
  const hasExited = name !== 'server' && unsent.length + replies.length + timers.length === 0
  return {
    ...world,
    processes: hasExited ? others : [...others, process].sort((a, b) => (a.name < b.name ? -1 : 1)),
  }
}

function spend(world: World, fault: keyof Program['faults'], victim?: Process): World {
  return {
    ...world,
    faults: { ...world.faults, [fault]: world.faults[fault] - 1 },
    isWorkerCurrent: world.isWorkerCurrent && victim?.name !== 'worker',
  }
}

/** A late read changes nothing, and nobody sees its reply. */
function abandon(world: World, calls: readonly Wait[]): World {
  const writes = calls.filter(({ method }) => !/^(?:get|has|exists)/.test(method))
  return { ...world, late: [...world.late, ...writes.map((call) => ({ ...call, id: 0 }))] }
}

function without<Item>(items: readonly Item[], item: Item): Item[] {
  return items.filter((other) => other !== item)
}
