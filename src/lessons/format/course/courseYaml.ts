/** Helpers shared by the parsers of the fields in `course.yaml`. */
import { isScalar, parseDocument, type YAMLMap } from 'yaml'
import { plainSpacing } from '../../../core/base/yaml/plainSpacing.ts'
import { nearest } from '../../../core/scenario/words.ts'
import type { Field, Source } from './yamlSource.ts'

/**
 * Returns the text of `course.yaml` to parse. Spacing is corrected even in valid YAML, where a no-break space becomes
 * part of a field's or a lesson's name.
 */
export function courseYamlText(written: string): string {
  const plain = plainSpacing(written)
  const isValid = (text: string): boolean => parseDocument(text).errors.length === 0
  return plain === written || (isValid(written) && !isValid(plain)) ? written : plain
}

/** Returns a mapping's fields by name, and throws if one is not in `known`. `owner` is a noun such as "a path". */
export function knownFields(
  map: YAMLMap,
  known: readonly string[],
  owner: string,
  { lineOf, problem }: Source,
): ReadonlyMap<string, Field> {
  const fields = new Map(map.items.map((pair) => [String(pair.key), pair]))
  for (const [name, { key }] of fields)
    if (!known.includes(name)) {
      const near = nearest(name, known)
      throw problem(
        lineOf(key),
        `"${name}" is not a field of ${owner}`,
        near === null ? `${owner} may have ${known.join(', ')}` : `write ${near}:`,
      )
    }
  return fields
}

/** Returns a field's value as one line of text. `what` names the value in the error if it is not text. */
export function textOf({ key, value }: Field, what: string, { lineOf, problem }: Source): string {
  const written = isScalar(value) ? String(value.value ?? '').trim() : ''
  if (written !== '') return written.replace(/\s+/g, ' ')
  throw problem(lineOf(key), `${what} must be text`, 'write it on this line, in quotes if it has a colon')
}

/** Returns true for a date that exists, written as `2027-02-15`. */
export function isDate(text: string): boolean {
  const time = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(text) : Number.NaN
  // `Date.parse` rolls a day such as February 30 over into the next month, so check the round trip.
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(text)
}
