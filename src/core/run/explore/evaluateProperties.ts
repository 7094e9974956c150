/** Evaluates properties in a single state, searching ahead for those that depend on the future. */

import { canonicalText } from '../../base/canonical.ts'
import { catchError } from '../../base/errors.ts'
import { isUntimedClockRead } from '../../world/allOutcomes.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { defaultProperties } from '../../world/protocol.ts'
import { ProtocolMistake } from '../../world/protocolMistake.ts'
import { roundsIn, turnOf } from '../../world/rounds.ts'
import { isSynchronous } from '../../world/timing.ts'
import type { World } from '../../world/world.ts'
import { explore } from './explore.ts'
import { isFutureJudge } from './judgeFutures.ts'
import { meetsObligations } from './meetsObligations.ts'

/**
 * A property's status in one state. `open` means that it isn't decided yet, or that the search budget ran
 * out.
 */
export interface Now {
  readonly property: string
  readonly kind: 'holds' | 'broken' | 'open'
  /** A description of the violation or of what is still pending, or null. */
  readonly why: string | null
}

/**
 * The verdict on one state. `why` describes the violation, or the limit at which the check gave up.
 * With `isMistake`, it gave up because a predicate failed, which a picture shows but a command must throw.
 */
export type StateVerdict =
  | { readonly kind: 'held'; readonly why: null }
  | { readonly kind: 'broken' | 'gaveUp'; readonly why: string; readonly isMistake?: true }

/** The state limit for a search that runs while a trace is drawn. Beyond it, a property stays undecided. */
export const MAX_LOOKAHEAD = 1_500

/** Retries make the futures infinite unless the network is a set, so such a search gives up early. */
const MAX_WITHOUT_DUPLICATES = 20_000

const HELD: StateVerdict = { kind: 'held', why: null }
const READS_CLOCK =
  'a handler reads the clock, but no time passes in the search of what can still happen; use fuzz instead'

/** Checks a property in one state. A search of its futures gives up after `maxStates`. */
export function judgeState(
  model: Model,
  state: World,
  property: AnyProperty,
  maxStates?: number,
): StateVerdict {
  const { kind } = property.judge
  // A node without an obligation can't be blocked, whatever the future holds.
  if (kind === 'nonBlocking' && pendingNow(model, state, property) === null) return HELD
  try {
    return judgeNow(model, state, property) ?? lookAhead(model, state, [property], maxStates)(property)
  } catch (error) {
    if (!(error instanceof ProtocolMistake) || property.readState === undefined) throw error
    return { kind: 'gaveUp', why: error.message, isMistake: true }
  }
}

/** Returns the reason that this state violates the property. Null is not a pass: the check may have given up. */
export function currentViolation(model: Model, state: World, property: AnyProperty): string | null {
  const { kind, why } = judgeState(model, state, property)
  return kind === 'broken' ? why : null
}

/** Evaluates a model's default properties in one state. Properties about the future share a single search. */
export function evaluateProperties(model: Model, state: World, maxStates: number): Now[] {
  const properties = defaultProperties(model)
  const overFolds = properties.filter(({ readState }) => readState === undefined)
  const together = evaluateTogether(model, state, overFolds, maxStates)
  return properties.map(
    (one) => together[overFolds.indexOf(one)] ?? evaluatePredicate(model, state, one, maxStates),
  )
}

/** A predicate is evaluated alone, because it may fail. */
function evaluatePredicate(model: Model, state: World, property: AnyProperty, maxStates: number): Now {
  const result = catchError(ProtocolMistake, () => evaluateTogether(model, state, [property], maxStates)[0]!)
  return result instanceof ProtocolMistake
    ? { property: property.name, kind: 'open', why: result.message }
    : result
}

function evaluateTogether(
  model: Model,
  state: World,
  properties: readonly AnyProperty[],
  maxStates: number,
): Now[] {
  const pending = new Map(properties.map((property) => [property, pendingNow(model, state, property)]))
  // A single trace cannot refute a `sometimes` property, so those are not searched.
  const ahead = properties.filter(
    (property) => isFutureJudge(property.judge.kind) && pending.get(property) !== null,
  )
  const found = ahead.length === 0 ? null : lookAhead(model, state, ahead, maxStates)
  return properties.map((property): Now => {
    const { kind, why } =
      judgeNow(model, state, property) ??
      (found !== null && ahead.includes(property) ? found(property) : HELD)
    if (kind === 'broken') return { property: property.name, kind, why }
    const obligation = pending.get(property) ?? null
    if (obligation === null) return { property: property.name, kind: kind === 'held' ? 'holds' : 'open', why }
    const more =
      kind === 'held' ? '' : `; whether it can still happen was not decided within ${maxStates} states`
    return { property: property.name, kind: 'open', why: obligation + more }
  })
}

