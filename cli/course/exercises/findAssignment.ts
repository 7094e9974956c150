/** Looks up an assignment of the course together with its exercises. */
import { join } from 'node:path'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import { COURSE_FILE, CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { assignmentIssues } from '../../../src/lessons/format/rules/assignmentRules.ts'
import { UsageProblem } from '../../errors.ts'
import { builtInExercises } from './listExercises.ts'

/** Throws `UsageProblem` if the course has no assignment called `word`, or if `word` is missing. */
export function findAssignment(word: string | undefined): Assignment {
  const { id, title, assignments = [] } = currentCourse()
  const found = assignments.find((one) => one.id === word?.toLowerCase())
  if (found !== undefined) return found
  if (assignments.length === 0)
    throw new UsageProblem(
      id === null ? 'the built-in course has no assignments' : `the course "${title}" has no assignments`,
      id === null
        ? `add --course FOLDER, or switch to your class's course: ${programName()} init --course FOLDER`
        : `an instructor can define them under "assignments:" in ${COURSE_FILE}`,
    )
  throw new UsageProblem(
    word === undefined
      ? 'no assignment was named'
      : `the course "${title}" has no assignment called "${word}"`,
    `choose one of: ${assignments.map((one) => one.id).join(', ')}`,
  )
}

/** Returns the assignment's exercises in its order. Throws `CourseProblem` if one doesn't exist. */
export function exercisesOfAssignment(
  assignment: Assignment,
  exercises: readonly Exercise[],
): readonly Exercise[] {
  const found = assignment.exercises.flatMap(({ id }) => exercises.find((one) => one.id === id) ?? [])
  if (found.length === assignment.exercises.length) return found
  const known = [...exercises, ...builtInExercises()].map(({ id }) => id)
  const { line, message, remedy } = assignmentIssues([assignment], known)[0]!
  throw new CourseProblem(`${join(currentCourse().folder, COURSE_FILE)}:${line}`, message, remedy)
}
