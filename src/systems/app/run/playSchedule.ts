/** Plays one schedule from the initial data, and checks its invariants. `playPhase` has the main loop. */
import { countFaults } from '../../../core/app/check/faultWords.ts'
import { ASSERTION, NEVER_STUCK, SETUP } from '../../../core/app/check/readCheck.ts'
import type { Race, Reading } from '../../../core/base/app/race.ts'
import { data, grouped, sentence } from '../../../core/base/text/localizableText.ts'
import type { Actor } from './actor.ts'
import { Actors } from './actors.ts'
import { CallTable, describeServerClock } from './callTable.ts'
import type { Chooser } from './choice.ts'
import { Clock } from './clock.ts'
import { InvariantEvaluator } from './invariantEvaluator.ts'
import type { RunParts } from './moves.ts'
import { Processes } from './processes.ts'
import { Quiescence } from './quiescence.ts'
import { type CheckContext, RunState } from './runState.ts'
import { Scheduler } from './scheduler.ts'
import { DAY_MS, makeWait } from './timeMoves.ts'
import { watchLines } from './watchLines.ts'

export interface Outcome {
  /** The trace, with the violation if there is one. */
  readonly race: Race
  readonly results: ReadonlyMap<string, unknown>
  /** How many invariants in `atEnd` have been checked so far. After one that writes, the rest need another run. */
  readonly checkedAtEnd: number
}

export interface PlayOptions {
  /** Whether events get their source lines. That is slow, so only the replay of a failure asks for it. */
  readonly withLines?: boolean
  /** How many invariants in `atEnd` to skip, because an earlier run of this schedule has checked them. */
  readonly checkedAtEnd?: number
  readonly probe?: TimerProbe
}

/** Makes the timers of one origin fire after every move. The run sets `hasEffect` if the application reacts. */
interface TimerProbe {
  readonly origin: string
  hasEffect: boolean
}

/** A run with this many moves is assumed never to end, and the check is inconclusive. */
const MAX_STEPS = 2000
/** Matches milliseconds since the epoch, or an ISO date. */
const TIMESTAMP = /\d{13}|\d{4}-\d\d-\d\d/

/**
 * Resets the servers and plays the schedule that `chooser` picks. A problem doesn't make it throw, so test
 * `context.activity.problem` before trusting the outcome.
 */
export async function playSchedule(
  context: CheckContext,
  chooser: Chooser,
  options: PlayOptions = {},
): Promise<Outcome> {
  await resetServers(context)
  context.hasWarmedCache = false
  const player = new SchedulePlayer(new RunState(context, chooser), options.checkedAtEnd ?? 0, options.probe)
  const stopWatching = options.withLines ? watchLines(player.parts.run) : null
  try {
    return await player.play()
  } finally {
    stopWatching?.()
    await player.end()
  }
}

/** Loads and closes one copy before the initial data is saved, because many applications create tables on startup. */
export async function loadOnce(context: CheckContext): Promise<void> {
  if (context.subject.isKept) return
  const player = new SchedulePlayer(new RunState(context, { isNew: false, choose: () => 0 }), 0)
  await player.parts.actors.prepare('request', context.subject.check.requests.slice(0, 1))
  await player.end()
}

/** Restores the initial data of every server that may have lost it. */
export async function resetServers({ dirtyServers, subject }: CheckContext): Promise<void> {
  // A server with a TTL is reset even if nobody has used it, because the TTL also runs out in real time.
  const stale = subject.servers.filter(
    (server) => dirtyServers.has(server) || server.listDeadlines?.().length,
  )
  dirtyServers.clear()
  await Promise.all(stale.map((server) => server.reset()))
}

class SchedulePlayer {
  readonly parts: RunParts
  private readonly processes: Processes
  private readonly scheduler: Scheduler
  private readonly evaluator: InvariantEvaluator

  constructor(
    run: RunState,
    private checkedAtEnd: number,
    private readonly probe?: TimerProbe,
  ) {
    const clock = new Clock(run)
    const calls = new CallTable(run, clock)
    this.processes = new Processes(run, clock)
    const actors = new Actors(run, calls, this.processes, clock)
    this.parts = { run, calls, actors, clock, quiescence: new Quiescence(run, calls, actors, clock) }
    this.scheduler = new Scheduler(this.parts)
    this.evaluator = new InvariantEvaluator(this.parts, this.processes)
  }

