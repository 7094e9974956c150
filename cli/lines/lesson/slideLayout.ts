/** Lays out a slide so that its commands or question stay in place while the result scrolls. */

import { tn } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, lineText, plain, toned } from '../../../src/core/base/views/view.ts'
import { codeBlocksIn } from '../../../src/core/draw/markdown/lexer.ts'
import { widest } from '../../../src/core/draw/pictures/cells.ts'
import { cutLine, lineWidth, padLine, textWidth } from '../../../src/core/draw/wrap.ts'
import type { Cell } from '../../../src/lessons/format/lesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { Figure } from '../figure/describeFigure.ts'
import { panelAsWritten } from '../figure/figureLines.ts'
import { figureScreenLines, WIDTH_WITH_CARD } from '../figure/figureScreenLines.ts'
import { ruleLine } from '../frame.ts'
import {
  type Block,
  closedBlocks,
  commandLines,
  laneHeaders,
  largeLines,
  proseBlocks,
  resultBlocks,
  sourceBlocks,
  TEXT_WIDTH,
} from './slideParts.ts'
import type { Slide } from './slides.ts'

interface Room {
  readonly width: number
  readonly height: number
}

export interface SlideLayout {
  /** The number of lines in the part that scrolls. */
  readonly length: number
  /** How many of those lines are visible at once. */
  readonly page: number
  /** Returns the visible lines of the slide, with the scrolling part starting at line `top`. */
  linesAt(top: number): readonly Line[]
}

/** The width that a result has on a standard terminal, which is what lessons are written for. */
const RESULT_WIDTH = 78
/** The narrowest column in which commands are still readable. */
const MIN_SOURCE_WIDTH = 30
/** The columns that stay free at the two edges together. Headings get twice as many. */
const MARGINS = 2
/** When the result needs all the rows, the source above it still gets this many, or a third of them. */
const MIN_SOURCE_ROWS = 2
const DIVIDER = '  │  '
/** From this terminal width on, commands are shown next to their output even if they would fit above it. */
const WIDE = 115

/**
 * Lays out a slide in the center of the room. `result` is null until the cell's result is revealed, and `step`
 * unless the presenter steps through a figure.
 */
export function slideLayout(
  slide: Slide,
  result: CellState | null,
  room: Room,
  step: number | null = null,
): SlideLayout {
  const { width, height } = room
  if (slide.kind === 'heading')
    return alone(largeLines(slide.text, 'strong', width - 2 * MARGINS, height), room)
  const widths = widthsToTry(slide, width - MARGINS)
  if (slide.kind === 'text') return firstFitting(widths, (one) => proseBlocks(slide.markdown, one), room)
  if (result === null) return closedLayout(slide, widths, room)

  const run = result.status === 'done' ? result.figure : undefined
  if (slide.figure !== null && run !== undefined && run.steps.length > 0)
    return figureLayout(slide.figure, run, step, room)
  const isCode = isCodeCell(slide.cell)
  const beside = sideBySide(result, isCode, room)
  if (isCode && width >= WIDE && beside !== null) return beside
  const layouts = widths.map((one) => stackVertically(result, one, room))
  return layouts.find((one) => one.isWhole && fits(one)) ?? beside ?? layouts.at(-1)!
}

/** A question shares its slide with the code or formula above it, if there is room for both. */
function closedLayout(slide: Slide & { kind: 'cell' }, widths: readonly number[], room: Room): SlideLayout {
  const { cell, figure, listing } = slide
  const blocksAt = (width: number): readonly Block[] => closedBlocks(cell, figure, width)
  if (listing !== null) {
    const above = proseBlocks(listing, widths.at(-1)!)
    const both = firstFitting(widths, (width) => [...above, ...blocksAt(width)], room)
    if (fits(both)) return both
  }
  return firstFitting(widths, blocksAt, room)
}

function isCodeCell({ kind }: Cell): boolean {
  return kind === 'scenario' || kind === 'lab' || kind === 'ts' || kind === 'algorithm'
}

/** Cells of code take the `full` width. Text uses longer lines only beside a code block, or to avoid scrolling. */
function widthsToTry(slide: Slide, full: number): number[] {
  if (slide.kind === 'cell' && isCodeCell(slide.cell)) return [full]
  const wide = Math.min(full, RESULT_WIDTH)
  const blocks = slide.kind === 'text' ? codeBlocksIn(slide.markdown) : []
  if (blocks.some(({ lang = '' }) => /^(?:flow|lanes|text)\b/.test(lang))) return [Math.min(full, WIDE)]
  return blocks.length > 0 ? [wide] : [Math.min(full, TEXT_WIDTH), wide]
}

