/** Stores each distinct part of a JSON value once, because a figure's scenes and settings repeat most of theirs. */

/** An array or an object refers to its members by their indexes, which are lower. The last entry is the root. */
export type Pool = readonly unknown[]

export function toPool(root: unknown): Pool {
  const entries: unknown[] = []
  const indexes = new Map<unknown, number>()
  const byJson = new Map<string, number>()
  const add = (value: unknown): number => {
    if (indexes.has(value)) return indexes.get(value)!
    const entry = mapMembers(value, add)
    const json = JSON.stringify(entry)
    if (!byJson.has(json)) byJson.set(json, entries.push(entry) - 1)
    indexes.set(value, byJson.get(json)!)
    return byJson.get(json)!
  }
  add(root)
  return entries
}

/** Shortens a pool for a page. An object with the same keys as entry `i` becomes `[~i, ...members]`. */
export function withSharedKeys(pool: Pool): Pool {
  const firsts = new Map<string, number>()
  return pool.map((entry, index) => {
    if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) return entry
    const keys = JSON.stringify(Object.keys(entry))
    if (firsts.has(keys)) return [~firsts.get(keys)!, ...Object.values(entry)]
    firsts.set(keys, index)
    return entry
  })
}

function withOwnKeys(entry: unknown, pool: Pool): unknown {
  if (!Array.isArray(entry) || !(entry[0] < 0)) return entry
  return Object.fromEntries(Object.keys(pool[~entry[0]] ?? {}).map((key, i) => [key, entry[i + 1]]))
}

/** Equal parts of the result are the same object. */
export function fromPool(pool: Pool): unknown {
  const values: unknown[] = []
  for (const entry of pool)
    values.push(mapMembers(withOwnKeys(entry, pool), (index) => values[index as number]))
  return values.at(-1)
}

function mapMembers(value: unknown, map: (member: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(map)
  if (typeof value !== 'object' || value === null) return value
  const members = Object.entries(value).filter(([, member]) => member !== undefined)
  return Object.fromEntries(members.map(([key, member]) => [key, map(member)]))
}
