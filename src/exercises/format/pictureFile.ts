/** Locates the picture of an exercise, which is outside `hidden/` so that it doesn't affect `checksVersion`. */
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { bundleChecks } from './bundleChecks.ts'
import type { Exercise } from './exercise.ts'
import { ExerciseProblem } from './exerciseFolders.ts'

export const PICTURE_FILE = 'picture.ts'

interface PictureBundle {
  readonly code: string
  /** The paths of the picture's file and of the files that it imports. */
  readonly files: readonly string[]
}

/** Returns null if the exercise has no picture. Throws `ExerciseProblem` if the picture doesn't compile. */
export function bundlePicture(exercise: Pick<Exercise, 'folder' | 'stage'>): PictureBundle | null {
  const folder = exercise.stage === undefined ? exercise.folder : dirname(exercise.folder)
  if (!existsSync(join(folder, PICTURE_FILE))) return null
  try {
    const { code, inputs } = bundleChecks(join(folder, PICTURE_FILE))
    return { code, files: inputs.map((path) => resolve(folder, path)) }
  } catch (error) {
    const why = (error as Error).message.split('\n', 2).at(-1)!
    throw new ExerciseProblem(folder, `${PICTURE_FILE} doesn't compile: ${why}`, 'correct or remove the file')
  }
}
