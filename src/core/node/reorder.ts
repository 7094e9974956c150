/** Presents the entries of maps, sets and objects in another order than the sorted one in which the engine stores them. */

/** `index` counts the collections of one value that have several entries. */
export type Permute = <Item>(items: Item[], index: number) => Item[]

/** Changes which of any two entries comes first. */
export const reverse: Permute = (items) => items.reverse()

/** Beyond this size, a collection gets only some of its rotations. */
const MAX_ROTATED = 6

/**
 * Lists the rotations of a collection of this size, forward and backward. They put each entry at each position, and are all
 * the other orders of three entries.
 */
export function listPermutations(size: number): Permute[] {
  const permutations = [reverse, rotateBy(1)]
  for (let by = 1; size > 2 && by < Math.min(size, MAX_ROTATED); by++) {
    if (by > 1) permutations.push(rotateBy(by))
    permutations.push((items, index) => rotateBy(by)(items, index).reverse())
  }
  return permutations
}

function rotateBy(by: number): Permute {
  return (items) => items.map((_, i) => items[(i + by) % items.length]!)
}

/**
 * Lists ways to reverse only some of a value's collections, so that any two of them differ in one of these. Two
 * collections that are reordered alike would still print alike.
 */
export function listSplits(value: unknown): Permute[] {
  let collections = 0
  reorder(value, (items) => {
    collections++
    return items
  })
  const splits: Permute[] = []
  for (let bit = 1; bit < collections; bit *= 2)
    splits.push((items, index) => (index & bit ? items.reverse() : items))
  return splits
}

/** Returns a deep copy. Arrays keep their order. */
export function reorder<T>(whole: T, permute: Permute): T {
  let index = 0
  const copyItems = <Item>(items: Iterable<Item>): Item[] => Array.from(items, copy)
  const copyEntries = <Item>(entries: Iterable<Item>): Item[] => {
    const copied = copyItems(entries)
    return copied.length > 1 ? permute(copied, index++) : copied
  }
  function copy<Part>(value: Part): Part {
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return copyItems(value) as Part
    if (value instanceof Map) return new Map(copyEntries(value)) as Part
    if (value instanceof Set) return new Set(copyEntries(value)) as Part
    return Object.fromEntries(copyEntries(Object.entries(value))) as Part
  }
  return copy(whole)
}

/** Returns the most entries that `reorder` would permute at once. */
export function countEntries(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0
  const parts = value instanceof Map || value instanceof Set ? [...value] : Object.values(value)
  return parts.reduce(
    (most, part) => Math.max(most, countEntries(part)),
    Array.isArray(value) ? 0 : parts.length,
  )
}

let ofInputs: Permute | null = null

/** Calls `run`, during which `presentInput` reorders its argument. */
export function reorderInputs<T>(permute: Permute | null, run: () => T): T {
  ofInputs = permute
  try {
    return run()
  } finally {
    ofInputs = null
  }
}

/** The sandbox passes all that a handler reads through this, apart from its state. */
export function presentInput<T>(value: T): T {
  return ofInputs === null ? value : reorder(value, ofInputs)
}
