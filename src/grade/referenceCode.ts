/** Compares code with an exercise's reference solutions. */
import { decodeText } from '../base/decodeText.ts'
import { readCourseFile } from '../courseFiles.ts'
import { startFiles } from '../exercise/answerFiles.ts'
import type { Exercise } from '../exercise/exercise.ts'
import { exerciseFolders } from '../exercise/exerciseFolders.ts'
import { hasSolution, readSolution, type SourceFile } from '../exercise/solution.ts'
import { findCopiesOf } from './findCopies.ts'

/**
 * For each answer, returns the share of code that it has in common with a reference solution, or null if it
 * is not a near copy. A built-in exercise with the same id counts too, because its solution is public.
 */
export function referenceShares(
  answers: readonly (readonly SourceFile[])[],
  exercise: Exercise,
): readonly (number | null)[] {
  const builtIn = exerciseFolders().filter(
    ({ id, folder }) => id === exercise.id && folder !== exercise.folder,
  )
  const shares = [exercise, ...builtIn]
    .filter(hasSolution)
    .map((one) => findCopiesOf(readSolution(one), answers, [...readStarter(one), ...readStarter(exercise)]))
  return answers.map((_, i) => Math.max(0, ...shares.map((found) => found[i] ?? 0)) || null)
}

export function readStarter(exercise: Pick<Exercise, 'folder'>): readonly SourceFile[] {
  return startFiles(exercise).map(({ name, path }) => ({ name, text: decodeText(readCourseFile(path)) }))
}
