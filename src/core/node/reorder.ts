/** Presents the entries of maps, sets and objects in another order than the sorted one in which the engine stores them. */

export type Permute = <Item>(items: Item[]) => Item[]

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
    permutations.push((items) => rotateBy(by)(items).reverse())
  }
  return permutations
}

function rotateBy(by: number): Permute {
  return (items) => items.map((_, i) => items[(i + by) % items.length]!)
}

/** Returns a deep copy. Arrays keep their order. */
export function reorder<T>(value: T, permute: Permute): T {
  if (typeof value !== 'object' || value === null) return value
  const copy = <Item>(items: Iterable<Item>): Item[] => Array.from(items, (item) => reorder(item, permute))
  if (Array.isArray(value)) return copy(value) as T
  if (value instanceof Map) return new Map(permute(copy(value))) as T
  if (value instanceof Set) return new Set(permute(copy(value))) as T
  return Object.fromEntries(permute(copy(Object.entries(value)))) as T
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
