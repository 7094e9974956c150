/** Reads the record that `handout` leaves in the students' copy of a course. */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import * as v from 'valibot'
import { decodeText } from '../base/decodeText.ts'
import { CourseFileProblem, readCourseFile } from '../courseFiles.ts'
import { startFiles } from './answerFiles.ts'
import type { Exercise } from './exercise.ts'
import { pointsIn } from './privateChecks.ts'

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
}

/** Returns the record in a course folder, or null if it has none. Throws `CourseFileProblem` if it is damaged. */
export function readHandoutRecord(folder: string): HandoutRecord | null {
  const file = join(folder, HANDOUT_FILE)
  if (!existsSync(file)) return null
  const schema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
      schemaVersion: v.literal(1),
      withheld: v.record(v.string(), v.object({ checks: v.number(), points: v.number() })),
      files: v.record(v.string(), v.string()),
    }),
  )
  const read = v.safeParse(schema, decodeText(readCourseFile(file)))
  if (read.success) return read.output
  throw new CourseFileProblem(file, 'this file is damaged', 'get a fresh copy of the handout', false)
}

/** Returns the size of an exercise's private part, whether it is present or was withheld. Null if it has none. */
export function privatePartOf({ id, folder, privateChecks = [] }: Exercise): PrivatePart | null {
  if (privateChecks.length > 0) return { checks: privateChecks.length, points: pointsIn(privateChecks) }
  const { withheld = {} } = readHandoutRecord(resolve(folder, '../..')) ?? {}
  return Object.hasOwn(withheld, id) ? withheld[id]! : null
}

/** Returns a starter file that was edited in the handout rather than in the workspace, if there is one. */
export function editedStarter(exercise: Exercise): string | undefined {
  const course = resolve(exercise.folder, '../..')
  const { files = {} } = readHandoutRecord(course) ?? {}
  return startFiles(exercise).find(({ path }) => {
    const written = files[relative(course, path)]
    return written !== undefined && written !== fileHash(readCourseFile(path))
  })?.path
}

/** Hashes a file for the record. Carriage returns are ignored, because git may add them on checkout. */
export function fileHash(bytes: Uint8Array): string {
  return createHash('sha256')
    .update(bytes.filter((byte) => byte !== 13))
    .digest('hex')
    .slice(0, 16)
}
