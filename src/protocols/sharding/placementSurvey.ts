/** Computes the node of every key, and counts the keys and requests of each node. */
import { hashText } from '../../base/random.ts'
import type { Context } from '../../node/node.ts'
import { firstPointFrom, maxLoad, type RingPoint, wrapIndex } from './hashRing.ts'
import { type Place, pointsOf, SCHEMES, type SchemeInput } from './placementSchemes.ts'

/** The parameters of the `key-placement` protocol. */
export type PlacementConfig = {
  readonly scheme: string
  readonly nodes: number
  readonly keys: number
  readonly points: number
  readonly skew: number
  readonly cap: number
  readonly weights: readonly number[]
  readonly probes: number
  readonly parts: number
  readonly copies: number
  readonly split: number
  readonly sets: number
}

type Rules = Pick<SchemeInput, 'next' | 'table'> & {
  /** The nodes that store a key, `most` of them. `at` is the place of the key on the ring. */
  copies(points: readonly RingPoint[], at: number, most: number): readonly string[]
}

/** A picture cannot show more points than this. */
const MAX_SHOWN = 60

/** The counts of one set of keys and node names. */
export type Survey = {
  keysAt: { [node: string]: number }
  requestsAt: { [node: string]: number }
  /** The number of keys without a node. */
  nowhere: number
  moved: number
}

/** The keys of a set. */
function keysOf(set: number, ctx: Context<PlacementConfig>): readonly string[] {
  const end = setSuffix(set)
  return Array.from({ length: ctx.config.keys }, (_, i) => `key ${i}${end}`)
}

/** A suffix that makes the keys and node names of a set differ from those of other sets. The first set has none. */
const setSuffix = (set: number) => (set === 0 ? '' : ` of set ${set + 1}`)

/** The input of the scheme for one set, with the names that are hashed. */
function schemeInput(
  is: Rules,
  nodes: readonly string[],
  set: number,
  ctx: Context<PlacementConfig>,
): SchemeInput {
  const { weights } = ctx.config
  const hashed = nodes.map((node) => `${node}${setSuffix(set)}`)
  const weight = new Map(hashed.map((name, i) => [name, weights[Number(nodes[i]!.slice(1)) - 1] ?? 1]))
  return {
    nodes: hashed,
    points: ctx.config.points,
    ...(weights.length > 0 && { weightOf: (name) => weight.get(name)! }),
    probes: ctx.config.probes,
    next: is.next,
    ...(is.table && { table: is.table.map((owner) => `${owner}${setSuffix(set)}`) }),
  }
}

function placeIn(is: Rules, nodes: readonly string[], set: number, ctx: Context<PlacementConfig>): Place {
  const input = schemeInput(is, nodes, set, ctx)
  const named = new Map(input.nodes.map((hashed, i) => [hashed, nodes[i]!]))
  const place = SCHEMES[ctx.config.scheme]!(input)
  return (key) => named.get(place(key) ?? '') ?? null
}

/** The node of every key of a set, in their order. */
export function placesOf(
  is: Rules,
  nodes: readonly string[],
  set: number,
  ctx: Context<PlacementConfig>,
): readonly (string | null)[] {
  return keysOf(set, ctx).map(placeIn(is, nodes, set, ctx))
}

/** How many keys of a set are lost if this node fails, because no other node stores them. */
export function keysLostWith(
  is: Rules,
  nodes: readonly string[],
  node: string,
  set: number,
  ctx: Context<PlacementConfig>,
): number {
  const points = namedPoints(is, nodes, set, ctx)
  const { copies } = ctx.config
  return keysOf(set, ctx).filter((key) =>
    is.copies(points, hashText(key), copies).every((keeper) => keeper === node),
  ).length
}

