/** Draws a space-time diagram as text in which time runs across. Each broadcast is one upright line. */

import type { Arrow, Note, SpaceTime } from '../../base/views/spaceTime.ts'
import { type Line, type Tone, termTone, toned } from '../../base/views/view.ts'
import { Canvas } from '../paint/canvas.ts'
import { withMarks } from '../pictures/nodeMarks.ts'
import { textWidth } from '../wrap.ts'
import { noteText, noteTone } from './spaceTimeWords.ts'
import { type Waves, wavesOf } from './waves.ts'

/** Everything up to the time `at` is drawn, and the messages that have moved after `since` are in color. */
export interface WaveStep {
  readonly at: number
  readonly since: number
}

/** The messages that one node sends in one wave. */
type Fan = readonly Arrow[]

/** The columns of one wave: first the notes at the boundary before it, and then its fans. */
interface Band {
  readonly notesX: number
  readonly fansX: number
  readonly endX: number
  readonly fans: readonly Fan[]
}

interface Columns {
  /** Returns the band that begins at a boundary. The last one has only notes. */
  band(boundary: number): Band
  /** The column at which the lanes end. */
  readonly right: number
  textOf(note: Note): string
}

interface WaveLayout extends Columns {
  readonly canvas: Canvas
  readonly waves: Waves
  readonly step: WaveStep
  rowOf(lane: string): number
}

/** Returns null if the diagram doesn't fit, or if its headings can't stand for the labels of its messages. */
export function paintWaves(diagram: SpaceTime, step: WaveStep, width: number, height: number): Line[] | null {
  const { lanes, arrows } = diagram
  const notes = diagram.notes.filter(({ kind }) => kind !== 'violation')
  const waves = wavesOf(diagram)
  if (arrows.some((arrow) => waves.needsLabel(arrow) || spansSeveralWaves(arrow, waves))) return null
  // If the notes are too wide, they lose the names of their variables.
  const columns = [noteText, (note: Note) => note.label.text]
    .map((textOf) =>
      columnsOf({ ...diagram, notes }, waves, (note) => (note.kind === 'crash' ? '✗ ' : '') + textOf(note)),
    )
    .find(({ right }) => right <= width)
  if (columns === undefined) return null

  // The phases and the waves each have a row of headings, if they have any.
  const headingRows = new Set(waves.headings.map(({ isPhase }) => isPhase)).size
  const rowsPerLane = headingRows + 2 * lanes.length - 1 <= height ? 2 : 1
  const rowOf = (lane: string): number => headingRows + lanes.indexOf(lane) * rowsPerLane
  const canvas = new Canvas(width, Math.max(...lanes.map(rowOf)) + 1)
  const layout = { ...columns, canvas, waves, step, rowOf }
  paintHeadings(layout, headingRows)
  paintLanes(layout, diagram)
  for (let wave = 0; wave < waves.count; wave++) paintWave(layout, wave)
  paintNotes(layout, notes)
  const violation = diagram.notes.find(({ kind, at }) => kind === 'violation' && at <= step.at)
  const markedRow = violation && (violation.lane === '' ? 0 : rowOf(violation.lane))
  return canvas.lines().map((line, row) => (row === markedRow ? withMarks(line, ['violation'], width) : line))
}

function spansSeveralWaves(arrow: Arrow, { spans }: Waves): boolean {
  const [from, to] = spans.get(arrow)!
  return to > from + 1
}

/** Makes each band as wide as its longest note, plus its fans or its heading. */
function columnsOf(
  { lanes, arrows, notes }: SpaceTime,
  waves: Waves,
  textOf: (note: Note) => string,
): Columns {
  const bands: Band[] = []
  let notesX = Math.max(...lanes.map(textWidth)) + 1
  for (let wave = 0; wave <= waves.count; wave++) {
    const ownNotes = notes.filter(({ lane, at }) => lane !== '' && waves.boundary(lane, at) === wave)
    const fansX = notesX + Math.max(0, ...ownNotes.map((note) => textWidth(textOf(note)) + 2))
    const sent = arrows.filter((arrow) => waves.spans.get(arrow)?.[0] === wave)
    const fans = lanes.map((lane) => sent.filter(({ from }) => from === lane)).filter((fan) => fan.length > 0)
    const headings = waves.headings.filter(({ span: [from, to] }) => from === wave && to === wave + 1)
    const endX = fansX + Math.max(2 * fans.length + 1, ...headings.map(({ text }) => textWidth(text) + 1))
    bands.push({ notesX, fansX, endX, fans })
    notesX = endX
  }
  const band = (boundary: number): Band => bands[boundary]!
  return { band, right: band(waves.count).fansX, textOf }
}

