/** Three ways to place keys without a ring: rendezvous hashing, jump consistent hash and Maglev hashing. */
import { hashText } from '../../base/random.ts'

/**
 * Hashes the key with each node's name and returns the node with the highest score (highest random weight;
 * Thaler & Ravishankar 1998).
 *
 * If `weightOf` is given, the hash is scaled to u in (0, 1), and the node with the smallest -ln(u)/w wins,
 * where w is its weight (the logarithmic method of Schindelhauer & Schomaker 2005). Equal weights give the
 * same result as no weights.
 */
export function rendezvous(
  nodes: readonly string[],
  key: string,
  weightOf?: (node: string) => number,
): string {
  let best = nodes[0]!
  let bestScore = Number.NEGATIVE_INFINITY
  for (const node of nodes) {
    const hash = hashText(`${key}@${node}`)
    const score = weightOf === undefined ? hash : Math.log((hash + 0.5) / 2 ** 32) / weightOf(node)
    if (score <= bestScore) continue
    bestScore = score
    best = node
  }
  return best
}

const MULTIPLIER = 2862933555777941757n
const SHIFTED = 2 ** 31

/** Returns the bucket for a 64-bit key, from 0 to `buckets - 1` (Lamping & Veach 2014, figure 1). */
export function jumpHash(key: bigint, buckets: number): number {
  let state = BigInt.asUintN(64, key)
  let bucket = -1
  let next = 0
  while (next < buckets) {
    bucket = next
    state = BigInt.asUintN(64, state * MULTIPLIER + 1n)
    next = Math.floor((bucket + 1) * (SHIFTED / Number((state >> 33n) + 1n)))
  }
  return bucket
}

/**
 * A node's preference order for table entries: `offset`, `offset + skip`, and so on, modulo the table size.
 */
interface Preference {
  readonly offset: number
  readonly skip: number
}

/**
 * Builds the Maglev lookup table, which maps each entry to a node index. Nodes take turns claiming their most
 * preferred empty entry. `size` must be prime.
 */
export function maglevTable(preferences: readonly Preference[], size: number): readonly number[] {
  const table = new Array<number>(size).fill(-1)
  const tried = preferences.map(() => 0)
  for (let filled = 0; filled < size;)
    for (const [node, { offset, skip }] of preferences.entries()) {
      if (filled === size) break
      let entry: number
      do entry = (offset + tried[node]!++ * skip) % size
      while (table[entry] !== -1)
      table[entry] = node
      filled++
    }
  return table
}

/** Derives `offset` and `skip` from two hashes of the node's name (Eisenbud et al. 2016, section 3.4). */
export function preferenceOf(node: string, size: number): Preference {
  return {
    offset: hashText(`${node} offset`) % size,
    skip: (hashText(`${node} skip`) % (size - 1)) + 1,
  }
}
