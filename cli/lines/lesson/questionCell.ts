/** Renders an interview question and, once the learner asks for it, the answer. */

import { t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { QuestionCell } from '../../../src/lessons/format/lesson.ts'
import { modelAnswer } from '../../../src/lessons/format/modelAnswer.ts'
import { type CellLines, type CellProps, INDENTED, indent } from './cellParts.ts'

export function questionLines(cell: QuestionCell, props: CellProps, width: number): CellLines {
  const note = (text: string): Line[] => [plain(''), ...wrapSpans(toned('dim', text), width, INDENTED)]
  const question = [
    toned('strong', t('Interview question')),
    ...indent(renderMarkdown(cell.question, width - 2)),
  ]
  if (!props.isPlain && props.showsAnswer !== true)
    return { lines: [...question, ...note(t('Answer it aloud, then press Enter to compare.'))], resultAt: 0 }
  const { pointer = null, isPlain } = props
  const see = pointer === null || isPlain ? pointer : sentences([pointer, t('Press ? to go there.')])
  const lines = [...question, plain(''), ...indent(renderMarkdown(modelAnswer(cell, see), width - 2))]
  return { lines, resultAt: 0 }
}