function paintHeadings({ canvas, waves, step, band }: WaveLayout, rows: number): void {
  for (const { text, at, span, isPhase } of waves.headings) {
    if (at > step.at) continue
    const [from, to] = span
    const x = Math.floor((band(from).fansX + band(to).notesX - textWidth(text)) / 2)
    if (isPhase) canvas.put(x, 0, toned('strong', text))
    else canvas.put(x, rows - 1, toned('dim', text))
  }
}

/** A lane is dashed while its node is down, paused, waiting or Byzantine. */
function paintLanes(
  { canvas, waves, step, band, right, rowOf }: WaveLayout,
  { lanes, periods }: SpaceTime,
): void {
  const left = band(0).notesX
  for (const lane of lanes) {
    canvas.put(0, rowOf(lane), toned('strong', lane))
    canvas.put(left, rowOf(lane), toned('dim', '─'.repeat(right - left)))
  }
  for (const { lane, kind, from, to } of periods) {
    if (kind === 'cut' || from > step.at) continue
    const start = band(waves.boundary(lane, from)).notesX
    const end = to === null || to > step.at ? right : band(waves.boundary(lane, to)).notesX
    canvas.put(start, rowOf(lane), toned(kind === 'waits' ? 'warn' : 'fault', '╌'.repeat(end - start)))
  }
}

/** Centers the wave's fans in its band, two columns apart. */
function paintWave(layout: WaveLayout, wave: number): void {
  const { fansX, endX, fans } = layout.band(wave)
  const firstX = Math.floor((fansX + endX) / 2) - fans.length + 1
  for (const [i, fan] of fans.entries()) {
    const sent = fan.filter((arrow) => arrow.sent <= layout.step.at)
    paintFan(layout, sent, firstX + 2 * i, termTone(wave + 1))
  }
}

/** A message in flight has no head yet. */
function paintFan({ canvas, step, rowOf }: WaveLayout, fan: Fan, x: number, color: Tone): void {
  const hasMoved = ({ sent, ended }: Arrow): boolean =>
    sent > step.since || ended === null || ended > step.since
  const tone = fan.some(hasMoved) ? color : 'dim'
  for (const { from, to } of fan) {
    const bottom = Math.max(rowOf(from), rowOf(to))
    for (let row = Math.min(rowOf(from), rowOf(to)) + 1; row < bottom; row++) canvas.set(x, row, '│', tone)
  }
  for (const { from, to, ended, fate } of fan) {
    canvas.set(x, rowOf(from), '●', tone)
    if (ended === null || ended > step.at) canvas.set(x, rowOf(to), '·', tone)
    else if (fate === 'lost') canvas.set(x, rowOf(to), '✗', 'bad')
    else canvas.set(x, rowOf(to), rowOf(to) > rowOf(from) ? '▼' : '▲', tone)
  }
}

/** A later note at the same place replaces an earlier one. */
function paintNotes({ canvas, waves, step, band, rowOf, textOf }: WaveLayout, notes: readonly Note[]): void {
  const due = notes.filter(({ lane, at }) => lane !== '' && at <= step.at)
  const byPlace = new Map(due.map((note) => [`${note.lane} ${waves.boundary(note.lane, note.at)}`, note]))
  for (const note of byPlace.values()) {
    const { notesX } = band(waves.boundary(note.lane, note.at))
    canvas.put(notesX, rowOf(note.lane), toned(noteTone(note), ` ${textOf(note)} `))
  }
}
