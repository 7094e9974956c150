/** Defines what an author asks the generators to search. */
import type { Protocol } from '../../../src/core/world/model.ts'

/** A protocol, with the author's `--after`, and budgets as `explore` takes them. Either may be empty. */
export interface SearchRequest {
  readonly protocol: Protocol
  readonly after: readonly string[]
  readonly budgets: readonly string[]
}
