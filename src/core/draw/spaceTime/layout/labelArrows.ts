/** Places the labels of a downward diagram along its arrows, where they cover least. */
import type { Arrow } from '../../../base/views/spaceTime.ts'
import { arrowText } from '../spaceTimeWords.ts'
import { type DiagramLayout, type Label, LOOP, textLabel } from './diagramLayout.ts'
import type { DownPlan } from './downPlan.ts'
import {
  along,
  type Box,
  boundsOf,
  crosses,
  heading,
  lengthOf,
  normalOf,
  overlaps,
  reach,
  type Segment,
} from './geometry.ts'
import type { Route } from './routeArrows.ts'

/** The places along an arrow where its label may stand, best first. */
const SHARES = [0.5, 0.42, 0.58, 0.33, 0.67, 0.25, 0.75, 0.17, 0.83]
/** A label may be level beside an arrow from this steepness on, and must be from that one. Both are sines. */
const STEEPNESS = { mayBeLevel: 0.48, mustBeLevel: 0.84 }
/** What makes one place for a label worse than another. */
const PENALTY = {
  below: 7,
  level: 11,
  perSteepness: 8,
  perShareOffCenter: 6,
  perLaneCovered: 4,
  perPixelOfOverhang: 1.5,
  perExtraLine: 3,
  /** The label could be taken for that of a nearby arrow. */
  perArrowNearby: 9,
  perRuleCrossed: 12,
  perArrowCrossed: 40,
  perTextCovered: 400,
}
/** An arrow within this many pixels of a label is nearby. */
const NEARBY = 5
/** Equal replies, and the two sides of a broadcast, share a label unless each finds a better place than this. */
const MAX_OWN_PENALTY = 18
/** Such replies leave and arrive within these distances of each other. */
const BAND = { leaving: 24, arriving: 40 }

export interface PlacedLabel {
  readonly label: Label
  /** The arrows that it describes. */
  readonly routes: readonly Route[]
  readonly crossed: readonly Route[]
  readonly coversText: boolean
  readonly penalty: number
}

/** The labels avoid the texts and rules that are already in the layout. */
export function labelArrows(
  plan: DownPlan,
  routes: readonly Route[],
  { labels, rules }: DiagramLayout,
): PlacedLabel[] {
  const placed: PlacedLabel[] = []
  const place = (bundle: readonly Route[], pending: readonly PlacedLabel[]): PlacedLabel =>
    bestPlace(plan, bundle, routes, rules, [...labels, ...[...placed, ...pending].map(({ label }) => label)])
  for (const bundle of bundlesOf(plan, routes)) {
    const separate: PlacedLabel[] = []
    for (const own of Map.groupBy(bundle, (route) => `${route.arrow.from} ${sideOf(route)}`).values())
      separate.push(place(own, separate))
    const hasRoom = separate.length === 1 || separate.every(({ penalty }) => penalty < MAX_OWN_PENALTY)
    placed.push(...(hasRoom ? separate : [place(bundle, [])]))
  }
  return placed
}

/** Groups the arrows that may share a label: a broadcast, or equal replies that travel together. */
function bundlesOf(plan: DownPlan, routes: readonly Route[]): Route[][] {
  const belongTogether = (p: Route, q: Route): boolean => {
    if (p.arrow.label.text !== q.arrow.label.text) return false
    const isUnremarkable = ({ fate }: Arrow): boolean => fate === 'plain' || fate === 'lost'
    const hasSameFate = p.arrow.fate === q.arrow.fate
    if (p.ends[0] === q.ends[0]) return hasSameFate || (isUnremarkable(p.arrow) && isUnremarkable(q.arrow))
    const isSameStep = plan.stepAt(p.arrow.sent) === plan.stepAt(q.arrow.sent)
    const isSameBand = Math.abs(p.a.y - q.a.y) < BAND.leaving && Math.abs(p.b.y - q.b.y) < BAND.arriving
    return (
      hasSameFate &&
      p.arrow.from !== q.arrow.from &&
      p.arrow.to === q.arrow.to &&
      sideOf(p) === sideOf(q) &&
      isSameStep &&
      isSameBand
    )
  }
  const bundles: Route[][] = []
  for (const route of routes) {
    const bundle = bundles.find((others) => others.every((other) => belongTogether(other, route)))
    if (bundle === undefined) bundles.push([route])
    else bundle.push(route)
  }
  return bundles
}

function sideOf({ a, b }: Route): number {
  return Math.sign(b.x - a.x)
}

