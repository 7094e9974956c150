/** Defines verdicts, which report the result of checking a property and the bounds of that check. */
import { counted, grouped, joined, type LocalizableText, label, sentence } from './text/localizableText.ts'

/** The coverage of a check, including the budgets that were in effect. */
export interface Bound {
  /** The kind of check: an exhaustive search, seeded random runs, or a single scripted run. */
  readonly driver: 'explore' | 'simulate' | 'by hand'
  /**
   * The name of the stage that an application exercise searched.
   * @internal
   */
  readonly stage?: string
  /** The number of distinct states that a search visited. The simulator reports `runs` instead. */
  readonly worlds?: number
  readonly runs?: number
  /** The number of runs in which the property was not required to hold because a fault occurred. */
  readonly excused?: number
  /** The search depth, counted as in TLC: the initial state has depth 1. */
  readonly depth?: number
  /** Descriptions of the fault and timer budgets, such as `2 crashes`. */
  readonly budgets: readonly string[]
  /** Set if the check assumed that timeouts are accurate: all of them, or only those of the named timer. */
  readonly accurate?: { readonly timer: string | null }
  /** Whether some state was cut off because continuing would have exceeded a budget. */
  readonly cut?: boolean
  /** Whether the search stopped at a limit, having visited only the states closest to the start. */
  readonly partial?: boolean
  /** The number of states that a second search with larger budgets visited before it gave up. */
  readonly unfinished?: number
}

/**
 * The result of checking one property. `held` applies only within `bound`, `broken` includes a
 * counterexample, and `gaveUp` is inconclusive and must not be treated as a pass. `Step` is the element type
 * of the trace.
 */
export type Verdict<Step = unknown> =
  | {
      readonly kind: 'held'
      readonly property: string
      readonly bound: Bound
      /** Set if the property is judged at rest and no state was at rest, so that the verdict shows nothing. */
      readonly neverAtRest?: true
      /** The faults that `bound` allows, but that never occurred. */
      readonly untried?: readonly UntriedFault[]
      /** What happened within `bound`, if the protocol is strict or has properties over states. */
      readonly occurred?: readonly Occurrence[]
    }
  | {
      readonly kind: 'broken'
      readonly property: string
      readonly why: string
      readonly trace: readonly Step[]
      readonly bound: Bound
    }
  | {
      readonly kind: 'gaveUp'
      readonly property: string
      /** The limit that was reached, in words. */
      readonly budget: string
      /** The kind of limit, if it is one that ended an exhaustive search. */
      readonly reason?: GiveUpReason
      /** A field of a node's state that kept growing, such as `bob.balance`. */
      readonly growing?: string
      readonly bound: Bound
    }

/**
 * A fault that was allowed but never occurred, by the name of its budget. `inventions` means that Byzantine nodes
 * only withheld and replayed messages. `values` means that they could only flip booleans, because the protocol has no
 * `lies`.
 */
export type UntriedFault =
  | 'drops'
  | 'duplicates'
  | 'corruptions'
  | 'crashes'
  | 'processCrashes'
  | 'partitions'
  | 'pauses'
  | 'clockSteps'
  | 'lies'
  | 'inventions'
  | 'values'

/** Something that happened at least once in a search or a series of runs. */
export type Occurrence =
  /** `handler` is a path such as `on.vote`, or `start` for a restart. */
  | { readonly kind: 'ran'; readonly node: string; readonly handler: string }
  /** The node wrote to its disk. Only a search reports this. */
  | { readonly kind: 'wrote'; readonly node: string }
  /** The property read a part of a node, or found another value there than at first. */
  | { readonly kind: 'read' | 'changed'; readonly property: string }
  /** The invariant read a node that was down. */
  | { readonly kind: 'skipped'; readonly property: string; readonly node: string }
  /** A timer couldn't fire, because the search had spent its timeouts. */
  | { readonly kind: 'outOfTimeouts' }
  | Slip

