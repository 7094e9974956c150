/** Lists the files of a starter or solution, which is either a single file or a folder. */

import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { courseFileNames } from '../../host/files/courseFiles.ts'
import { isReleasedStarter } from '../../migrations/starters/releasedStarters.ts'
import type { Exercise } from './exercise.ts'
import { stageOf } from './project.ts'
import { isTranslatedCopy } from './translatedCopy.ts'

/** An editor's or a merge's backup of a starter may be from when that file still had the solution. */
const BACKUP = /~$|^#.*#$|\.(?:bak|old|orig|rej|save|swp|tmp)(?:\.|$)/i

/** Lists the starter files: either `start.ts`, or the files in `start/` with `start.ts` first. */
export function startFiles({ folder }: Pick<Exercise, 'folder'>): readonly AnswerFile[] {
  return answerFiles(stageOf({ folder }) === null ? folder : dirname(folder), 'start')
}

/**
 * Lists the files in the folder `NAME/` with `start.ts` first, or just `NAME.ts` if there is no such folder.
 */
export function answerFiles(folder: string, name: string): readonly AnswerFile[] {
  const several = join(folder, name)
  if (!existsSync(several)) return [{ name: `${name}.ts`, path: join(folder, `${name}.ts`) }]
  const names = courseFileNames(several).filter((name) => !BACKUP.test(name))
  return entryFirst(names.map((name) => ({ name, path: join(several, name) })))
}

/** Sorts files by name, with `start.ts` first. */
export function entryFirst(files: readonly AnswerFile[]): readonly AnswerFile[] {
  return files.toSorted(
    ({ name: a }, { name: b }) => Number(b === 'start.ts') - Number(a === 'start.ts') || (a < b ? -1 : 1),
  )
}

/** Returns whether a text is an unedited starter file, from this release or an earlier one, in any language. */
export function isStarter({ id }: Pick<Exercise, 'id'>, { name, path }: AnswerFile, text: string): boolean {
  return text === readFileSync(path, 'utf8') || isReleasedStarter(id, name, text) || isTranslatedCopy(text)
}

export interface AnswerFile {
  readonly name: string
  readonly path: string
}

/**
 * Detects an answer that was mistakenly saved under another name, such as `start.js`, and returns that name.
 * Returns null if there is no such file or if `start.ts` has been edited.
 */
export function misnamedAnswer(exercise: Pick<Exercise, 'id' | 'folder'>, file: string): string | null {
  const folder = dirname(file)
  if (basename(file) !== 'start.ts') return null
  const other = OTHER_NAMES.find((name) => existsSync(join(folder, name)))
  if (other === undefined) return null
  const [start] = startFiles(exercise)
  const isChanged = existsSync(file) && !isStarter(exercise, start!, readFileSync(file, 'utf8'))
  return isChanged ? null : other
}

const OTHER_NAMES = [
  ...['start.js', 'start.mjs', 'start.cjs', 'start.jsx', 'start.mts', 'start.cts', 'start.tsx'],
  ...['start.ts.txt', 'start.txt'],
]
