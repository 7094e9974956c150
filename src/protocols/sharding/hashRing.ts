/** Consistent hashing: every node has points on a ring of 2^32 places, and a key belongs to the next point (Karger and others 1997). */
import { hashText } from '../../base/random.ts'

/** A point on the ring. `at` is from 0 to 2^32 - 1. The points of a node are its virtual nodes. */
export interface RingPoint {
  readonly at: number
  readonly owner: string
}

/**
 * The points of all nodes, in the order of the ring. Points at the same place are in the order of names. `each` is the number of
 * points of a node, or a function of its name, so that a larger node gets more (DeCandia and others 2007).
 */
export function ringPoints(
  nodes: readonly string[],
  each: number | ((node: string) => number),
): readonly RingPoint[] {
  const all = nodes.flatMap((owner) =>
    Array.from({ length: typeof each === 'number' ? each : each(owner) }, (_, i) => ({
      at: hashText(`${owner}#${i}`),
      owner,
    })),
  )
  return all.sort((a, b) => a.at - b.at || (a.owner < b.owner ? -1 : 1))
}

/** The index of the first point at or after a place; the number of points if there is none. */
export function firstPointFrom(points: readonly RingPoint[], at: number): number {
  let low = 0
  let high = points.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (points[middle]!.at < at) low = middle + 1
    else high = middle
  }
  return low
}

/** After the last point of the ring comes the first. */
export function wrapIndex(index: number, size: number): number {
  return index % size
}

/** The first `most` different nodes clockwise from a place. */
export function preferenceList(points: readonly RingPoint[], at: number, most: number): readonly string[] {
  const met = new Set<string>()
  const from = firstPointFrom(points, at)
  for (let i = 0; i < points.length && met.size < most; i++)
    met.add(points[wrapIndex(from + i, points.length)]!.owner)
  return [...met]
}

/**
 * The node of a key on a ring with few points. The key has several places on the ring, its probes. The place that is nearest to
 * the next point decides (Appleton & O'Reilly 2015). If two are equally near, the earlier one decides.
 */
export function multiProbe(points: readonly RingPoint[], key: string, probes: number): string {
  let nearest = 2 ** 32
  let owner = points[0]!.owner
  for (let i = 0; i < probes; i++) {
    const at = hashText(`${key}?${i}`)
    const point = points[wrapIndex(firstPointFrom(points, at), points.length)]!
    const far = (point.at - at + 2 ** 32) % 2 ** 32
    if (far < nearest) {
      nearest = far
      owner = point.owner
    }
  }
  return owner
}

/** The most that a node may have with bounded loads: `factor` times the mean, rounded up (Mirrokni and others 2018). */
export function maxLoad(items: number, nodes: number, factor: number): number {
  return Math.ceil((factor * items) / nodes)
}
