/** Reads `hidden/renamed.json`, which keeps old check names and stored results valid after a rewording. */
import { join } from 'node:path'
import * as v from 'valibot'
import { objectOf } from '../../core/base/formats/schema.ts'
import { ownValue } from '../../core/base/ownValue.ts'
import { CourseFileProblem, hasCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import type { Exercise } from './exercise.ts'

export const RENAMES_FILE = 'renamed.json'

export interface Renames {
  /** Maps a check's former name to its next one, which may have been renamed in turn. */
  readonly checks: { readonly [name: string]: string }
  /** Maps a `checksHash` to the version that those files count as, because they differ from it only in wording. */
  readonly versions: { readonly [hash: string]: string }
}

export const NO_RENAMES: Renames = { checks: {}, versions: {} }

export function renamesFile({ folder }: Pick<Exercise, 'folder'>): string {
  return join(folder, 'hidden', RENAMES_FILE)
}

/** Returns an empty record if there is no file. Throws `CourseFileProblem` if it is invalid. */
export function readRenames(exercise: Pick<Exercise, 'folder'>): Renames {
  const file = renamesFile(exercise)
  if (!hasCourseFile(file)) return NO_RENAMES
  const names = v.optional(objectOf(v.string()), {})
  const schema = v.pipe(v.string(), v.parseJson(), v.strictObject({ checks: names, versions: names }))
  const read = v.safeParse(schema, readCourseText(file))
  if (read.success) return read.output
  const [issue] = read.issues
  const field = v.getDotPath(issue)
  throw new CourseFileProblem(
    file,
    field === null ? issue.message : `unexpected field or value at "${field}"`,
    'use this form: { "checks": { "old name": "new name" } }',
    false,
  )
}

/** Returns the file's contents. */
export function renamesText({ checks, versions }: Renames): string {
  return `${JSON.stringify({ checks, versions }, null, 2)}\n`
}

/** Follows a name through all of its renames. A name that was never renamed is returned as it is. */
export function latestName({ checks }: Renames, name: string): string {
  const seen = new Set<string>()
  let latest = name
  while (!seen.has(latest)) {
    seen.add(latest)
    latest = ownValue(checks, latest) ?? latest
  }
  return latest
}

/** Returns the record that students may see, which doesn't name private checks. */
export function publicRenames(exercise: Pick<Exercise, 'folder' | 'checks'>): Renames {
  const renames = readRenames(exercise)
  const isPublic = ([former]: readonly [string, string]): boolean =>
    exercise.checks.some(({ name, isPrivate }) => !isPrivate && name === latestName(renames, former))
  return { ...renames, checks: Object.fromEntries(Object.entries(renames.checks).filter(isPublic)) }
}

/** Returns the version that files with this hash count as. */
export function versionOfHash({ versions }: Renames, hash: string): string {
  return ownValue(versions, hash) ?? hash
}

/** Returns today's name of the check that is or was called `name`, or `name` itself if there is no such check. */
export function currentCheckName(exercise: Pick<Exercise, 'folder' | 'checks'>, name: string): string {
  const exists = (wanted: string): boolean => exercise.checks.some((check) => check.name === wanted)
  if (exists(name)) return name
  const latest = latestName(readRenames(exercise), name)
  return exists(latest) ? latest : name
}
