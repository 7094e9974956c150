/**
 * Puts plain data into a canonical order, so that equal values serialize identically and handlers see the
 * same iteration order whether they are scripted, simulated or explored.
 */

import { entriesOf, isGrowing } from './growingRecord.ts'
import { makePrivateTag } from './state/privateTag.ts'

/** A JSON value. Messages can contain only JSON. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/**
 * A value that a node's state can contain: JSON plus `Map` and `Set`. Disks can hold only JSON, because JSON
 * values can be frozen and shared between states.
 */
export type Value =
  | null
  | boolean
  | number
  | string
  | readonly Value[]
  | { readonly [key: string]: Value }
  | ReadonlyMap<Value, Value>
  | ReadonlySet<Value>

/** Thrown for a value that can't be stored or sent. `path` locates the value, and `advice` suggests a fix. */
export class ValueProblem extends Error {
  override readonly name = 'ValueProblem'
  readonly #brand = true

  /** Tests for a `ValueProblem`. Safe on untrusted objects, where `instanceof` could trigger a proxy trap. */
  static is(value: unknown): value is ValueProblem {
    return typeof value === 'object' && value !== null && #brand in value
  }

  constructor(
    readonly path: string,
    readonly found: string,
    readonly advice: string,
  ) {
    super(`${path} is ${found}: ${advice}`)
  }
}

/**
 * Returns a deep copy in canonical order. Integer-like keys come first, followed by the other keys in code
 * unit order. Map entries and Set members are sorted by their serialized keys. Throws `ValueProblem` if any
 * part isn't a `Value`.
 */
export function canonical(value: unknown, path = 'value'): Value {
  const copied = quickCopy(value, true, MAX_QUICK_DEPTH)
  return copied === BAILOUT ? copy(value, path, true, []) : copied
}

/**
 * Like `canonical`, but accepts only JSON and freezes the result. Parts that an earlier call froze are reused
 * instead of copied.
 */
export function canonicalJson(value: unknown, path = 'message'): Json {
  if (typeof value === 'object' && value !== null && frozen.has(value)) return value as Json
  const copied = quickCopy(value, false, MAX_QUICK_DEPTH)
  return copied === BAILOUT ? deepFreeze(copy(value, path, false, []) as Json) : (copied as Json)
}

/** Serializes a value. The result doesn't depend on the insertion order of keys, entries or members. */
export function canonicalText(value: unknown): string {
  if (typeof value === 'string') return quote(value)
  if (value === null) return 'null'
  if (typeof value === 'number' && Number.isFinite(value)) return `${value}`
  if (typeof value !== 'object') return JSON.stringify(value) ?? 'undefined'
  if (Array.isArray(value)) return listText(value)
  if (value instanceof Map)
    return `Map{${[...value]
      .map(([k, v]) => `${canonicalText(k)}=>${canonicalText(v)}`)
      .sort()
      .join(',')}}`
  if (value instanceof Set) return `Set{${[...value].map(canonicalText).sort().join(',')}}`
  if (isGrowing(value))
    return `{${entriesOf(value)
      .map(([key, item]) => `${quote(key)}:${canonicalText(item)}`)
      .join(',')}}`
  return recordText(value as Record<string, unknown>)
}

// This is a hot path in searches, and concatenation is twice as fast as `map` and `join`.
function listText(list: readonly unknown[]): string {
  let text = '['
  for (let i = 0; i < list.length; i++)
    text += i === 0 ? canonicalText(list[i]) : `,${canonicalText(list[i])}`
  return `${text}]`
}

function recordText(record: Record<string, unknown>): string {
  let text = '{'
  for (const key of sortKeys(Object.keys(record)))
    text += `${text === '{' ? '' : ','}${quote(key)}:${canonicalText(record[key])}`
  return `${text}}`
}

/** Matches characters that JSON may need to escape. */
const NEEDS_ESCAPE = /[^ !#-[\]-~]/

function quote(text: string): string {
  return NEEDS_ESCAPE.test(text) ? JSON.stringify(text) : `"${text}"`
}

/** Returns whether two canonical values are equal. This is faster than comparing their serializations. */
export function sameCanonical(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) return Array.isArray(b) && sameLists(a, b)
  if (a instanceof Map) return b instanceof Map && a.size === b.size && sameCanonical([...a], [...b])
  if (a instanceof Set) return b instanceof Set && a.size === b.size && sameCanonical([...a], [...b])
  if (Array.isArray(b) || b instanceof Map || b instanceof Set) return false
  if (isGrowing(a) || isGrowing(b)) return canonicalText(a) === canonicalText(b)
  let keys = 0
  for (const key in a) {
    const x = (a as Record<string, unknown>)[key]
    const y = (b as Record<string, unknown>)[key]
    if (x !== y && !sameCanonical(x, y)) return false
    if (y === undefined) return false
    keys++
  }
  for (const _ in b) keys--
  return keys === 0
}

function sameLists(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (!sameCanonical(a[i], b[i])) return false
  return true
}

