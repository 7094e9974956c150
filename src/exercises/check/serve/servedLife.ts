/** Defines the result of replaying a served node's recorded events on the current version of the answer. */
import type { TimelineView } from '../../../core/base/views/view.ts'
import type { StepDetails } from '../../../core/draw/inspect.ts'
import type { StepSummary } from '../../../core/draw/steps.ts'

export interface ServedLife {
  readonly picture: TimelineView
  readonly steps: readonly StepSummary[]
  /** For each position in the history, a description of the step that led to it. */
  readonly says: readonly string[]
  /** The node's state at each requested position. */
  readonly sights: readonly (readonly [number, StepDetails])[]
  /** The 1-based index of the first event that the answer now handles differently, or null. */
  readonly changedAt: number | null
}
