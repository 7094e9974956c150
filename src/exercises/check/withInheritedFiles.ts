/** Makes a solution that inherits files from the starter compile like any other answer. */
import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { scopedFolder } from '../../host/files/temporaryFolder.ts'
import { copySolution, inheritedFiles } from '../format/solution.ts'

/**
 * Calls `use` with `file`. If `file` is in a `hidden/solution/` folder that inherits files from the starter,
 * the solution is first assembled in a temporary folder, and `use` receives the path of the copy. The folder
 * is removed when the promise from `use` settles.
 */
export async function withInheritedFiles<T>(file: string, use: (file: string) => Promise<T>): Promise<T> {
  const exercise = { folder: resolve(file, '../../..') }
  const isSolution = dirname(resolve(file)) === join(exercise.folder, 'hidden', 'solution')
  if (!isSolution || !existsSync(file) || inheritedFiles(exercise).length === 0) return use(file)
  using copy = scopedFolder()
  return await use(join(dirname(copySolution(exercise, [], copy.path)), basename(file)))
}
