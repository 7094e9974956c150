/** Renders a picture of spans as HTML: labelled bars in lanes, above a time axis. */

import { t, tn } from '../../../core/base/text/language.ts'
import type { SpansPicture } from '../../../core/base/views/statePicture.ts'
import { markWord } from '../../../core/draw/pictures/nodeMarks.ts'
import { evenAxis, lastReached } from '../../../core/draw/pictures/timeAxis.ts'
import { withNameFonts } from '../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { textPixels } from '../../../core/draw/svg/textPixels.ts'
import { type LaneItem, layOutLane, packRows } from './layOutLanes.ts'
import { clamp } from './tileDiagram/geometry.ts'

/** The width in pixels that each layout is made for. Positions are relative, so it also fits any larger one. */
export const LANES_WIDTHS = { narrow: 300, wide: 600 } as const
/** The pixels per column of the axis. */
const COLUMN = 5
const NAME_GAP = 10

/** Whatever begins after `nowMs` is hidden. If it is null, the whole run is shown. */
export function lanesHtml(spans: SpansPicture, nowMs: number | null, step?: number): string {
  const reached = lastReached(spans, nowMs, step)
  const layouts = Object.entries(LANES_WIDTHS).map(([name, width]) =>
    layoutHtml(spans, nowMs, reached, name, width),
  )
  return `<div class="lanes" aria-hidden="true">${layouts.join('')}</div>`
}

