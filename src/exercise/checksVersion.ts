/** Hashes an exercise's checks, to detect stored results that came from an older version of them. */
import { createHash } from 'node:crypto'
import { basename, join, resolve } from 'node:path'
import { courseFileNames, readCourseFile } from '../courseFiles.ts'
import type { Exercise } from './exercise.ts'

/**
 * Returns a short hash of the checks and their helpers, independent of the task, solution and known answers.
 */
export function checksVersion(exercise: Pick<Exercise, 'folder'>): string {
  const hash = createHash('sha256')
  for (const file of versionedFiles(exercise)) hash.update(basename(file)).update(readCourseFile(file))
  return hash.digest('hex').slice(0, 12)
}

/**
 * Lists the checks, their helper files, and the protocols of an instructor's course, which checks may import.
 */
export function versionedFiles({ folder }: Pick<Exercise, 'folder'>): readonly string[] {
  const hidden = join(folder, 'hidden')
  const protocols = resolve(folder, '../../protocols')
  return [...sourcesIn(hidden).filter((file) => basename(file) !== 'solution.ts'), ...sourcesIn(protocols)]
}

function sourcesIn(folder: string): readonly string[] {
  return courseFileNames(folder)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(folder, name))
}
