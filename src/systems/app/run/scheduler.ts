/**
 * Lists the moves that a run can make next, lets the chooser pick one, and takes it.
 *
 * The first move is the default, which lets the last actor continue if it can. The search bounds the number of
 * preemptions, so the scheduler also decides which of the other moves count as one.
 */
import type { Actor } from './actor.ts'
import type { Option } from './choice.ts'
import {
  listArrivals,
  listCallMoves,
  listDuplicates,
  listFaults,
  listVictims,
  type Move,
  type RunParts,
} from './moves.ts'
import { listDueSleeps, listPauses, listTimeMoves, type TimeLimits } from './timeMoves.ts'

const END: Move = { kind: 'end', actor: null, detail: '', take() {} }

/** When a worker's latest round began, and the data at that time. */
interface Round {
  readonly fingerprint: string
  readonly step: number
}

export class Scheduler {
  /** The virtual time at which the phase began, from which `startWithinMs` counts. */
  private beganAt = 0
  /** The previous move, or null at the beginning of a phase. */
  private last: Move | null = null
  /** Maintained by `trackProgress`, for `TimeLimits.fruitlessWaits`. */
  private fruitlessWaits = 0
  /** The step of the latest `noteProgress`. A worker that hasn't begun a round since then may have work to do. */
  private lastProgress = 0
  private readonly rounds = new Map<Actor, Round>()
  /** The servers' data before the current move. Only workers need it, so it stays empty without them. */
  private fingerprint = ''

  constructor(private readonly parts: RunParts) {}

  beginPhase(now: number): void {
    this.beganAt = now
    this.last = null
    this.noteProgress()
  }

  /**
   * Returns the next move, or null if the phase is over. A deadlock must be broken before anything else can happen.
   * With `useDefault`, and during the setup, the chooser isn't asked.
   */
  async chooseMove({ useDefault = false } = {}): Promise<Move | null> {
    const { run, actors } = this.parts
    if (actors.all.some(({ kind }) => kind === 'worker')) this.noteData(await run.fingerprint())
    const victims = listVictims(this.parts)
    const moves = victims.length > 0 ? victims : this.listMoves()
    const first = moves[0]!
    // Branching between one poll and the next would only multiply equivalent schedules.
    const isRepetition = isPoll(first) && this.last !== null && isPoll(this.last)
    run.context.hasPolled ||= isRepetition && first.kind !== 'wait'
    const index =
      useDefault || run.phase === 'setup' ? 0 : run.chooser.choose(moves.map(toOption), isRepetition)
    const move = moves[index]!
    return move.kind === 'end' ? null : move
  }

  /** Takes a move, and returns once the run is quiescent again or has been stopped. */
  async take(move: Move): Promise<void> {
    const { run, actors, clock, quiescence } = this.parts
    run.step++
    clock.isRead = false
    for (const { process } of actors.all) process.isResumed = false
    quiescence.suspendWaiters()
    await move.take()
    await quiescence.reach()
    this.last = move
    if (move.kind === 'start' && clock.isRead) run.context.earlyClockReaders.add(move.actor!.name)
    this.trackProgress(move)
  }

  /** Notes that a poll might now get another answer, so every worker and polling loop gets another round. */
  noteProgress(): void {
    this.lastProgress = this.parts.run.step
    for (const actor of this.parts.actors.all) actor.quietSince = actor.history.length
  }

  private trackProgress(move: Move): void {
    const { actor, kind } = move
    const isTime = kind === 'wake' || kind === 'wait'
    if (isTime) this.fruitlessWaits++
    if (isPoll(move)) return
    if (!isTime) this.fruitlessWaits = 0
    // A worker's ordinary moves are progress only if its round changes the data, which `noteData` detects.
    if (actor?.kind !== 'worker' || !['start', 'send', 'commit', 'receive', 'wake'].includes(kind))
      this.noteProgress()
  }

  /** Counts it as progress if the last move has ended a worker's round, and the data has changed since it began. */
  private noteData(fingerprint: string): void {
    const { actor } = this.last ?? {}
    this.fingerprint = fingerprint
    const round = actor?.status === 'waiting' ? this.rounds.get(actor) : undefined
    if (round !== undefined && round.fingerprint !== fingerprint) this.noteProgress()
  }

  /**
   * Lists all moves, with the default first and each move's faults right after it. A fault is a preemption only if the
   * move that it replaces would be one. The order must be the same in every run, because a prefix stores indexes.
   */
  private listMoves(): Move[] {
    const { parts } = this
    const enabled = this.listEnabledMoves()
    const free = this.selectFreeMoves(enabled)
    const first = free[0] ?? enabled[0]!
    const withFaults = (move: Move): Move[] => {
      const isPreemption = move !== first && !free.includes(move)
      return [move, ...listFaults(parts, move)].map((one) => ({ ...one, isPreemption }))
    }
    const ordered = [first, ...enabled.filter((move) => move !== first)]
    if (this.isAtomicWithStart(first))
      return ordered.filter(({ actor }) => actor === first.actor).flatMap(withFaults)
    const arrivals = listArrivals(parts).map((move) => ({ ...move, isPreemption: first !== END }))
    const otherFaults = first === END ? [] : [...listPauses(parts), ...listDuplicates(parts)]
    return [...ordered.flatMap(withFaults), ...arrivals, ...otherFaults]
  }