/** Checks a property in one state, or returns null if the verdict depends on future states. */
function judgeNow(model: Model, state: World, { name, judge }: AnyProperty): StateVerdict | null {
  if (judge.kind !== 'always' && judge.kind !== 'atRest') return null
  if (judge.kind === 'atRest' && isUnderWay(model, state)) return HELD
  const fold = state.folds[model.properties.findIndex((one) => one.name === name)]!
  const why = judge.broken(fold, model.cluster)
  if (why !== null) return { kind: 'broken', why }
  const undecided = judge.undecided?.(fold) ?? null
  return undecided === null ? HELD : { kind: 'gaveUp', why: undecided }
}

/** Describes what still has to happen for the property to hold, or returns null. */
export function pendingNow(model: Model, state: World, property: AnyProperty): string | null {
  const fold = state.folds[model.properties.indexOf(property)]!
  const { judge } = property
  switch (judge.kind) {
    case 'always':
      return null
    case 'atRest':
      return isUnderWay(model, state) ? 'it is checked once no messages are in flight' : null
    case 'nonBlocking':
    case 'afterRepair': {
      const obligations = judge.open(fold, model.cluster).map((obligation) => obligation.what)
      return obligations.length === 0 ? null : `still pending: ${[...new Set(obligations)].join(', ')}`
    }
    case 'eventually':
      return judge.met(fold, model.cluster) ? null : 'it has not happened yet'
    case 'sometimes':
      return judge.shown(fold, model.cluster) ? null : 'not seen yet'
  }
}

/** Returns whether messages are in flight, or a round or an accurate timeout is running. */
function isUnderWay(model: Model, state: World): boolean {
  const isWaiting = isSynchronous(model) && Object.values(state.nodes).some(({ timers }) => timers.length > 0)
  return state.wire.length > 0 || isWaiting || turnOf(roundsIn(model, state)) !== null
}

/**
 * Explores the fault-free futures of a state. Messages in flight are treated as a set, so that retries form a
 * cycle and the state space stays finite. In a synchronous model, they don't pile up in the first place.
 */
function lookAhead(
  given: Model,
  state: World,
  properties: readonly AnyProperty[],
  maxStates?: number,
): (property: AnyProperty) => StateVerdict {
  // A predicate may count messages, as a balance does, so it gets no duplicates that the network wouldn't make.
  const readsState = properties.some(({ readState }) => readState !== undefined)
  const model =
    isSynchronous(given) || readsState
      ? given
      : { ...given, options: { ...given.options, wire: 'set' as const } }
  const budgets = { crashes: 0, drops: 0, duplicates: 0, timeouts: Number.POSITIVE_INFINITY }
  const texts = state.wire.map((e) => canonicalText([e.from, e.to, e.body, e.op]))
  const deduplicated = { ...state, wire: state.wire.filter((_, i) => texts.indexOf(texts[i]!) === i) }
  // Requests that are delivered again and again can fill a queue forever, and then the search below never ends.
  if (
    maxStates === undefined &&
    properties.every((one) => meetsObligations(model, deduplicated, one, budgets))
  )
    return () => HELD
  const maxWorlds = maxStates ?? (readsState ? MAX_WITHOUT_DUPLICATES : undefined)
  const limit = maxWorlds === undefined ? {} : { maxWorlds }
  const options = {
    from: readsState ? state : deduplicated,
    properties: properties.map(({ name }) => name),
    budgets,
    ...limit,
  }
  // For the same reason, search without duplicates first, because that state space is often small.
  const mayBlock =
    maxStates === undefined &&
    model.options.wire !== given.options.wire &&
    properties.every(({ judge }) => judge.kind === 'nonBlocking')
  const exact = mayBlock ? explore(given, { ...options, from: state, maxWorlds: MAX_LOOKAHEAD }) : null
  const isBlocked = exact?.verdicts.every((one) => one.kind === 'broken' && one.trace.length === 0)
  const { verdicts } = exact !== null && isBlocked ? exact : explore(model, options)
  const readsClock = verdicts.some((one) => one.kind === 'broken' && isUntimedClockRead(one.why))
  return ({ name, judge }) => {
    const verdict = verdicts.find((one) => one.property === name)!
    if (verdict.kind === 'gaveUp')
      return {
        kind: 'gaveUp',
        why: readsClock ? READS_CLOCK : `the search of what can still happen stopped: ${verdict.budget}`,
      }
    if (verdict.kind === 'held' || (judge.kind === 'nonBlocking' && verdict.trace.length > 0)) return HELD
    return { kind: 'broken', why: verdict.why }
  }
}
