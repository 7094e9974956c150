/** Reads the files and folders of a course, and reports file system errors with a path and a reason. */

import { readdirSync, readFileSync } from 'node:fs'
import { catchError } from '../../core/base/errors.ts'
import { decodeText, EncodingProblem } from '../../core/base/formats/decodeText.ts'
import { exists } from './exists.ts'

/** Thrown when a course file or folder can't be read. The message starts with its path. */
export class CourseFileProblem extends Error {
  override readonly name = 'CourseFileProblem'
  constructor(
    readonly place: string,
    readonly reason: string,
    readonly next: string,
    readonly isMissing: boolean,
    readonly line?: number,
  ) {
    super(`${place}${line === undefined ? '' : `:${line}`}: ${reason}`)
  }
}

/** Reads a file. Throws `CourseFileProblem` if it can't be read. */
export function readCourseFile(file: string): Buffer {
  return withReadErrors(file, () => readFileSync(file))
}

/** Like `readCourseFile`, but decodes the text, and also throws if it is in another encoding. */
export function readCourseText(file: string, bytes: Uint8Array = readCourseFile(file)): string {
  const text = catchError(EncodingProblem, () => decodeText(bytes))
  if (typeof text === 'string') return text
  throw new CourseFileProblem(file, text.message, text.next, false, text.line)
}

/** Throws `CourseFileProblem` if the file may exist but can't be examined. */
export function hasCourseFile(file: string): boolean {
  return withReadErrors(file, () => exists(file))
}

/**
 * Returns the sorted entry names of a folder, or an empty list if the folder doesn't exist. Skips hidden
 * files such as `.#lesson.md` and `._lesson.md`, which editors, file managers and archivers create. Throws
 * `CourseFileProblem` if the folder can't be read.
 */
export function courseFileNames(folder: string): readonly string[] {
  return withReadErrors(folder, () => {
    try {
      return readdirSync(folder)
        .filter((name) => !name.startsWith('.'))
        .sort()
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
      throw error
    }
  })
}

/** Sorts names by their leading number, so that `100-a.md` follows `99-b.md`, and otherwise by their text. */
export function inNumberOrder(names: readonly string[]): readonly string[] {
  const numberOf = (name: string): number => Number(/^\d+/.exec(name)?.[0])
  return names.toSorted((a, b) => numberOf(a) - numberOf(b) || Number(a > b) - Number(a < b))
}

function withReadErrors<T>(place: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    const [reason, next] = REASONS[code] ?? [`it cannot be read (${code})`, 'replace it with a readable copy']
    throw new CourseFileProblem(place, reason, next, code === 'ENOENT')
  }
}

const REASONS: { readonly [code: string]: readonly [reason: string, next: string] } = {
  ENOENT: ['there is no such file', 'create it, or restore it from another copy of the course'],
  EISDIR: ['this is a folder, but the course needs a file here', 'rename or move the folder'],
  ENOTDIR: ['this is a file, but the course needs a folder here', 'rename or move the file'],
  EACCES: ['permission denied', 'ask its owner for read access'],
  EPERM: ['permission denied', 'ask its owner for read access'],
}
