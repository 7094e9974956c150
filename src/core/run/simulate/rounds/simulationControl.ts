/** The part of a simulation that the `rounds` strategy controls. */
import type { Choice } from '../../../world/choice.ts'
import type { StepRecord } from '../../../world/draft.ts'
import type { Model } from '../../../world/model.ts'
import type { Due } from '../../due.ts'

export interface SimulationControl {
  readonly model: Model
  timeUs(): number
  /** Returns true if the run has reached its step limit, or if its verdicts can no longer change. */
  isOver(): boolean
  /** Yields the pending events, earliest first. */
  pending(): Iterable<Due>
  /** Applies a choice. Returns false if it isn't possible. */
  take(choice: Choice): boolean
  /** Applies a pending event, which a Byzantine sender may alter. Returns null if it isn't possible. */
  takeEvent(choice: Choice, dueUs: number): StepRecord | null
}