function layoutHtml(
  spans: SpansPicture,
  nowMs: number | null,
  reached: number,
  name: string,
  fullWidth: number,
): string {
  const { timesMs, lanes, violation, omitted, marks, axisTitle } = spans
  const longest = Math.max(0, ...lanes.map((lane) => textPixels(lane.name)))
  const word = Math.max(...lanes.flatMap((lane) => lane.name.split(' ').map((one) => textPixels(one, 13))))
  const names = Math.ceil(Math.min(clamp(word, fullWidth / 4, fullWidth / 3), longest * 1.15)) + NAME_GAP
  const width = fullWidth - names
  const { columns, ticks, cuts = [] } = evenAxis(spans, Math.floor(width / COLUMN) - 1)
  const places = columns.map((column) => column * COLUMN)
  const now = nowMs === null || timesMs[0] === timesMs.at(-1) ? null : placeOf(nowMs, timesMs, places)
  const share = (pixels: number, whole = width): string => `${Math.round((pixels / whole) * 10_000) / 100}%`
  const box = ({ from, to }: Pick<LaneItem, 'from' | 'to'>, row: number): string =>
    `grid-row:${row + 1};margin-left:${share(from)};width:${share(to - from)}`
  const itemHtml = (item: LaneItem, row: number): string => {
    const { look, hue, from, to, text, point, isOpen, room = item } = item
    const state = `${isOpen ? ' lanes-open' : ''}${point > reached ? ' lanes-later' : ''}`
    const isRunning = now !== null && point <= reached && now < to && reached < timesMs.length - 1
    const done = isRunning ? `;--done:${share(now - from, to - from)}` : ''
    const margins = [room.from - from, to - room.to].map(
      (pixels) => `calc(${share(pixels, to - from)} + 5px)`,
    )
    const inset = room.to - room.from < to - from ? ` style="margin-inline:${margins.join(' ')}"` : ''
    const label = text === '' ? '' : `<span${inset}>${labelHtml(item, reached)}</span>`
    return `<div class="lanes-${look} h-${escapeXml(hue)}${state}" style="${box(item, row)}${done}">${label}</div>`
  }
  const rowsHtml = (rows: readonly (readonly LaneItem[])[], at: number): string =>
    `<div class="lanes-rows" style="grid-row:${at + 1}">${rows.flatMap((row, i) => row.map((item) => itemHtml(item, i))).join('')}</div>`
  const centered = (text: string, at: number, padding = 4) => {
    const size = Math.min(width, textPixels(text) + padding)
    const from = Math.max(0, Math.min(at - size / 2, width - size))
    return {
      text,
      from,
      to: from + size,
      align: from === 0 ? 'start' : from < at - size / 2 ? 'end' : 'center',
    }
  }
  const tickLabels = ticks.map(({ column, label }, i) =>
    centered(marks === undefined && i === ticks.length - 1 ? `${label} ms` : label, column * COLUMN),
  )
  // An author's marks all get a place, but a time that has none is left out.
  const tickRows = packRows((marks ? tickLabels : tickLabels.toReversed()).map((one) => [[one]]))
  const axis = tickRows
    .slice(0, marks ? undefined : 1)
    .flatMap((row, i) =>
      row.map((one) => `<div style="${box(one, i)};--align:${one.align}">${escapeXml(one.text)}</div>`),
    )
  const line = (at: number, look = ''): string =>
    `<i${look && ` class="${look}"`} style="left:${share(at)}"></i>`
  const lines = [
    ...ticks.map(({ column }) => line(column * COLUMN)),
    ...cuts.map((cut) => line(cut * COLUMN, 'lanes-cut')),
    now === null ? '' : line(now, 'lanes-now'),
    violation !== null && violation.at <= reached ? line(places[violation.at]!, 'lanes-violation') : '',
  ]
  const verdict = violation && {
    ...centered(
      `! ${violation.property === '' ? markWord('violation') : t('violates {property}', { property: violation.property })}`,
      places[violation.at]!,
      16,
    ),
    point: violation.at,
  }
  const title = `${axisTitle ?? (marks || ticks.length > 0 ? t('time') : t('order of events'))} →`
  const isTitleBeside = ticks.length > 0 && textPixels(title) < names - 2
  const noteHtml = (text: string): string => `<div class="lanes-more">${escapeXml(text)}</div>`
  const more = tn(omitted, '{n} more event is in the timeline.', '{n} more events are in the timeline.')
  return [
    `<div class="lanes-${name}" style="--names:${names}px">`,
    `<div class="lanes-lines" style="grid-area:1/2/${lanes.length + 1}">${lines.join('')}</div>`,
    ...lanes.map(
      (lane, i) =>
        `<b style="grid-row:${i + 1}"><span>${withNameFonts(escapeXml(lane.name))}</span></b>${rowsHtml(layOutLane(lane, i, places, width, violation?.at), i)}`,
    ),
    isTitleBeside ? `<div class="lanes-title">${escapeXml(title)}</div>` : '',
    `<div class="lanes-rows lanes-axis">${axis.join('')}</div>`,
    verdict === null ? '' : rowsHtml([[{ ...verdict, look: 'note', hue: 'bad' }]], lanes.length + 1),
    isTitleBeside ? '' : noteHtml(title),
    cuts.length === 0 ? '' : noteHtml(`// ${t('time skipped')}`),
    omitted === 0 ? '' : noteHtml(more),
    '</div>',
  ].join('')
}

/** The response of an operation that is still running only reserves its room. */
function labelHtml({ text, look, pending }: LaneItem, reached: number): string {
  if (pending === undefined || pending.until <= reached) return escapeXml(text)
  const room = `<span class="lanes-later">${escapeXml(text.slice(pending.text.length))}</span>`
  return look === 'before' ? room + escapeXml(pending.text) : escapeXml(pending.text) + room
}

/** Returns the position of a time, which is that of its last point if several steps share it. */
function placeOf(ms: number, timesMs: readonly number[], places: readonly number[]): number {
  const last = timesMs.findLastIndex((one) => one <= ms)
  if (last < 0 || last === timesMs.length - 1) return places[last] ?? 0
  const part = (ms - timesMs[last]!) / (timesMs[last + 1]! - timesMs[last]!)
  return places[last]! + part * (places[last + 1]! - places[last]!)
}
