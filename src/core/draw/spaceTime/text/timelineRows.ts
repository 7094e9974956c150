/** Draws a timeline as a space-time diagram in text, with its own times or step numbers beside the rows. */

import type { Arrow, SpaceTime } from '../../../base/views/spaceTime.ts'
import type { Line, TimelineView } from '../../../base/views/view.ts'
import { findEarlierSends, withSendRemark } from '../../timeline/earlierSends.ts'
import { bareDiagram } from '../timelineDiagram.ts'
import { timelineFrame } from './laneFrame.ts'
import { type DiagramRow, paintDiagram } from './paintDiagram.ts'
import type { TextFrame } from './rowParts.ts'

const MAX_IN_FLIGHT = 16

export interface LabeledRow {
  /** The number of steps that the run has taken when the row appears. */
  readonly at: number
  readonly label: string
  readonly row: DiagramRow
}

/** Takes a timeline from `sayView`, and returns its lane names and its rows. */
export function timelineDiagramLines(view: TimelineView, width: number): Line[] {
  const frame = timelineFrame(view, width)
  return [...frame.headings, ...timelineRows(view, frame).map(({ row, label }) => row.paint(label))]
}

/** No row combines events that have different labels, or that lie on both sides of one of the `breaks`. */
export function timelineRows(
  view: TimelineView,
  frame: TextFrame,
  breaks: readonly number[] = [],
): LabeledRow[] {
  const stretches = stretchesOf(view)
  const bounds = stretches.flatMap(({ from, to }) => [from, to])
  const ends = [...new Set([...bounds, ...breaks])].sort((a, b) => a - b)
  let previous: Stretch | undefined
  return paintDiagram(diagramForText(view), ends, frame).map((row) => {
    const at = ends[row.step]!
    const stretch = stretches.find(({ from, to }) => from < at && at <= to)
    const label = stretch === undefined || stretch === previous ? '' : stretch.label
    previous = stretch
    return { at, label, row }
  })
}

/** If the rails would be too many to follow, each message takes one row, and says so if it was sent earlier. */
export function diagramForText(view: TimelineView): SpaceTime {
  const diagram = bareDiagram(view)
  if (peakInFlight(diagram) <= MAX_IN_FLIGHT) return diagram
  const departures = findEarlierSends(view.rows)
  const rows = view.rows.map(({ stepsInFlight: _, what, ...row }, i) => ({
    ...row,
    what: departures.has(i) ? { ...what, text: withSendRemark(what.text) } : what,
  }))
  return bareDiagram({ ...view, rows })
}

/** Returns the greatest number of messages that are in flight at once. */
export function peakInFlight({ arrows }: SpaceTime): number {
  let inFlight: Arrow[] = []
  let peak = 0
  for (const arrow of arrows) {
    inFlight = [...inFlight.filter(({ ended }) => ended === null || ended > arrow.sent), arrow]
    peak = Math.max(peak, inFlight.length)
  }
  return peak
}

/** The steps of the run that have one label: those after the first `from`, and up to `to`. */
interface Stretch {
  readonly label: string
  readonly from: number
  to: number
}

function stretchesOf({ rows }: TimelineView): Stretch[] {
  const stretches: Stretch[] = []
  for (const { label, step } of rows) {
    const last = stretches.at(-1)
    if (last !== undefined && (label === '' || label === last.label)) last.to = Math.max(last.to, step + 1)
    else stretches.push({ label, from: step, to: step + 1 })
  }
  return stretches
}
