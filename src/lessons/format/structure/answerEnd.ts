/** Finds how far the answer to a prediction reaches, so that a heading before it doesn't reveal it. */
import { isProblemCell, isRun, type Part } from '../lesson.ts'
import { isBlank, outlineOf, type Segment } from './outline.ts'

/**
 * Returns the figure or lab that follows the prediction at `index`. If another question or the end of the
 * prediction's fold comes first, returns the first prose after it instead, or null if there is none either. A problem
 * contains its answer, so nothing after it belongs to that.
 */
export function answerEnd(parts: readonly Part[], index: number): Segment | null {
  const asked = parts[index]
  if (asked?.kind === 'cell' && isProblemCell(asked.cell)) return null
  const outline = outlineOf(parts)
  const at = outline.findIndex((segment) => segment.index === index)
  const folds = outline[at]?.folds ?? 0
  let prose: Segment | null = null
  for (const segment of outline.slice(at + 1)) {
    if (segment.folds < folds) break
    if (segment.folds > folds || isBlank(segment)) continue
    if (segment.role === 'text') prose ??= segment
    if (segment.kind === 'prose' || segment.cell.kind === 'algorithm') continue
    return isRun(segment.cell) || segment.cell.kind === 'lab' ? segment : prose
  }
  return prose
}
