/** Writes each cell's current output back into the lesson's source. */
import { isRun } from '../format/lesson.ts'
import { viewsOf } from './cellState.ts'
import type { LessonRun } from './lessonRun.ts'
import { type CellOutput, replaceOutputs } from './replaceOutputs.ts'

/** Replaces the text below `----` in every cell that ran, and in `others`. */
export function rewrite(source: string, notebook: LessonRun, others: readonly CellOutput[] = []): string {
  const outputs = notebook.cells
    .filter(({ cell, status }) => isRun(cell) && status === 'done')
    .map(({ cell, output }) => ({ cell, views: viewsOf(output) }))
  return replaceOutputs(source, notebook.lesson, [...outputs, ...others])
}
