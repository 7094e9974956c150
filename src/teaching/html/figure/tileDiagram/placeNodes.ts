/** Places the tiles of the nodes, by trying each arrangement as rows and as columns and keeping the clearest. */

import { sum } from '../../../../core/base/collections.ts'
import { arrangementsOf, linkTest, type Tiers } from './arrangements.ts'
import { type Box, boundsOf, boxAround, cheapest, clamp, crosses, distance, type Point } from './geometry.ts'
import type { Survey } from './survey.ts'
import {
  CROWD,
  clientGap,
  clientSize,
  MIN_TILE,
  naturalWidth,
  type TileShape,
  tileShape,
} from './tileShape.ts'

export interface Plan {
  readonly tiers: Tiers
  readonly isRows: boolean
}

export interface NodePlaces extends Plan {
  readonly tiles: ReadonlyMap<string, Box>
  /** The shape of each role's tiles. */
  readonly shapes: ReadonlyMap<string, TileShape>
  /** The area around each tile. The zones tile the plane, and a partition's wall follows their borders. */
  readonly zones: ReadonlyMap<string, Box>
  /** Roughly the height in pixels, plus penalties for whatever is harder to read. */
  readonly cost: number
}

/** What every arrangement has to accommodate. */
interface Needs {
  readonly survey: Survey
  readonly width: number
  readonly roleOf: ReadonlyMap<string, string>
  readonly isLinked: ReturnType<typeof linkTest>
  /** The width of the widest message between nodes. */
  readonly label: number
  /** The share of their usual size that the gaps between rows get. */
  readonly spacing: number
}

/** Whether links pass a tier on their way between two others, or else join its own nodes. */
type Traffic = 'passing' | 'within' | 'none'

/** From this width on, roles are columns rather than rows. */
const WIDE = 480
const FAR = 10_000
const UNFIT = 100_000
/** The narrowest gap in a row that links pass through. */
const AISLE = 56
const [MIN_GAP, MAX_GAP] = [6, 340]

/** The tiles are centered on x = 0. A `kept` plan is used again if it fits, so that nodes don't swap places. */
export function placeNodes(survey: Survey, width: number, kept?: Plan, spacing = 1): NodePlaces {
  const roleOf = new Map(
    [...survey.roles].flatMap(([role, { names }]) => [...names].map((one) => [one, role])),
  )
  const links = [...survey.links.values()].filter(({ ends }) => ends.every((name) => roleOf.has(name)))
  const label = Math.max(60, ...links.map((link) => link.label))
  const needs = { survey, width, roleOf, label, spacing, isLinked: linkTest(survey) }
  const again = kept && place(needs, kept, 0)
  if (again !== undefined && again.cost < UNFIT) return again
  const options = arrangementsOf(survey, needs.isLinked).flatMap(({ tiers, penalty }) =>
    [true, false].map((isRows) => place(needs, { tiers, isRows }, penalty)),
  )
  return cheapest(options, ({ cost }) => cost)
}

function place(needs: Needs, plan: Plan, penalty: number): NodePlaces {
  const { survey, width, roleOf, label } = needs
  const { tiers, isRows } = plan
  const traffic = tiers.map((_, i) => trafficIn(tiers, i, needs.isLinked))
  const shapes = shapesFor(needs, plan, traffic)
  const shapeOf = (name: string): TileShape => shapes.get(roleOf.get(name)!)!
  const depths = tiers.map((tier) => Math.max(...tier.map((name) => shapeOf(name)[isRows ? 'h' : 'w'])))
  const tierGap = isRows
    ? Math.max(leastGap(survey), needs.spacing * rowGap(needs, traffic))
    : columnGap(needs, tiers, width - sum(depths))
  const tiles = new Map<string, Box>()
  const zones = new Map<string, Box>()
  const pointAt = (along: number, across: number): Point =>
    isRows ? { x: across, y: along } : { x: along, y: across }
  for (const [i, { center, from, to }] of spread(depths, tierGap).entries()) {
    const tier = tiers[i]!
    const sizes = tier.map((name) => shapeOf(name)[isRows ? 'w' : 'h'])
    const gaps = isRows
      ? {
          passing: MAX_GAP,
          within: tiers.length === 1 ? MAX_GAP : label + 90,
          none: Math.max(36, label + 24 - sizes[0]!),
        }
      : { passing: sizes[0]! + 80, within: 68, none: survey.splits.size > 0 ? 32 : 16 }
    const room = isRows ? (width - sum(sizes)) / Math.max(1, tier.length - 1) : FAR
    for (const [k, span] of spread(sizes, clamp(room, MIN_GAP, gaps[traffic[i]!])).entries()) {
      const { w, h } = shapeOf(tier[k]!)
      tiles.set(tier[k]!, { ...pointAt(center, span.center), w, h })
      zones.set(tier[k]!, boxAround(pointAt(from, span.from), pointAt(to, span.to)))
    }
  }
  const bounds = boundsOf([...tiles.values()])
  const isCramped = !isRows && tiers.length > 1 && tierGap < minColumnGap(label) - 1
  if (bounds.w > width + 1 || isCramped) return { ...plan, tiles, shapes, zones, cost: UNFIT + bounds.w }
  const squeezed = [...survey.roles].map(([name, role]) => naturalWidth(name, role) - shapes.get(name)!.w)
  const isUnusual = tiers.length > 1 && (width < WIDE ? !isRows : isRows)
  const cost = penalty + bounds.h + 2 * sum(squeezed) + (isUnusual ? 60 : 0) + linkCost(needs, tiles, plan)
  return { ...plan, tiles, shapes, zones, cost }
}

