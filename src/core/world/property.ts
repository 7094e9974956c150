/** Defines properties, which are named predicates over the observable behavior of nodes and clients. */

import type { Value } from '../base/canonical.ts'
import type { Body, OperationId } from '../node/node.ts'
import type { Mirror, Reading } from './invariants/mirror.ts'

/**
 * An event that a property can observe. A disturbance is a fault or timeout that may excuse a protocol from
 * making progress. `down` lists the nodes that aren't running. It is present only if there
 * are any and the property sets `seesDown`.
 */
export type Observation<Output = Body> =
  /** A node called `ctx.output`. */
  | {
      readonly kind: 'output'
      readonly node: string
      readonly body: Output
      readonly down?: readonly string[]
    }
  /** A client sent a request. */
  | { readonly kind: 'invoke'; readonly op: OperationId; readonly to: string; readonly body: Body }
  /** The client received the reply to `op`. */
  | { readonly kind: 'return'; readonly op: OperationId; readonly body: Body }
  /** A fault occurred, or a timer fired. */
  | { readonly kind: 'disturbance'; readonly what: Disturbance; readonly down?: readonly string[] }
  /** The node has become Byzantine. From now on it has no obligations, and its outputs can't be trusted. */
  | { readonly kind: 'traitor'; readonly node: string }

/** The kind of fault or timeout that a property observes. */
export type Disturbance =
  'crash' | 'loss' | 'duplicate' | 'partition' | 'timeout' | 'pause' | 'clock' | 'corruption' | 'lie'

/** The nodes of a cluster and their roles, for properties that quantify over all participants. */
export interface Cluster {
  readonly names: readonly string[]
  readonly roleOf: { readonly [name: string]: string }
}

/**
 * An action that a node must eventually take. `what` names it, such as `rm1 decides t1`, and `why` is the
 * error message if it never happens.
 */
export interface Obligation {
  readonly node: string
  readonly what: string
  readonly why: string
  /** The label that diagrams show on a node that is stuck with this obligation, such as `in doubt`. */
  readonly state: string
}

/**
 * The condition that a property checks. Its `kind` determines its other fields, and when the property is violated:
 * - `{ kind: 'always', broken(fold, cluster) }` is an invariant. It is violated if `broken` returns a message instead
 *   of null, in any state.
 * - `{ kind: 'atRest', broken(fold, cluster) }` is checked only in quiescent states, where nothing more can happen
 *   without a repair. Nodes that always have a timer armed are never at rest, and the verdict is then `held` with
 *   `neverAtRest: true`.
 * - `{ kind: 'eventually', met(fold, cluster), why }` is violated if, from some state, a weakly fair run without
 *   further faults never makes `met` true. `why` is the error message.
 * - `{ kind: 'sometimes', shown(fold, cluster) }` is violated if `shown` is true in no reachable state. This guards
 *   against checks that pass vacuously.
 * - `{ kind: 'nonBlocking', open(fold, cluster) }` is violated if a running node has an obligation that it can't meet
 *   until a node restarts or a partition heals. `open` returns a list of `Obligation`.
 * - `{ kind: 'afterRepair', open(fold, cluster) }` is violated if an obligation can become impossible to meet, even
 *   though all faults were repaired and no more occur.
 *
 * Any judge may also have `excused(fold)`, which returns true once a fault has lifted the requirement. An invariant may
 * have `undecided(fold)`, which returns a reason if it can't be judged, and otherwise null.
 */
export type Judge<F> = {
  /**
   * Returns whether a fault has occurred after which the property is no longer required to hold. The verdict
   * reports how many random runs were excused in this way.
   */
  excused?(fold: F): boolean
  /**
   * For an invariant whose `broken` is itself a bounded search: returns why that search gave up on this fold,
   * or null if it finished. Unless a violation is found elsewhere, the verdict is then `gaveUp`.
   */
  undecided?(fold: F): string | null
} & (
  | { readonly kind: 'always' | 'atRest'; broken(fold: F, cluster: Cluster): string | null }
  | { readonly kind: 'nonBlocking' | 'afterRepair'; open(fold: F, cluster: Cluster): readonly Obligation[] }
  | { readonly kind: 'eventually'; met(fold: F, cluster: Cluster): boolean; readonly why: string }
  | { readonly kind: 'sometimes'; shown(fold: F, cluster: Cluster): boolean }
)

