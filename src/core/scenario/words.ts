/** Tokenizes scenario lines and parses the argument types that commands share. */

import { canonicalText, type Json } from '../base/canonical.ts'
import { attempt } from '../base/errors.ts'
import { joined, label, listed, type Part, prose, sentence } from '../base/text/localizableText.ts'
import { nearest } from '../base/text/text.ts'
import { ScenarioProblem, type Word } from './problem.ts'

export { nearest }

/** Replaces curly double quotes with straight ones, unless the line already contains a straight quote. */
export function normalizeQuotes(line: string): string {
  return line.includes('"') ? line : line.replace(/[\u201c-\u201f]/g, '"')
}

/**
 * Splits a line at whitespace, except inside `"..."` or `“...”`. Quotes may start mid-word, and a word that starts
 * with `#` begins a comment.
 */
export function splitWords(typed: string): Word[] {
  const line = normalizeQuotes(typed)
  const words: Word[] = []
  const pattern = /(?:"[^"]*"|[^\s"]|"(?=[^"]*$))+/g
  for (const match of line.matchAll(pattern)) {
    if (match[0].startsWith('#')) break
    words.push({ text: match[0], column: match.index })
  }
  return words
}

/** Parses a word of the form `name=value`. Returns null for any other word. */
export function setting(word: Word): { readonly name: string; readonly value: Word } | null {
  const at = word.text.indexOf('=')
  if (at <= 0) return null
  return {
    name: word.text.slice(0, at),
    value: { text: unquote(word.text.slice(at + 1)), column: word.column + at + 1 },
  }
}

/** Parses a number, `true`, `false` or `null`. Returns any other text as a string. */
export function jsonOf(text: string): Json {
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text)
  if (text === 'true' || text === 'false') return text === 'true'
  return text === 'null' ? null : text
}

/**
 * Parses a parameter value. JSON objects and arrays are always accepted (`votes={"rm1":"no"}`). If the
 * parameter's default value is an array, a comma-separated list is accepted too (`mayStop=c,p1`).
 */
