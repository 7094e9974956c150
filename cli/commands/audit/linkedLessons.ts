/** Lists the lessons that the audited exercises may belong to. */

import { join } from 'node:path'
import type { LinkedLesson } from '../../../src/exercises/audit/problems.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { cardQuotations } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { ownLessons } from '../../../src/lessons/format/rules/courseRules.ts'
import { linkableHeadings } from '../../../src/lessons/format/structure/headings.ts'
import { readLessons } from '../../course/readLessons.ts'

/**
 * An instructor can't edit a built-in lesson, so it counts as listing every exercise that names it. The variant
 * of a built-in exercise also keeps its lesson if the course leaves that lesson out.
 */
export function linkedLessons(exercises: readonly Exercise[]): readonly LinkedLesson[] {
  const { lessons } = readLessons()
  const own = ownLessons(currentCourse(), lessons)
  const outside = loadCourse(join(packageRoot(), 'lessons')).lessons.filter(
    (one) =>
      !lessons.some(({ id }) => id === one.id) && exercises.some(({ id }) => one.exercises.includes(id)),
  )
  return [...lessons, ...outside].map((lesson) => ({
    id: lesson.id,
    headings: linkableHeadings(lesson),
    cardLines: cardQuotations(lesson).map(([original]) => original),
    exercises: own.includes(lesson) ? lesson.exercises : exercises.map(({ id }) => id),
  }))
}
