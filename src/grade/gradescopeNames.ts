/** Maps submission folders to students, using the metadata file in a Gradescope export. */
import { parse } from 'yaml'
import type { Student } from './student.ts'

/**
 * Parses `submission_metadata.yml` into a map from folder names such as `submission_123` to students. A group
 * submission becomes one student with all the names. Returns an empty map if the text has another format.
 */
export function gradescopeNames(text: string): ReadonlyMap<string, Student> {
  let list: unknown
  try {
    list = parse(text, { logLevel: 'silent' })
  } catch {
    return new Map()
  }
  return new Map(
    Object.entries(isRecord(list) ? list : {}).flatMap(([folder, entry]) => {
      const submitters = isRecord(entry) ? entry[':submitters'] : null
      if (!Array.isArray(submitters)) return []
      const people = submitters.filter(isRecord)
      const all = (field: string): string =>
        people.flatMap((one) => (one[field] == null ? [] : [String(one[field])])).join(', ')
      const name = all(':name') || all(':email')
      return name === '' ? [] : [[folder, { name, number: all(':sid') || null, late: false }] as const]
    }),
  )
}

function isRecord(value: unknown): value is { readonly [field: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