export function parseParameter(defaultValue: Json, text: string): Json {
  const json = /^[[{]/.test(text) ? attempt((): Json => JSON.parse(text), null) : null
  if (json !== null) return json
  if (!Array.isArray(defaultValue)) return jsonOf(text)
  return text === '' ? [] : text.split(',').map(jsonOf)
}

/** Parses a request field. If the default is an array or an object, accepts what a parameter does (`members=n1,n2`). */
export function fieldValue(defaultValue: Json | undefined, text: string): Json {
  const isCompound = typeof defaultValue === 'object' && defaultValue !== null
  return isCompound ? parseParameter(defaultValue, text) : jsonOf(text)
}

/** Parses a nonnegative integer. If `allowAny` is set, `any` means infinity. */
export function countOf(word: Word, allowAny = false): number {
  if (allowAny && word.text === 'any') return Number.POSITIVE_INFINITY
  if (/^\d+$/.test(word.text)) return Number(word.text)
  throw new ScenarioProblem(
    word.column,
    allowAny
      ? sentence`expected a number or "any", found "${word.text}"`
      : sentence`expected a number, found "${word.text}"`,
    allowAny ? 'any' : '1',
  )
}

const UNITS: readonly (readonly [pattern: RegExp, ms: number])[] = [
  [/^(?:|ms|msecs?|millis?|milliseconds?)$/i, 1],
  [/^(?:s|secs?|seconds?)$/i, 1000],
  [/^(?:m|mins?|minutes?)$/i, 60_000],
]

/** Parses a duration such as `500ms`, `2s`, `2 seconds` or `500` into milliseconds. */
export function millisOf(word: Word): number {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?) ?(\p{L}*)$/u.exec(word.text) ?? []
  if (number === undefined)
    throw new ScenarioProblem(
      word.column,
      sentence`expected a time such as 500ms or 2s, found "${word.text}"`,
      '500ms',
    )
  const ms = UNITS.find(([pattern]) => pattern.test(unit))?.[1]
  if (ms !== undefined) return Number(number) * ms
  throw new ScenarioProblem(word.column, sentence`"${unit}" is no unit of time; write ms, s or min`)
}

export function microsOf(word: Word): number {
  return Math.round(millisOf(word) * 1000)
}

/** Makes one word of each number and the unit that follows it, as in `2 seconds`. */
export function joinUnits(words: readonly Word[]): Word[] {
  const isUnitAt = (i: number): boolean =>
    /^[+-]?[\d.]+$/.test(words[i - 1]?.text ?? '') && UNITS.some(([unit]) => unit.test(words[i]?.text ?? '-'))
  return words.flatMap((word, i) => {
    if (isUnitAt(i)) return []
    return isUnitAt(i + 1) ? { ...word, text: `${word.text} ${words[i + 1]!.text}` } : word
  })
}

/** Returns whether a word is a number with a unit, which may be unknown. */
export function isTime({ text }: Word): boolean {
  return /^[\d.]+ ?\p{L}+$/u.test(text)
}

/** Writes a value as the language reads it. */
export function writeValue(value: Json): string {
  if (typeof value !== 'string') return canonicalText(value)
  return /^[^\s"#]+$/.test(value) ? value : `"${value}"`
}

/** Parses a probability such as `0.1` or `10%`. */
export function probabilityOf(word: Word): number {
  const match = /^(\d+(?:\.\d+)?)(%)?$/.exec(word.text)
  const chance = match === null ? Number.NaN : Number(match[1]) / (match[2] === '%' ? 100 : 1)
  if (!(chance >= 0 && chance <= 1))
    throw new ScenarioProblem(
      word.column,
      sentence`expected a chance such as 0.1 or 10%, found "${word.text}"`,
      chance > 1 && chance <= 100 && match?.[2] === undefined ? `${word.text}%` : '0.1',
    )
  return chance
}

/** Parses a fraction such as `1/10`. */
export function fractionOf(word: Word): readonly [number, number] {
  const match = /^(\d+)\/(\d+)$/.exec(word.text)
  if (match === null)
    throw new ScenarioProblem(
      word.column,
      sentence`expected a fraction such as 1/10, found "${word.text}"`,
      '1/10',
    )
  return [Number(match[1]), Number(match[2])]
}

/**
 * Returns the word's text if it is in `list`. Otherwise throws a `ScenarioProblem` that suggests the closest
 * match. `what` names the expected kind of word, and `after` is the column to report if the word is missing.
 * `more` is appended to a list that had to be shortened.
 */
export function oneOf<Name extends string>(
  word: Word | undefined,
  list: readonly Name[],
  what: string,
  after = 0,
  more = '',
): Name {
  if (word === undefined)
    throw new ScenarioProblem(
      after,
      sentence`expected ${label(what)}: ${list.length > 0 ? listed(list) : sentence`there is none`}`,
      list[0] ?? null,
    )
  const found = list.find((name) => name === word.text)
  if (found !== undefined) return found
  const headline = sentence`no ${label(what)} is called "${word.text}"`
  const candidates =
    list.length > MAX_LISTED ? joined([candidatesText(word.text, list), prose(more)], '') : listed(list)
  throw new ScenarioProblem(
    word.column,
    list.length === 0
      ? sentence`${headline}; there are none`
      : list.length === 1
        ? sentence`${headline}; there is ${candidates}`
        : sentence`${headline}; there are ${candidates}`,
    nearest(word.text, list),
    candidates.text.length >= LONG_LIST ? headline.text : null,
  )
}

export function listOrNone(names: readonly string[]): Part {
  return names.length > 0 ? listed(names) : label('none')
}

const MAX_LISTED = 20
/** The number of characters from which a list counts as long. */
const LONG_LIST = 100

/**
 * Shortens a long list of valid words for an error message, preferring the words that contain the user's input,
 * `text`.
 */
function candidatesText(text: string, list: readonly string[]): Part {
  const similar = list.filter((word) => word.includes(text))
  const shown = (similar.length > 0 ? similar : list).slice(0, 10)
  return sentence`${listed(shown)} and ${list.length - shown.length} more`
}

export function textsOf(words: readonly Word[]): string[] {
  return words.map(({ text }) => text)
}

/** Returns the column after the last word, where a missing argument is reported. */
export function endOf(words: readonly Word[]): number {
  const last = words.at(-1)
  return last === undefined ? 0 : last.column + last.text.length + 1
}

function unquote(text: string): string {
  return text.startsWith('"') && text.endsWith('"') && text.length > 1 ? text.slice(1, -1) : text
}

/** Returns `did you mean NEAREST?`, or `fallback` if no candidate is close. */
export function suggest<Fallback>(
  word: string,
  candidates: readonly string[],
  fallback: Fallback,
): string | Fallback {
  const near = nearest(word, candidates)
  return near === null ? fallback : `did you mean ${near}?`
}
