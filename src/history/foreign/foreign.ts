/** Reads histories recorded by other tools: Jepsen's EDN, logs and history.txt, as well as JSON and CSV. */
import type { Json } from '../../base/canonical.ts'
import type { HistoryEvent } from '../read.ts'
import { chronological } from './chronological.ts'
import { EdnProblem, EdnReader } from './edn.ts'
import { plainText } from './encoding.ts'
import { type Fields, normalizeKeyword, withNames } from './fields.ts'
import { isJson, jsonForms } from './json.ts'
import { lineFinder } from './lineFinder.ts'
import { type Located, problemAt } from './problem.ts'
import { isTable, tableForms } from './table.ts'
import { areWhole, splitOperations } from './wholeOperations.ts'

export const FORMATS = ['jepsen', 'jsonl', 'csv'] as const
export type Format = (typeof FORMATS)[number]

/** An event and its location in the file, such as `line 12`. */
export interface ForeignEvent extends HistoryEvent {
  readonly location: string
  /** The `key` field, if the record has one. */
  readonly key?: Json
  /** Set if the record has a time or an index. */
  readonly hasTime?: true
}

/** Jepsen's fault-injection process, which sends no client requests. */
const NEMESIS = 'nemesis'
const TYPES = ['invoke', 'ok', 'fail', 'info'] as const
/** The placeholder process for transactions that do not name a client. */
export const ANONYMOUS = ''

/**
 * Parses a history file into events in chronological order, omitting those of Jepsen's nemesis. A record is
 * either an event or a complete operation with `start` and `end`. Throws `ForeignProblem` for invalid input.
 *
 * The formats are:
 * - `jepsen`: EDN maps, either consecutive or in one vector; a log, of which only the `jepsen.util` lines are
 *   read; or a `history.txt`.
 * - `jsonl`: JSON objects, either consecutive or in one array.
 * - `csv`: a table with a header row.
 */
