/** Lays out a space-time diagram in which time runs down, and adds room wherever its parts collide. */
import { sum } from '../../../base/collections.ts'
import type { SpaceTime } from '../../../base/views/spaceTime.ts'
import type { DiagramEvent } from '../events.ts'
import type { DiagramLayout } from './diagramLayout.ts'
import { DownPlan } from './downPlan.ts'
import { type Collision, type DownLayout, placeDown } from './placeDown.ts'
import { placeEvents, type Spacing } from './placeEvents.ts'

/** A run gets the steepest arrows with which it stays below `SHORT` pixels. */
const SLANTS = [1.6, 1.3, 1]
const MIN_SLANT = 0.75
const SHORT = 300
/** The height, in pixels, that it is worth to remove each kind of flaw. */
const COSTS = { text: 600, event: 70, line: 50, bow: 14 }
/** The amounts of room that a repair tries. */
const REPAIRS = [7, 18, 40]
/** The cost of a layout grows with the square of its arrows, and a browser computes it when a reader first steps. */
const MAX_TRIALS = { small: 100, timesArrowsSquared: 12_000 }
const SPREAD = { rounds: 10, pixels: 12 }

interface Attempt extends DownLayout {
  readonly spacing: Spacing
  readonly cost: number
}

/** `ends` has the time at which each step of the narration ends. */
export function layOutDown(diagram: SpaceTime, width: number, ends: readonly number[] = []): DiagramLayout {
  const plan = new DownPlan(diagram, width, ends)
  const even = (slant: number): Spacing => ({ slant, waits: new Map(), falls: new Map() })
  const isShort = (slant: number): boolean =>
    [...placeEvents(plan, even(slant)).values()].every(({ bottom }) => bottom < SHORT)
  const first = attempt(plan, even(SLANTS.find(isShort) ?? MIN_SLANT))
  return spread(plan, repair(plan, first)).layout
}

function attempt(plan: DownPlan, spacing: Spacing): Attempt {
  const { layout, collisions } = placeDown(plan, spacing)
  const bows = layout.paths.filter(({ bow }) => bow !== undefined).length
  const cost = layout.height + COSTS.bow * bows + sum(collisions.map(({ kind }) => COSTS[kind]))
  return { layout, collisions, spacing, cost }
}

/** Takes one collision at a time, the worst first, and keeps the single change that helps most. */
function repair(plan: DownPlan, first: Attempt): Attempt {
  const nameOf = ({ kind, events }: Collision): string =>
    `${kind} ${events.map(({ lane, at }) => `${lane} ${at}`)}`
  const hopeless = new Set<string>()
  let trials = Math.min(
    MAX_TRIALS.small,
    Math.floor(MAX_TRIALS.timesArrowsSquared / plan.diagram.arrows.length ** 2),
  )
  let best = first
  while (trials > 0) {
    const [worst] = best.collisions
      .filter((one) => !hopeless.has(nameOf(one)))
      .sort((a, b) => COSTS[b.kind] - COSTS[a.kind])
    if (worst === undefined) break
    const before = best
    for (const spacing of repairsFor(worst, before.spacing).slice(0, trials)) {
      const next = attempt(plan, spacing)
      if (next.cost < best.cost) best = next
      trials--
    }
    if (best === before) hopeless.add(nameOf(worst))
  }
  return best
}

function repairsFor({ events }: Collision, spacing: Spacing): Spacing[] {
  return events.slice(0, 4).flatMap((event) =>
    REPAIRS.flatMap((pixels) => {
      const later = { ...spacing, waits: increased(spacing.waits, [event], pixels) }
      return event.sent.length === 0
        ? [later]
        : [later, { ...spacing, falls: increased(spacing.falls, [event], pixels) }]
    }),
  )
}

/** Adds room around all the remaining labels that collide, which takes few attempts even in a large diagram. */
function spread(plan: DownPlan, first: Attempt): Attempt {
  let [best, latest] = [first, first]
  for (let round = 0; round < SPREAD.rounds; round++) {
    const covered = latest.collisions.filter(({ kind }) => kind === 'text')
    const crossed = latest === best ? latest.collisions.filter(({ kind }) => kind === 'line') : []
    const events = (covered.length > 0 ? covered : crossed).flatMap((collision) =>
      collision.events.slice(0, 2),
    )
    if (events.length === 0) break
    latest = attempt(plan, {
      ...latest.spacing,
      waits: increased(latest.spacing.waits, events, SPREAD.pixels),
    })
    if (latest.cost < best.cost) best = latest
  }
  return best
}

function increased(
  room: Spacing['waits'],
  events: readonly DiagramEvent[],
  pixels: number,
): Spacing['waits'] {
  return new Map([...room, ...events.map((event) => [event, (room.get(event) ?? 0) + pixels] as const)])
}
