/** Numbers the figures of a lesson, as in `9.4`. The evidence and a learner's own cells have no number. */
import { withoutEvidence } from '../evidence.ts'
import { cellsOf, isRun, type Lesson } from '../lesson.ts'

/** Returns the numbers by the id of the cell. */
export function figureNumbers(lesson: Lesson): Map<string, string> {
  const chapter = lesson.number.replace(/^0+(?=\d)/, '')
  const figures = cellsOf(withoutEvidence(lesson)).filter((cell) => isRun(cell) && cell.own !== 'scratch')
  return new Map(figures.map(({ id }, i) => [id, `${chapter}.${i + 1}`]))
}
