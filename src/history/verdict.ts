/** Defines the result of checking a history. */
import type { HistoryOperation } from './history.ts'

/**
 * The verdict on a history.
 *
 * - `held`: some order explains the whole history. `linearizable` returns it as `order` on request: the
 *   successful operations, and those of unknown outcome that it takes to have happened.
 * - `broken`: no order does. `witness` is a small set of operations that demonstrates the violation, in
 *   invocation order, and `why` explains it in a sentence.
 * - `gaveUp`: `why` names the exhausted budget or the reason the history cannot be checked. This is not a
 *   pass.
 */
export type HistoryVerdict =
  | {
      readonly kind: 'held'
      readonly property: string
      readonly operations: number
      readonly order?: readonly HistoryOperation[]
    }
  | {
      readonly kind: 'broken'
      readonly property: string
      readonly why: string
      readonly witness: readonly HistoryOperation[]
    }
  | { readonly kind: 'gaveUp'; readonly property: string; readonly why: string }