function trafficIn(tiers: Tiers, index: number, isLinked: Needs['isLinked']): Traffic {
  const linksAny = (some: readonly string[], others: readonly string[]): boolean =>
    some.some((a) => others.some((b) => isLinked(a, b)))
  if (linksAny(tiers.slice(0, index).flat(), tiers.slice(index + 1).flat())) return 'passing'
  return linksAny(tiers[index]!, tiers[index]!) ? 'within' : 'none'
}

/** Narrows each role's tiles until they fit side by side. */
function shapesFor(needs: Needs, { tiers, isRows }: Plan, traffic: readonly Traffic[]): NodePlaces['shapes'] {
  const { survey, width, label, roleOf } = needs
  const rooms = tiers.map((tier, i) => {
    const count = isRows ? tier.length : tiers.length
    const gapInRow = traffic[i] === 'none' ? leastGap(survey) : AISLE
    return (width - (isRows ? gapInRow : minColumnGap(label)) * (count - 1)) / count
  })
  return new Map(
    [...survey.roles].map(([name, role]) => {
      const room = Math.min(...rooms.filter((_, i) => tiers[i]!.some((node) => role.names.has(node))))
      return [name, tileShape(name, role, Math.max(MIN_TILE, room), roleOf.size)]
    }),
  )
}

/** Rows around an open middle can be closer, because messages have room there. */
function rowGap({ survey, roleOf }: Needs, traffic: readonly Traffic[]): number {
  if (roleOf.size > CROWD) return leastGap(survey)
  const gap = survey.traffic === 0 ? 28 : clamp(56 + survey.traffic * 14, 76, 140)
  const aroundMiddle = traffic.length > 3 ? 44 : 72
  return (traffic.includes('passing') ? Math.min(gap, aroundMiddle) : gap) + (survey.splits.size > 0 ? 30 : 0)
}

/** A wall has to fit between any two tiles. */
function leastGap({ splits }: Survey): number {
  return MIN_GAP + (splits.size > 0 ? 6 : 0)
}

function minColumnGap(label: number): number {
  return Math.min(label + 24, 150)
}

/** Spreads the columns over the `spare` width, but leaves room for clients at the ends if they all fit. */
function columnGap({ survey, label }: Needs, tiers: Tiers, spare: number): number {
  const beside = [tiers[0]!, tiers.at(-1)!].map((tier) => {
    const clients = [...survey.clients].filter(([, { nodes }]) => tier.includes([...nodes][0]!))
    return Math.max(0, ...clients.map(([name]) => clientSize(name, survey).w + clientGap(name, survey) + 16))
  })
  const gaps = Math.max(1, tiers.length - 1)
  const withClients = (spare - sum(beside)) / gaps
  if (withClients < label + 40 + 10 * survey.traffic) return Math.min(MAX_GAP, spare / gaps)
  return Math.min(MAX_GAP, withClients, label * (survey.traffic > 2 ? 2 : 1) + 150)
}

/** Lines up items around zero, and gives each the span that reaches halfway to its neighbors. */
function spread(sizes: readonly number[], gap: number): { center: number; from: number; to: number }[] {
  const first = -(sum(sizes) + gap * (sizes.length - 1)) / 2
  return sizes.map((size, i) => {
    const start = first + sum(sizes.slice(0, i)) + gap * i
    const [from, to] = [start - gap / 2, start + size + gap / 2]
    return { center: start + size / 2, from: i === 0 ? -FAR : from, to: i === sizes.length - 1 ? FAR : to }
  })
}

/** Penalizes links that are long, pass through a tile or have no room for a label, and clients far inside. */
function linkCost({ survey, isLinked, label }: Needs, tiles: NodePlaces['tiles'], { tiers }: Plan): number {
  const [names, boxes] = [[...tiles.keys()], [...tiles.values()]]
  // A wall leaves only half of a link for a message.
  const room = survey.splits.size > 0 ? 2 * label : label
  const costs = names.flatMap((from, i) =>
    names.slice(0, i).flatMap((to, k) => {
      if (!isLinked(from, to)) return []
      const [a, b] = [boxes[i]!, boxes[k]!]
      const blocking = boxes.filter((box) => box !== a && box !== b && crosses(a, b, box))
      const isHidden = blocking.some((box) => crosses(a, b, { ...box, w: box.w / 3, h: box.h / 3 }))
      const isTight = Math.abs(a.y - b.y) < 20 && Math.abs(a.x - b.x) < (a.w + b.w) / 2 + room
      return [(isHidden ? 2000 : blocking.length * 300) + (isTight ? 240 : 0) + distance(a, b) / 10]
    }),
  )
  const entries = [...survey.clients.values()].map(({ nodes: [node] }) =>
    tiers.findIndex((tier) => tier.includes(node!)),
  )
  const depth = sum(entries.map((i) => (i === 0 ? 0 : i === tiers.length - 1 ? 30 : 60)))
  return sum(costs) / Math.max(1, costs.length) + depth / Math.max(1, entries.length)
}