/**
 * A way in which a design behaves differently here than in plain JavaScript. `name` is one of:
 * - `mutated`, `weak`, `iterator`: a variable outside the nodes that has changed, or that holds something whose changes we can't see.
 * - `orderDependent`: a handler or invariant whose result depended on the order of a collection.
 * - `shared`, `undefined`: a field of a state that held an object with another reference to it, or `undefined`.
 * - `unusual`: a field of a state that held something else that a copy loses, such as a frozen object.
 */
export type Slip = {
  readonly kind: 'mutated' | 'weak' | 'iterator' | 'orderDependent' | 'shared' | 'undefined' | 'unusual'
  readonly name: string
}

/**
 * Why a search gave up. `states`, `memory` and `depth` name the limit that it reached, `threw` means that a handler
 * threw, `undecided` that the budgets were too small to decide the property, and `gap` that the search has finished, but
 * ran the code differently than JavaScript would.
 */
export type GiveUpReason = 'states' | 'memory' | 'depth' | 'interrupted' | 'threw' | 'undecided' | 'gap'

/** Describes a bound, for example `all 288 states up to depth 11; 1 crash`. */
export function boundText(bound: Bound): string {
  return boundSentence(bound).text
}

/** Like `boundText`, for display. */
export function boundSentence(bound: Bound): LocalizableText {
  const limits = limitsOf(bound)
  const parts = [coverageOf(bound), ...(limits.text === '' ? [] : [limits]), ...provisos(bound)]
  return joined(parts, '; ')
}

/** Describes a bound in a list of others, as in `120 random runs with loss, partitions`. */
export function boundPhrase(bound: Bound): LocalizableText {
  const [coverage, limits] = [coverageOf(bound), limitsOf(bound)]
  return joined(
    [limits.text === '' ? coverage : sentence`${coverage} with ${limits}`, ...provisos(bound)],
    '; ',
  )
}

/** Describes the states that a search visited, such as `all 288 states` or `the first 100 states`. */
export function visitedStates(states: number, isPartial: boolean): LocalizableText {
  if (states === 1) return isPartial ? sentence`the first ${label('state')}` : counted(1, 'state')
  return isPartial
    ? sentence`the first ${counted(states, 'state')}`
    : sentence`all ${counted(states, 'state')}`
}

function coverageOf({ driver, stage, worlds = 0, runs = 0, depth, partial = false }: Bound): LocalizableText {
  switch (driver) {
    case 'explore':
      if (depth === undefined) return visitedStates(worlds, partial)
      return sentence`${visitedStates(worlds, partial)} up to depth ${depth}`
    case 'simulate':
      return counted(runs, 'random run')
    case 'by hand':
      return stage === undefined ? sentence`this one run` : counted(worlds, 'scripted step')
  }
}

function limitsOf({ budgets, unfinished }: Bound): LocalizableText {
  const larger =
    unfinished === undefined
      ? []
      : [sentence`and ${counted(unfinished, 'state')} of a larger search, which was not finished`]
  return joined([...budgets.map(label), ...larger])
}

function provisos(bound: Bound): readonly LocalizableText[] {
  return [
    ...(bound.accurate === undefined ? [] : [sentence`assuming accurate timeouts`]),
    ...excusedRuns(bound),
  ]
}

function excusedRuns({ driver, runs, excused = 0 }: Bound): readonly LocalizableText[] {
  if (driver !== 'simulate' || excused === 0) return []
  if (excused !== runs)
    return [sentence`${grouped(excused)} of them had a fault, so the property did not apply`]
  return runs === 1
    ? [sentence`it had a fault, so the property did not apply`]
    : [sentence`all of them had a fault, so the property did not apply`]
}

/** Formats a count with its noun, such as `1 state` or `41,302 states`, regardless of the locale. */
export function count(n: number, noun: string, plural = `${noun}s`): string {
  return `${grouped(n)} ${n === 1 ? noun : plural}`
}

const MAX_LISTED = 4

/**
 * Joins a list with commas. If there are more than four items, shows only the last four, as in `..., c, d, e,
 * f`.
 */
export function lastFew(list: readonly string[]): string {
  return list.length <= MAX_LISTED ? list.join(', ') : `..., ${list.slice(-MAX_LISTED).join(', ')}`
}
