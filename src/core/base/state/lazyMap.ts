/** Implements lazy drafts of large Maps. A lazy draft copies only the entries that a handler touches. */
import { canonicalText, type Value } from '../canonical.ts'
import { lowerBound } from '../collections.ts'
import { makePrivateTag } from './privateTag.ts'

type Entries = ReadonlyMap<Value, Value>

/** The minimum size for a lazy draft. Smaller Maps are cheaper to copy than to wrap. */
const MIN_SIZE = 64

/**
 * The canonical Maps that may get lazy drafts. `parent` and `changes` record how a Map was derived. The parent
 * is identified by a symbol, because a reference would keep every earlier version alive.
 */
const versions = new WeakMap<Entries, { id: symbol; parent: symbol | null; changes: Entries | null }>()

/**
 * The contents of a lazy draft: its base Map, plus the entries that have been read or written through the
 * draft.
 */
export interface Overlay {
  readonly base: Entries
  readonly touched: ReadonlyMap<Value, unknown>
}

// Drafts are tagged rather than stored in a WeakMap, which would keep each base Map alive for one extra
// garbage collection cycle.
const drafts = makePrivateTag()
const OVERLAY = Symbol('overlay')

/** Enables lazy drafts for a canonical Map if it is large and all its keys are strings or numbers. */
export function allowLazyDrafts(map: Entries): Entries {
  if (map.size >= MIN_SIZE && map.keys().every(isSimpleKey))
    versions.set(map, { id: Symbol(), parent: null, changes: null })
  return map
}

/**
 * Returns a draft that behaves like a mutable copy of `base`, or null if lazy drafts aren't enabled for
 * `base`. `get`, `has`, `set` and `size` take constant time, and any other operation makes a real copy first.
 * The draft is a proxy, so native code such as `structuredClone` throws instead of seeing an incomplete Map.
 */
export function lazyDraft(base: Entries, draftOf: (value: Value) => Value): Map<Value, Value> | null {
  if (base.size < MIN_SIZE || !versions.has(base)) return null
  const touched = new Map<Value, Value>()
  let size = base.size
  const has = (key: Value) => base.has(key) || touched.has(key)
  const copy = new Map<Value, Value>()
  let isLazy = true
  const materialized = () => {
    if (!isLazy) return copy
    isLazy = false
    for (const [key, item] of base) copy.set(key, touched.has(key) ? null : draftOf(item))
    for (const [key, item] of touched) copy.set(key, item)
    return copy
  }
  const methods = {
    has: (key: Value) => (isLazy ? has(key) : copy.has(key)),
    get(key: Value) {
      if (!isLazy) return copy.get(key)
      if (!touched.has(key) && base.has(key)) touched.set(key, draftOf(base.get(key)!))
      return touched.get(key)
    },
    set(key: Value, item: Value) {
      if (isLazy && isSimpleKey(key)) {
        if (!has(key)) size++
        touched.set(key, item)
      } else materialized().set(key, item)
      return draft
    },
  }
  const draft: Map<Value, Value> = new Proxy(copy, {
    get(_copy, name) {
      if (name === 'has' || name === 'get' || name === 'set') return methods[name]
      if (name === OVERLAY) return isLazy ? { base, touched } : undefined
      if (name === 'size') return isLazy ? size : copy.size
      const member: unknown = Reflect.get(materialized(), name)
      return typeof member === 'function' && name !== 'constructor' ? member.bind(copy) : member
    },
  })
  drafts.set(draft)
  return draft
}

/** Returns the overlay of a draft that is still lazy. */
export function overlayOf(draft: object): Overlay | undefined {
  return drafts.has(draft) ? Reflect.get(draft, OVERLAY) : undefined
}

/**
 * Returns `base` with `changes` applied, in canonical order. If `known` was derived from the same base with
 * the same changes, returns `known` itself, so that running a handler a second time doesn't copy the Map
 * again.
 */
export function withChanges(base: Entries, changes: Entries, known: Entries): Entries {
  if (changes.size === 0) return base
  const parent = versions.get(base)!.id
  const version = versions.get(known)
  const isKnown =
    version?.parent === parent &&
    version.changes?.size === changes.size &&
    [...changes].every(([key, item]) => version.changes!.get(key) === item)
  if (isKnown) return known
  const keys = [...base.keys()]
  const items = [...base.values()]
  for (const [key, item] of changes) {
    const at = positionOf(key, keys)
    const replaced = keys[at] === key ? 1 : 0
    keys.splice(at, replaced, key)
    items.splice(at, replaced, item)
  }
  const result = new Map<Value, Value>()
  for (let i = 0; i < keys.length; i++) result.set(keys[i]!, items[i]!)
  versions.set(result, { id: Symbol(), parent, changes })
  return result
}

/** Returns the index of `key` among keys in canonical order, or its insertion point. */
function positionOf(key: Value, keys: readonly Value[]): number {
  const text = canonicalText(key)
  return lowerBound(keys, (other) => canonicalText(other) < text)
}

function isSimpleKey(key: Value): boolean {
  return typeof key === 'string' || Number.isFinite(key)
}
