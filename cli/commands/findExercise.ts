/** Looks up one exercise by name without loading the others. */

import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { cachedExercise } from '../../src/exercises/format/exerciseCache.ts'
import { exerciseTranslator } from '../../src/exercises/format/exerciseTranslator.ts'
import { stageFolders } from '../../src/exercises/format/project.ts'
import { listExercises } from '../course/exercises/listExercises.ts'
import { findByName } from '../course/findByName.ts'

/**
 * Finds an exercise. Rejects with `UsageProblem` if the name is unknown, or with `ExerciseProblem` if the
 * exercise's folder is invalid.
 */
export async function findExercise(word: string): Promise<Exercise> {
  // A stage of the final project is found only by its id, because its number is not a lesson's.
  const exercises = listExercises().filter(({ stage }) => stage === undefined)
  const named = [...exercises, ...stageFolders()].find(({ id }) => id === word.toLowerCase())
  const { folder } = named ?? findByName(exercises, word, 'exercise')
  // The parser is slow to load, and is needed only if the exercise has changed since the build.
  const exercise =
    cachedExercise(folder) ??
    (await import('../../src/exercises/format/loadExercise.ts')).loadExercise(folder)
  exerciseTranslator().useChecks(exercise)
  return exerciseTranslator().exercise(exercise)
}
