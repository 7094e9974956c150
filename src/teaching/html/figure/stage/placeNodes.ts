/** Places the cards of the nodes, by trying each arrangement as rows and as columns and keeping the clearest. */
import { arrangementsOf, linkTest, type Tiers } from './arrangements.ts'
import { type CardShape, cardShape, MIN_CARD, naturalWidth } from './cardShape.ts'
import { type Box, boundsOf, boxAround, cheapest, clamp, crosses, distance, sum } from './geometry.ts'
import type { Survey } from './survey.ts'

export interface Plan {
  readonly tiers: Tiers
  readonly isRows: boolean
}

export interface NodePlaces extends Plan {
  readonly cards: ReadonlyMap<string, Box>
  /** The shape of each role's cards. */
  readonly shapes: ReadonlyMap<string, CardShape>
  /** The area around each card. The zones tile the plane, and a partition's wall follows their borders. */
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
}

/** From this width on, roles are columns rather than rows. */
const WIDE = 480
const FAR = 10_000
const UNFIT = 100_000
/** The narrowest gap in a row that links pass through. */
const AISLE = 56

/** The cards are centered on x = 0. A `kept` plan is used again if it fits, so that nodes don't swap places. */
export function placeNodes(survey: Survey, width: number, kept?: Plan): NodePlaces {
  const roleOf = new Map(
    [...survey.roles].flatMap(([role, { names }]) => [...names].map((one) => [one, role])),
  )
  const links = [...survey.links.values()].filter(({ ends }) => ends.every((name) => roleOf.has(name)))
  const label = Math.max(60, ...links.map((link) => link.label))
  const needs = { survey, width, roleOf, label, isLinked: linkTest(survey) }
  const again = kept && place(needs, kept, 0)
  if (again !== undefined && again.cost < UNFIT) return again
  const options = arrangementsOf(survey, needs.isLinked).flatMap(({ tiers, penalty }) =>
    [true, false].map((isRows) => place(needs, { tiers, isRows }, penalty)),
  )
  return cheapest(options, ({ cost }) => cost)
}

function place(needs: Needs, plan: Plan, penalty: number): NodePlaces {
  const { survey, width, roleOf, isLinked, label } = needs
  const { tiers, isRows } = plan
  const isCrowd = roleOf.size > 9
  const linksAny = (some: Tiers, others: Tiers): boolean =>
    some.flat().some((a) => others.some((tier) => tier.some((b) => isLinked(a, b))))
  const isPassed = tiers.map((_, i) => linksAny(tiers.slice(0, i), tiers.slice(i + 1)))
  const isOpen = tiers.map((tier, i) => isPassed[i] || linksAny([tier], [tier]))
  const roomIn = (tier: readonly string[], i: number): number => {
    const count = isRows ? tier.length : tiers.length
    const gap = isRows ? (isOpen[i] ? AISLE : 8) : Math.min(label + 24, 150)
    return (width - gap * (count - 1)) / count
  }
  const shapes = new Map(
    [...survey.roles].map(([name, role]) => {
      const rooms = tiers.map((tier, i) => (tier.some((one) => role.names.has(one)) ? roomIn(tier, i) : FAR))
      return [name, cardShape(name, role, Math.max(MIN_CARD, Math.min(...rooms)), roleOf.size)]
    }),
  )
  const shapeOf = (name: string): CardShape => shapes.get(roleOf.get(name)!)!
  const [along, across] = isRows ? (['h', 'w'] as const) : (['w', 'h'] as const)
  const depths = tiers.map((tier) => Math.max(...tier.map((name) => shapeOf(name)[along])))
  const rowGap = isCrowd ? 8 : survey.traffic === 0 ? 28 : clamp(36 + survey.traffic * 9, 64, 116)
  const tierGap = isRows
    ? rowGap * (tiers.length > 2 && isPassed.includes(true) ? 0.7 : 1)
    : Math.min(
        (width - sum(depths)) / Math.max(1, tiers.length - 1),
        label * (survey.traffic > 4 ? 2 : 1) + 84,
      )
  const cards = new Map<string, Box>()
  const zones = new Map<string, Box>()
  const turned = (a: number, b: number) => (isRows ? { x: b, y: a } : { x: a, y: b })
  const tierSpans = spread(depths, tierGap)
  for (const [i, tier] of tiers.entries()) {
    const sizes = tier.map((name) => shapeOf(name)[across])
    const wanted = isRows
      ? isPassed[i]
        ? 340
        : isOpen[i]
          ? label + 70
          : Math.max(36, label + 12 - sizes[0]!)
      : isPassed[i]
        ? sizes[0]! + 70
        : isOpen[i]
          ? 64
          : 14
    const room = isRows ? (width - sum(sizes)) / Math.max(1, tier.length - 1) : FAR
    const { center, from, to } = tierSpans[i]!
    for (const [k, span] of spread(sizes, Math.max(8, Math.min(wanted, room))).entries()) {
      const { w, h } = shapeOf(tier[k]!)
      cards.set(tier[k]!, { ...turned(center, span.center), w, h })
      zones.set(tier[k]!, boxAround(turned(from, span.from), turned(to, span.to)))
    }
  }
  const isCramped = !isRows && tiers.length > 1 && tierGap < Math.min(label + 23, 149)
  const bounds = boundsOf([...cards.values()])
  const squeezed = sum(
    [...survey.roles].map(([name, role]) => naturalWidth(name, role) - shapes.get(name)!.w),
  )
  const isTurned = isRows === width >= WIDE && tiers.length > 1
  const misfit = bounds.w > width + 1 || isCramped ? UNFIT + bounds.w : 0
  const cost = penalty + misfit + bounds.h + squeezed + (isTurned ? 60 : 0)
  return { ...plan, cards, shapes, zones, cost: cost + (misfit > 0 ? 0 : linkCost(needs, cards, plan)) }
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

/** Penalizes links that are long, pass through a card or have no room for a label, and clients far inside. */
function linkCost({ survey, isLinked, label }: Needs, cards: NodePlaces['cards'], { tiers }: Plan): number {
  const [names, boxes] = [[...cards.keys()], [...cards.values()]]
  const costs = names.flatMap((from, i) =>
    names.slice(0, i).flatMap((to, k) => {
      if (!isLinked(from, to)) return []
      const [a, b] = [boxes[i]!, boxes[k]!]
      const blocking = boxes.filter((box) => box !== a && box !== b && crosses(a, b, box))
      const isTight = Math.abs(a.y - b.y) < 20 && Math.abs(a.x - b.x) < (a.w + b.w) / 2 + label
      return [blocking.length * 600 + (isTight ? 120 : 0) + distance(a, b) / 10]
    }),
  )
  const entries = [...survey.clients.values()].map(({ nodes: [node] }) =>
    tiers.findIndex((tier) => tier.includes(node!)),
  )
  const depth = sum(entries.map((i) => (i === 0 ? 0 : i === tiers.length - 1 ? 30 : 60)))
  return sum(costs) / Math.max(1, costs.length) + depth / Math.max(1, entries.length)
}