function bestPlace(
  plan: DownPlan,
  bundle: readonly Route[],
  routes: readonly Route[],
  rules: readonly Segment[],
  texts: readonly Box[],
): PlacedLabel {
  const { arrow, hue } = bundle.find((route) => route.arrow.fate !== 'lost') ?? bundle[0]!
  const senders = new Set(bundle.map((route) => route.arrow.from)).size
  const text = senders > 1 ? `${arrowText(arrow)} ×${senders}` : arrowText(arrow)
  const at = Math.max(...bundle.map((route) => route.arrow.sent))
  const candidates = bundle
    .flatMap((route) => candidatesFor(plan, route, text))
    .sort((p, q) => p.penalty - q.penalty)
  const bounds = candidates.map(({ box }) => boundsOf(box))
  const top = Math.min(...bounds.map(({ y }) => y)) - NEARBY
  const bottom = Math.max(...bounds.map(({ y, h }) => y + h)) + NEARBY
  const routesInReach = routes.filter(({ a, b }) => Math.max(a.y, b.y) >= top && Math.min(a.y, b.y) <= bottom)
  const textsInReach = texts.filter((other) => {
    const { y, h } = boundsOf(other)
    return y + h >= top && y <= bottom
  })
  let best: PlacedLabel | undefined
  for (const { box, lines, penalty: own } of candidates) {
    if (best !== undefined && own >= best.penalty) break
    const covered =
      textsInReach.filter((other) => overlaps(box, other)).length + Number(boundsOf(box).y < plan.top)
    if (best !== undefined && own + PENALTY.perTextCovered * covered >= best.penalty) continue
    // Letters don't fill the height of their lines, so an arrow may come closer than another text.
    const ink = { x: box.x + 1.5, y: box.y + 1.5, w: box.w - 3, h: box.h - 3, tilt: box.tilt }
    const nearby = routesInReach.filter((route) => crosses(route, ink, bundle.includes(route) ? 0 : NEARBY))
    const crossed = nearby.filter((route) => crosses(route, ink, 1.5))
    const penalty =
      own +
      PENALTY.perRuleCrossed * rules.filter((rule) => crosses(rule, ink)).length +
      PENALTY.perArrowNearby * nearby.length +
      PENALTY.perArrowCrossed * crossed.length +
      PENALTY.perTextCovered * covered
    if (best === undefined || penalty < best.penalty)
      best = {
        label: { at, lines, arrow, hue, ...box },
        routes: bundle,
        crossed,
        coversText: covered > 0,
        penalty,
      }
  }
  return best!
}

interface Candidate {
  readonly box: Box
  readonly lines: readonly string[]
  /** The part of the penalty that doesn't depend on other arrows and labels. */
  readonly penalty: number
}

/** Lists the places on both sides of an arrow, along it or level, as far as its steepness allows. */
function candidatesFor(plan: DownPlan, route: Route, text: string): Candidate[] {
  const length = lengthOf(route)
  const lanes = plan.diagram.lanes.map((lane) => plan.x(lane))
  const tilted = textLabel(text, 0, Math.min(plan.width - 20, Math.max(length - 10, 70)))
  const level = textLabel(text, 0, Math.max(plan.gap - 10, 50))
  const candidates: Candidate[] = []
  for (const share of SHARES) {
    const steepness = heading(route, share).y
    const forms = [steepness <= STEEPNESS.mustBeLevel && tilted, steepness >= STEEPNESS.mayBeLevel && level]
    for (const form of forms.filter((one) => one !== false)) {
      const overhang = Math.max(0, Math.abs(share - 0.5) * length + (form.w - length) / 2 + 6)
      const tiltPenalty =
        PENALTY.perPixelOfOverhang * overhang + PENALTY.perSteepness * Math.max(0, steepness - 0.5)
      const penalty =
        (form === level ? PENALTY.level : tiltPenalty) +
        PENALTY.perShareOffCenter * Math.abs(share - 0.5) +
        PENALTY.perExtraLine * (form.lines.length - 1)
      for (const side of [1, -1]) {
        const box = within(plan.width, beside(route, share, side, form, form === level))
        const { x, w } = boundsOf(box)
        const covered = lanes.filter((lane) => lane > x - 2 && lane < x + w + 2).length
        candidates.push({
          box,
          lines: form.lines,
          penalty: penalty + PENALTY.perLaneCovered * covered + (side < 0 ? PENALTY.below : 0),
        })
      }
    }
  }
  return candidates
}

/** Puts a box next to a point of an arrow: above it if `side` is 1, and below it if that is -1. */
function beside(route: Route, share: number, side: number, { w, h }: Box, isLevel: boolean): Box {
  const forward = heading(route, share)
  const rightward = forward.x < 0 ? { x: -forward.x, y: -forward.y } : forward
  const tilt = isLevel ? undefined : rightward
  const normal = normalOf(rightward)
  const clearance = route.a.x === route.b.x && side > 0 ? LOOP : 2
  const distance = side * (reach({ x: 0, y: 0, w, h, tilt }, normal) + clearance)
  const { x, y } = along(route, share)
  return { x: x + distance * normal.x - w / 2, y: y + distance * normal.y - h / 2, w, h, tilt }
}

function within(width: number, box: Box): Box {
  const { x, w } = boundsOf(box)
  const shift = Math.max(1 - x, Math.min(0, width - 1 - x - w))
  return shift === 0 ? box : { ...box, x: box.x + shift }
}
