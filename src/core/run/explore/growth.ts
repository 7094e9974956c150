/** Finds a field of a node's state that keeps growing, which is the usual reason why a search never ends. */
import { isRecord } from '../../base/collections.ts'
import { Row, type RowSet } from './rows.ts'
import type { Space } from './space.ts'

/** How far back we follow the path to the latest state. */
const MAX_STEPS = 400
/** A field must have grown this often on that path, and never shrunk. */
const MIN_INCREASES = 20
const MAX_NESTING = 4

/** Returns a name such as `bob.balance`, or undefined. `names` are those of the nodes. */
export function findGrowingField(space: Space, rows: RowSet, names: readonly string[]): string | undefined {
  const row = new Row(space.fixed)
  const histories = new Map<string, number[]>()
  for (let at = rows.size - 1, steps = 0; at >= 0 && steps < MAX_STEPS; at = rows.parent(at), steps++) {
    const { cells } = rows.read(at, row)
    for (const [node, name] of names.entries())
      for (const [field, size] of listSizes(name, space.nodes.value(cells[node]!).state, 0))
        (histories.get(field) ?? histories.set(field, []).get(field)!).push(size)
  }
  const counts = Array.from(histories, ([field, sizes]) => ({
    field,
    count: countIncreases(sizes.reverse()),
  }))
  return counts.filter(({ count }) => count >= MIN_INCREASES).sort((a, b) => b.count - a.count)[0]?.field
}

/** Returns the magnitude of each number, and the length of everything else that has one. */
function listSizes(name: string, value: unknown, nesting: number): [field: string, size: number][] {
  if (typeof value === 'number') return [[name, Math.abs(value)]]
  if (typeof value === 'string' || Array.isArray(value)) return [[name, value.length]]
  if (value instanceof Map || value instanceof Set) return [[name, value.size]]
  if (!isRecord(value) || nesting === MAX_NESTING) return []
  const fields = Object.entries(value)
  return [
    [name, fields.length],
    ...fields.flatMap(([key, inner]) => listSizes(`${name}.${key}`, inner, nesting + 1)),
  ]
}

/** Returns 0 if the sizes ever fall. */
function countIncreases(sizes: readonly number[]): number {
  return sizes.every((size, i) => i === 0 || size >= sizes[i - 1]!) ? new Set(sizes).size - 1 : 0
}
