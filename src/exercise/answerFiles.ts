/** answerFiles: lists the files of a start or of a solution, which is one file or a folder. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { courseFileNames } from '../courseFiles.ts'
import type { Exercise } from './exercise.ts'

/** The files that a learner starts with: `start.ts` alone, or all files in the folder `start/`, `start.ts` first. */
export function startFiles({ folder }: Pick<Exercise, 'folder'>): readonly AnswerFile[] {
  return answerFiles(folder, 'start')
}

/** `NAME.ts` alone, or all files in the folder `NAME/`, `start.ts` first. */
export function answerFiles(folder: string, name: string): readonly AnswerFile[] {
  const several = join(folder, name)
  if (!existsSync(several)) return [{ name: `${name}.ts`, path: join(folder, `${name}.ts`) }]
  return entryFirst(courseFileNames(several).map((name) => ({ name, path: join(several, name) })))
}

/** Sorts files by name, with `start.ts` first. */
export function entryFirst(files: readonly AnswerFile[]): readonly AnswerFile[] {
  return files.toSorted(
    ({ name: a }, { name: b }) => Number(b === 'start.ts') - Number(a === 'start.ts') || (a < b ? -1 : 1),
  )
}

export interface AnswerFile {
  readonly name: string
  readonly path: string
}

/**
 * The name of a file such as `start.js` in which the learner has written the answer by mistake. Null if there is none, or
 * if `start.ts`, which is the file that counts, has been changed.
 */
export function misnamedAnswer(exercise: Pick<Exercise, 'folder'>, file: string): string | null {
  const folder = dirname(file)
  if (basename(file) !== 'start.ts') return null
  const other = OTHER_NAMES.find((name) => existsSync(join(folder, name)))
  if (other === undefined) return null
  const [start] = startFiles(exercise)
  const isChanged = existsSync(file) && readFileSync(file, 'utf8') !== readFileSync(start!.path, 'utf8')
  return isChanged ? null : other
}

const OTHER_NAMES = [
  ...['start.js', 'start.mjs', 'start.cjs', 'start.jsx', 'start.mts', 'start.cts', 'start.tsx'],
  ...['start.ts.txt', 'start.txt'],
]
