/** Helpers that turn a node's state into the table cells of its picture. */
import type { DiskImage } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'

type Cells = NonNullable<NodePicture['values']>

/** Joins the items into one cell, which is blank if there are none. */
export function listCell(items: Iterable<string | number>): string | null {
  return [...items].join(' ') || null
}

/** Returns one cell per entry, with the entry's key as the column name. */
export function mapCells<T>(
  entries: Iterable<readonly [string, T]>,
  cellOf: (value: T) => Cells[string],
): Cells {
  return Object.fromEntries([...entries].map(([key, value]) => [key, cellOf(value)]))
}

/** Returns the records whose keys start with `prefix`, each paired with the rest of its key. */
export function storedUnder<T>(disk: DiskImage, prefix: string): [string, T][] {
  return Object.entries(disk.keys)
    .filter(([key, value]) => key.startsWith(prefix) && value !== null)
    .map(([key, value]) => [key.slice(prefix.length), value as T])
}