/** Compares strings by code unit, so that the order doesn't depend on the locale. */
export function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/** Returns whether an object is canonical JSON that this module froze, and is therefore safe to share. */
export function isShared(value: object): boolean {
  return frozen.has(value)
}

/** Returns a frozen, shareable copy of a canonical value, or undefined if it contains a Map or a Set. */
export function sharedJson(value: Value): Json | undefined {
  const copied = quickCopy(value, false, MAX_QUICK_DEPTH)
  return copied === BAILOUT ? undefined : (copied as Json)
}

const frozen = makePrivateTag()

function deepFreeze(value: Json): Json {
  if (value === null || typeof value !== 'object' || frozen.has(value)) return value
  for (const part of Object.values(value)) deepFreeze(part as Json)
  return markShared(value)
}

function markShared<T extends object>(value: T): T {
  frozen.set(value)
  return Object.freeze(value)
}

/** The empty array shared by all messages. */
const EMPTY: readonly Json[] = markShared([])

/** Returned by the fast path for an invalid or very deep value. The caller then falls back to `copy`. */
const BAILOUT = Symbol('odd')
/**
 * The fast path's depth limit. It is deeper than any realistic state, and it prevents infinite recursion on
 * cyclic data.
 */
const MAX_QUICK_DEPTH = 64

/**
 * Copies a value without tracking paths, which are needed only for error messages and are expensive to build.
 * If `collections` is false, accepts only JSON and freezes the copy for sharing.
 */
function quickCopy(value: unknown, collections: boolean, depth: number): Value | typeof BAILOUT {
  switch (typeof value) {
    case 'boolean':
    case 'string':
      return value
    case 'number':
      if (!Number.isFinite(value)) return BAILOUT
      return value === 0 ? 0 : value
    case 'object':
      break
    default:
      return BAILOUT
  }
  if (value === null) return null
  if (depth === 0) return BAILOUT
  if (!collections && frozen.has(value)) return value as Json
  if (Array.isArray(value)) return quickList(value, collections, depth - 1)
  if (value instanceof Map) return collections ? quickMap(value, depth - 1) : BAILOUT
  if (value instanceof Set) return collections ? quickSet(value, depth - 1) : BAILOUT
  const prototype = Object.getPrototypeOf(value)
  const plain =
    prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
  return plain ? quickRecord(value as Record<string, unknown>, collections, depth - 1) : BAILOUT
}

function quickList(list: readonly unknown[], collections: boolean, depth: number): Value | typeof BAILOUT {
  if (list.length === 0 && !collections) return EMPTY
  if (Object.getPrototypeOf(list) !== Array.prototype) return BAILOUT
  const copied = list.slice() as Json[]
  for (let i = 0; i < copied.length; i++) {
    const item = quickCopy(copied[i], collections, depth)
    if (item === BAILOUT) return BAILOUT
    copied[i] = item as Json
  }
  if (collections) return copied
  return markShared(copied)
}

function quickRecord(
  record: Record<string, unknown>,
  collections: boolean,
  depth: number,
): Value | typeof BAILOUT {
  const type = record['type']
  const shapes = typeof type === 'string' ? shapesByType : shapesByFirstKey
  const name = typeof type === 'string' ? type : firstKey(record)
  const shape = shapes.get(name)
  if (shape !== undefined) {
    const filled = copyWithShape(shape, record, collections, depth)
    if (filled !== undefined) return filled === BAILOUT || collections ? filled : markShared(filled)
  }
  const given = Object.keys(record)
  const copied: Record<string, Value> = {}
  for (const key of sortKeys(given.slice())) {
    const item = quickCopy(record[key], collections, depth)
    if (item === BAILOUT) return BAILOUT
    copied[key] = item
  }
  if (shape === undefined && shapes.size < MAX_SHAPES)
    shapes.set(name, { given, template: templateOf(copied) })
  return collections ? copied : markShared(copied)
}

/**
 * A cached key order. Records with the same `type` or the same first key usually have the same keys in the
 * same order, so the keys need to be sorted only once.
 */
interface Shape {
  readonly given: readonly string[]
  /** A template record with these keys in canonical order. */
  readonly template: { readonly [key: string]: Value }
}

const shapesByType = new Map<string, Shape>()
const shapesByFirstKey = new Map<string, Shape>()
const MAX_SHAPES = 1000

function firstKey(record: Record<string, unknown>): string {
  for (const key in record) return key
  return ''
}

/**
 * Returns a template with the same keys as a record. Primitive values are preserved so that the JavaScript
 * engine picks a faster object layout.
 */
function templateOf(record: Record<string, Value>): Record<string, Value> {
  const template = { ...record }
  for (const key in template) if (typeof template[key] === 'object') template[key] = null
  return template
}

