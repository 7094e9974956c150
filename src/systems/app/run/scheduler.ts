/** Chooses and takes the next move of a run. */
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

interface Round {
  /** The data at its beginning. */
  readonly fingerprint: string
  readonly step: number
}

export class Scheduler {
  /** The time at which the phase began. */
  private beganAt = 0
  private last: Move | null = null
  private fruitlessWaits = 0
  /** The last step that was more than a fruitless poll. */
  private lastProgress = 0
  private readonly rounds = new Map<Actor, Round>()
  private fingerprint = ''

  constructor(private readonly parts: RunParts) {}

  beginPhase(now: number): void {
    this.beganAt = now
    this.last = null
    this.noteProgress()
  }

  /** Returns null if the phase is over. With `useDefault`, the chooser isn't asked. */
  async chooseMove({ useDefault = false } = {}): Promise<Move | null> {
    const { run, actors } = this.parts
    if (actors.all.some(({ kind }) => kind === 'worker')) this.noteData(await run.fingerprint())
    const victims = listVictims(this.parts)
    const moves = victims.length > 0 ? victims : this.listMoves()
    const first = moves[0]!
    const isRepetition = isPoll(first) && this.last !== null && isPoll(this.last)
    run.context.hasPolled ||= isRepetition && first.kind !== 'wait'
    const index =
      useDefault || run.phase === 'setup' ? 0 : run.chooser.choose(moves.map(toOption), isRepetition)
    const move = moves[index]!
    return move.kind === 'end' ? null : move
  }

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

  /** Makes every worker run another round. */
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
    // A worker's progress shows in the data.
    if (actor?.kind !== 'worker' || !['start', 'send', 'commit', 'receive', 'wake'].includes(kind))
      this.noteProgress()
  }

  /** A round that ends with other data than it began with may have left work for the other workers. */
  private noteData(fingerprint: string): void {
    const { actor } = this.last ?? {}
    this.fingerprint = fingerprint
    const round = actor?.status === 'waiting' ? this.rounds.get(actor) : undefined
    if (round !== undefined && round.fingerprint !== fingerprint) this.noteProgress()
  }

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

  private selectFreeMoves(enabled: readonly Move[]): Move[] {
    const continuation = this.findContinuation(enabled)
    if (continuation !== undefined) return [continuation]
    const hasOtherWork = enabled.some(({ actor, isUnusual }) => !isUnusual && !actor?.history.isPolling)
    return enabled.filter((move) => {
      const mustYield = hasOtherWork && move.actor?.history.isPolling
      return !move.isUnusual && !mustYield && enabled.find(({ actor }) => actor === move.actor) === move
    })
  }

  /** A service carries on for its caller, and the caller for its service. */
  private findContinuation(enabled: readonly Move[]): Move | undefined {
    const last = this.last?.actor
    if (!last || last.history.isPolling) return undefined
    const own = enabled.filter(
      (move) => move.actor?.root === last.root && move.kind !== 'start' && !move.ms && !takesMessage(move),
    )
    return own.find(({ actor }) => actor === last) ?? own[0]
  }

  /** Nobody can tell whether an actor has started before its first call, unless it shares memory or has read the clock. */
  private isAtomicWithStart(next: Move): boolean {
    const { last } = this
    const isPrivate =
      next.actor?.process.isShared === false && !this.parts.run.context.earlyClockReaders.has(next.actor.name)
    return last?.kind === 'start' && next.kind === 'send' && next.actor === last.actor && isPrivate
  }

  /** A worker runs again if the data has changed. Before the end, it does if anything else has happened. */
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

function takesMessage({ kind, pending }: Move): boolean {
  return kind === 'send' && pending!.call.isReady !== undefined
}

function toOption({ kind, actor, detail, isPreemption = false, ms = 0 }: Move): Option {
  return { kind, actor: actor?.name ?? null, detail, isPreemption, ms }
}
