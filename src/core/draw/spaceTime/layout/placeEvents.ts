/** Places each event as high as the rules in `events.ts` allow. One pass suffices, because causes precede effects. */
import { type DiagramEvent, isSpontaneous } from '../events.ts'
import type { Label } from './diagramLayout.ts'
import type { DownPlan } from './downPlan.ts'
import { type Box, crosses, overlaps } from './geometry.ts'

/** The least vertical distances, in pixels. */
const SPACE = { betweenDots: 11, besideNotes: 6, belowSending: 5, whileDown: 14, forHead: 4, forDot: 2.5 }
/** How far an event may move down so that its arrow passes the notes above it. */
const MAX_DETOUR = 32

/** The room that a layout leaves beyond what the rules require. More room can't break a rule. */
export interface Spacing {
  /** Scales the fall of every arrow. */
  readonly slant: number
  /** Extra pixels above an event. */
  readonly waits: ReadonlyMap<DiagramEvent, number>
  /** Extra pixels that the arrows from an event fall. */
  readonly falls: ReadonlyMap<DiagramEvent, number>
}

/** The place of an event. Arrows arrive at `top` and leave from `bottom`, which are equal if it has no notes. */
export interface Spot {
  readonly event: DiagramEvent
  readonly x: number
  readonly top: number
  readonly bottom: number
  /** How far its arrows fall at least. All fall equally far, so that a broadcast arrives side by side. */
  readonly fall: number
  readonly labels: readonly Label[]
  readonly box: Box
}

export type Spots = ReadonlyMap<DiagramEvent, Spot>

export function placeEvents(plan: DownPlan, spacing: Spacing): Spots {
  const spots = new Map<DiagramEvent, Spot>()
  const lastOnLane = new Map<string, Spot>()
  /** No event of the current step is above this. */
  let floor = plan.top + SPACE.besideNotes
  let lowestTop = plan.top
  let lowestEdge = plan.top
  let step = 0
  for (const event of plan.events) {
    if (plan.stepAt(event.at) !== step) floor = Math.max(floor, lowestTop)
    step = plan.stepAt(event.at)
    const previous = lastOnLane.get(event.lane)
    const senders = event.received.map((arrow) => spots.get(plan.sources.get(arrow)!)!)
    const earliest = Math.max(
      floor,
      previous ? previous.bottom + spaceBetween(previous.event, event) : 0,
      ...senders.map(({ bottom, fall }) => bottom + fall),
      isSpontaneous(event, plan.diagram) ? lowestTop + SPACE.besideNotes : 0,
      event.lane === '' ? lowestEdge + SPACE.besideNotes : 0,
    )
    const top = clearOf(previous, senders, earliest) + (spacing.waits.get(event) ?? 0)
    const spot = freeSpot(plan, spacing, event, top, [...spots.values()])
    spots.set(event, spot)
    lastOnLane.set(event.lane, spot)

    const stopsShort = event.sent.some((arrow) => !plan.targets.has(arrow))
    lowestTop = Math.max(lowestTop, spot.top)
    lowestEdge = Math.max(lowestEdge, spot.bottom + (stopsShort ? spot.fall : 0))
    if (event.lane === '') floor = spot.bottom + SPACE.besideNotes
  }
  return spots
}

function spaceBetween(previous: DiagramEvent, next: DiagramEvent): number {
  if (previous.notes.some(({ kind }) => kind === 'crash')) return SPACE.besideNotes + SPACE.whileDown
  if (next.notes.length > 0) return SPACE.besideNotes + (previous.sent.length > 0 ? SPACE.belowSending : 0)
  return previous.notes.length > 0 && previous.sent.length === 0 ? SPACE.besideNotes : SPACE.betweenDots
}

/** Returns the height from which the arrows of `senders` miss the notes of the lane's previous event. */
function clearOf(previous: Spot | undefined, senders: readonly Spot[], earliest: number): number {
  if (previous === undefined || previous.labels.length === 0) return earliest
  const isBlocked = (y: number): boolean =>
    senders.some(
      ({ x, bottom }) =>
        x !== previous.x && crosses({ a: { x, y: bottom }, b: { x: previous.x, y } }, previous.box, 2),
    )
  let y = earliest
  while (y < earliest + MAX_DETOUR && isBlocked(y)) y += 4
  return y
}

/** Moves an event down until its notes cover no other event. */
function freeSpot(
  plan: DownPlan,
  spacing: Spacing,
  event: DiagramEvent,
  top: number,
  others: readonly Spot[],
): Spot {
  const spot = spotAt(plan, spacing, event, top)
  const obstacle = others.find(({ box }) => overlaps(box, spot.box))
  return obstacle
    ? freeSpot(plan, spacing, event, Math.max(top + 1, obstacle.bottom + SPACE.besideNotes), others)
    : spot
}

function spotAt(plan: DownPlan, spacing: Spacing, event: DiagramEvent, top: number): Spot {
  const x = plan.x(event.lane)
  const offset = top + (event.received.length > 0 ? SPACE.forHead : 0)
  const labels = plan.stacks.get(event)!.map((label) => ({ ...label, y: label.y + offset }))
  const last = labels.at(-1)
  const bottom = last === undefined ? top : last.y + last.h + (event.sent.length > 0 ? SPACE.forDot : 0)
  const left = Math.min(x - 4, ...labels.map((label) => label.x - 1))
  const right = Math.max(x + 4, ...labels.map((label) => label.x + label.w + 1))
  const padding = last === undefined ? 3 : 1
  const box = { x: left, y: top - padding, w: right - left, h: bottom - top + 2 * padding }
  return { event, x, top, bottom, fall: fallOf(plan, spacing, event), labels, box }
}

/** Longer arrows fall further, and so does a fan, whose arrows would otherwise merge. */
function fallOf(plan: DownPlan, { slant, falls }: Spacing, event: DiagramEvent): number {
  const lanesCrossed =
    Math.max(0, ...event.sent.map(({ from, to }) => Math.abs(plan.x(to) - plan.x(from)))) / plan.gap
  const forFan = 5 * Math.min(2, event.sent.length - 1)
  return Math.round(slant * (14 + 3 * lanesCrossed)) + forFan + (falls.get(event) ?? 0)
}
