/** Plays one schedule from the initial data, and judges it. */
import { countFaults } from '../../../core/app/check/faultWords.ts'
import { NEVER_STUCK, SETUP } from '../../../core/app/check/readCheck.ts'
import type { Race, Reading } from '../../../core/base/app/race.ts'
import { data, grouped, sentence } from '../../../core/base/localizableText.ts'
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
  readonly race: Race
  readonly results: ReadonlyMap<string, unknown>
  /** The number of invariants in `atEnd` that have been judged. After one that writes, the rest need another run. */
  readonly checkedAtEnd: number
}

export interface PlayOptions {
  readonly withLines?: boolean
  /** The number of invariants in `atEnd` to leave out. */
  readonly checkedAtEnd?: number
}

const MAX_STEPS = 2000
const TIMESTAMP = /\d{13}|\d{4}-\d\d-\d\d/

/** If the run meets a problem, that is left in the activity. */
export async function playSchedule(
  context: CheckContext,
  chooser: Chooser,
  options: PlayOptions = {},
): Promise<Outcome> {
  await resetServers(context)
  context.hasWarmedCache = false
  const player = new SchedulePlayer(new RunState(context, chooser), options.checkedAtEnd ?? 0)
  const stopWatching = options.withLines ? watchLines(player.parts.run) : null
  try {
    return await player.play()
  } finally {
    stopWatching?.()
    await player.end()
  }
}

/** Many applications create their tables when they start, and those belong to the initial data. */
export async function loadOnce(context: CheckContext): Promise<void> {
  if (context.subject.isKept) return
  const player = new SchedulePlayer(new RunState(context, { isNew: false, choose: () => 0 }), 0)
  await player.parts.actors.prepare('request', context.subject.check.requests.slice(0, 1))
  await player.end()
}

export async function resetServers({ dirtyServers, subject }: CheckContext): Promise<void> {
  // A key's TTL runs out in real time.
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
    return { race, results: new Map(actors.results), checkedAtEnd: this.checkedAtEnd }
  }

  /** Frees every lock and connection. An application that is kept must first get to the end of its requests. */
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

  /** Returns the run's record if it ends within the phase. */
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
    }
    return this.conclude(null)
  }

  private async checkAlways(): Promise<Race | null> {
    const { run } = this.parts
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

  /** A worker may be waiting for a lease to end. So a violation counts only if a day later, the workers still do nothing. */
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

  private requireMovableClock(actors: readonly Actor[]): void {
    const waiting = actors
      .flatMap(({ recentCalls }) => recentCalls)
      .find(({ call }) => call.serverClock === 'compares')
    if (waiting !== undefined)
      this.parts.run.stop('unsupported', describeServerClock(waiting.call.described.verb), waiting.place)
  }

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