export function readForeign(file: string, format?: Format): readonly ForeignEvent[] {
  // Strip Markdown code fences, which come along when a history is pasted from a chat or a document.
  const text = plainText(file).replace(/^[ \t]*```.*$/gm, '')
  const records = PARSERS[format ?? formatOf(text)](text).map(({ location, form }): Located => {
    if (typeof form !== 'object' || form === null || Array.isArray(form)) throw notAnOperation(location, form)
    return { location, form: withNames(form as Fields) }
  })
  const events = (areWhole(records) ? splitOperations(records) : chronological(records)).map(eventOf)
  const clientEvents = events.filter(({ process }) => process !== NEMESIS)
  if (clientEvents.length > 0) return clientEvents
  const only =
    events.length === 0 ? 'there is no operation in this file' : 'only the nemesis does anything here'
  throw problemAt('line 1', `${only}; a history has a map for each question and for each answer`)
}

const PARSERS: { readonly [format in Format]: (text: string) => readonly Located[] } = {
  jepsen: jepsenForms,
  jsonl: jsonForms,
  csv: tableForms,
}

function formatOf(text: string): Format {
  if (isJson(text)) return 'jsonl'
  return isTable(text) ? 'csv' : 'jepsen'
}

function eventOf({ location, form }: Located): ForeignEvent {
  const {
    type,
    process,
    f,
    value = null,
    key,
    time = null,
    index = null,
  } = form as { readonly [field: string]: Json }
  const known = TYPES.find((one) => one === normalizeKeyword(type))
  if (type === undefined)
    throw problemAt(
      location,
      '"type" is missing: invoke where an operation begins, then ok, fail or info. A record of a whole operation has "start" and "end" instead',
    )
  if (known === undefined)
    throw problemAt(location, `"type" is one of ${TYPES.join(', ')}, not ${preview(type)}`)
  const isList = Array.isArray(value) && value.every(Array.isArray)
  const by = process ?? (isList ? ANONYMOUS : undefined)
  if (typeof by !== 'string' && typeof by !== 'number')
    throw problemAt(location, `"process" is the number or name of whoever asks, not ${preview(process)}`)
  // Some tests name a transaction after its effect, such as `read`, instead of `txn`.
  const what = hasSteps(value) ? 'txn' : normalizeKeyword(f ?? (isList ? 'txn' : undefined))
  if (typeof what !== 'string')
    throw problemAt(location, `"f" is what is asked, such as read or write, not ${preview(f)}`)
  return {
    type: known,
    process: typeof by === 'number' ? `p${by}` : by.replace(/^:/, ''),
    f: what,
    value,
    location,
    ...(key !== undefined && key !== null && { key }),
    ...((time !== null || index !== null) && { hasTime: true }),
  }
}

/** Returns whether a value is a list of transaction steps, such as `[[:r :x nil] [:w :y 1]]`. */
function hasSteps(value: Json): boolean {
  if (!Array.isArray(value) || value.length === 0) return false
  return (value as readonly Json[]).every(
    (step) => Array.isArray(step) && /^:?(?:r|w|read|write|append)$/.test(String(step[0])),
  )
}

function notAnOperation(location: string, found: Json): Error {
  const example = '{"process": 0, "type": "invoke", "f": "write", "value": 1}'
  return problemAt(
    location,
    `an operation is a map with type, process, f and value, such as ${example}, not ${preview(found)}`,
  )
}

function preview(value: Json | undefined): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value)
  return text.length > 40 ? `${text.slice(0, 39)}…` : text
}

function jepsenForms(text: string): readonly Located[] {
  if (LOGGED.test(text)) return loggedMaps(text, LOGGED)
  return PRINTED.test(text) ? loggedMaps(text, PRINTED) : ednMaps(text)
}

/** Matches the start of a map that wraps the operations under `:history`. */
const HISTORY = /\{[^{}[\]]*?:history\s*[[(]/y

function ednMaps(text: string): readonly Located[] {
  const lineAt = lineFinder(text)
  const maps: Located[] = []
  try {
    const first = new EdnReader(text).at
    HISTORY.lastIndex = first
    const wrapper = HISTORY.exec(text)?.[0] ?? ''
    const isList = wrapper !== '' || /[[(]/.test(text[first] ?? '')
    const reader = new EdnReader(text, first + (wrapper.length || Number(isList)))
    while (!reader.done && !(isList && /[\])]/.test(text[reader.at]!))) {
      const location = `line ${lineAt(reader.at)}`
      const [line] = /^[\w<:.*+-].*/.exec(text.slice(reader.at, reader.at + 100)) ?? []
      if (line !== undefined) throw notAnOperation(location, line)
      maps.push({ location, form: reader.next() })
    }
    if (!isList) return maps
    if (reader.done)
      throw new EdnProblem(text.length, 'the vector of operations is never closed; was the file cut short?')
    const rest = new EdnReader(text, reader.at + 1)
    if (wrapper === '' && !rest.done)
      throw new EdnProblem(rest.at, 'more stands behind the vector of operations; one file has one history')
    return maps
  } catch (error) {
    if (error instanceof EdnProblem) throw problemAt(`line ${lineAt(error.at)}`, error.message)
    throw error
  }
}

/**
 * Matches the prefix of a log line such as `INFO  jepsen.util - 0 :invoke :read nil`; the dash is optional.
 * The prefix is followed by the process, type, f, value and possibly an error.
 */
const LOGGED = /^.*?\bjepsen\.util\s*[-:]?\s*(?=:?[\w-]+\s+:(?:invoke|ok|fail|info)\b)/m
/** Matches a line of Jepsen's history.txt, which has the same fields without the log prefix. */
const PRINTED = /^\s*(?=(?!:type\b):?[\w-]+\s+:(?:invoke|ok|fail|info)\s)/

function loggedMaps(text: string, linePrefix: RegExp): readonly Located[] {
  return text.split('\n').flatMap((line, i) => {
    const [before] = linePrefix.exec(line) ?? []
    const location = `line ${i + 1}`
    if (before === undefined) {
      if (linePrefix === LOGGED || line.trim() === '') return []
      throw problemAt(location, `a line of history.txt is process, type, f and value, not ${preview(line)}`)
    }
    try {
      const reader = new EdnReader(line, before.length)
      const [process, type, f] = [reader.next(), reader.next(), reader.next()]
      const value = reader.done ? null : reader.next()
      return [{ location, form: { process, type, f, value } }]
    } catch (error) {
      if (error instanceof EdnProblem) throw problemAt(location, error.message)
      throw error
    }
  })
}
