/**
 * Implements structural sharing between successive states of a node.
 *
 * `draftOf` gives a handler a mutable draft of its state, and `commitDraft` turns the modified draft into the
 * next state. Most steps change very little, so frozen records in arrays are shared with the draft, and the
 * next state reuses all unchanged parts.
 */
import {
  byText,
  canonical,
  canonicalText,
  isShared,
  sameCanonical,
  sharedJson,
  type Value,
} from '../canonical.ts'
import { lowerBound } from '../collections.ts'
import { allowLazyDrafts, lazyDraft, type Overlay, overlayOf, withChanges } from './lazyMap.ts'
import { makePrivateTag } from './privateTag.ts'

/**
 * Tags arrays that contain only primitives and shared records, so that a shallow copy of the array is enough.
 * The arrays themselves aren't frozen, because JavaScript engines are about forty times slower on frozen
 * arrays.
 */
const flat = makePrivateTag()

/**
 * Returns a mutable copy of a canonical value. Shared records inside arrays aren't copied. They are frozen,
 * so modifying one throws a `TypeError`. Use `deepCopy` for a copy without shared parts.
 */
export function draftOf(state: Value): Value {
  if (typeof state !== 'object' || state === null) return state
  if (Array.isArray(state)) return flat.has(state) ? state.slice() : state.map(elementDraft)
  return (state instanceof Map ? lazyDraft(state, draftOf) : null) ?? copyOf(state, draftOf)
}

function elementDraft(element: Value): Value {
  return typeof element === 'object' && element !== null && isShared(element) ? element : draftOf(element)
}

/** Returns a fully mutable copy that shares nothing with the original. */
export function deepCopy(state: Value): Value {
  if (typeof state !== 'object' || state === null) return state
  if (!Array.isArray(state)) return copyOf(state, deepCopy)
  const copied: Value[] = []
  for (let i = 0; i < state.length; i++) copied.push(deepCopy(state[i]!))
  return copied
}

/** Copies a Map, Set or record, using `partOf` to copy its contents. */
function copyOf(
  state: Exclude<Value, null | boolean | number | string>,
  partOf: (part: Value) => Value,
): Value {
  if (state instanceof Map) {
    const copied = new Map<Value, Value>()
    for (const [key, item] of state) copied.set(partOf(key), partOf(item))
    return copied
  }
  if (state instanceof Set) {
    const copied = new Set<Value>()
    for (const member of state) copied.add(partOf(member))
    return copied
  }
  const copied: Record<string, Value> = { ...(state as { readonly [key: string]: Value }) }
  for (const key in copied) {
    const item = copied[key]
    if (typeof item === 'object' && item !== null) copied[key] = partOf(item)
  }
  return copied
}

/** Returns whether `commitDraft` would turn the draft into a value equal to `state`. */
export function draftEquals(draft: unknown, state: Value): boolean {
  const normalized = normalize(draft, state, MAX_DEPTH)
  if (normalized === state) return true
  // Map keys and Set members that are objects never match by identity, so compare structurally.
  return normalized !== undefined && sameCanonical(normalized, state)
}

/**
 * Converts a modified draft to a canonical value, reusing the unchanged parts of `before`. Throws
 * `ValueProblem` if any part isn't a `Value`.
 */
export function commitDraft(draft: unknown, before: Value, path = 'value'): Value {
  const normalized = normalize(draft, before, MAX_DEPTH)
  return normalized === undefined ? canonical(draft, path) : normalized
}

/**
 * The fast path's depth limit. It is deeper than any realistic state, and it prevents infinite recursion on
 * cyclic data.
 */
const MAX_DEPTH = 64

/**
 * Canonicalizes a value, reusing the unchanged parts of `before`. Returns undefined if the value is invalid
 * or nested too deeply.
 */
function normalize(value: unknown, before: Value | undefined, depth: number): Value | undefined {
  switch (typeof value) {
    case 'boolean':
    case 'string':
      return value
    case 'number':
      if (!Number.isFinite(value)) return undefined
      return value === 0 ? 0 : value
    case 'object':
      break
    default:
      return undefined
  }
  if (value === null) return null
  if (depth === 0) return undefined
  if (Array.isArray(value)) return normalizeList(value, Array.isArray(before) ? before : NO_LIST, depth - 1)
  if (value instanceof Map) return normalizeMap(value, before instanceof Map ? before : NO_MAP, depth - 1)
  if (value instanceof Set) return normalizeSet(value, before instanceof Set ? before : NO_SET, depth - 1)
  const prototype = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null && Object.getPrototypeOf(prototype) !== null)
    return undefined
  return normalizeRecord(value as Record<string, unknown>, isRecord(before) ? before : NO_RECORD, depth - 1)
}

const NO_LIST: readonly Value[] = Object.freeze([])
const NO_MAP: ReadonlyMap<Value, Value> = new Map()
const NO_SET: ReadonlySet<Value> = new Set()
const NO_RECORD: { readonly [key: string]: Value } = Object.freeze({})

function isRecord(value: Value | undefined): value is { readonly [key: string]: Value } {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Map) &&
    !(value instanceof Set)
  )
}

/**
 * Canonicalizes a record, returning `before` itself if nothing changed. The keys are sorted again only if the
 * set of keys has changed.
 */
function normalizeRecord(
  record: Record<string, unknown>,
  before: { readonly [key: string]: Value },
  depth: number,
): Value | undefined {
  let changed: Record<string, Value> | null = null
  let keys = 0
  for (const key in record) {
    const previous = before[key]
    if (previous === undefined) return rebuildRecord(record, before, depth)
    const item = normalize(record[key], previous, depth)
    if (item === undefined) return undefined
    if (item !== previous) {
      changed ??= { ...before }
      changed[key] = item
    }
    keys++
  }
  for (const _ in before) keys--
  if (keys !== 0 || before === NO_RECORD) return rebuildRecord(record, before, depth)
  return changed ?? before
}