/** Returns the layout at the first width that needs no scrolling, or else at the last. */
function firstFitting(
  widths: readonly number[],
  blocksAt: (width: number) => readonly Block[],
  room: Room,
): SlideLayout {
  const layouts = widths.map((width) => alone(spread(blocksAt(width), room.height), room))
  return layouts.find(fits) ?? layouts.at(-1)!
}

function figureLayout(figure: Figure, run: FigureRun, step: number | null, room: Room): SlideLayout {
  const playing = { run, index: step ?? run.rest, panel: panelAsWritten(figure) }
  const width = Math.min(room.width - MARGINS, figure.algorithm ? WIDTH_WITH_CARD : WIDE)
  const { lines } = figureScreenLines(figure, playing, width, room.height)
  // Sentences differ in length, and the picture must not move with them.
  return alone(lines, room, step === null ? widest(lines) : width)
}

function fits({ length, page }: SlideLayout): boolean {
  return length <= page
}

/** Lays out lines that scroll as a whole, centered as a block of `used` columns. */
function alone(lines: readonly Line[], room: Room, used = widest(lines)): SlideLayout {
  const page = room.height
  return {
    length: lines.length,
    page,
    linesAt: (top) => centerLines(lines.slice(top, top + page), used, room),
  }
}

/** Puts the source to the left of the result. Returns null if the result leaves too little room for it. */
function sideBySide(state: CellState, isCode: boolean, room: Room): SlideLayout | null {
  const { height } = room
  const shared = room.width - MARGINS - textWidth(DIVIDER)
  const usual = isCode ? RESULT_WIDTH : TEXT_WIDTH
  const sourceWidth = Math.min(usual, shared - widest(joinBlocks(resultBlocks(state, usual, height), false)))
  if (sourceWidth < MIN_SOURCE_WIDTH) return null
  const source = sourceIn(state.cell, sourceWidth, height).lines
  const left = widest(source)
  // Diagrams may use all the remaining width, but text keeps its line length.
  const width = isCode ? shared - left : Math.min(usual, shared - left)
  const result = spread(resultBlocks(state, width, height), height)
  const rows = Math.min(height, Math.max(source.length, result.length))
  return {
    length: result.length,
    page: height,
    linesAt: (top) => {
      const visible = scrollToPage(result, top, height, laneHeaders(state.output, width))
      const lines = Array.from({ length: rows }, (_, i) => [
        ...padLine(source[i] ?? [], left),
        ...toned('dim', i === 0 && top > 0 ? DIVIDER.replace('│', '↑') : DIVIDER),
        ...(visible[i] ?? []),
      ])
      return centerLines(lines, left + textWidth(DIVIDER) + widest(result), room)
    },
  }
}

/** Puts the source above the result. It gets the spare rows, and up to a third if those are too few. */
function stackVertically(
  state: CellState,
  width: number,
  room: Room,
): SlideLayout & { readonly isWhole: boolean } {
  // One row goes to the rule between the two.
  const shared = room.height - 1
  const needed = joinBlocks(resultBlocks(state, width, 0), false).length
  const spare = sourceIn(state.cell, width, Math.max(0, shared - needed))
  const source = spare.isWhole
    ? spare
    : sourceIn(state.cell, width, Math.max(MIN_SOURCE_ROWS, Math.floor(shared / 3), shared - needed))
  const page = shared - source.lines.length
  const result = spread(resultBlocks(state, width, page), page)
  const used = widest([...source.lines, ...result])
  return {
    length: result.length,
    page,
    isWhole: source.isWhole,
    linesAt: (top) => {
      const rule = ruleLine(top === 0 ? '' : `↑ ${tn(top, '{n} line', '{n} lines')}`, used)
      const visible = scrollToPage(result, top, page, laneHeaders(state.output, width))
      return centerLines([...source.lines, rule, ...visible], used, room)
    },
  }
}