/** Copies a record using a cached shape. Returns undefined if the record has a different shape. */
function copyWithShape(
  { given, template }: Shape,
  record: Record<string, unknown>,
  collections: boolean,
  depth: number,
): Record<string, Value> | typeof BAILOUT | undefined {
  const copied = { ...template }
  let at = 0
  for (const key in record) {
    if (key !== given[at++]) return undefined
    const value = record[key]
    const item = typeof value === 'string' ? value : quickCopy(value, collections, depth)
    if (item === BAILOUT) return BAILOUT
    copied[key] = item
  }
  return at === given.length ? copied : undefined
}

/** Sorts keys in place by code unit. Uses insertion sort, since keys are usually few and nearly sorted. */
function sortKeys(keys: string[]): string[] {
  if (keys.length > 16) return keys.sort()
  for (let i = 1; i < keys.length; i++) {
    const key = keys[i]!
    let at = i
    while (at > 0 && key < keys[at - 1]!) {
      keys[at] = keys[at - 1]!
      at--
    }
    keys[at] = key
  }
  return keys
}

function quickMap(map: Map<unknown, unknown>, depth: number): Value | typeof BAILOUT {
  const entries: { text: string; key: Value; item: Value }[] = []
  for (const [key, item] of map) {
    const keyCopy = quickCopy(key, true, depth)
    const itemCopy = quickCopy(item, true, depth)
    if (keyCopy === BAILOUT || itemCopy === BAILOUT) return BAILOUT
    entries.push({ text: canonicalText(key), key: keyCopy, item: itemCopy })
  }
  entries.sort((a, b) => byText(a.text, b.text))
  const copied = new Map<Value, Value>()
  for (const { key, item } of entries) copied.set(key, item)
  return copied
}

function quickSet(set: Set<unknown>, depth: number): Value | typeof BAILOUT {
  const members: { text: string; member: Value }[] = []
  for (const member of set) {
    const copied = quickCopy(member, true, depth)
    if (copied === BAILOUT) return BAILOUT
    members.push({ text: canonicalText(member), member: copied })
  }
  members.sort((a, b) => byText(a.text, b.text))
  return new Set(members.map(({ member }) => member))
}

function copy(value: unknown, path: string, collections: boolean, ancestors: object[]): Value {
  switch (typeof value) {
    case 'boolean':
    case 'string':
      return value
    case 'number':
      if (!Number.isFinite(value)) throw new ValueProblem(path, String(value), 'use only finite numbers')
      return value === 0 ? 0 : value
    case 'undefined':
      throw new ValueProblem(path, 'undefined', 'use null for "nothing", or leave the field out')
    case 'function':
      throw new ValueProblem(path, 'a function', 'use plain data; a function cannot be stored or sent')
    case 'symbol':
    case 'bigint':
      throw new ValueProblem(path, `a ${typeof value}`, 'use a string or a number')
    case 'object':
      break
  }
  if (value === null) return null
  if (ancestors.includes(value))
    throw new ValueProblem(path, 'a cycle', 'refer to the other part by its name')
  ancestors.push(value)
  try {
    return copyObject(value, path, collections, ancestors)
  } finally {
    ancestors.pop()
  }
}

function copyObject(value: object, path: string, collections: boolean, ancestors: object[]): Value {
  if (Array.isArray(value)) {
    const list: Value[] = []
    for (let i = 0; i < value.length; i++) list.push(copy(value[i], `${path}[${i}]`, collections, ancestors))
    return list
  }
  if (value instanceof Map || value instanceof Set) {
    const kind = value instanceof Map ? 'Map' : 'Set'
    if (!collections)
      throw new ValueProblem(
        path,
        `a ${kind}`,
        'messages and disks hold JSON: use an array or an object instead',
      )
    return value instanceof Map ? copyMap(value, path, ancestors) : copySet(value, path, ancestors)
  }
  const prototype = Object.getPrototypeOf(value)
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) {
    const name = (value as { constructor?: { name?: string } }).constructor?.name ?? 'class'
    const found = name === 'Promise' ? 'a promise' : `a ${name}`
    throw new ValueProblem(path, found, 'use only plain objects, arrays, Maps and Sets')
  }
  const record: Record<string, Value> = {}
  for (const key of Object.keys(value).sort())
    record[key] = copy((value as Record<string, unknown>)[key], `${path}.${key}`, collections, ancestors)
  return record
}

function copyMap(map: Map<unknown, unknown>, path: string, ancestors: object[]): Value {
  const entries = [...map].map(([key, item]) => {
    const text = canonicalText(key)
    return {
      text,
      key: copy(key, `${path} key ${text}`, true, ancestors),
      item: copy(item, `${path}.get(${text})`, true, ancestors),
    }
  })
  entries.sort((a, b) => byText(a.text, b.text))
  return new Map(entries.map(({ key, item }) => [key, item]))
}

function copySet(set: Set<unknown>, path: string, ancestors: object[]): Value {
  const members = [...set].map((member) => {
    const text = canonicalText(member)
    return { text, member: copy(member, `${path} member ${text}`, true, ancestors) }
  })
  members.sort((a, b) => byText(a.text, b.text))
  return new Set(members.map(({ member }) => member))
}
