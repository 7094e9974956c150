/** Places a client beside the node that it uses. */

import { sum } from '../../../../core/base/collections.ts'
import { type Box, boundsOf, clamp, contains, crosses, distance, outward, overlaps } from './geometry.ts'
import type { NodePlaces } from './placeNodes.ts'
import type { Survey } from './survey.ts'
import { clientGap, clientSize } from './tileShape.ts'

const OFFSETS = outward(Array.from({ length: 36 }, (_, i) => (i + 1) * 12))
/** The room for messages between a client and a node that are one above the other. */
const ROW_GAP = 52
/** In a narrower gap, the link would have to bend sideways to find room for its message. */
const MIN_ROW_GAP = 32
/** The cost of being in the way, where a pixel of distance costs 1. */
const OBSTRUCTION = 300

/** Finds the nearest free place that adds little height, is off the links, and is on its node's side of walls. */
export function placeClient(
  name: string,
  survey: Survey,
  placed: NodePlaces['tiles'],
  nodes: NodePlaces,
  width: number,
  spacing = 1,
): Box {
  const { w, h } = clientSize(name, survey)
  const boxes = [...placed.values()]
  const [bounds, cluster] = [boundsOf(boxes), boundsOf([...nodes.tiles.values()])]
  const [first = '', ...later] = survey.clients.get(name)!.nodes
  const home = placed.get(first) ?? boxes[0]!
  const used = [home, ...later.flatMap((node) => placed.get(node) ?? [])]
  const links = [...survey.links.values()]
    .map(({ ends }) => ends.flatMap((end) => placed.get(end) ?? []))
    .filter((ends) => ends.length === 2)
  const foreign = [...nodes.zones]
    .filter(([node]) => [...survey.splits.values()].some((sides) => sides.get(node) !== sides.get(first)))
    .map(([, zone]) => zone)

  const countObstructions = (box: Box): number => {
    const padded = { ...box, w: w + 40, h: h + 24 }
    const strayed = foreign.filter((zone) => overlaps(box, zone, 10))
    const isOnWall = strayed.length > 0 && !strayed.some((zone) => contains(zone, box))
    return sum([
      ...used.map((node) => boxes.filter((other) => other !== node && crosses(box, node, other)).length),
      links.filter(([a, b]) => crosses(a!, b!, padded)).length,
      Number(strayed.length > 0) + Number(isOnWall) + Number(overlaps(box, cluster)) / 2,
    ])
  }

  const reach = width - bounds.w / 2 - w / 2
  const gap = clientGap(name, survey)
  const above = { x: bounds.x, y: bounds.y - (bounds.h + h) / 2 - ROW_GAP, w, h }
  let best = { box: above, cost: Number.POSITIVE_INFINITY }
  for (const dy of OFFSETS)
    for (const dx of OFFSETS) {
      const x = clamp(home.x + dx, bounds.x - reach, bounds.x + reach)
      const [apartX, apartY] = [Math.abs(x - home.x) - (home.w + w) / 2, Math.abs(dy) - (home.h + h) / 2]
      // The offsets only grow, so the rest of this line is even farther away.
      if (Math.max(apartX, apartY) > best.cost) break
      if (apartX < spacing * gap && apartY < Math.max(MIN_ROW_GAP, spacing * ROW_GAP)) continue
      const box = { x, y: home.y + dy, w, h }
      const growth = Math.max(0, Math.abs(box.y - bounds.y) + (h - bounds.h) / 2)
      const slant = Math.min(Math.abs(x - home.x), Math.abs(dy))
      let cost = Math.max(apartX, apartY) + (1.5 * growth) / spacing ** 2 + 2.5 * slant
      if (cost >= best.cost) continue
      const detour = sum(used.slice(1).map((node) => distance(box, node))) / (4 * used.length)
      cost += detour
      if (cost >= best.cost || boxes.some((other) => overlaps(box, other, 12))) continue
      cost += OBSTRUCTION * countObstructions(box)
      if (cost < best.cost) best = { box, cost }
    }
  return best.box
}
