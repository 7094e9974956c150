/** Decides which of a student's files is the answer to an exercise, when several could be. */

import { isSameCode } from '../../../exercises/format/comments.ts'
import type { SourceFile } from '../../../exercises/format/solution.ts'
import { isTranslatedCopy } from '../../../exercises/format/translatedCopy.ts'
import { isReleasedStarter } from '../../../migrations/starters/releasedStarters.ts'
import { assembleAnswer } from './assembleAnswer.ts'
import { folderOf, isBackupFolder, isStart, nameOf, stem } from './fileNames.ts'
import type { SubmittedFile } from './submittedFile.ts'

export interface Choice {
  readonly entry: SubmittedFile
  /** A different file that is just as likely to be the answer, or null. */
  readonly rival: SubmittedFile | null
  /** Whether the entry is the starter code as it was handed out. */
  readonly isUntouched: boolean
  /** The different versions that were not chosen. */
  readonly others: readonly SubmittedFile[]
  /** Explains the choice to the instructor. Empty if there is a rival. */
  readonly notes: readonly string[]
}

interface Context {
  /** All source files of the submission. */
  readonly code: readonly SubmittedFile[]
  /** The exercise's id, if it is known. */
  readonly exercise: string | null
  /** The exercise's starter files, `start.ts` first. */
  readonly starter: readonly SourceFile[]
  /** The id of the instructor's course, or null for the built-in one. */
  readonly course: string | null
}

/** `candidates` must not be empty. The choice never depends on which version would earn more points. */
export function chooseEntry(
  candidates: readonly SubmittedFile[],
  { code, exercise, starter, course }: Context,
): Choice {
  const texts = new Map(code.map(({ path, text }) => [path, text]))
  const isUntouched = ({ path, text }: SubmittedFile): boolean =>
    starter.length > 0 &&
    starter.every((file, i) => {
      const own = i === 0 ? text : (texts.get(folderOf(path) + file.name) ?? file.text)
      // Anyone can compute the hash of a translated copy.
      if (own !== null && isTranslatedCopy(own)) return isSameCode(file.name, own, file.text)
      return isSameText(own, file.text) || isReleasedStarter(exercise ?? '', file.name, own ?? '')
    })
  const isInCourse = (file: SubmittedFile): boolean => {
    const id = /(?:^|\/)courses\/([^/]+)\/answers\//.exec(file.path)?.[1] ?? null
    return id === course || (id === null && !isInWorkspace(file))
  }
  const sorted = candidates.toSorted(
    (a, b) => depthOf(a) - depthOf(b) || rankOf(a) - rankOf(b) || (a.path < b.path ? -1 : 1),
  )
  const own = sorted.some(isInCourse) ? sorted.filter(isInCourse) : sorted
  const edited = sorted.filter((file) => !isUntouched(file))
  const current = own.filter((file) => !own.some((other) => isBackupOf(file, other)))
  const entry = current.find((file) => edited.includes(file)) ?? current[0]!
  const others = sorted.filter((file) => file !== entry && !isSameAnswer(file, entry, code))
  // If the entry is unedited, every edited version is a rival. Otherwise only the current ones are, which
  // excludes backups, compiler output and other courses.
  const rivals = others.filter(
    (file) =>
      edited.includes(file) &&
      (!edited.includes(entry) || (current.includes(file) && !isCompiledFrom(file, entry))),
  )
  return {
    entry,
    others,
    rival: rivals[0] ?? null,
    isUntouched: isUntouched(entry),
    notes:
      rivals.length > 0
        ? []
        : [
            ...others.map((file) => `graded ${entry.path}, not ${file.path}`),
            ...(isInCourse(entry) ? [] : [`graded ${entry.path}, which is outside this course's folder`]),
          ],
  }
}

/** Returns true for a file in an exercise's folder of a workspace or a clone. */
export function isInWorkspace({ path }: SubmittedFile): boolean {
  return /(?:^|\/)(?:answers|exercises)\/[^/]+\//.test(path)
}

function isBackupOf(file: SubmittedFile, other: SubmittedFile): boolean {
  const folder = folderOf(other.path)
  return file.path.startsWith(folder) && file.path.slice(folder.length).split('/').some(isBackupFolder)
}

/** Returns true for `start.js` beside `start.ts`, which is what running `tsc` leaves behind. */
export function isCompiledFrom(file: SubmittedFile, entry: SubmittedFile): boolean {
  return entry.path.endsWith('.ts') && file.path === `${stem(entry.path)}.js`
}

/** Compares two entry points and all the files that they import. */
function isSameAnswer(a: SubmittedFile, b: SubmittedFile, code: readonly SubmittedFile[]): boolean {
  if (!isSameText(a.text, b.text)) return false
  const x = assembleAnswer(a, code).used
  const y = assembleAnswer(b, code).used
  return x.length === y.length && x.every(({ text }, i) => isSameText(text, y[i]!.text))
}

function isSameText(a: string | null, b: string | null): boolean {
  return a !== null && b !== null && normalizeText(a) === normalizeText(b)
}

/** Removes the differences that an editor or a transfer introduces: line endings and outer whitespace. */
export function normalizeText(text: string): string {
  return text.replaceAll('\r', '').trim()
}

function depthOf({ path }: SubmittedFile): number {
  return path.split('/').length
}

function rankOf({ path }: SubmittedFile): number {
  return nameOf(path) === 'start.ts' ? 0 : (isStart(nameOf(path)) ? 1 : 3) + Number(!path.endsWith('.ts'))
}
