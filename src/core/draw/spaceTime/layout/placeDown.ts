/** Places all parts of a downward diagram, with a given spacing, and reports where they collide. */
import type { Period } from '../../../base/views/spaceTime.ts'
import type { DiagramEvent } from '../events.ts'
import { DiagramLayout, type Label, textLabel } from './diagramLayout.ts'
import type { DownPlan } from './downPlan.ts'
import { boundsOf, overlaps, type Segment } from './geometry.ts'
import { labelArrows } from './labelArrows.ts'
import { placeEvents, type Spacing, type Spot } from './placeEvents.ts'
import { type Route, routeArrows } from './routeArrows.ts'

const BOTTOM_MARGIN = 10

/** A label that covers a `text` or a `line`, or an arrow that passes behind an `event`. */
export interface Collision {
  readonly kind: 'text' | 'line' | 'event'
  /** The events that could move to resolve it, the most promising first. */
  readonly events: readonly DiagramEvent[]
}

export interface DownLayout {
  readonly layout: DiagramLayout
  readonly collisions: readonly Collision[]
}

export function placeDown(plan: DownPlan, spacing: Spacing): DownLayout {
  const placed = placeEvents(plan, spacing)
  const spots = [...placed.values()]
  const routes = routeArrows(plan, placed)
  const layout = new DiagramLayout(plan.width, 'y')
  layout.top = plan.top
  layout.labels.push(...plan.names)
  layout.paths.push(...routes)
  for (const spot of spots) addEvent(layout, spot)
  const collisions = addPhases(layout, routes)
  for (const { ends, obstacles } of routes)
    for (const event of obstacles) collisions.push({ kind: 'event', events: [event, ...ends] })
  for (const { label, routes: own, crossed, coversText } of labelArrows(plan, routes, layout)) {
    layout.labels.push(label)
    const events = [...new Set([...own, ...crossed].flatMap(({ ends }) => ends))]
    if (coversText || crossed.length > 0) collisions.push({ kind: coversText ? 'text' : 'line', events })
  }

  const edges = [...layout.labels.map(boundsOf).map(({ y, h }) => y + h), ...routes.map(({ b }) => b.y)]
  layout.height = Math.ceil(Math.max(plan.top, ...edges)) + BOTTOM_MARGIN
  for (const { arrow, b } of routes) if (arrow.ended !== null) advance(layout, arrow.ended, b.y)
  layout.lanes.push(...plan.diagram.lanes.map((lane) => upright(plan.x(lane), layout.top, layout.height)))
  layout.bars.push(
    ...plan.diagram.periods.map((period) => ({ period, ...barOf(plan, layout, spots, period) })),
  )
  return { layout, collisions }
}

function addEvent(layout: DiagramLayout, { event, x, bottom, labels }: Spot): void {
  layout.labels.push(...(event.lane === '' ? labels.map((label) => besideArrows(layout, label)) : labels))
  if (labels.length === 0 && event.received.length > 0) layout.dots.push({ x, y: bottom, at: event.at })
  for (const { y, h, note } of event.lane === '' ? labels : [])
    layout.rules.push({ a: { x: 0, y: y + h / 2 }, b: { x: layout.width, y: y + h / 2 }, note: note! })
  advance(layout, event.at, bottom)
}

/** Moves the label of a line across all lanes to where it hides the fewest arrows. */
function besideArrows(layout: DiagramLayout, label: Label): Label {
  const places = [0.5, 0.35, 0.65, 0.2, 0.8, 0, 1].map((share) =>
    layout.centered(label, share * layout.width, label.y),
  )
  return places.reduce((best, place) => (layout.crossings(place) < layout.crossings(best) ? place : best))
}

function advance({ fronts }: DiagramLayout, at: number, y: number): void {
  fronts.set(at, Math.max(fronts.get(at) ?? 0, y + 6))
}

/** A phase lasts from its first message to that of the next. Every other one is shaded, and each is named at an edge. */
function addPhases(layout: DiagramLayout, routes: readonly Route[]): Collision[] {
  const phases = [...Map.groupBy(routes, ({ arrow }) => arrow.phase)]
    .flatMap(([name, own]) => (name ? [{ name, own, top: Math.min(...own.map(({ a }) => a.y)) }] : []))
    .sort((a, b) => a.top - b.top)
  return phases.flatMap(({ name, own, top }, i): Collision[] => {
    const bottom = phases[i + 1]?.top ?? Math.max(...own.map(({ b }) => b.y)) + 4
    if (i % 2 === 0) layout.bands.push({ x: 0, y: top, w: layout.width, h: bottom - top })
    const { arrow, hue, ends } = own[0]!
    const title = { ...textLabel(name, arrow.sent, layout.width / 2), look: `sd-phase h-${hue}` }
    const heights = [top + 2, (top + bottom - title.h) / 2, bottom - title.h - 2].filter((y) => y > top)
    const places = [3, layout.width - title.w - 3].flatMap((x) =>
      heights.map((y): Label => ({ ...title, x, y })),
    )
    const free = places.filter((place) => !layout.labels.some((label) => overlaps(label, place)))
    const clear = free.find((place) => layout.crossings(place) === 0)
    layout.labels.push(clear ?? free[0] ?? places[0]!)
    return clear ? [] : [{ kind: free.length > 0 ? 'line' : 'text', events: ends }]
  })
}

/** A period begins and ends at its lane's events. If it has none at that time, it does so below all earlier ones. */
function barOf(
  plan: DownPlan,
  layout: DiagramLayout,
  spots: readonly Spot[],
  { lane, kind, from, to }: Period,
): Segment {
  const heightAt = (time: number): number => {
    const past = spots.filter(({ event }) => event.at <= time)
    const own = past.findLast(({ event }) => event.at === time && event.lane === (kind === 'cut' ? '' : lane))
    if (own !== undefined) return (own.top + own.bottom) / 2
    const next = spots.find(({ event }) => event.at > time && event.lane === lane)
    return Math.min(next?.top ?? layout.height, Math.max(layout.top, ...past.map(({ bottom }) => bottom)))
  }
  const x = plan.x(lane) + (kind === 'cut' ? plan.gap / 2 : 0)
  const top = from === plan.diagram.start && kind !== 'down' ? layout.top : heightAt(from)
  return upright(x, top, to === null ? layout.height : heightAt(to))
}

function upright(x: number, from: number, to: number): Segment {
  return { a: { x, y: from }, b: { x, y: to } }
}
