/** Chooses the columns of a timeline's lanes, and writes their names. */

import { type Line, type TimelineView, toned } from '../../../base/views/view.ts'
import { Canvas } from '../../paint/canvas.ts'
import { headOf, textWidth } from '../../wrap.ts'
import type { TextFrame } from './rowParts.ts'

const MIN_LABEL_WIDTH = 8
const MIN_FIRST_LANE = 10
const MIN_GAP = 6
const USUAL_GAP = 16
const MAX_HEADINGS = 3
/** The columns that the last lane gets for its name and its texts. In a narrow diagram, they suffice for the name `a…4`. */
const LAST_LANE_WIDTH = { min: 3, usual: 11, max: 26 }
/** The columns between two lanes that a text can't use: the ends of its arrow, or its mark and the spaces around it. */
const ARROW_PADDING = 3
const OPERATION_PADDING = 4

export interface TimelineFrame extends TextFrame {
  /** The lines with the lanes' names. */
  readonly headings: readonly Line[]
}

/** Takes a timeline from `sayView`. By default, the lanes move apart until the labels fit on their arrows. */
export function timelineFrame(view: TimelineView, width: number, preferredGap?: number): TimelineFrame {
  const left = view.rows.reduce((widest, { label }) => Math.max(widest, textWidth(label)), MIN_LABEL_WIDTH)
  const first = Math.max(MIN_FIRST_LANE, left + 1)
  const gap = chooseGap(view, width - first, preferredGap)
  const columns = new Map(view.lanes.map((lane, i) => [lane, first + i * gap]))
  // Names that would overlap are staggered over two or three lines.
  const longestName = Math.max(0, ...view.lanes.slice(0, -1).map(textWidth))
  const count = Math.max(1, Math.min(MAX_HEADINGS, columns.size, Math.ceil((longestName + 1) / gap)))
  const headings = Array.from({ length: count }, (_, line) =>
    paintHeading(
      [...columns].filter((_, i) => i % count === line),
      width,
    ),
  )
  return { width, left, columns, headings }
}

/** Returns the distance between lanes that have to share `room` columns. */
function chooseGap({ lanes, rows, gap, wraps }: TimelineView, room: number, preferredGap?: number): number {
  // Wrapped texts were measured against this exact distance.
  if (wraps === true && gap !== undefined) return gap
  const gapThatLeaves = (lastWidth: number): number =>
    Math.floor((room - lastWidth) / Math.max(1, lanes.length - 1))
  let [forArrows, forOperations, forLastLane] = [0, 0, 0]
  for (const { what } of rows) {
    const size = textWidth(what.text)
    if (what.kind === 'message') forArrows = Math.max(forArrows, size + ARROW_PADDING)
    if (what.kind !== 'mark') continue
    if (['ask', 'within', 'answer'].includes(what.mark))
      forOperations = Math.max(forOperations, size + OPERATION_PADDING)
    if (what.lane === lanes.at(-1))
      forLastLane = Math.min(LAST_LANE_WIDTH.max, Math.max(forLastLane, size + 2))
  }
  const widened = Math.max(USUAL_GAP, Math.min(forArrows, gapThatLeaves(forLastLane)))
  const wanted = Math.max(gap ?? preferredGap ?? widened, forOperations)
  const comfortable = Math.min(wanted, gapThatLeaves(LAST_LANE_WIDTH.usual))
  if (comfortable >= MIN_GAP) return comfortable
  // The last lane gives up its room before the others move closer than `MIN_GAP`.
  return Math.max(1, Math.min(MIN_GAP, gapThatLeaves(LAST_LANE_WIDTH.min)))
}

function paintHeading(columns: readonly (readonly [lane: string, x: number])[], width: number): Line {
  const canvas = new Canvas(width, 1)
  let firstFree = 0
  for (const [i, [lane, x]] of columns.entries()) {
    const end = (columns[i + 1]?.[1] ?? width + 1) - 1
    // The last name may start to the left of its lane to avoid being truncated.
    const start = Math.max(firstFree, Math.min(x, width - textWidth(lane)))
    const name = shortenName(lane, end - start)
    canvas.put(start, 0, toned('strong', name))
    firstFree = start + textWidth(name) + 1
  }
  return canvas.lines()[0]!
}

/** Shortens a name to `room` columns, preserving the trailing digits that distinguish similar names. */
function shortenName(name: string, room: number): string {
  if (textWidth(name) <= room) return name
  const end = /\d*$/.exec(name)![0]
  return headOf(`${headOf(name, Math.max(1, room - 1 - end.length))}…${end}`, room)
}
