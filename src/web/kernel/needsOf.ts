/** Describes what a kernel needs in order to run a cell. */
import { cellsOf, chainTo, isRun, type Lesson } from '../../lessons/format/lesson.ts'
import { applyEdits } from '../../lessons/run/applyEdits.ts'
import { type JobOptions, quotesSource } from './kernel.ts'
import type { CellRequest } from './messages.ts'

export function needsOf(
  original: Lesson,
  { id, changed }: CellRequest,
): JobOptions & { readonly followsEdit: boolean } {
  const lesson = applyEdits(original, { changed, scratch: [] })
  const cell = cellsOf(lesson)
    .filter(isRun)
    .find((one) => one.id === id)!
  const chain = chainTo(lesson, cell)
  // A cell that loads a saved run may depend on any cell above it.
  const loads = chain.some(({ source }) => /^\s*(?:load|compare)\b/m.test(source))
  return {
    compiles: cell.kind === 'ts',
    quotes: (loads ? cellsOf(lesson) : chain).some(({ source }) => quotesSource(source)),
    followsEdit: chain.slice(0, -1).some(({ own }) => own !== null),
  }
}
