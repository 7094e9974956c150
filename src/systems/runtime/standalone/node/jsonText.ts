/** Serializes the values that a store sends or writes, by the same rules as the simulator. */

/** A serialized JSON value without line breaks. Parsing it gives each reader a private copy. */
export type JsonText = string

/**
 * Serializes a value with its keys sorted. Throws for anything that JSON would silently change, such as a Map or
 * `undefined`. `what` names the value in the message.
 */
export function jsonText(value: unknown, what: string): JsonText {
  return JSON.stringify(sorted(value, what))
}

/** Copies only the parts whose keys are out of order. Most data was parsed from sorted text, and isn't. */
function sorted(value: unknown, what: string): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value
  if (typeof value === 'number' && Number.isFinite(value)) return value
  if (Array.isArray(value)) return sortedList(value, what)
  if (isRecord(value)) return sortedRecord(value, what)
  throw new TypeError(`${what} contains ${nameOf(value)}, but messages and disks hold only JSON`)
}

function sortedList(list: readonly unknown[], what: string): readonly unknown[] {
  let copy: unknown[] | null = null
  for (let i = 0; i < list.length; i++) {
    const item = sorted(list[i], what)
    if (item === list[i]) continue
    copy ??= list.slice()
    copy[i] = item
  }
  return copy ?? list
}

type JsonRecord = { [key: string]: unknown }

function sortedRecord(record: JsonRecord, what: string): JsonRecord {
  const keys = Object.keys(record)
  const isInOrder = keys.every((key, i) => i === 0 || keys[i - 1]! < key)
  if (!isInOrder) keys.sort()
  const items = keys.map((key) => sorted(record[key], what))
  if (isInOrder && keys.every((key, i) => items[i] === record[key])) return record
  // Assigning to `__proto__` would replace an ordinary object's prototype instead of adding a key.
  const copy: JsonRecord = Object.hasOwn(record, '__proto__') ? Object.create(null) : {}
  for (let i = 0; i < keys.length; i++) copy[keys[i]!] = items[i]
  return copy
}

function isRecord(value: unknown): value is JsonRecord {
  if (typeof value !== 'object') return false
  const prototype = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
}

function nameOf(value: unknown): string {
  if (value === undefined || typeof value === 'number') return String(value)
  return `a ${typeof value === 'object' ? value?.constructor?.name : typeof value}`
}
