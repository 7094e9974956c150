/** Reads a lesson's file together with its evidence, and divides a changed source between the two. */

import { isUtf8 } from 'node:buffer'
import { join } from 'node:path'
import { decodeText } from '../../core/base/formats/decodeText.ts'
import { hasCourseFile, readCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import { versionsFile } from './problem/versionsFile.ts'
import { evidenceFile, joinSource, splitSource } from './structure/evidence.ts'

/** The bytes of a lesson's files. A missing file has the value `MISSING`, or is left out if it is the last. */
export type LessonBytes = readonly [lesson: Uint8Array, ...evidenceAndVersions: Uint8Array[]]

const MISSING = new Uint8Array()

/** Returns the paths of a lesson's files, in the order of `LessonBytes`. Only the first must exist. */
export function filesOfLesson(file: string): readonly string[] {
  return [file, evidenceFile(file), versionsFile(file)]
}

/** Throws `CourseFileProblem` if a file can't be read, or is in another encoding. */
export function readLessonBytes(folder: string, file: string): LessonBytes {
  const [lesson, ...others] = filesOfLesson(file).map((name) => join(folder, name))
  const own = readTextBytes(lesson!)
  const rest = others.map((path) => (hasCourseFile(path) ? readTextBytes(path) : MISSING))
  return [own, ...rest.slice(0, rest.findLastIndex((bytes) => bytes !== MISSING) + 1)]
}

/** Most lessons are cached and never decoded, so only a file that isn't plainly UTF-8 is decoded here. */
function readTextBytes(path: string): Uint8Array {
  const bytes = readCourseFile(path)
  if (!isUtf8(bytes) || bytes.includes(0)) readCourseText(path, bytes)
  return bytes
}

export function decodeLesson([lesson, evidence = MISSING]: LessonBytes): string {
  return joinSource(decodeText(lesson), evidence === MISSING ? null : decodeText(evidence))
}

export function decodeVersions([, , versions]: LessonBytes): string | null {
  return versions === undefined ? null : decodeText(versions)
}

/** Returns the recorded versions of a lesson's problems, or null if it has none. */
export function readVersions(folder: string, file: string): string | null {
  const path = join(folder, versionsFile(file))
  return hasCourseFile(path) ? readCourseText(path) : null
}

export function readLessonSource(folder: string, file: string): string {
  return decodeLesson(readLessonBytes(folder, file))
}

/** Returns the new text of each file that differs between two sources, with the line endings that it had. */
export function changedFiles(
  file: string,
  before: string,
  after: string,
): readonly { readonly file: string; readonly text: string }[] {
  const texts = splitSource(after.replaceAll('\r\n', '\n'))
  return splitSource(before).flatMap((old, i) => {
    const text = texts[i] ?? null
    if (old === null || text === null || text === old.replaceAll('\r\n', '\n')) return []
    const ends = old.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text
    return [{ file: i === 0 ? file : evidenceFile(file), text: ends }]
  })
}
