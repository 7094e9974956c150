/** Checks a course's assignments against its exercises. */

import { suggest } from '../../../core/scenario/words.ts'
import type { Assignment } from '../course/assignments.ts'
import { COURSE_FILE } from '../course/courseFolder.ts'
import type { LessonIssue } from './lessonIssue.ts'

/** Reports each assigned exercise that is not among the ids in `exercises`. */
export function assignmentIssues(
  assignments: readonly Assignment[],
  exercises: readonly string[],
): readonly LessonIssue[] {
  return assignments.flatMap((assignment) =>
    assignment.exercises
      .filter(({ id }) => !exercises.includes(id))
      .map(({ id, line }) => ({
        file: COURSE_FILE,
        line,
        rule: 'course',
        message: `the assignment "${assignment.id}" lists "${id}", which is not an exercise`,
        remedy: suggest(id, exercises, `create it with "new exercise ${id}", or remove this line`),
      })),
  )
}