/** The number of requests for each key: one, or by Zipf's law, where key i gets a share of 1/i^skew. */
function requestsOf(keys: number, skew: number): readonly number[] {
  if (skew === 0) return new Array<number>(keys).fill(1)
  const weights = Array.from({ length: keys }, (_, i) => (i + 1) ** -skew)
  const all = weights.reduce((sum, weight) => sum + weight, 0)
  return weights.map((weight) => Math.round((2 * keys * weight) / all))
}

/** Counts the keys and the requests of each node. `places` has the node of each key. */
export function countLoads(
  is: Rules,
  nodes: readonly string[],
  places: readonly (string | null)[],
  set: number,
  ctx: Context<PlacementConfig>,
): Survey {
  const zero = () => Object.fromEntries(nodes.map((node) => [node, 0]))
  const [keysAt, requestsAt] = [zero(), zero()]
  const requests = requestsOf(places.length, ctx.config.skew)
  const factor = ctx.config.cap
  const sum = requests.reduce((a, b) => a + b, 0)
  const cap = factor === 0 ? Number.POSITIVE_INFINITY : maxLoad(sum, nodes.length, factor)
  const bounded = factor === 0 ? null : { keys: keysOf(set, ctx), points: namedPoints(is, nodes, set, ctx) }
  const { split } = ctx.config
  const pieces = split === 0 ? null : { keys: keysOf(set, ctx), place: placeIn(is, nodes, set, ctx) }
  let nowhere = 0
  for (const [i, node] of places.entries()) {
    if (node === null) {
      nowhere++
      continue
    }
    keysAt[node]!++
    if (pieces !== null && requests[i]! > split)
      for (let piece = 0, left = requests[i]!; left > 0; piece++, left -= split)
        requestsAt[pieces.place(`${pieces.keys[i]}/${piece}`)!]! += Math.min(split, left)
    else if (bounded === null) requestsAt[node]! += requests[i]!
    else assignWithinCap(requestsAt, bounded.points, bounded.keys[i]!, requests[i]!, cap)
  }
  return { keysAt, requestsAt, nowhere, moved: 0 }
}

/** Gives the requests for a key to the first nodes clockwise that are not full. */
function assignWithinCap(
  requestsAt: { [node: string]: number },
  points: readonly RingPoint[],
  key: string,
  requests: number,
  cap: number,
): void {
  const from = firstPointFrom(points, hashText(key))
  let left = requests
  for (let i = 0; i < points.length && left > 0; i++) {
    const { owner } = points[wrapIndex(from + i, points.length)]!
    const taken = Math.min(left, cap - requestsAt[owner]!)
    requestsAt[owner]! += taken
    left -= taken
  }
}

/** The node with the most, how many it has, and the mean. */
export function spreadOf(at: { readonly [node: string]: number }): {
  most: number
  node: string
  mean: number
} {
  const counts = Object.entries(at)
  const [node, most] = counts.reduce((best, one) => (one[1] > best[1] ? one : best))
  return { most, node, mean: counts.reduce((sum, [, count]) => sum + count, 0) / counts.length }
}

/** The points of the ring for one set, with the usual names of the nodes. */
function namedPoints(
  is: Rules,
  nodes: readonly string[],
  set: number,
  ctx: Context<PlacementConfig>,
): readonly RingPoint[] {
  const input = schemeInput(is, nodes, set, ctx)
  const named = new Map(input.nodes.map((hashed, i) => [hashed, nodes[i]!]))
  return pointsOf(input).map(({ at, owner }) => ({ at, owner: named.get(owner)! }))
}

/** The points of the first set from 0 to 1, for a picture. Empty if there are too many. */
export function visiblePoints(
  is: Rules,
  nodes: readonly string[],
  ctx: Context<PlacementConfig>,
): { at: number; owner: string }[] {
  if (ctx.config.scheme !== 'ring' || nodes.length * ctx.config.points > MAX_SHOWN) return []
  const points = namedPoints(is, nodes, 0, ctx)
  return points.length > MAX_SHOWN ? [] : points.map(({ at, owner }) => ({ at: at / 2 ** 32, owner }))
}
