/** Renders the debugger's timeline, with filtered steps collapsed and the current step highlighted. */

import { tn } from '../../../src/core/base/text/language.ts'
import type { Line, TimelineRow, TimelineView } from '../../../src/core/base/views/view.ts'
import { drawTimeline } from '../../../src/core/draw/spaceTime/text/timelineLines.ts'
import type { StepSummary } from '../../../src/core/draw/steps.ts'
import { withEffectRows } from '../../../src/core/draw/timeline/effectRows.ts'
import { withPicks } from '../../../src/core/draw/timeline/forScreen.ts'
import { timeLabel } from '../../../src/core/draw/timeline/rowLabels.ts'
import { cutLine } from '../../../src/core/draw/wrap.ts'
import { withLabelValues } from '../../../src/migrations/labelValues.ts'

/** The zoom levels: externally visible events only, every step, or every step with its effects. */
export const ZOOMS = ['overview', 'steps', 'detail'] as const
export type Zoom = (typeof ZOOMS)[number]

/** The settings that select which steps the timeline shows. */
export interface TimelineFilter {
  readonly zoom: Zoom
  readonly faultsOnly: boolean
  readonly hiddenNodes: ReadonlySet<string>
  readonly hiddenTypes: ReadonlySet<string>
}

export const NO_FILTER: TimelineFilter = {
  zoom: 'steps',
  faultsOnly: false,
  hiddenNodes: new Set(),
  hiddenTypes: new Set(),
}

export function isShown(step: StepSummary, filter: TimelineFilter): boolean {
  if (filter.faultsOnly && !step.isFault) return false
  if (filter.zoom === 'overview' && !step.isFault && !step.isSeen) return false
  if (step.types.length > 0 && step.types.every((type) => filter.hiddenTypes.has(type))) return false
  return step.who.length === 0 || step.who.some((node) => !filter.hiddenNodes.has(node))
}

/** Returns the positions where the cursor can stop: at the start, after each visible step, and at the end. */
export function stopsOf(steps: readonly StepSummary[], filter: TimelineFilter): number[] {
  return [0, ...steps.flatMap((step, i) => (isShown(step, filter) || i === steps.length - 1 ? [i + 1] : []))]
}

interface TimeRow {
  /** The step index, or -1 for a header row. */
  readonly step: number
  readonly line: Line
}

/**
 * Applies a filter's zoom level to a timeline. Also removes the lanes of hidden nodes, unless a visible row
 * involves them.
 */
export function shownPicture(
  picture: TimelineView,
  steps: readonly StepSummary[],
  filter: TimelineFilter,
): TimelineView {
  const rows = filter.zoom === 'detail' ? withDetails(picture.rows, steps) : picture.rows
  const shown = rows.filter(
    ({ step }) => step < 0 || steps[step] === undefined || isShown(steps[step], filter),
  )
  const named = new Set(shown.flatMap(lanesOf))
  return {
    ...picture,
    lanes: picture.lanes.filter((lane) => !filter.hiddenNodes.has(lane) || named.has(lane)),
    rows,
  }
}

/** Rounds the times to milliseconds. Only screens do so, because printed output may have been recorded. */
export function withRoundedTimes(picture: TimelineView): TimelineView {
  const rows = withLabelValues(picture).rows.map((row) =>
    row.labelValue?.kind === 'time' ? { ...row, ...timeLabel(Math.round(row.labelValue.ms)) } : row,
  )
  return { ...picture, rows }
}

/** Renders the filtered timeline within `width` columns. */
export function timeRows(
  picture: TimelineView,
  steps: readonly StepSummary[],
  filter: TimelineFilter,
  width: number,
  ascii: boolean,
): TimeRow[] {
  const shown = steps.map((step) => isShown(step, filter))
  const isHidden = ({ step }: { readonly step: number }): boolean => step >= 0 && shown[step] === false
  const hasRails = shown.every(Boolean)
  const { headings, lines } = drawTimeline(shownPicture(withPicks(picture), steps, filter), width, {
    ascii,
    hasRails,
  })
  const visible: TimeRow[] = headings.map((line) => ({ step: -1, line }))
  let next = 0
  const foldUpTo = (step: number): void => {
    const hidden = shown.slice(next, step).filter((isOne) => !isOne).length
    if (hidden > 0) visible.push(foldRow(hidden, step - 1))
    next = Math.max(next, step)
  }
  for (const row of lines) {
    if (isHidden(row)) continue
    foldUpTo(row.step)
    visible.push(row)
  }
  foldUpTo(steps.length)
  return visible
}

/** Returns `height` lines around the step that led to position `at`, with the lane names pinned on top. */
export function walkTimeline(rows: readonly TimeRow[], at: number, width: number, height: number): Line[] {
  const top = rows.filter((row) => row.step < 0)
  const body = rows.filter((row) => row.step >= 0)
  const room = Math.max(1, height - top.length)
  const current = Math.max(
    0,
    body.findLastIndex((row) => row.step < at),
  )
  const start = Math.max(0, Math.min(current - Math.floor(room / 2), body.length - room))
  const shown = body.slice(start, start + room)
  return [
    ...top.map((row) => indentLine(row.line)),
    ...shown.map((row, i) =>
      highlightRow(row, shown[i - 1]?.step ?? -1, at === 0 ? -1 : body[current]!.step),
    ),
  ].map((line) => cutLine(line, width))
}

/** Adds rows to each step for the effects that the arrows don't show, such as disk writes. */
function withDetails(rows: readonly TimelineRow[], steps: readonly StepSummary[]): TimelineRow[] {
  return withEffectRows(rows, (step) =>
    (steps[step]?.did ?? []).map(({ node, effect, ...rest }) => ({
      what: { kind: 'mark', lane: node, ...rest },
      effect,
    })),
  )
}

/** Returns the nodes and clients that a row involves. */
export function lanesOf({ what }: TimelineRow): readonly string[] {
  if (what.kind === 'message') return [what.from, what.to]
  return what.kind === 'mark' ? [what.lane] : []
}

function foldRow(steps: number, step: number): TimeRow {
  return { step, line: [{ text: `        · ${tn(steps, '{n} step', '{n} steps')}`, tone: 'dim' }] }
}

/**
 * Highlights a row if it belongs to the current step, `now`, and dims it if it belongs to a later step.
 * `above` is the previous row's step, which is needed because only the first row of a step gets the pointer.
 */
function highlightRow({ step, line }: TimeRow, above: number, now: number): Line {
  const pointer = above === step ? '  ' : '▶ '
  if (step === now) return [{ text: pointer, tone: 'accent' }, ...line.map(bold)]
  if (step < now) return indentLine(line)
  return indentLine(line.map((span) => ({ text: span.text, tone: 'dim' as const })))
}

function bold(span: Line[number]): Line[number] {
  return span.tone === 'plain' ? { text: span.text, tone: 'strong' } : span
}

/** Indents a line past the pointer column. */
function indentLine(line: Line): Line {
  return [{ text: '  ', tone: 'plain' }, ...line]
}
