/** Connects the placed events of a downward diagram with arrows. */
import type { Arrow } from '../../../base/views/spaceTime.ts'
import type { DiagramEvent } from '../events.ts'
import { type Path, PHASE_HUES } from './diagramLayout.ts'
import type { DownPlan } from './downPlan.ts'
import { crosses, type Point } from './geometry.ts'
import type { Spot, Spots } from './placeEvents.ts'

/** The curves to try, starting with a straight line. */
const BOWS = [undefined, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95]
/** A message that never arrives stops at most this far from its receiver. */
const MAX_SHORTFALL = 44

export interface Route extends Path {
  /** The events that send and receive the message. */
  readonly ends: readonly DiagramEvent[]
  /** The other events that the arrow couldn't avoid. */
  readonly obstacles: readonly DiagramEvent[]
}

/** An arrow bows only to avoid another event, which would otherwise seem to relay the message. */
export function routeArrows(plan: DownPlan, spots: Spots): Route[] {
  const phases = [...new Set(plan.diagram.arrows.flatMap(({ phase }) => phase ?? []))]
  const all = [...spots.values()]
  return plan.diagram.arrows.map((arrow) => {
    const source = spots.get(plan.sources.get(arrow)!)!
    const received = plan.targets.get(arrow)
    const target = received && spots.get(received)
    const a = { x: source.x, y: source.bottom }
    const b = target ? { x: target.x, y: target.top } : shortEnd(plan, all, source, arrow)
    const others =
      a.x === b.x ? [] : all.filter((spot) => spot !== source && spot !== target && mayObstruct(spot, arrow))
    const obstaclesAt = (bow?: number): Spot[] => others.filter(({ box }) => crosses({ a, b, bow }, box))
    const bow = BOWS.find((one) => obstaclesAt(one).length === 0)
    return {
      arrow,
      a,
      b,
      bow,
      hue: arrow.phase && PHASE_HUES[phases.indexOf(arrow.phase) % PHASE_HUES.length],
      ends: received ? [source.event, received] : [source.event],
      obstacles: obstaclesAt(bow).map(({ event }) => event),
    }
  })
}

/** An arrow can't avoid a line across all lanes, or the dots beside its own ends. */
function mayObstruct({ event: { lane, notes } }: Spot, { from, to }: Arrow): boolean {
  return lane !== '' && (notes.length > 0 || (lane !== from && lane !== to))
}

/** Returns where a message that never arrives stops: below the fault that destroys it, and before any partition. */
function shortEnd(plan: DownPlan, spots: readonly Spot[], source: Spot, { to, sent, ended }: Arrow): Point {
  const isFault = ({ lane, notes }: DiagramEvent): boolean =>
    notes.some(({ kind }) => (lane === '' ? kind === 'event' : lane === to && kind === 'crash'))
  const fault = spots.findLast(
    ({ event }) => ended !== null && sent < event.at && event.at <= ended && isFault(event),
  )
  const inward = source.x > plan.width / 2 ? -plan.gap : plan.gap
  const run = plan.x(to) - source.x || inward / 2
  const walls = plan.diagram.periods
    .filter(
      (cut) =>
        cut.kind === 'cut' &&
        (ended === null ? cut.to === null : cut.from <= ended && ended <= (cut.to ?? ended)),
    )
    .map(({ lane }) => (plan.x(lane) + plan.gap / 2 - source.x) / run)
  const share = Math.min(
    1 - Math.min(MAX_SHORTFALL, 0.28 * plan.gap) / Math.abs(run),
    ...walls.filter((wall) => wall > 0),
  )
  // Another message to the same node would otherwise cover this one.
  const hasTwin = source.event.sent.some((other) => other.to === to && plan.targets.has(other))
  const fall = hasTwin ? source.fall / 4 : source.fall
  return {
    x: source.x + share * run,
    y: Math.max(source.bottom + share * fall, fault ? fault.bottom + 8 : 0),
  }
}
