/** Encodes the values that leave a process as text, which can be compared, cached and decoded any number of times. */

import { sentence } from '../../base/text/localizableText.ts'
import { refuse, reject } from '../refusal.ts'
import { EPOCH } from './epoch.ts'
import { findHiddenLabel, hideDate, hideField } from './hiddenValues.ts'

/** An encoded value after `+`, or an encoded error after `-`. */
export type Settlement = `${'+' | '-'}${string}`

/** Returns the prototype of the application's class with this name. */
export type FindPrototype = (name: string) => object | undefined

const MAX_DEPTH = 40
/** The tags of the stand-ins in `hiddenValues.ts`. Their `value` is a label. */
export const HIDDEN_DATE = 'hiddenDate'
export const HIDDEN_FIELD = 'hiddenField'

/**
 * Like `JSON.stringify`, but keeps undefined, bigints, dates, maps, sets and errors. Throws a `Refusal` for a function,
 * a symbol, a promise, binary data or a cycle.
 */
export function encode(value: unknown): string {
  return JSON.stringify(addTags(value, 0))
}

/** Returns a fresh copy of an encoded value. Without `findPrototype`, any error becomes a plain `Error`. */
export function decode<Value = unknown>(text: string, findPrototype?: FindPrototype): Value {
  const parsed: unknown = JSON.parse(text)
  return (text.includes('"$"') ? removeTags(parsed, findPrototype) : parsed) as Value
}

export function fulfill(value: unknown): Settlement {
  return `+${encode(value)}`
}

/** Builds a rejection without creating an error. `type` names the class that the error gets when it is decoded. */
export function rejectWith(
  fields: { readonly message: string; readonly code?: string },
  type = 'Error',
): Settlement {
  return `-${JSON.stringify({ $: 'error', type, value: Object.entries(fields) })}`
}

/** Encodes an error with its class name, message and own fields, but without its stack. */
export function rejectWithError(error: Error): Settlement {
  return `-${encode(error)}`
}

export function isSettlement(text: string): text is Settlement {
  return text[0] === '+' || text[0] === '-'
}

/** Returns the encoded value or error, without saying which of the two it is. */
export function stripOutcome(settlement: string): string {
  return settlement.slice(1)
}

export function isRejection(settlement: string): boolean {
  return settlement[0] === '-'
}

/** Decodes the value or the error. It returns an error rather than throwing it, so test `isRejection` first. */
export function readSettlement<Value = unknown>(settlement: string, findPrototype?: FindPrototype): Value {
  return decode(stripOutcome(settlement), findPrototype)
}

/** Whatever JSON lacks becomes an object whose field `$` names its type. */
function addTags(value: unknown, depth: number): unknown {
  if (value === undefined) return { $: 'undefined' }
  if (typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value)))
    return { $: typeof value, value: String(value) }
  if (typeof value === 'function' || typeof value === 'symbol')
    reject(sentence`a function or a symbol can't be a result or an argument here; was it meant to be called?`)
  if (typeof value !== 'object' || value === null) return value
  const label = findHiddenLabel(value)
  if (label !== undefined) return { $: HIDDEN_DATE, value: label }
  if (depth > MAX_DEPTH) refuse(sentence`sending a value that is circular or deeply nested`)
  if (ArrayBuffer.isView(value)) refuse(sentence`sending binary data`)

  const tag = (inner: unknown): unknown => addTags(inner, depth + 1)
  const { then, toJSON } = value as { then?: unknown; toJSON?: unknown }
  if (typeof then === 'function') reject(sentence`a promise is used as a value; is an await missing?`)
  if (Array.isArray(value)) return Array.from(value, tag)
  if (value instanceof Date) return { $: 'date', value: tag(value.getTime()) }
  if (value instanceof Map) return { $: 'map', value: tag([...value]) }
  if (value instanceof Set) return { $: 'set', value: tag([...value]) }
  if (value instanceof Error) {
    const fields = Object.entries({ ...value, message: value.message })
    return { $: 'error', type: String(value.constructor.name), value: tag(fields) }
  }
  if (typeof toJSON === 'function') return tag(toJSON.call(value))
  const fields = Object.entries(value).map(([key, field]) => [key, tag(field)] as const)
  return fields.some(([key]) => key === '$') ? { $: 'object', value: fields } : Object.fromEntries(fields)
}

function removeTags(tagged: unknown, findPrototype: FindPrototype | undefined): unknown {
  if (typeof tagged !== 'object' || tagged === null) return tagged
  const fields = tagged as Record<string, unknown>
  for (const [key, field] of Object.entries(fields) as [string, { $?: string; value: string } | null][])
    if (field?.$ === HIDDEN_FIELD && findPrototype) hideField(fields, key, field.value)
    else fields[key] = removeTags(field, findPrototype)
  if (fields['$'] === undefined) return tagged
  const { $, type, value } = tagged as { $?: string; type: string; value: never }
  const adopt = (object: object, name: string): object =>
    Object.setPrototypeOf(object, findPrototype?.(name) ?? Object.getPrototypeOf(object))
  switch ($) {
    case 'undefined':
      return undefined
    case 'bigint':
      return BigInt(value)
    case 'number':
      return Number(value)
    case 'date':
      return adopt(new Date(value), 'Date')
    case HIDDEN_DATE:
      // Outside of a process, it is only shown, or stored where nothing reads it.
      return findPrototype ? hideDate(value) : new Date(EPOCH)
    case 'map':
      return new Map(value)
    case 'set':
      return new Set(value)
    case 'object':
      return Object.fromEntries(value)
    case 'error': {
      const { message, ...others } = Object.fromEntries(value)
      return adopt(
        Object.defineProperties(new Error(message), Object.getOwnPropertyDescriptors(others)),
        type,
      )
    }
    default:
      return tagged
  }
}