  /** Lists the moves of actors and of time, without faults. Polling actors come after the others. Never empty. */
  private listEnabledMoves(): Move[] {
    const { parts } = this
    const { all } = parts.actors
    const ready = [
      ...listCallMoves(parts),
      ...listDueSleeps(parts),
      ...this.listStarts({ isPhaseEnding: false }),
    ]
    const rank = ({ actor }: Move): number =>
      all.indexOf(actor!) + (actor!.history.isPolling ? all.length : 0)
    ready.sort((a, b) => rank(a) - rank(b))
    const enabled = [...ready, ...listTimeMoves(parts, this.findTimeLimits(ready))]
    if (enabled.length > 0) return enabled
    const lastRounds = this.listStarts({ isPhaseEnding: true })
    return lastRounds.length > 0 ? lastRounds : [END]
  }

  private findTimeLimits(ready: readonly Move[]): TimeLimits {
    const { run, clock } = this.parts
    const { fastCalls, startWithinMs } = run.check
    const startsRequest = ({ kind, actor }: Move): boolean => kind === 'start' && actor!.kind === 'request'
    const isDeferrable = (move: Move): boolean => startsRequest(move) || (takesMessage(move) && !fastCalls)
    return {
      isBusy: !ready.every(isDeferrable),
      hasDeferrable: ready.length > 0,
      maxMs: ready.some(startsRequest) ? this.beganAt + (startWithinMs ?? Infinity) - clock.now : Infinity,
      fruitlessWaits: this.fruitlessWaits,
    }
  }

  /**
   * Selects the moves that aren't preemptions. If the last actor can continue, that is the only one. Otherwise each
   * actor's first move is free, but a polling actor must yield to any that isn't polling.
   */
  private selectFreeMoves(enabled: readonly Move[]): Move[] {
    const continuation = this.findContinuation(enabled)
    if (continuation !== undefined) return [continuation]
    const hasOtherWork = enabled.some(
      ({ actor, isAlwaysPreemption }) => !isAlwaysPreemption && !actor?.history.isPolling,
    )
    return enabled.filter((move) => {
      const mustYield = hasOtherWork && move.actor?.history.isPolling
      return (
        !move.isAlwaysPreemption && !mustYield && enabled.find(({ actor }) => actor === move.actor) === move
      )
    })
  }

  /** Finds the move that continues the last actor's work without a wait. A caller and its services count as one. */
  private findContinuation(enabled: readonly Move[]): Move | undefined {
    const last = this.last?.actor
    if (!last || last.history.isPolling) return undefined
    const own = enabled.filter(
      (move) => move.actor?.root === last.root && move.kind !== 'start' && !move.ms && !takesMessage(move),
    )
    return own.find(({ actor }) => actor === last) ?? own[0]
  }

  /**
   * Tells whether no other actor may run between the last move, a start, and that actor's first call. This prunes
   * equivalent schedules: a start is unobservable, unless the actor shares memory or has read the clock.
   */
  private isAtomicWithStart(next: Move): boolean {
    const { last } = this
    const isPrivate =
      next.actor?.process.isShared === false && !this.parts.run.context.earlyClockReaders.has(next.actor.name)
    return last?.kind === 'start' && next.kind === 'send' && next.actor === last.actor && isPrivate
  }

  /**
   * Lists the starts of waiting actors. A worker runs again if it is retrying, or if the data has changed since its
   * last round began. When the phase would otherwise end, any progress since then is reason enough.
   */
  private listStarts({ isPhaseEnding }: { isPhaseEnding: boolean }): Move[] {
    const { actors } = this.parts
    const hasWork = (actor: Actor): boolean => {
      const round = this.rounds.get(actor)
      if (round === undefined || actors.retrying.has(actor)) return true
      return isPhaseEnding ? round.step <= this.lastProgress : round.fingerprint !== this.fingerprint
    }
    return actors.all
      .filter((actor) => actor.status === 'waiting' && hasWork(actor))
      .map((actor) => ({ kind: 'start', actor, detail: '', take: () => this.start(actor) }))
  }

  private start(actor: Actor): void {
    const { run, actors } = this.parts
    if (actor.kind === 'worker') this.rounds.set(actor, { fingerprint: this.fingerprint, step: run.step })
    else run.record(actor, null, { kind: 'start', matters: actor.process.isShared })
    actors.retrying.delete(actor)
    actor.recentCalls = []
    actor.begin()
  }
}

function isPoll({ kind, actor }: Move): boolean {
  return kind === 'wait' || actor?.history.isPolling === true
}

/** Tells whether a move is a consumer's `receive` on a queue, which is the only call that has `isReady`. */
function takesMessage({ kind, pending }: Move): boolean {
  return kind === 'send' && pending!.call.isReady !== undefined
}

function toOption({ kind, actor, detail, isPreemption = false, ms = 0 }: Move): Option {
  return { kind, actor: actor?.name ?? null, detail, isPreemption, ms }
}
