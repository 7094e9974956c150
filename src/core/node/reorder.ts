/** Presents the entries of maps, sets and objects in another order than the sorted one in which the engine stores them. */

export type Permute = <Item>(items: Item[]) => Item[]

/** Changes which of any two entries comes first. */
export const reverse: Permute = (items) => items.reverse()
/** Changes the entry at every position, even the middle one. */
export const rotate: Permute = (items) => [...items.slice(1), ...items.slice(0, 1)]

/** Returns a deep copy. Arrays keep their order. */
export function reorder<T>(value: T, permute: Permute): T {
  if (typeof value !== 'object' || value === null) return value
  const copy = <Item>(items: Iterable<Item>): Item[] => Array.from(items, (item) => reorder(item, permute))
  if (Array.isArray(value)) return copy(value) as T
  if (value instanceof Map) return new Map(permute(copy(value))) as T
  if (value instanceof Set) return new Set(permute(copy(value))) as T
  return Object.fromEntries(permute(copy(Object.entries(value)))) as T
}

/** Returns whether `reorder` can change a value. */
export function canReorder(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  const parts = value instanceof Map || value instanceof Set ? [...value] : Object.values(value)
  return (parts.length > 1 && !Array.isArray(value)) || parts.some(canReorder)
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
