/** Lists the course's exercise folders without loading the exercises. */

import { join } from 'node:path'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { stageFolders } from '../../../src/exercises/format/project.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { inLessonOrder } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { readLessons } from '../readLessons.ts'

/** Returns every exercise and stage that comes with Splitbrain. */
export function builtInExercises(): ReturnType<typeof stageFolders> {
  return [...exerciseFolders(join(packageRoot(), 'exercises')), ...stageFolders()]
}

/** Returns the course's own exercises, plus the built-in exercises and stages that its lessons or assignments name. */
export function listExercises(): ReturnType<typeof stageFolders> {
  const { id, folder, assignments = [] } = currentCourse()
  const own = exerciseFolders(join(folder, 'exercises'))
  if (id === null) return own
  const named = [
    ...readLessons().lessons.flatMap(({ exercises }) => exercises),
    ...assignments.flatMap(({ exercises }) => exercises.map((one) => one.id)),
  ]
  const builtIn = builtInExercises().filter(
    (one) => named.includes(one.id) && !own.some((other) => other.id === one.id),
  )
  return inLessonOrder([...own, ...builtIn])
}
