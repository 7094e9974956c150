/** Shrinks a counterexample to one with fewer faults, fewer events and smaller values. */

import { sameCanonical } from '../../base/canonical.ts'
import { apply, begin } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import { disturbs, isFault } from '../../world/choiceKinds.ts'
import { sameParcel } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { applyNextDue } from '../due.ts'
import {
  faultFreeEnding,
  firstBootError,
  type Judge,
  judgeOf,
  NO_THROW,
  skipsOverdueEvent,
} from '../judgeRun.ts'
import { shorterEnding } from './shorterEnding.ts'
import { propagateChange, shrinkableValues, sizeOf, smallerDistances } from './shrinkableValues.ts'

/** The maximum number of states in one search for a shorter ending. */
const MAX_ENDING_STATES = 256

/** Limits for `shrink`, such as `{ maxReplays: 1000 }`. */
export interface ShrinkOptions {
  /** The time that nodes get after the last fault to meet an `afterRepair` property. Default: 5,000. */
  readonly calmMs?: number
  /**
   * The maximum number of replays, after which `shrink` returns its best result so far, marked `unfinished`.
   * A search for a shorter ending counts as one replay. Default: 20,000.
   */
  readonly maxReplays?: number
  /** Called before every replay. Returning false has the same effect as reaching `maxReplays`. */
  goesOn?(): boolean
  /**
   * Removes only faults, and lets no event become overdue. Use it if the protocol assumes accurate timeouts or
   * needs all of its requests, because even correct nodes could fail in a run that lacks other steps.
   */
  readonly onlyFaults?: boolean
}

/** The result of `shrink`: a smaller counterexample for the same property. */
export interface Shrunk {
  /** The choices of the counterexample, ending with the step that violates the property. */
  readonly trace: readonly Choice[]
  /** A description of the violation. */
  readonly why: string
  readonly replays: number
  /** Whether the limit or the user cut shrinking short, in which case a smaller result may exist. */
  readonly unfinished: boolean
}

/**
 * Minimizes a counterexample by repeating four passes until none makes progress:
 *
 * - Remove faults: losses, duplicates, crashes, partitions, pauses, clock faults, delays, corruption,
 *   Byzantine nodes and their lies. A crash inside a handler is turned off.
 * - Remove events by delta debugging, first in chunks and then one at a time. Choices that become impossible
 *   are skipped.
 * - Reduce the numbers in each choice (see `shrinkableValues`).
 * - Search up to 256 states from points along the trace for a shorter ending. This is skipped for properties
 *   that are checked at the end of a run, whose ending is always the fault-free continuation.
 *
 * The result is never longer than the input and has no new faults, but only `explore` guarantees a shortest
 * counterexample. Shrinking is deterministic, and idempotent unless the result is `unfinished`.
 *
 * As in `explore`, a message may arrive later than the model's delays allow. For properties checked at the
 * end of a run, the extra delay is at most half a second, so that nodes get a fair chance to meet their
 * obligations.
 *
 * Returns null if the trace, replayed from `first`, does not violate the property.
 */
export function shrink(
  model: Model,
  first: World,
  trace: readonly Choice[],
  property: string,
  options: ShrinkOptions = {},
): Shrunk | null {
  return new Shrinker(model, property, options).run(first, trace)
}

/** A run that violates the property. `worlds[i]` is the state in which `trace[i]` is applied. */
interface Counterexample {
  readonly trace: readonly Choice[]
  readonly worlds: readonly World[]
  readonly faults: number
  /** The total magnitude of the numbers in the trace; see `sizeOf`. */
  readonly size: number
  readonly why: string
}

class Shrinker {
  private replays = 0
  private stopped = false
  private judge: Judge
  /** The error that a node threw during boot, or null. If there is one, the counterexample has no steps. */
  private bootError: string | null = null

  constructor(
    private readonly model: Model,
    private readonly property: string,
    private readonly options: ShrinkOptions,
  ) {
    this.judge = judgeOf(model, property, options)
  }

