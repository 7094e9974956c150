/** Lays out the tile diagram for a whole run: the nodes, then each client beside its node, then the links. */

import { sum } from '../../../../core/base/collections.ts'
import {
  type Box,
  between,
  boundsOf,
  type Curve,
  cheapest,
  contains,
  distance,
  outward,
  overlaps,
  pointOn,
} from './geometry.ts'
import { placeClient } from './placeClient.ts'
import { type NodePlaces, type Plan, placeNodes } from './placeNodes.ts'
import { pairKey, type Survey } from './survey.ts'

/** The origin is the top left corner. `tiles` has the clients too. */
export interface TileLayout extends Omit<NodePlaces, 'cost'> {
  readonly survey: Survey
  readonly frame: Box
  /** Returns the path from one tile's center to another's, or null if either has no tile. */
  curveOf(from: string, to: string): Curve | null
}

/** The bottom margin has room for the count of messages that don't fit. */
const [SIDE, TOP, BOTTOM] = [4, 12, 22]
export const PILL_HEIGHT = 22
/** Where along a link to look for room, from its start to its end. */
export const SHARES = Array.from({ length: 39 }, (_, i) => (i + 1) / 40)
const BENDS = outward([12, 24, 36, 50, 64, 80, 100, 130])

/** A tile diagram that would exceed `maxHeight` gives up room for messages, which are then counted instead of drawn. */
export function layOutTiles(
  survey: Survey,
  width: number,
  kept?: Plan,
  maxHeight = Number.POSITIVE_INFINITY,
): TileLayout {
  let layout = layOutWith(survey, width, kept, 1)
  for (const spacing of [0.65, 0.3])
    if (layout.frame.h > maxHeight) layout = layOutWith(survey, width, layout, spacing)
  return layout
}

function layOutWith(survey: Survey, width: number, kept: Plan | undefined, spacing: number): TileLayout {
  const nodes = placeNodes(survey, width - 2 * SIDE, kept, spacing)
  const placed = new Map(nodes.tiles)
  for (const name of survey.clients.keys())
    placed.set(name, placeClient(name, survey, placed, nodes, width - 2 * SIDE, spacing))
  const bounds = boundsOf([...placed.values()])
  const shifted = (boxes: NodePlaces['tiles']): Map<string, Box> =>
    new Map(
      [...boxes].map(([name, box]) => [
        name,
        { ...box, x: box.x - bounds.x + width / 2, y: box.y - bounds.y + bounds.h / 2 + TOP },
      ]),
    )
  const tiles = shifted(placed)
  const height = Math.ceil(bounds.h + TOP + BOTTOM)
  const frame = { x: width / 2, y: height / 2, w: width, h: height }
  const curves = new Map<string, Curve>()
  const curveOf = (from: string, to: string): Curve | null => {
    if (!tiles.has(from) || !tiles.has(to)) return null
    const key = pairKey(from, to)
    const [a, b] = [from, to].sort().map((name) => tiles.get(name)!)
    if (!curves.has(key)) curves.set(key, route(a!, b!, survey.links.get(key)?.label ?? 0, tiles, frame))
    const [start, control, end] = curves.get(key)!
    return from < to ? [start, control, end] : [end, control, start]
  }
  return { ...nodes, survey, frame, tiles, zones: shifted(nodes.zones), curveOf }
}

/** Bends a link as little as it takes to clear the other tiles, and to have room for its widest label. */
function route(a: Box, b: Box, label: number, tiles: NodePlaces['tiles'], frame: Box): Curve {
  const boxes = [...tiles.values()]
  const middle = between(a, b, 0.5)
  const length = distance(a, b) || 1
  const curves = BENDS.map((bend): Curve => {
    const [dx, dy] = [((a.y - b.y) * 2 * bend) / length, ((b.x - a.x) * 2 * bend) / length]
    return [a, { x: middle.x + dx, y: middle.y + dy }, b]
  })
  const isClear = (box: Box, others: readonly Box[]): boolean =>
    contains(frame, box) && !others.some((other) => overlaps(box, other, 3))
  const others = boxes.filter((box) => box !== a && box !== b)
  const flawsOf = (curve: Curve): number => {
    const points = SHARES.map((share) => pointOn(curve, share))
    const hasRoom = points.some(({ x, y }) => isClear({ x, y, w: label, h: PILL_HEIGHT }, boxes))
    return (
      sum(points.map(({ x, y }) => (isClear({ x, y, w: 6, h: 6 }, others) ? 0 : 150))) + (hasRoom ? 0 : 300)
    )
  }
  if (flawsOf(curves[0]!) === 0) return curves[0]!
  return cheapest(
    curves,
    (curve) => flawsOf(curve) + distance(curve[1], middle) + distance(curve[1], frame) / 20,
  )
}