  async play(): Promise<Outcome> {
    const { run, actors } = this.parts
    const { check } = run
    await actors.prepare('setup', check.hasSetup ? [SETUP] : [])
    await actors.prepare('worker', check.hasSetup ? check.workers : [])
    let race = check.hasSetup ? await this.playPhase() : null
    race ??= await this.playPhase('race', check.requests, check.hasSetup ? [] : check.workers)
    const { requests, workers } = check.afterwards
    if (requests.length + workers.length > 0) race ??= await this.playPhase('afterwards', requests, workers)
    race ??= await this.checkFinalState()
    for (const { name, hasReturnedEarly, process } of actors.all)
      if (hasReturnedEarly && process.state !== 'dead') run.context.returnedEarly.add(name)
    return { race, results: new Map(actors.results), checkedAtEnd: this.checkedAtEnd }
  }

  /** Frees every lock and connection. A kept application first finishes its requests, as the next run reuses it. */
  async end(): Promise<void> {
    const { run, actors, quiescence } = this.parts
    while (run.subject.isKept && !run.isStopped && run.step < 2 * MAX_STEPS) {
      const move = await this.scheduler.chooseMove({ useDefault: true })
      if (move === null) break
      await this.scheduler.take(move)
    }
    await quiescence.cancelAll()
    await this.processes.closeAll((process) => actors.all.find((actor) => actor.process === process)!)
  }

  /**
   * Adds the phase's actors, and takes moves until none is left. Returns the trace if a violation or a problem ends the
   * run, and null if the run can go on. Without arguments, it continues the current phase.
   */
  private async playPhase(
    phase = this.parts.run.phase,
    requests: readonly string[] = [],
    workers: readonly string[] = [],
  ): Promise<Race | null> {
    const { run, actors, clock, quiescence } = this.parts
    if (phase !== run.phase) {
      run.phase = phase
      this.scheduler.beginPhase(clock.now)
      if (phase === 'afterwards') run.record(null, null, { kind: 'afterwards' })
    }
    await actors.prepare('request', requests)
    await actors.prepare('worker', workers)
    await quiescence.reach()
    while (!run.isStopped) {
      if (phase === 'setup' && actors.all.every(({ kind, status }) => kind !== 'setup' || status === 'done'))
        return null
      const violated = phase === 'setup' ? null : await this.checkAlways()
      if (violated !== null || run.isStopped) return violated ?? this.conclude(null)
      if (run.step >= MAX_STEPS) {
        const reason = sentence`a run was still going after ${grouped(MAX_STEPS)} steps`
        run.stop('inconclusive', reason, null)
        break
      }
      const move = await this.scheduler.chooseMove()
      if (move === null) return this.checkStuck()
      await this.scheduler.take(move)
      if (this.probe?.hasEffect === false) this.probe.hasEffect = await this.fireEarly(this.probe.origin)
    }
    return this.conclude(null)
  }

  /** Fires the timers of an origin without advancing the clock. Returns whether a call, a sleep or a request follows. */
  private async fireEarly(origin: string): Promise<boolean> {
    const { actors, calls, clock, quiescence } = this.parts
    const listWork = (): unknown[] => [
      ...calls.pending,
      ...actors.all.map(({ status }) => status),
      ...clock.timers.filter(({ timer }) => timer.isSleep),
    ]
    const before = listWork()
    for (const active of clock.timers.filter(({ timer }) => timer.request.origin === origin)) {
      if (clock.timers.includes(active)) clock.fire(active)
      await quiescence.reach()
    }
    const after = listWork()
    return after.length !== before.length || after.some((item, i) => item !== before[i])
  }

  /** Checks the invariants in `always`, unless nothing has changed or an earlier run has checked this state. */
  private async checkAlways(): Promise<Race | null> {
    const { run } = this.parts
    if (run.hasFailedAssertion) return this.conclude(ASSERTION)
    if (!run.hasChanged || !run.chooser.isNew) return null
    run.hasChanged = false
    for (const name of run.check.always) {
      const { holds, readings, hasWritten } = await this.evaluator.evaluate(name)
      if (hasWritten) {
        const text = sentence`${data(name)} changes data, which only an invariant in "atEnd" may do on real servers`
        run.stop('unsupported', text, null)
      }
      if (!holds || run.isStopped) return this.conclude(name, readings)
    }
    return null
  }

