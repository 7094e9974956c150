/** Defines the options and the result of a search. */
import type { Verdict } from '../../base/verdict.ts'
import type { Budgets } from '../../world/budgets.ts'
import type { Choice } from '../../world/choice.ts'
import type { World } from '../../world/world.ts'
import type { Helpers } from './parallelSearch.ts'
import type { SymmetryUse } from './symmetry/searchWithSymmetry.ts'

/** The starting state, properties and limits of a search. */
export interface ExploreOptions {
  /** The state to start from. Earlier faults do not count against the budgets. Default: the initial state. */
  readonly from?: World
  /** The names of the properties to check. Default: all except those with `byName`. */
  readonly properties?: readonly string[]
  /** The faults to allow, such as `{ crashes: 1, drops: 1 }`. Default: none, and three timeouts. */
  readonly budgets?: Partial<Budgets>
  /** The maximum number of distinct states before the search gives up. Default: 2,000,000. */
  readonly maxWorlds?: number
  /** The maximum number of states explored after a repair, for `afterRepair` properties. Default: 200,000. */
  readonly maxRepaired?: number
  /** The maximum memory for stored states, excluding the interned values they refer to. Default: no limit. */
  readonly maxBytes?: number
  /**
   * The maximum memory for those values and for the cached results of handlers. It is estimated from their
   * number and size, so a search stops at the same state on every machine. Default: no limit.
   */
  readonly maxCachedBytes?: number
  /** The maximum search depth. Default: no limit. */
  readonly maxDepth?: number
  /** Whether to compare states by content as well as by fingerprint. */
  readonly exact?: boolean
  /**
   * Whether to count states that differ only by a permutation of interchangeable nodes as one. The search
   * verifies that the nodes are interchangeable, and otherwise runs without the reduction and says why.
   */
  readonly symmetry?: boolean
  /**
   * Worker threads that join the search if it turns out to be long. They affect its speed but not its result.
   * @internal
   */
  readonly helpers?: Helpers
  /**
   * Called with the number of states so far whenever a level is complete. It isn't called once worker threads have
   * joined the search.
   */
  onLevel?(depth: number, states: number): void
  /** Called periodically. Returning `false` stops the search, and undecided properties get `gaveUp`. */
  onProgress?(seen: { readonly worlds: number; readonly depth: number; readonly growing?: string }): boolean
}

/** The verdicts and statistics of a search. */
export interface Exploration {
  /** One verdict per property, in the order requested. `NoThrow` is added if a handler threw. */
  readonly verdicts: readonly Verdict<Choice>[]
  /** The number of distinct states. */
  readonly distinct: number
  /**
   * The number of states generated: one initial state per set of Byzantine nodes, plus one for every
   * transition, including self-loops.
   */
  readonly generated: number
  /** The number of breadth-first levels, counted as TLC does. */
  readonly depth: number
  /** The number of handler calls on this thread. All other steps were served from the cache. */
  readonly handlerCalls: number
  /** The number of fingerprint collisions: the observed count in exact mode, otherwise the expected count. */
  readonly collisions: number
  /** Present if the options asked for symmetry reduction. */
  readonly symmetry?: SymmetryUse
}
