/** Draws a line chart in characters. Each line carries its letter, so that it can be followed without color. */
import { max } from 'd3-array'
import { say } from '../../base/text/language.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { type CurveView, type Line, lineText, plain, type Tone, toned } from '../../base/views/view.ts'
import { Canvas } from '../paint/canvas.ts'
import { textWidth, wrapSpans } from '../wrap.ts'
import {
  axisName,
  type CurveLayout,
  layOutCurve,
  type Place,
  type PlacedLine,
  type Scale,
} from './curveLayout.ts'
import { layOutLegend } from './legendLayout.ts'
import { seriesTone } from './seriesColors.ts'

const MAX_COLUMNS = 100
/** About the height of the plot. It varies so that the ticks are evenly spaced. */
const ROWS = 11
/** A notebook shows 20 rows at 80×24. The horizontal axis takes two, and the note on shared points may take one. */
const ROWS_WITH_TEXT = 17
/** A longer legend no longer makes the plot lower. */
const MIN_ROWS = 7
const COLUMNS_PER_TICK = 12

/** The sides of its cell that a line touches are bits of the index of its character. */
const [LEFT, RIGHT, UP, DOWN] = [1, 2, 4, 8]
const STROKES = { unicode: '────│╯╰┴│╮╭┬│┤├┼', ascii: '----|+++|+++|+++' }
const DASHED: { readonly [stroke: string]: string } = { '─': '╌', '│': '┆', '-': '.', '|': ':' }
const SHARED_POINT = '*'

interface Cell {
  readonly column: number
  readonly row: number
}

interface Stroke extends Cell {
  sides: number
  /** The indexes of the lines that pass through the cell, of which the last is on top. */
  readonly lines: number[]
}

/** The area within the axes, whose top left cell is in the column `left` of the canvas. */
interface Plot {
  readonly canvas: Canvas
  readonly left: number
  readonly ascii: boolean
  cellOf(place: Place): Cell
}

/** Takes a translated view. */
export function paintCurve(view: CurveView, width: number, ascii: boolean): Line[] {
  const room = Math.min(width, MAX_COLUMNS)
  const xTicks = Math.max(2, Math.floor(room / COLUMNS_PER_TICK))
  const usual = layOutCurve(view, xTicks)
  const [names, legend] = [nameLines(view, width, ascii), legendLines(view, usual, width, ascii)]
  const maxRows = Math.max(MIN_ROWS, ROWS_WITH_TEXT - names.length - legend.length)
  const layout = lastRowOf(view, usual, maxRows) + 1 >= MIN_ROWS ? usual : layOutCurve(view, xTicks, 2)
  const left = Math.max(0, ...layout.y.ticks.map(({ text }) => text.length)) + 2
  const lastColumn = Math.max(1, room - left - 1)
  const lastRow = lastRowOf(view, layout, maxRows)
  // A CDF reaches a row only once that share of the runs has finished.
  const rowOf = (y: number): number =>
    view.isSteps ? Math.max(0, Math.ceil((1 - y) * lastRow - 1e-9)) : Math.round((1 - y) * lastRow)
  const plot: Plot = {
    canvas: new Canvas(room, lastRow + 3),
    left,
    ascii,
    cellOf: ([x, y]) => ({ column: Math.round(x * lastColumn), row: rowOf(y) }),
  }
  drawVerticalAxis(plot, layout.y)
  drawHorizontalAxis(plot, layout.x)
  const strokes = drawLines(plot, layout.lines, view.isSteps !== true)
  const highest = shownHeight(view, layout)
  const ticksAbove = layout.y.ticks.map(({ at }) => rowOf(at)).filter((row) => row <= rowOf(highest))
  const firstRow = Math.max(0, ...ticksAbove)
  if (view.namesLines && nameEachLine(plot, view, layout.lines, strokes, [firstRow, lastRow]))
    return [...names, ...plot.canvas.lines().slice(firstRow)]
  const isShared = markLines(plot, layout.lines, strokes)
  return [
    ...names,
    ...plot.canvas.lines().slice(firstRow),
    ...legend,
    ...(isShared ? wrapSpans(toned('dim', `${SHARED_POINT} ${say(sentence`several lines`)}`), width) : []),
  ]
}

