/** Renders a lesson's page from the results of its cells, on any thread. */

import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import {
  exportLessonPage,
  type LessonPage,
  type SiteCourse,
  withoutAnswers,
} from '../../../src/teaching/export/index.ts'

/** The data that the pages of one language share. It is copied to other threads, so only `dateOf` may be a function. */
export interface PageContext {
  readonly course: SiteCourse
  readonly hidesAnswers: boolean
  readonly withheld: readonly string[]
}

/** The results may come from a run in another language. */
export function renderLesson(
  lesson: Lesson,
  { cells: states, variants }: LessonResults,
  { course, hidesAnswers, withheld }: PageContext,
): LessonPage {
  const cells = cellsOf(lesson).flatMap((cell) => {
    const state = states.find((one) => one.cell.id === cell.id)
    return state === undefined ? [] : { ...state, cell }
  })
  const input = { lesson, cells, variants }
  return exportLessonPage(hidesAnswers ? withoutAnswers(input) : input, course, withheld)
}
