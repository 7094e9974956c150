/** Computes the columns of the arrows on the board: where each ends, where its head is, and where its label fits. */
import type { LiveMessage } from '../../base/views/liveView.ts'
import type { Places } from './paintTiles.ts'

export interface Arrow extends LiveMessage {
  /** The share of its way that the message has covered. */
  readonly covered: number
  readonly isDim: boolean
}

/** The change in column for one move: -1 leftward, 1 rightward, and 0 for a message that stays on its lane. */
export type Direction = -1 | 0 | 1

export interface Route extends Arrow {
  readonly direction: Direction
  /** The column just before the receiver's lane, or that of the partition that stops the message. */
  readonly end: number
}

/** Clients share one column. */
export function laneOf(name: string, { lanes, client }: Places): number {
  return lanes.get(name) ?? client.x
}

export function routeOf(arrow: Arrow, places: Places): Route {
  const start = laneOf(arrow.from, places)
  const target = laneOf(arrow.to, places)
  const direction = Math.sign(target - start) as Direction
  const walls = arrow.fate === 'cut' ? places.walls.filter((x) => isBetween(x, start, target)) : []
  const nearestWall = direction > 0 ? walls[0] : walls.at(-1)
  return { ...arrow, direction, end: nearestWall ?? target - direction }
}

/** A message sets out from the end of its label, which would otherwise hide it. */
export function headColumn({ direction, end, covered }: Route, start: number, labelEnd: number): number {
  const origin = (isBetween(labelEnd, start, end) ? labelEnd : start) + direction
  return Math.round(origin + (end - origin) * covered)
}

function isBetween(x: number, a: number, b: number): boolean {
  return Math.min(a, b) < x && x < Math.max(a, b)
}

/** The free columns on one side of the column `from`. */
interface Gap {
  readonly from: number
  readonly direction: Direction
  readonly size: number
}

/**
 * Finds `size` columns for a label that cover neither the sender's column, `start`, nor the end of a route. If there
 * aren't that many, returns the largest gap.
 */
export function labelGap(
  size: number,
  start: number,
  routes: readonly Route[],
  selected: Route | undefined,
  width: number,
): Gap {
  const marks = [start, ...routes.map(({ end }) => end)]
  const obstacles = [...marks, -1, width]
  const beside = (from: number, direction: Direction, skip = 0): Gap => {
    const distances = obstacles.map((x) => (x - from) * direction).filter((distance) => distance > 0)
    return { from: from + skip * direction, direction, size: Math.min(width, ...distances) - 1 - skip }
  }
  const [forward, backward] = Math.max(...marks) > start ? ([1, -1] as const) : ([-1, 1] as const)
  // In order of preference: behind the selected head, one dash away from the sender, and beside any mark.
  const gaps = [
    ...(selected === undefined ? [] : [beside(selected.end, selected.end > start ? -1 : 1)]),
    beside(start, forward, 1),
    ...marks.flatMap((x) => [beside(x, forward), beside(x, backward)]),
  ]
  return gaps.find((gap) => gap.size >= size) ?? gaps.sort((a, b) => b.size - a.size)[0]!
}