/** Returns the share of the vertical axis that the lines need. A round bound may lie well above them. */
function shownHeight(view: CurveView, { lines }: CurveLayout): number {
  const places = lines.flatMap(({ segments, dots }) => [...segments.flat(), ...dots])
  return (view.y.to === null && max(places, ([, y]) => y)) || 1
}

function lastRowOf(view: CurveView, layout: CurveLayout, maxRows: number): number {
  const parts = Math.max(1, layout.y.ticks.length - 1)
  // A line that barely passes a tick shares its row.
  const shownParts = (rows: number): number =>
    Math.ceil(Math.round(shownHeight(view, layout) * parts * rows) / rows)
  let rows = Math.max(1, Math.round(ROWS / parts))
  while (rows > 1 && shownParts(rows) * rows >= maxRows) rows--
  return parts * rows
}

function nameLines({ x, y }: CurveView, width: number, ascii: boolean): Line[] {
  const [up, right] = ascii ? '^>' : '↑→'
  const names = [y.name && `${up} ${axisName(y)}`, x.name && `${right} ${axisName(x)}`].filter(Boolean)
  const joined = names.join('   ')
  return (textWidth(joined) <= width ? [joined] : names).flatMap((name) =>
    name === '' ? [] : wrapSpans(plain(name), width),
  )
}

function drawVerticalAxis({ canvas, left, ascii, cellOf }: Plot, { ticks }: Scale): void {
  const bottom = cellOf([0, 0]).row
  const labels = new Map(ticks.map(({ at, text }) => [cellOf([0, at]).row, text]))
  for (let row = 0; row <= bottom; row++) {
    const label = labels.get(row)
    const sides = label === undefined ? UP | DOWN : UP | DOWN | LEFT
    canvas.put(0, row, toned('dim', `${label ?? ''} ${strokeOf(sides, ascii)}`.padStart(left)))
  }
  canvas.set(left - 1, bottom + 1, strokeOf(UP | RIGHT, ascii), 'dim')
}

function drawHorizontalAxis({ canvas, left, ascii, cellOf }: Plot, { ticks }: Scale): void {
  const corner = cellOf([1, 0])
  canvas.put(left, corner.row + 1, toned('dim', strokeOf(LEFT | RIGHT, ascii).repeat(corner.column + 1)))
  let free = 0
  for (const { at, text } of ticks) {
    const column = left + cellOf([at, 0]).column
    const start = Math.min(column - (text.length >> 1), canvas.width - text.length)
    if (start < free) continue
    canvas.set(column, corner.row + 1, strokeOf(LEFT | RIGHT | DOWN, ascii), 'dim')
    canvas.put(start, corner.row + 2, toned('dim', text))
    free = start + text.length + 1
  }
}

/** Lines that meet are joined, so that none seems to end there. Returns the cells of each line, in order. */
function drawLines(plot: Plot, lines: readonly PlacedLine[], hasDashes: boolean): Stroke[][] {
  const strokes = new Map<string, Stroke>()
  const paths = lines.map(({ segments }, index) => {
    const path = new Set<Stroke>()
    const touch = (cell: Cell, side: number): void => {
      const stroke = strokes.get(keyOf(cell)) ?? { ...cell, sides: 0, lines: [] }
      strokes.set(keyOf(cell), stroke)
      stroke.sides |= side
      if (!path.has(stroke)) stroke.lines.push(index)
      path.add(stroke)
    }
    for (const [from, to] of segments) walk(plot.cellOf(from), plot.cellOf(to), touch)
    return [...path]
  })
  for (const { column, row, sides, lines: through } of strokes.values()) {
    const stroke = strokeOf(sides, plot.ascii)
    const isDashed = hasDashes && through.every((index) => isLaterInGroup(lines, index))
    const tone = toneOf(lines[through.at(-1)!]!)
    plot.canvas.set(plot.left + column, row, (isDashed && DASHED[stroke]) || stroke, tone)
  }
  return paths
}

function isLaterInGroup(lines: readonly PlacedLine[], index: number): boolean {
  return lines[index - 1]?.group === lines[index]!.group
}

