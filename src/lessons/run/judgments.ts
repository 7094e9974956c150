/** Lists the answers that a learner can give to a claim, in a lesson or a review, in the order of their keys. */
import { phrase } from '../../core/base/text/language.ts'
import type { ClaimVerdict } from '../format/lesson.ts'

export interface Judgment {
  /** The value in the progress file. */
  readonly id: string
  readonly text: string
  /** The verdicts for which this answer is right. */
  readonly verdicts: readonly ClaimVerdict[]
}

export const JUDGMENTS: readonly Judgment[] = [
  { id: 'true', text: phrase('True'), verdicts: ['true'] },
  { id: 'false', text: phrase('False'), verdicts: ['false'] },
  {
    id: 'depends',
    text: phrase('It depends, or it is only partly true'),
    verdicts: ['cond', 'imprecise', 'opinion'],
  },
]

/** Finds an answer by its id or by one of its verdicts. */
export function judgmentFor(name: string | undefined): Judgment | undefined {
  return JUDGMENTS.find(({ id, verdicts }) => id === name || verdicts.some((verdict) => verdict === name))
}
