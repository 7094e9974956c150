/** The configuration of a search for one bug, by model checking or by fuzzing. */
import type { FuzzOptions } from '../../src/core/run/fuzz/fuzz.ts'
import type { Budgets } from '../../src/core/world/budgets.ts'
import type { Model, ModelInput } from '../../src/core/world/model.ts'
import type { World } from '../../src/core/world/world.ts'

export interface VariantSearch extends ModelInput {
  /** The requests to send before the search starts, each from a separate client. */
  readonly asks?: readonly (readonly [to: string, body: RequestBody])[]
  /** Returns the starting state, overriding `asks`. `where` describes that state in the bug table. */
  readonly from?: (model: Model) => World
  readonly where?: string
  /** The scenario commands that `from` executes, if any, separated by semicolons or newlines. */
  readonly script?: string
  /** The budgets for an exhaustive search. If omitted, the protocol is fuzzed instead. */
  readonly within?: Partial<Budgets>
  /** The liveness property to check when fuzzing. */
  readonly liveness?: string
  /** The fault limits for fuzzing. */
  readonly limits?: FuzzOptions['limits']
  readonly faultsMs?: number
}

type RequestBody = { readonly type: string; readonly [field: string]: string | number | boolean }

export const ANY_TIME = { timeouts: Number.POSITIVE_INFINITY }
export const SET = { options: { wire: 'set' } } as const
