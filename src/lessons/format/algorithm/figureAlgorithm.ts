/** Decides which card a figure shows, and the lines on which its switches sit. */
import type { Algorithm } from '../../../core/base/views/algorithm.ts'
import type { FigureAlgorithm } from '../../../core/draw/algorithm/algorithmAtStep.ts'
import { figureSpecOf } from '../figure/figureSpec.ts'
import { cellsOf, type Lesson, type RunCell } from '../lesson.ts'
import { algorithmFor, lineOfControl } from './lessonAlgorithms.ts'

/** A figure above its card doesn't show it if a prediction lies between them, which the card would give away. */
export function figureAlgorithm(lesson: Lesson, cell: RunCell): FigureAlgorithm | null {
  const card = algorithmFor(lesson, cell)
  if (card === null) return null
  const cells = cellsOf(lesson)
  const [from, to] = [cell, card].map(({ id }) => cells.findIndex((one) => one.id === id))
  return cells.slice(from, to).some((one) => one.kind === 'predict' && !one.isProblem)
    ? null
    : withSwitches(card.algorithm, cell)
}

export function withSwitches(algorithm: Algorithm, cell: RunCell): FigureAlgorithm {
  const lines = figureSpecOf(cell).controls.map((control) =>
    control.kind === 'switch' ? (lineOfControl(algorithm, control)?.id ?? null) : null,
  )
  // A line has room for one switch.
  return { algorithm, switches: lines.map((line, i) => (lines.indexOf(line) === i ? line : null)) }
}
