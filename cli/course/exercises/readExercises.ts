/** Loads the exercises of the course. */

import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseTranslator } from '../../../src/exercises/format/exerciseTranslator.ts'
import { loadExercisesIn } from '../../../src/exercises/format/loadExercise.ts'
import { stageFolders } from '../../../src/exercises/format/project.ts'
import { inLessonOrder } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { listExercises } from './listExercises.ts'

/** Returns all exercises in course order. Throws `ExerciseProblem` for the first invalid folder. */
export function readExercises(): readonly Exercise[] {
  return originalExercises().map(exerciseTranslator().exercise)
}

/** Like `readExercises`, without translating them. */
export function originalExercises(): readonly Exercise[] {
  return inLessonOrder(loadExercisesIn(listExercises().map(({ folder }) => folder)))
}

export function readStages(): readonly Exercise[] {
  return loadExercisesIn(stageFolders().map(({ folder }) => folder)).map(exerciseTranslator().exercise)
}

/** Returns the stages that aren't among the course's exercises, as those of an assignment are. */
export function otherStages(exercises: readonly Exercise[]): readonly Exercise[] {
  return readStages().filter((stage) => !exercises.some(({ id }) => id === stage.id))
}
