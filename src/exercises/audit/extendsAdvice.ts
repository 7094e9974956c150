/** Reports an `extends` field that names no exercise, since learners would never get the offer. */
import { dirname } from 'node:path'
import type { Exercise } from '../format/exercise.ts'
import { EXERCISES, exerciseFolders } from '../format/exerciseFolders.ts'

export function extendsAdvice({ extends: earlier, folder }: Pick<Exercise, 'extends' | 'folder'>): string[] {
  if (earlier === undefined) return []
  const known = [dirname(folder), EXERCISES].flatMap((root) => exerciseFolders(root))
  if (known.some(({ id }) => id === earlier)) return []
  return [`task.md extends "${earlier}", but there is no such exercise: use its id, without the number`]
}