  /**
   * Call this when no move is left. An unfinished request or a blocked statement violates `NEVER_STUCK`, but only if
   * shared memory, a pool, polling or a lock explains a wait. Otherwise the check is inconclusive.
   */
  private async checkStuck(): Promise<Race | null> {
    const { run, actors, calls, quiescence } = this.parts
    const findCall = (actor: Actor) =>
      calls.pending.find((one) => one.actor === actor && one.state === 'sent')
    const stuck = actors.all.filter(
      (actor) => actor.isAwaited || (actor.status === 'running' && findCall(actor)),
    )
    if (stuck.length === 0) return null
    await quiescence.confirmStuck()
    this.requireMovableClock(stuck)
    const isExplained = (actor: Actor): boolean =>
      actor.process.isShared ||
      actor.borrowing > 0 ||
      actor.history.isPolling ||
      findCall(actor) !== undefined
    if (!stuck.some(isExplained)) {
      const reason = sentence`${data(stuck[0]!.name)} waits for something that isn't scheduled, such as a child process or a promise that nothing resolves`
      run.stop('inconclusive', reason, null)
    }
    for (const actor of stuck) run.record(actor, findCall(actor)?.place ?? null, { kind: 'stuck' })
    return this.conclude(NEVER_STUCK)
  }

  /**
   * Checks the invariants in `atEnd`. A worker might still repair a violation once a lease has expired. So if a worker
   * has recently looked at a time or a TTL, a day passes and the workers run again before the violation counts.
   */
  private async checkFinalState(): Promise<Race> {
    const { run, actors, clock } = this.parts
    const first = this.checkedAtEnd
    const race = await this.checkAtEnd()
    const workers = actors.all.filter(({ kind, process }) => kind === 'worker' && process.state === 'running')
    if (race.violation === null) return race
    this.requireMovableClock(workers)
    const keys = clock.deadlines.map(({ key }) => key)
    const usesTime = ({ call, text }: Actor['recentCalls'][number]): boolean =>
      TIMESTAMP.test(text) || call.described.targets.some((target) => keys.includes(target))
    if (run.isStopped || !workers.some(({ recentCalls }) => recentCalls.some(usesTime))) return race

    await this.scheduler.take(makeWait(this.parts, DAY_MS))
    this.scheduler.noteProgress()
    const fingerprint = await run.fingerprint()
    const ended = await this.playPhase()
    if (ended !== null || fingerprint === (await run.fingerprint())) return ended ?? race
    this.checkedAtEnd = first
    return this.checkAtEnd()
  }

  private async checkAtEnd(): Promise<Race> {
    const { run } = this.parts
    for (const name of run.check.atEnd.slice(this.checkedAtEnd)) {
      const { holds, readings, hasWritten } = await this.evaluator.evaluate(name)
      this.checkedAtEnd++
      if (!holds || run.isStopped) return this.conclude(name, readings)
      if (hasWritten) break
    }
    return this.conclude(null)
  }

  /** Stops the check if an actor may be waiting for SQL's `now()` to advance, which virtual time can't bring about. */
  private requireMovableClock(actors: readonly Actor[]): void {
    const waiting = actors
      .flatMap(({ recentCalls }) => recentCalls)
      .find(({ call }) => call.serverClock === 'compares')
    if (waiting !== undefined)
      this.parts.run.stop('unsupported', describeServerClock(waiting.call.described.verb), waiting.place)
  }

  /** Returns the finished trace. `invariant` names the violated one, and is ignored if the check has been stopped. */
  private conclude(invariant: string | null, readings: readonly Reading[] = []): Race {
    const { run, clock } = this.parts
    run.context.isTimed ||= clock.deadlines.length > 0
    return {
      file: run.subject.file,
      events: [...run.events],
      needs: countFaults(run.faults),
      violation: invariant === null || run.isStopped ? null : { invariant, readings },
    }
  }
}