  run(first: World, trace: readonly Choice[]): Shrunk | null {
    if (this.property === NO_THROW && sameCanonical(first, begin(this.model).world))
      this.bootError = firstBootError(this.model)
    const replayed = this.play([], [first], trace)
    if (replayed === null || replayed.trace.length > trace.length) return null
    let current: Counterexample = replayed
    if (this.property === NO_THROW)
      this.judge = judgeOf(this.model, NO_THROW, { ...this.options, thrown: current.why })
    for (;;) {
      const before: Counterexample = current
      current = this.withFewerFaults(current)
      if (!this.options.onlyFaults) {
        current = this.withSmallerValues(this.withFewerEvents(current))
        if (current === before) current = this.withShorterEnding(current)
      }
      if (current === before || this.exhausted)
        return { trace: current.trace, why: current.why, replays: this.replays, unfinished: this.exhausted }
    }
  }

  private get exhausted(): boolean {
    this.stopped ||= this.options.goesOn?.() === false
    return this.stopped || this.replays >= (this.options.maxReplays ?? 20_000)
  }

  /** Tries removing all faults at once, then one at a time from last to first. */
  private withFewerFaults(current: Counterexample): Counterexample {
    const faultFree = current.trace.flatMap((choice) => withoutFault(choice))
    let best = (current.faults > 0 && this.tryShorter(current, 0, faultFree)) || current
    for (let at = best.trace.length - 1; at >= 0; at--) {
      const choice = best.trace[at]
      if (choice === undefined || !isFault(choice)) continue
      const rest = [...withoutFault(choice), ...withOriginalMessage(choice, best.trace.slice(at + 1))]
      best = this.tryShorter(best, at, rest) ?? best
    }
    return best
  }

  /**
   * Removes chunks of choices by delta debugging, working backward from the end. The chunk size is halved
   * after each pass, down to a single choice.
   */
  private withFewerEvents(current: Counterexample): Counterexample {
    let best = this.tryShorter(current, 0, withoutWaits(current.trace)) ?? current
    for (let size = best.trace.length >> 1; size >= 1; size = size > 1 ? (size + 1) >> 1 : 0)
      for (let end = best.trace.length; end > 0; end -= size) {
        const start = Math.max(0, Math.min(end, best.trace.length) - size)
        best = this.tryShorter(best, start, best.trace.slice(start + size)) ?? best
      }
    return best
  }

  /** Reduces the numbers in each choice as far as possible, one number at a time. */
  private withSmallerValues(current: Counterexample): Counterexample {
    let best = current
    for (let at = 0; at < best.trace.length; at++)
      for (let which = 0; which < this.valuesAt(best, at).length; which++)
        for (
          let smaller = this.withSmallerValue(best, at, which);
          smaller !== null;
          smaller = this.withSmallerValue(best, at, which)
        )
          best = smaller
    return best
  }

  /**
   * Tries to reduce one number. If it is part of a request, also tries updating the messages that carry it.
   */
  private withSmallerValue(current: Counterexample, at: number, which: number): Counterexample | null {
    const choice = current.trace[at]
    const value = this.valuesAt(current, at)[which]
    if (choice === undefined || value === undefined) return null
    const after = current.trace.slice(at + 1)
    for (const distance of smallerDistances(value)) {
      const smaller = value.at(distance)
      const found =
        this.tryReplace(current, at, [smaller, ...after]) ??
        (choice.kind === 'request'
          ? this.tryReplace(current, at, [smaller, ...propagateChange(after, choice, smaller)])
          : null)
      if (found !== null) return found
    }
    return null
  }

  private valuesAt({ trace, worlds }: Counterexample, at: number) {
    const choice = trace[at]
    return choice === undefined ? [] : shrinkableValues(this.model, choice, worlds[at]!.timeUs)
  }

  /** Searches for a shorter ending from the initial state, then from states ever closer to the end. */
  private withShorterEnding(current: Counterexample): Counterexample {
    if (this.judge.needsEnding) return current
    const { trace, worlds } = current
    for (let left = trace.length; left > 1 && !this.exhausted; left >>= 1) {
      this.replays++
      const at = trace.length - left
      const rest = shorterEnding(this.model, worlds[at]!, trace.slice(at), this.property, MAX_ENDING_STATES)
      const found = rest === null ? null : this.tryShorter(current, at, rest)
      if (found !== null) return found
    }
    return current
  }

  /** Like `tryReplace`, but skips the replay if `rest` is too long to be an improvement. */
  private tryShorter(current: Counterexample, at: number, rest: readonly Choice[]): Counterexample | null {
    if (rest.length + at >= current.trace.length + (current.faults > 0 ? 1 : 0)) return null
    return this.tryReplace(current, at, rest)
  }

