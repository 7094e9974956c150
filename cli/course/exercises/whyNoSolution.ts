/** Decides whether the learner may see an exercise's reference solution. */
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { hasSolution } from '../../../src/exercises/format/solution.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'

/** Returns the reason why the solution is unavailable, or null if it is available. */
export function whyNoSolution(exercise: Exercise): string | null {
  const closed = assignmentsWith(exercise.id, currentCourse().assignments).find((one) => !one.showsSolution)
  if (closed !== undefined)
    return `${exercise.id} is part of the assignment ${closed.id}, whose solutions are turned off`
  return hasSolution(exercise) ? null : `this copy of the course doesn't include a solution to ${exercise.id}`
}