/**
 * The argument to `property`. Storing every output would blow up the state space, so a property folds its
 * observations into the smallest summary it needs. This summary is called the fold, and its initial value is
 * `first`. `see` must return a new fold without modifying the old one.
 */
export interface PropertyDefinition<F extends Value = Value, Output = Body> {
  readonly name: string
  /** A one-sentence description of the requirement. */
  readonly says?: string
  /**
   * With `true`, `explore` and `check` skip the property unless you name it, but random runs still check it. Use that
   * if the property is too expensive for a search. With `'always'`, random runs skip it too, which suits a property
   * that the protocol violates by design.
   */
  readonly byName?: boolean | 'always'
  /**
   * If true, each output and disturbance that the property observes has a field `down`, which lists the nodes that
   * aren't running at that step. The property gets no event of its own when a node restarts.
   */
  readonly seesDown?: boolean
  /** If true, `simulate` and a bare `check` list the property only when it is violated. */
  readonly quiet?: boolean
  /** The initial fold, such as an empty list of lock holders. */
  readonly first: F
  /** Returns the fold after one more event. Keep it small, because every different value is another state to search. */
  see(fold: F, seen: Observation<Output>, cluster: Cluster): F
  /** Decides from the fold whether the property is violated. */
  readonly judge: Judge<F>
}

/** A property with its defaults filled in. */
export interface Property<F extends Value = Value, Output = Body> extends PropertyDefinition<F, Output> {
  readonly says: string
  /** Set for an entry of `invariants` or `eventually`, whose fold the engine keeps equal to the nodes' states. */
  readonly readState?: (mirror: Mirror, cluster: Cluster) => Reading
}

/**
 * The result of `property`, which goes into a protocol's `properties`. The type of its fold is erased, which is safe
 * because a fold is only ever passed back to the property that created it.
 */
export type AnyProperty = Property<Value>

/** Returns whether `explore` and `check` include a property that the user hasn't named. */
export function isSearchedByDefault({ byName }: AnyProperty): boolean {
  return !byName
}

/** Returns whether random runs include a property that the user hasn't named. */
export function isSimulatedByDefault({ byName }: AnyProperty): boolean {
  return byName !== 'always'
}

/** Returns an observation as a property with `seesDown` receives it while the nodes in `down` are crashed. */
export function withDown(seen: Observation, down: readonly string[]): Observation {
  return down.length > 0 && (seen.kind === 'output' || seen.kind === 'disturbance') ? { ...seen, down } : seen
}

/**
 * Defines a property over the outputs of nodes and the operations of clients. `see` folds each observation
 * into a summary, and `judge` checks that summary. The second type argument is the union of the outputs that
 * nodes emit, discriminated by `type`.
 *
 * ```ts
 * import { property } from 'splitbrain'
 *
 * const increasing = property<{ last: number; back: string | null }, { type: 'count'; n: number }>({
 *   name: 'Increasing',
 *   says: 'the emitted numbers strictly increase',
 *   first: { last: 0, back: null },
 *   see({ last, back }, seen) {
 *     if (seen.kind !== 'output') return { last, back }
 *     const next = seen.body.n
 *     return { last: next, back: next > last ? back : `${next} came after ${last}` }
 *   },
 *   judge: { kind: 'always', broken: ({ back }) => back },
 * })
 * console.log(increasing.name) // Increasing
 * ```
 */
export function property<F extends Value, Output = Body>(
  definition: PropertyDefinition<F, Output>,
): AnyProperty {
  return { says: '', ...definition } as unknown as AnyProperty
}

/** The name of the function that each kind of `judge` must define. */
export const JUDGE_FUNCTIONS: Record<AnyProperty['judge']['kind'], string> = {
  always: 'broken',
  atRest: 'broken',
  nonBlocking: 'open',
  afterRepair: 'open',
  eventually: 'met',
  sometimes: 'shown',
}