  /** Replaces the choices from `at` on with `rest`. Returns the result if it still fails and is smaller. */
  private tryReplace(current: Counterexample, at: number, rest: readonly Choice[]): Counterexample | null {
    if (this.exhausted) return null
    this.replays++
    const replayed = this.play(current.trace.slice(0, at), current.worlds.slice(0, at + 1), rest)
    if (replayed === null || replayed.trace.length > current.trace.length || replayed.faults > current.faults)
      return null
    if (replayed.trace.length < current.trace.length || replayed.faults < current.faults) return replayed
    return replayed.size < current.size ? replayed : null
  }

  /** Applies `rest` to the last of `states` until the property is violated. Returns null if it never is. */
  private play(
    before: readonly Choice[],
    states: readonly World[],
    rest: readonly Choice[],
  ): Counterexample | null {
    const replayed = [...before]
    const visited = [...states]
    let why = before.length === 0 ? (this.bootError ?? this.judge.here(states[0]!, null)) : null
    const choices = this.options.onlyFaults
      ? withOverdueEvents(this.model, rest, () => visited.at(-1)!)
      : rest
    for (const choice of why === null ? choices : []) {
      const state = visited.at(-1)!
      const applied = apply(this.model, state, choice)
      if (applied.kind === 'refused' || applied.world === state) continue
      if (this.judge.needsEnding && skipsOverdueEvent(this.model, state, applied.world.timeUs)) continue
      replayed.push(choice)
      visited.push(applied.world)
      why = this.judge.here(applied.world, applied.moment)
      if (why !== null) break
    }
    if (why === null && this.judge.needsEnding) why = this.end(replayed, visited)
    if (why === null) return null
    const size = sizeOf(this.model, replayed)
    return { trace: replayed, worlds: visited, faults: replayed.filter(isFault).length, size, why }
  }

  /** Appends a fault-free ending to the run and returns the violation at its end, if any. */
  private end(replayed: Choice[], visited: World[]): string | null {
    const last = replayed.findLastIndex(disturbs)
    const disturbedUs = visited[last + 1]!.timeUs
    const ending = faultFreeEnding(this.model, visited.at(-1)!, disturbedUs, this.options.calmMs)
    if (ending === null) return null
    replayed.push(...ending.choices)
    visited.push(...ending.worlds)
    return this.judge.atEnd(visited.at(-1)!, visited[replayed.findLastIndex(disturbs) + 1]!.timeUs)
  }
}

/** Yields the choices, and before each one the events that it would leave overdue. `now` returns the latest state. */
function* withOverdueEvents(model: Model, choices: readonly Choice[], now: () => World): Generator<Choice> {
  for (const choice of choices) {
    const next = apply(model, now(), choice)
    if (next.kind === 'refused') continue
    for (let steps = 0; next.world.timeUs > now().timeUs; steps++) {
      const overdue = applyNextDue(model, now(), next.world.timeUs - 1)
      if (overdue === null) break
      if (steps > choices.length) return
      yield overdue.moment.choice
    }
    yield choice
  }
}

/** Removes the fault from a choice. Returns an empty list if the choice is nothing but a fault. */
function withoutFault(choice: Choice): Choice[] {
  if (!isFault(choice)) return [choice]
  if (choice.kind !== 'deliver' && choice.kind !== 'fire' && choice.kind !== 'restart') return []
  const { crash: _, ...faultFree } = choice
  return [faultFree]
}

/** Rewrites the choices that follow a removed lie so that the original message is delivered instead. */
function withOriginalMessage(lie: Choice, after: readonly Choice[]): readonly Choice[] {
  if (lie.kind !== 'lie' || lie.instead === null || lie.body === null) return after
  const { instead: message, body } = lie
  const at = after.findIndex(
    (choice) => choice.kind === 'deliver' && sameParcel(choice.parcel, { ...message, body }),
  )
  return after.map((choice, i) => (i === at ? ({ ...choice, parcel: message } as Choice) : choice))
}

function withoutWaits(trace: readonly Choice[]): Choice[] {
  return trace.filter((choice) => choice.kind !== 'wait')
}
