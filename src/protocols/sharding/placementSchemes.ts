/** SCHEMES: the ways to find the node of a key, with a ring or without one. */
import { hashText } from '../../base/random.ts'
import { partitionOf } from './fixedPartitions.ts'
import { firstPointFrom, multiProbe, type RingPoint, ringPoints } from './hashRing.ts'
import { jumpHash, maglevTable, preferenceOf, rendezvous } from './hashWithoutRing.ts'

/** Returns the node of a key; null if it has none. */
export type Place = (key: string) => string | null

export interface SchemeInput {
  readonly nodes: readonly string[]
  /** How many points a node with weight 1 has on the ring. */
  readonly points: number
  /** The weight of a node. Undefined if all nodes have the same size. */
  readonly weightOf?: (node: string) => number
  /** How many places each key has on the ring. */
  readonly probes: number
  /** The index of the point that gets a key. `index` is the first point at or after the key. Null if no point gets it. */
  next(index: number, size: number): number | null
  /** The node of each partition, for the scheme `partitions`. */
  readonly table?: readonly string[]
}

/** The size of the table of Maglev: a prime, more than 100 times the number of nodes, as the paper advises. */
const TABLE = 10_007

/** The points of the ring. Each node has as many as its weight says. */
export function pointsOf({ nodes, points, weightOf }: SchemeInput): readonly RingPoint[] {
  return ringPoints(nodes, weightOf === undefined ? points : (node) => Math.round(points * weightOf(node)))
}

export const SCHEMES: { readonly [scheme: string]: (input: SchemeInput) => Place } = {
  modulo:
    ({ nodes }) =>
    (key) =>
      nodes[hashText(key) % nodes.length]!,
  ring(input) {
    const points = pointsOf(input)
    if (input.probes > 1) return (key) => multiProbe(points, key, input.probes)
    return (key) => {
      const index = input.next(firstPointFrom(points, hashText(key)), points.length)
      return index === null ? null : points[index]!.owner
    }
  },
  rendezvous:
    ({ nodes, weightOf }) =>
    (key) =>
      rendezvous(nodes, key, weightOf),
  jump:
    ({ nodes }) =>
    (key) =>
      nodes[jumpHash(BigInt(hashText(key)), nodes.length)]!,
  maglev({ nodes }) {
    const table = maglevTable(
      nodes.map((node) => preferenceOf(node, TABLE)),
      TABLE,
    )
    return (key) => nodes[table[hashText(key) % TABLE]!]!
  },
  partitions:
    ({ table = [] }) =>
    (key) =>
      table[partitionOf(key, table.length)]!,
}

/** The schemes that use weights. */
export const WEIGHTED: readonly string[] = ['ring', 'rendezvous']