/** Moves from one cell to another by single steps along a straight line, which never leads to the left. */
function walk(from: Cell, to: Cell, touch: (cell: Cell, side: number) => void): void {
  const [across, down] = [to.column - from.column, to.row - from.row]
  let { column, row } = from
  touch(from, 0)
  while (column < to.column || row !== to.row) {
    const nextRow = from.row + (down * (column + 0.5 - from.column)) / across
    if (row === to.row || (column < to.column && Math.abs(nextRow - row) <= 0.5)) {
      touch({ column: column++, row }, RIGHT)
      touch({ column, row }, LEFT)
    } else {
      touch({ column, row }, down > 0 ? DOWN : UP)
      row += Math.sign(down)
      touch({ column, row }, down > 0 ? UP : DOWN)
    }
  }
}

/** Writes each name beside a level stretch of its line. Returns false, and writes nothing, unless all have room. */
function nameEachLine(
  { canvas, left }: Plot,
  { series, headings }: CurveView,
  lines: readonly PlacedLine[],
  paths: readonly Stroke[][],
  [firstRow, lastRow]: readonly [number, number],
): boolean {
  if (headings !== undefined || lines.some(({ dots }) => dots.length > 0)) return false
  const taken = new Set(paths.flat().map(keyOf))
  const places = series.map(({ name }, index) => {
    const cellsFrom = ({ column, row }: Cell): string[] =>
      Array.from({ length: textWidth(name) + 2 }, (_, i) => keyOf({ column: column + i - 1, row }))
    const own = new Set(paths[index]!.filter((stroke) => stroke.lines.length === 1).map(keyOf))
    const place = paths[index]!.filter((stroke) => cellsFrom(stroke).every((key) => own.has(key)))
      .flatMap(({ column, row }) => [row + 1, row - 1].map((beside) => ({ column, row: beside })))
      .findLast(
        (cell) =>
          cell.row >= firstRow && cell.row <= lastRow && !cellsFrom(cell).some((key) => taken.has(key)),
      )
    for (const key of place ? cellsFrom(place) : []) taken.add(key)
    return place
  })
  if (places.includes(undefined)) return false
  for (const [i, place] of places.entries())
    canvas.put(left + place!.column, place!.row, toned(toneOf(lines[i]!), series[i]!.name))
  return true
}

/** Puts each line's letter on its points, or else where it runs alone. Returns whether any point is shared. */
function markLines(plot: Plot, lines: readonly PlacedLine[], paths: readonly Stroke[][]): boolean {
  const owners = new Map<string, number>()
  let isShared = false
  for (const [index, line] of lines.entries()) {
    const path = paths[index]!
    const alone = path.filter((stroke) => stroke.lines.length === 1)
    const free = path.findLast((stroke) => !owners.has(keyOf(stroke)))
    const labeled = alone.length > 0 ? [alone[alone.length >> 1]!, alone.at(-1)!] : free ? [free] : []
    const cells = line.dots.length > 0 || lines.length === 1 ? line.dots.map(plot.cellOf) : labeled
    for (const cell of cells) {
      const isOwn = (owners.get(keyOf(cell)) ?? index) === index
      const mark = isOwn ? markOf(index, lines, plot.ascii) : SHARED_POINT
      plot.canvas.set(plot.left + cell.column, cell.row, mark, isOwn ? toneOf(line) : 'plain')
      if (isOwn) owners.set(keyOf(cell), index)
      isShared ||= !isOwn
    }
  }
  return isShared
}

function legendLines(view: CurveView, { lines }: CurveLayout, width: number, ascii: boolean): Line[] {
  const wrap = (text: string, room: number): string[] => wrapSpans(plain(text), room).map(lineText)
  const items = layOutLegend(view, { width, keyWidth: 2, gap: 2, measure: textWidth, wrap })
  const canvas = new Canvas(width, Math.max(0, ...items.map(({ row }) => row + 1)))
  for (const { x, row, text, series } of items)
    if (text !== undefined) canvas.put(x, row, toned(series === null ? 'dim' : 'plain', text))
    else canvas.set(x, row, markOf(series!, lines, ascii), toneOf(lines[series!]!))
  return canvas.lines()
}

function markOf(index: number, lines: readonly PlacedLine[], ascii: boolean): string {
  if (lines.length === 1) return ascii ? 'o' : '●'
  return String.fromCharCode('A'.charCodeAt(0) + (index % 26))
}

function toneOf({ group }: PlacedLine): Tone {
  return seriesTone(group)
}

function strokeOf(sides: number, ascii: boolean): string {
  return STROKES[ascii ? 'ascii' : 'unicode'][sides]!
}

function keyOf({ column, row }: Cell): string {
  return `${column} ${row}`
}
