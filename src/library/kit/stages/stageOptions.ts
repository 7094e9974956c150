/** The options of `runStage`. */
import type { TaskRule } from '../failure/checkFailure.ts'

/** The options of `runStage`. */
export interface StageOptions {
  /** The sentence of the task that each invariant tests, and its hint, by the invariant's name. */
  readonly rules?: { readonly [invariant: string]: TaskRule }
  /** The number of states at which the search gives up, which earns no points. Default: 20,000, or 300,000 in a script. */
  readonly maxStates?: number
  /** Whether only a counterexample costs points, so that a search which gives up passes. */
  readonly partial?: boolean
  /**
   * Whether to follow one schedule instead of searching, which allows long runs. The stage's `timeouts` are then one
   * outage, and a pause stalls one request while the later ones run. Each fault is tried at every call.
   */
  readonly scripted?: boolean
  /** These two replace those of the check's `meta` if this stage fails. */
  readonly expected?: string
  readonly why?: string
}