/** Returns a page of a result. If it starts inside a timeline, the names of the nodes cover its first line. */
function scrollToPage(
  lines: readonly Line[],
  top: number,
  page: number,
  headers: readonly string[],
): readonly Line[] {
  const visible = lines.slice(top, top + page)
  const start = lines
    .slice(0, top + 1)
    .findLast((line) => lineWidth(line) === 0 || headers.includes(lineText(line)))
  return start === undefined || lineWidth(start) === 0 || page < 2 ? visible : [start, ...visible.slice(1)]
}

/**
 * Fits a cell's source into `height` rows. Commands that don't fit on a line each are run together. If that
 * is still too long, a line that says what is missing replaces the middle.
 */
function sourceIn(
  cell: Cell,
  width: number,
  height: number,
): { readonly lines: readonly Line[]; readonly isWhole: boolean } {
  const lines = joinBlocks(sourceBlocks(cell, width), false)
  if (lines.length <= height) return { lines, isWhole: true }
  const hasCommands = cell.kind === 'scenario' || cell.kind === 'lab'
  const rows = hasCommands
    ? packCommands(cell.commands, width)
    : lines.filter((line) => lineWidth(line) > 0).map((line) => ({ lines: [line], items: 1 }))
  if (linesOf(rows).length <= height) return { lines: linesOf(rows), isWhole: true }

  const { head, hidden, tail } = keepBothEnds(rows, height - 1)
  const missing = hidden.reduce((sum, { items }) => sum + items, 0)
  const words = hasCommands
    ? tn(missing, '{n} more command (← shows all)', '{n} more commands (← shows all)')
    : tn(missing, '{n} more line (← shows all)', '{n} more lines (← shows all)')
  const note = cutLine(toned('dim', `… ${words}`), width)
  return { lines: [...linesOf(head), note, ...linesOf(tail)], isWhole: false }
}

/** Lines that are shown or hidden together, and the number of commands or source lines in them. */
interface Row {
  readonly lines: readonly Line[]
  readonly items: number
}

function linesOf(rows: readonly Row[]): readonly Line[] {
  return rows.flatMap((row) => row.lines)
}

/**
 * Takes rows from the two ends in turn, while they fit in `height`, because the first command names the
 * protocol and the last ones produce the output. The rows must not all fit.
 */
function keepBothEnds(rows: readonly Row[], height: number): Record<'head' | 'hidden' | 'tail', Row[]> {
  const head: Row[] = []
  const hidden = [...rows]
  const tail: Row[] = []
  const hasRoom = (row: Row): boolean => linesOf([...head, row, ...tail]).length <= height
  while (hasRoom(hidden[0]!) || hasRoom(hidden.at(-1)!)) {
    if (hasRoom(hidden[0]!)) head.push(hidden.shift()!)
    if (hasRoom(hidden.at(-1)!)) tail.unshift(hidden.pop()!)
  }
  return { head, hidden, tail }
}

/** Puts as many whole commands on each line as fit. */
function packCommands(commands: readonly { readonly text: string }[], width: number): readonly Row[] {
  const rows: Row[] = []
  for (const { text } of commands) {
    const lines = commandLines(text, width)
    const last = rows.at(-1)
    const both = [...(last?.lines[0] ?? []), ...toned('dim', ' · '), ...(lines[0] ?? [])]
    if (last?.lines.length === 1 && lines.length === 1 && lineWidth(both) <= width)
      rows[rows.length - 1] = { lines: [both], items: last.items + 1 }
    else rows.push({ lines, items: 1 })
  }
  return rows
}

/** Separates blocks with blank lines, and list items too if `isAiry`. */
function joinBlocks(blocks: readonly Block[], isAiry: boolean): readonly Line[] {
  return blocks
    .filter(({ lines }) => lines.length > 0)
    .flatMap(({ lines, isItem }, i) => (i === 0 || (isItem && !isAiry) ? lines : [[], ...lines]))
}

/** Joins blocks with as much space as fits in `height`. */
function spread(blocks: readonly Block[], height: number): readonly Line[] {
  const airy = joinBlocks(blocks, true)
  return airy.length <= height ? airy : joinBlocks(blocks, false)
}

/** Centers the lines as one block of `used` columns, so that they stay aligned while they scroll. */
export function centerLines(lines: readonly Line[], used: number, { width, height }: Room): readonly Line[] {
  const left = plain(' '.repeat(Math.max(0, Math.floor((width - used) / 2))))
  const above = Math.max(0, Math.floor((height - lines.length) / 2))
  return [...Array.from({ length: above }, () => []), ...lines.map((line) => [...left, ...line])]
}
