/** Parses JSON and JSON Lines histories into records annotated with their line numbers. */
import type { Json } from '../../base/canonical.ts'
import { MAX_DEPTH } from './edn.ts'
import { lineFinder } from './lineFinder.ts'
import { exactNumber } from './number.ts'
import { type Located, problemAt } from './problem.ts'

/** The number of leading characters examined to detect the format. */
const SNIFF_LENGTH = 10_000

/**
 * Returns whether the text starts with `{"` or `[{"`, ignoring comments, which EDN histories never do. Single
 * quotes also count, since the author clearly intended JSON.
 */
export function isJson(text: string): boolean {
  return /^\s*\[?\s*\{\s*["']/.test(withoutExtras(text.slice(0, SNIFF_LENGTH)))
}

/**
 * Parses one object per line, consecutive multiline objects, an array of objects, or an object with such an
 * array under `history`. Ignores comments and trailing commas. Throws `ForeignProblem` for invalid input.
 */
export function jsonForms(text: string): readonly Located[] {
  const [, first = ''] = FIRST_LINE.exec(text) ?? []
  if (/^\s*\{/.test(first) && tryParse(withoutComma(first)) !== undefined) return lineForms(text)
  const clean = withoutExtras(text)
  const list = /^\s*\[/.exec(clean) ?? HISTORY.exec(clean)
  if (list === null) return /^\s*\{/.test(clean) ? formsFrom(clean, 0) : lineForms(clean)
  return formsFrom(clean, list.index + list[0].length)
}

/** Captures the first line that is neither blank nor a comment. */
const FIRST_LINE = /^(?:[^\S\n]*(?:(?:#|\/\/).*)?\n)*(.*)/

/** Matches the key under which some tools store the operations. */
const HISTORY = /"history"\s*:\s*\[/

function lineForms(text: string): readonly Located[] {
  const forms = text.split('\n').flatMap((line, i): readonly Located[] => {
    if (/^\s*(?:$|#|\/\/)/.test(line)) return []
    const location = `line ${i + 1}`
    return [{ location, form: jsonOf(withoutComma(line), () => location) }]
  })
  const [only] = forms
  const history = (only?.form as { readonly history?: Json } | null)?.history
  return forms.length === 1 && Array.isArray(history) ? inOneLine(history) : forms
}

/** Strips a trailing comma, which appears when lines are copied out of an array. */
function withoutComma(line: string): string {
  return line.replace(/,\s*$/, '')
}

function inOneLine(all: readonly Json[]): readonly Located[] {
  return all.map((form, i) => ({ location: `operation ${i + 1}`, form }))
}

/** Parses the values from offset `from` to the end of the text or of the enclosing array. */
function formsFrom(text: string, from: number): readonly Located[] {
  const hasLines = from === 0 || text.trimEnd().includes('\n')
  const forms: Located[] = []
  const lineAt = lineFinder(text)
  for (const [start, end] of ranges(text, from)) {
    const first = lineAt(start)
    const location = hasLines ? `line ${first}` : `operation ${forms.length + 1}`
    const part = text.slice(start, end)
    const locationAt = (at: number) =>
      hasLines ? `line ${first + part.slice(0, at).split('\n').length - 1}` : location
    forms.push({ location, form: jsonOf(part, locationAt) })
  }
  return forms
}

/** Matches a string literal, a bracket, a comma or a bare word. */
const TOKEN = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|[[\]{},]|[^\s"[\]{},]+|"/g

/** Yields the range of each top-level value. */
function* ranges(text: string, from: number): Generator<readonly [start: number, end: number]> {
  const tokens = new RegExp(TOKEN)
  tokens.lastIndex = from
  let [depth, start] = [0, -1]
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const [word] = token
    const closes = word === '}' || word === ']'
    if (closes && depth === 0) break
    if (word === ',' && depth === 0) continue
    if (start < 0) start = token.index
    if (word === '{' || word === '[') depth++
    if (closes) depth--
    if (depth > 0) continue
    yield [start, tokens.lastIndex]
    start = -1
  }
  if (start >= 0) yield [start, text.length]
}

const COMMENT = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|\/\/.*|\/\*[\s\S]*?\*\/|^[^\S\n]*#.*/gm
/** Matches a string literal or a trailing comma. */
const TRAILING_COMMA = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|,(?=\s*[\]}])/g

/** Replaces comments and trailing commas with spaces, so that offsets are preserved. */
function withoutExtras(text: string): string {
  const blank = (extra: string) => (extra.startsWith('"') ? extra : extra.replace(/\S/g, ' '))
  return text.replace(COMMENT, blank).replace(TRAILING_COMMA, blank)
}

/** Parses one JSON value. `locationAt` converts an offset in the text to a location for error messages. */
function jsonOf(given: string, locationAt: (at: number) => string): Json {
  let text = given
  let value = tryParse(text)
  if (value === undefined) {
    text = withoutComma(withoutExtras(given))
    value = tryParse(text)
  }
  if (value === undefined) {
    const { at, why } = errorIn(text)
    throw problemAt(locationAt(at), `this is no JSON${why}`)
  }
  if (isTooDeep(value)) throw problemAt(locationAt(0), `values lie more than ${MAX_DEPTH} deep in values`)
  return MANY_DIGITS.test(text) ? JSON.parse(text, asWritten as (key: string, value: Json) => Json) : value
}

/** Parses JSON, returning undefined if it is invalid. */
function tryParse(text: string): Json | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Matches numbers that a double may not represent exactly. */
const MANY_DIGITS = /\d[\d.]{15}|\d[eE]/

function asWritten(_key: string, value: Json, { source }: { readonly source: string }): Json {
  return typeof value === 'number' ? exactNumber(source)! : value
}

function isTooDeep(value: Json): boolean {
  let layer: readonly Json[] = [value]
  for (let depth = 0; layer.length > 0; depth++) {
    if (depth > MAX_DEPTH) return true
    layer = layer.flatMap((one) => (typeof one === 'object' && one !== null ? Object.values(one) : []))
  }
  return false
}

/**
 * Locates the first invalid character by binary search, because Node.js does not always report its position.
 */
function errorIn(text: string): { readonly at: number; readonly why: string } {
  if (isValidPrefix(text)) return { at: 0, why: '; was the file cut short?' }
  let [good, bad] = [0, text.length]
  while (bad - good > 1) {
    const middle = (good + bad) >> 1
    if (isValidPrefix(text.slice(0, middle))) good = middle
    else bad = middle
  }
  const [word] = /^(?:[\w.]+|[\s\S])/.exec(text.slice(good))!
  const hint = /^['`]$/.test(word) ? ', since texts stand in double quotes' : ''
  return { at: good, why: `: ${word} cannot stand here${hint}` }
}

/** Returns whether the text is a prefix of valid JSON. */
function isValidPrefix(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch (error) {
    const { message } = error as Error
    const at = /at position (\d+)/.exec(message)?.[1]
    return at === undefined ? message.includes('end of JSON') : Number(at) >= text.length
  }
}
