/** Collects the number, caption and controls of a cell's figure. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureAlgorithm } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { figureAlgorithm } from '../../../src/lessons/format/algorithm/figureAlgorithm.ts'
import { algorithmFor } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import type { Control } from '../../../src/lessons/format/figure/controls.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { figureSpecOf } from '../../../src/lessons/format/figure/figureSpec.ts'
import { type Cell, isRun, type Lesson, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { cellRemarks, type Remark } from '../../../src/lessons/notebook/cellRemarks.ts'
import { isOwnRun } from '../../../src/lessons/run/editedFigures.ts'

/** A cell as a figure of its lesson. Only a scenario has controls and a run to play. */
export interface Figure {
  readonly cell: RunCell
  /** Such as `Figure 9.4`. Null for evidence, which has no number. */
  readonly name: string | null
  readonly caption: string | null
  readonly controls: readonly Control[]
  readonly algorithm?: FigureAlgorithm | null
  /** Whether the reader has yet to meet the card, and no control refers to it. */
  readonly precedesCard?: boolean
  /** Whether the run is the learner's own, so that no text refers to the cell by its id. */
  readonly isOwn?: boolean
  /** Whether its commands appear above the picture, because no author has described them. */
  readonly listsCommands?: boolean
  readonly remarks?: readonly Remark[]
}

export function describeFigure(lesson: Lesson, cell: Cell): Figure | null {
  if (!isRun(cell)) return null
  const { caption, controls } = figureSpecOf(cell)
  const number = figureNumbers(lesson).get(cell.id)
  const isOwn = isOwnRun(lesson, cell)
  const unnumbered = isOwn ? t('Your cell') : null
  const name = number === undefined ? unnumbered : t('Figure {number}', { number })
  const listsCommands = cell.own === 'scratch' || lesson.isNotebook === true
  const card = algorithmFor(lesson, cell)
  return {
    cell,
    name,
    caption,
    controls,
    algorithm: figureAlgorithm(lesson, cell),
    precedesCard: !isOwn && controls.length === 0 && card !== null && cell.line < card.line,
    isOwn,
    listsCommands,
    remarks: cellRemarks(lesson, cell),
  }
}
