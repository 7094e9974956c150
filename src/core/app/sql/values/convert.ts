/** Converts values between SQL types, and to and from the form in which the `pg` driver handles them. */
import type { Json } from '../../../base/canonical.ts'
import { refuse } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import { parseJsonb } from './jsonb.ts'
import { convertDouble, convertNumber, fitNumeric, parseNumber } from './numbers.ts'
import { fitVarchar, limitLength } from './strings.ts'
import { formatTime, parseInterval, parseTime, roundTime } from './times.ts'
import {
  BOOLEAN,
  DOUBLE,
  INTEGER,
  NUMERIC,
  type Present,
  type SizedType,
  type SqlType,
  type Value,
} from './types.ts'
import { parseUuid, requireNoUuid } from './uuids.ts'

/** Reads a literal or a parameter. Invalid text fails the statement, as it does in PostgreSQL. */
export function parseValue(text: string | null, type: SqlType): Value {
  if (text === null) return null
  if (text.includes('\0')) fail('22021', 'invalid byte sequence for encoding "UTF8": 0x00')
  return (
    tryParse(limitLength(text), type) ??
    fail('22P02', `invalid input syntax for type ${type.name}: "${text}"`)
  )
}

function tryParse(text: string, type: SqlType): Value {
  const trimmed = text.replace(/^[ \t-\r]+|[ \t-\r]+$/g, '')
  switch (type.category) {
    case 'number':
      return parseNumber(trimmed, type)
    case 'boolean':
      if (/^(?:t|tr|tru|true|y|ye|yes|on|1)$/i.test(trimmed)) return true
      return /^(?:f|fa|fal|fals|false|n|no|of|off|0)$/i.test(trimmed) ? false : null
    case 'time':
      return parseTime(trimmed, type)
    case 'interval':
      return parseInterval(trimmed)
    case 'uuid':
      return parseUuid(text)
    case 'jsonb':
      return parseJsonb(text)
    case 'enum':
      return type.labels!.includes(text) ? text : null
    default:
      return text
  }
}

/** Returns the function that casts a value. A time has no text here, because that would show the clock's digits. */
export function findCast(from: SqlType, to: SqlType): (value: Present) => Value {
  if (from.category === 'string') return (value) => parseValue(value as string, to)
  if (from === DOUBLE && (to.category === 'number' || to.category === 'string'))
    return (value) => convertDouble(value as number, to)
  if (from.category === 'number' && to.category === 'number') return (value) => convertNumber(value, to)
  if (from.category === 'time' && to.category === 'time') return (value) => value
  if (to.category === 'string' && from.category !== 'time' && from.category !== 'interval') return String
  if (from === BOOLEAN && to === INTEGER) return Number
  if (from === INTEGER && to === BOOLEAN) return Boolean
  return refuse(`CAST(${from.name} AS ${to.name})`)
}

export function applyModifiers(value: Present, { type, modifiers }: SizedType, isExplicit: boolean): Value {
  const [size = 0, places = 0] = modifiers
  if (type === NUMERIC) return fitNumeric(value, size, places)
  if (type.category === 'time') return roundTime(value as number, size)
  const fitted = fitVarchar(value as string, size, isExplicit)
  if (fitted !== value) requireNoUuid(value as string)
  return fitted
}

/** Returns the text that `pg` sends for a parameter. An array becomes one of PostgreSQL's, and not JSON. */
export function formatParameter(value: unknown): string | null {
  if (value === null || value === undefined) return null
  if (value instanceof Date) return String(value.toJSON()).replace('Z', '+00:00')
  if (ArrayBuffer.isView(value)) return refuse('Buffer')
  if (Array.isArray(value)) return `{${value.map(formatElement).join()}}`
  return typeof value === 'object'
    ? JSON.stringify(value)
    : String(value).replace(/\p{Surrogate}/gu, '\ufffd')
}

function formatElement(element: unknown): string {
  const text = formatParameter(element)
  if (text === null) return 'NULL'
  return Array.isArray(element) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`
}

/** Returns a row as `pg` does, except that a time is an ISO string and an interval is in milliseconds. */
export function formatRow(
  columns: readonly { readonly name: string; readonly type: SqlType }[],
  tuple: readonly Value[],
): { readonly [column: string]: Json } {
  return Object.fromEntries(columns.map(({ name, type }, i) => [name, formatValue(tuple[i]!, type)]))
}

function formatValue(value: Value, { category }: SqlType): Json {
  if (value === null) return null
  if (category === 'jsonb') return JSON.parse(value as string)
  return category === 'time' ? formatTime(value as number) : value
}