function rebuildRecord(
  record: Record<string, unknown>,
  before: { readonly [key: string]: Value },
  depth: number,
): Value | undefined {
  const result: Record<string, Value> = {}
  for (const key of Object.keys(record).sort()) {
    const item = normalize(record[key], Object.hasOwn(before, key) ? before[key] : undefined, depth)
    if (item === undefined) return undefined
    result[key] = item
  }
  return result
}

function normalizeList(list: readonly unknown[], before: readonly Value[], depth: number): Value | undefined {
  const length = Math.min(list.length, before.length)
  let unchanged = 0
  while (unchanged < length) {
    const previous = before[unchanged]!
    const element = list[unchanged]
    if (
      element !== previous &&
      (typeof element !== 'object' || normalize(element, previous, depth) !== previous)
    )
      break
    unchanged++
  }
  if (unchanged === list.length && unchanged === before.length && before !== NO_LIST) return before
  let isFlat = unchanged === 0 || flat.has(before)
  const result = before.slice(0, unchanged)
  for (let i = unchanged; i < list.length; i++) {
    const element = normalizeElement(list[i], before[i], depth)
    if (element === undefined) return undefined
    if (typeof element === 'object' && element !== null && !isShared(element)) isFlat = false
    result.push(element)
  }
  if (isFlat) flat.set(result)
  return result
}

/** Normalizes an array element. A new element is frozen and shared unless it contains a Map or a Set. */
function normalizeElement(element: unknown, previous: Value | undefined, depth: number): Value | undefined {
  if (typeof element !== 'object' || element === null) return normalize(element, previous, depth)
  if (isShared(element)) return element as Value
  const normalized = normalize(element, previous, depth)
  return normalized === undefined || normalized === previous
    ? normalized
    : (sharedJson(normalized) ?? normalized)
}

function normalizeMap(
  map: ReadonlyMap<unknown, unknown>,
  before: ReadonlyMap<Value, Value>,
  depth: number,
): Value | undefined {
  const overlay = overlayOf(map)
  if (overlay !== undefined) return normalizeOverlay(overlay, before, depth)
  if (map.size === before.size && before !== NO_MAP) {
    let changed: Map<Value, Value> | null = null
    let known = 0
    for (const [key, item] of map) {
      const previous = before.get(key as Value)
      if (previous === undefined) break
      const normalized = normalize(item, previous, depth)
      if (normalized === undefined) return undefined
      if (normalized !== previous) {
        changed ??= new Map(before)
        changed.set(key as Value, normalized)
      }
      known++
    }
    if (known === map.size) return changed === null ? before : allowLazyDrafts(changed)
  }
  const entries: Entry[] = []
  for (const [key, item] of map) {
    const normalizedKey = normalize(key, undefined, depth)
    const normalizedItem = normalize(item, before.get(key as Value), depth)
    if (normalizedKey === undefined || normalizedItem === undefined) return undefined
    entries.push({ key: normalizedKey, item: normalizedItem })
  }
  const result = new Map<Value, Value>()
  for (const { key, item } of inOrder(entries, before)) result.set(key, item)
  return allowLazyDrafts(result)
}

function normalizeOverlay(
  { base, touched }: Overlay,
  before: ReadonlyMap<Value, Value>,
  depth: number,
): Value | undefined {
  const changes = new Map<Value, Value>()
  for (const [key, item] of touched) {
    const normalized = normalize(item, before.get(key), depth)
    if (normalized === undefined) return undefined
    if (normalized !== base.get(key)) changes.set(key, normalized)
  }
  return withChanges(base, changes, before)
}

function normalizeSet(
  set: ReadonlySet<unknown>,
  before: ReadonlySet<Value>,
  depth: number,
): Value | undefined {
  const members: Entry[] = []
  for (const member of set) {
    const normalized = normalize(member, undefined, depth)
    if (normalized === undefined) return undefined
    members.push({ key: normalized, item: null })
  }
  const sorted = inOrder(members, before)
  const isSame = before !== NO_SET && set.size === before.size && sorted === members
  return isSame && members.every(({ key }) => before.has(key))
    ? before
    : new Set(sorted.map(({ key }) => key))
}

interface Entry {
  readonly key: Value
  readonly item: Value
}

/**
 * Returns the entries in canonical order. The keys of `before` are already sorted, and a draft usually
 * preserves their order and appends new keys, so only the new keys need sorting.
 */
function inOrder(
  entries: readonly Entry[],
  before: ReadonlyMap<Value, Value> | ReadonlySet<Value>,
): readonly Entry[] {
  const sorted = before.keys()
  let next = sorted.next()
  const known: Entry[] = []
  const added: (Entry & { readonly text: string })[] = []
  for (const entry of entries) {
    // Object keys never match by identity, so they count as new.
    if (before.has(entry.key)) while (next.done !== true && next.value !== entry.key) next = sorted.next()
    if (next.done !== true && next.value === entry.key) known.push(entry)
    else added.push({ ...entry, text: canonicalText(entry.key) })
  }
  if (added.length === 0) return entries
  added.sort((a, b) => byText(a.text, b.text))
  const all: Entry[] = []
  let from = 0
  for (const entry of added) {
    const to = lowerBound(known, ({ key }) => canonicalText(key) < entry.text, from)
    for (; from < to; from++) all.push(known[from]!)
    all.push(entry)
  }
  for (; from < known.length; from++) all.push(known[from]!)
  return all
}
