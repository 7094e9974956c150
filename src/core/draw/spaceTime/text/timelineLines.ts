/** Draws a timeline's rows in their own order, as a trace lists them. A message that would seem to leave too late gets a rail. */

import { sayView } from '../../../base/text/language.ts'
import { data } from '../../../base/text/localizableText.ts'
import type { Arrow, SpaceTime } from '../../../base/views/spaceTime.ts'
import type { Line, TimelineRow, TimelineView } from '../../../base/views/view.ts'
import { findEarlierSends, withSendRemark } from '../../timeline/earlierSends.ts'
import { MARKS } from '../../timeline/marks.ts'
import { periodsOf, rowNote } from '../timelineDiagram.ts'
import { timelineFrame } from './laneFrame.ts'
import type { Stroke } from './orderStrokes.ts'
import { paintStrokes } from './paintDiagram.ts'

/** More rails at once would be too many to follow. */
const MAX_RAILS = 6

const ASCII = new Map([
  ...['│|', '●o', '─-', '┼+', '▶>', '◀<', '….', '┆:', '╌-', '╭+', '╮+', '╰+', '╯+', '┬+'].map(
    ([glyph, plain]) => [glyph!, plain!] as const,
  ),
  ...Object.values(MARKS).map(({ sign, ascii }) => [sign, ascii] as const),
])

export interface TimelineLine {
  /** The index of the timeline's row that the line shows or follows. */
  readonly source: number
  readonly step: number
  /** Painted on first use, because a screen shows only a few lines of a long run. */
  readonly line: Line
}

interface TimelineLineOptions {
  readonly ascii?: boolean | undefined
  /** False for a caller that folds rows, across which a rail couldn't be followed. A message then says that it was sent earlier. */
  readonly hasRails?: boolean
}

export function drawTimeline(
  english: TimelineView,
  width: number,
  { ascii = false, hasRails = true }: TimelineLineOptions = {},
): { readonly headings: readonly Line[]; readonly lines: readonly TimelineLine[] } {
  const view = sayView(english)
  const { lanes, rows } = view
  const { headings, ...frame } = timelineFrame(view, width)
  const strokes = listStrokes(rows, hasRails ? MAX_RAILS : 0)
  const diagram: SpaceTime = {
    direction: 'down',
    lanes,
    start: 0,
    arrows: [],
    notes: strokes.flatMap((stroke) => (stroke.kind === 'notes' ? stroke.event.notes : [])),
    periods: periodsOf(rows, [...rows.keys()]),
  }
  const convert = (line: Line): Line =>
    ascii
      ? line.map((span) => ({ ...span, text: span.text.replace(/[^ -~]/gu, (one) => ASCII.get(one) ?? one) }))
      : line
  const lines = paintStrokes(diagram, strokes, {
    ...frame,
    sparesLanes: true,
    hasMarginNotes: view.wraps === true,
  }).map((row, i, all) => {
    const source = Math.max(0, row.step)
    const { label, step } = rows[source]!
    const isFirst = row.step >= 0 && all[i - 1]?.step !== row.step
    let line: Line | undefined
    return {
      source,
      step,
      get line(): Line {
        line ??= convert(row.paint(isFirst ? label : ''))
        return line
      },
    }
  })
  return { headings: headings.map(convert), lines }
}

/** A stroke's `step` is the index of its row. A rail's departure has that of the row above it. */
function listStrokes(rows: readonly TimelineRow[], maxRails: number): Stroke[] {
  const departures = findEarlierSends(rows)
  /** The number of rails beside each row. */
  const rails = new Uint8Array(rows.length)
  const railed: Arrow[] = []
  const own = rows.map(({ what }, i): Stroke => {
    const place = { step: i, startsRow: true }
    if (what.kind !== 'message') {
      const note = rowNote(what, i)
      return {
        ...place,
        kind: 'notes',
        event: { lane: note.lane, at: i, received: [], notes: [note], sent: [] },
      }
    }
    const { from, to, fate } = what
    const sent = departures.get(i) ?? i
    const isRailed =
      sent < i && from !== to && rails.subarray(sent + 1, i + 1).every((count) => count < maxRails)
    const label = data(sent < i && !isRailed ? withSendRemark(what.text) : what.text)
    const arrow: Arrow = { from, to, label, sent, ended: i, fate: fate === 'lost' ? 'lost' : 'plain' }
    if (!isRailed) return { ...place, kind: 'sending', direct: [arrow], railed: [] }
    for (let k = sent + 1; k <= i; k++) rails[k]!++
    railed.push(arrow)
    return { ...place, kind: 'landing', arrow }
  })
  const broadcasts = Map.groupBy(railed, ({ sent, from, label }) => `${sent} ${from} ${label.text}`)
  const leaving = Array.from(
    broadcasts.values(),
    (copies): Stroke => ({
      kind: 'sending',
      direct: [],
      railed: copies,
      step: copies[0]!.sent,
      startsRow: true,
    }),
  )
  return [...own, ...leaving].sort((a, b) => a.step - b.step)
}
