/** Writes out the answer to an interview question, with its key points and its follow-up. */
import { t } from '../../core/base/text/language.ts'
import { figureNumbers } from './figure/figureNumbers.ts'
import type { Cell, Lesson, QuestionCell } from './lesson.ts'

/** Returns Markdown. `pointer` follows the main answer, which is the part that it supports. */
export function modelAnswer(
  { answer, keyPoints, followUp }: QuestionCell,
  pointer: string | null = null,
): string {
  const points = keyPoints?.map((point) => `- ${point}`).join('\n')
  return [
    answer,
    ...(pointer === null ? [] : [pointer]),
    ...(points === undefined ? [] : [t('**Did you make these points?**'), points]),
    ...(followUp === undefined
      ? []
      : [t('**Follow-up:** {question}', { question: followUp.question }), followUp.answer]),
  ].join('\n\n')
}

/**
 * Returns a sentence that names the figure behind an interview question's answer. A run without a number can only
 * be reached by a link or a key, so text that has neither doesn't mention it.
 */
export function answerPointer(lesson: Lesson, cell: Cell, canFollow: boolean): string | null {
  if (cell.kind !== 'question' || cell.see === null) return null
  const number = figureNumbers(lesson).get(cell.see)
  if (number !== undefined) return t('See Figure {number}.', { number })
  return canFollow ? t('See the run that shows this.') : null
}
