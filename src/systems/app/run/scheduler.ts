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
import { listDueSleeps, listPauses, listTimeMoves } from './timeMoves.ts'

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
  async chooseMove(useDefault: boolean): Promise<Move | null> {
    const { run, actors } = this.parts
    if (actors.all.some(({ kind }) => kind === 'worker')) this.noteData(await run.fingerprint())
    const victims = listVictims(this.parts)
    const [moves, options] =
      victims.length > 0 ? [victims, victims.map((one) => describe(one, false))] : this.listMoves()
    const isPolling = (move: Move | null): boolean =>
      move?.kind === 'wait' || move?.actor?.history.isPolling === true
    const isRepetition = isPolling(moves[0]!) && isPolling(this.last)
    run.context.hasPolled ||= isRepetition && moves[0]!.kind !== 'wait'
    const move = moves[useDefault || run.phase === 'setup' ? 0 : run.chooser.choose(options, isRepetition)]!
    return move === END ? null : move
  }

  async take(move: Move): Promise<void> {
    const { run, actors, clock, quiescence } = this.parts
    const { actor, kind } = move
    run.step++
    clock.isRead = false
    for (const { process } of actors.all) process.isResumed = false
    quiescence.suspendWaiters()
    await move.take()
    await quiescence.reach()
    this.last = move
    if (kind === 'start' && clock.isRead) run.context.earlyClockReaders.add(actor!.name)
    const isTime = kind === 'wake' || kind === 'wait'
    if (isTime) this.fruitlessWaits++
    if (actor?.history.isPolling || kind === 'wait') return
    if (!isTime) this.fruitlessWaits = 0
    // A worker's progress shows in the data.
    if (actor?.kind !== 'worker' || !['start', 'send', 'commit', 'receive', 'wake'].includes(kind))
      this.noteProgress()
  }

  /** Makes every worker run another round. */
  noteProgress(): void {
    this.lastProgress = this.parts.run.step
    for (const actor of this.parts.actors.all) actor.quietSince = actor.history.length
  }

  /** A round that ends with other data than it began with may have left work for the other workers. */
  private noteData(fingerprint: string): void {
    const { actor } = this.last ?? {}
    this.fingerprint = fingerprint
    const round = actor?.status === 'waiting' ? this.rounds.get(actor) : undefined
    if (round !== undefined && round.fingerprint !== fingerprint) this.noteProgress()
  }

  private listMoves(): [Move[], Option[]] {
    const { parts } = this
    const { run, actors, clock } = parts
    const { check } = run
    const ready = [...listCallMoves(parts), ...listDueSleeps(parts), ...this.listStarts(false)]
    const isDeferrable = ({ kind, actor, pending }: Move): boolean =>
      kind === 'start'
        ? actor!.kind === 'request'
        : kind === 'send' && !check.fastCalls && !!pending!.call.isReady
    const hasUnstarted = ready.some(({ kind, actor }) => kind === 'start' && actor!.kind === 'request')
    const timeMoves = listTimeMoves(parts, {
      isBusy: !ready.every(isDeferrable),
      hasDeferrable: ready.length > 0,
      maxMs: hasUnstarted ? this.beganAt + (check.startWithinMs ?? Infinity) - clock.now : Infinity,
      fruitlessWaits: this.fruitlessWaits,
    })
    const rank = ({ actor }: Move): number =>
      actors.all.indexOf(actor!) + (actor!.history.isPolling ? actors.all.length : 0)
    const steps = [...ready.sort((a, b) => rank(a) - rank(b)), ...timeMoves]
    if (steps.length === 0) steps.push(...this.listStarts(true))
    if (steps.length === 0) steps.push(END)

    const next = this.findContinuation(steps)
    const isFree = (move: Move): boolean => {
      if (next !== undefined) return move === next
      const yields =
        move.actor?.history.isPolling &&
        steps.some((other) => !other.isUnusual && !other.actor?.history.isPolling)
      return !move.isUnusual && !yields && steps.find(({ actor }) => actor === move.actor) === move
    }
    const first = steps.find(isFree) ?? steps[0]!
    const ordered = this.isAtomicWithStart(first) ? steps.filter(({ actor }) => actor === first.actor) : steps
    const moves: Move[] = []
    const options: Option[] = []
    const add = (move: Move, isPreemption: boolean): void => {
      moves.push(move)
      options.push(describe(move, isPreemption))
    }
    for (const step of new Set([first, ...ordered]))
      for (const move of [step, ...listFaults(parts, step)]) add(move, step !== first && !isFree(step))
    if (this.isAtomicWithStart(first)) return [moves, options]
    for (const move of listArrivals(parts)) add(move, first !== END)
    if (first !== END) for (const move of [...listPauses(parts), ...listDuplicates(parts)]) add(move, false)
    return [moves, options]
  }

  /** A service carries on for its caller, and the caller for its service. */
  private findContinuation(steps: readonly Move[]): Move | undefined {
    const last = this.last?.actor
    if (!last || last.history.isPolling) return undefined
    const own = steps.filter(
      ({ actor, kind, pending, ms = 0 }) =>
        actor?.root === last.root &&
        kind !== 'start' &&
        ms === 0 &&
        !(kind === 'send' && pending!.call.isReady),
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
  private listStarts(isPhaseEnding: boolean): Move[] {
    const { run, actors } = this.parts
    const hasWork = (actor: Actor): boolean => {
      const round = this.rounds.get(actor)
      if (round === undefined || actors.retrying.has(actor)) return true
      return isPhaseEnding ? round.step <= this.lastProgress : round.fingerprint !== this.fingerprint
    }
    return actors.all
      .filter((actor) => actor.status === 'waiting' && hasWork(actor))
      .map((actor) => ({
        kind: 'start',
        actor,
        detail: '',
        take: () => {
          if (actor.kind === 'worker')
            this.rounds.set(actor, { fingerprint: this.fingerprint, step: run.step })
          else run.record(actor, null, { kind: 'start', matters: actor.process.isShared })
          actors.retrying.delete(actor)
          actor.recentCalls = []
          actor.begin()
        },
      }))
  }
}

function describe({ kind, actor, detail, ms = 0 }: Move, isPreemption: boolean): Option {
  return { kind, actor: actor?.name ?? null, detail, isPreemption, ms }
}
