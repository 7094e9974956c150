/** Reads the record that `handout` leaves in the students' copy of a course. */

import { join } from 'node:path'
import * as v from 'valibot'
import { withSlashes } from '../../migrations/handoutPaths.ts'
import { CourseFileProblem, hasCourseFile, readCourseText } from './courseFiles.ts'

export const HANDOUT_FILE = 'handout.json'

/** The size of an exercise's private part, which students may know. */
export interface PrivatePart {
  readonly checks: number
  readonly points: number
}

export interface HandoutRecord {
  readonly schemaVersion: 1
  /** The private checks that were withheld, by exercise id. */
  readonly withheld: { readonly [exercise: string]: PrivatePart }
  /** The hash of each file written, so that the next `handout` can recognize files that nobody has edited. */
  readonly files: { readonly [path: string]: string }
  /** Present until `handout` has finished: the hashes that it may have written since `files` was recorded. */
  readonly pending?: { readonly [path: string]: readonly string[] } | undefined
}

/** Returns the record in a course folder, or null if it has none. Throws `CourseFileProblem` if it is damaged. */
export function readHandoutRecord(folder: string): HandoutRecord | null {
  const file = join(folder, HANDOUT_FILE)
  if (!hasCourseFile(file)) return null
  const schema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
      schemaVersion: v.literal(1),
      withheld: v.record(v.string(), v.object({ checks: v.number(), points: v.number() })),
      files: v.record(v.string(), v.string()),
      pending: v.optional(v.record(v.string(), v.array(v.string()))),
    }),
  )
  const read = v.safeParse(schema, readCourseText(file))
  if (read.success) return { ...read.output, files: withSlashes(read.output.files) }
  throw new CourseFileProblem(file, 'this file is damaged', 'get a fresh copy of the handout', false)
}

/** Returns the hashes that a file can have if nobody has edited it. Empty if `handout` never wrote it. */
export function writtenHashes(record: HandoutRecord | null, path: string): readonly string[] {
  return [record?.files[path] ?? [], record?.pending?.[path] ?? []].flat()
}
