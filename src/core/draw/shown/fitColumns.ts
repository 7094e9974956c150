/** Fits the columns of a text table into a width, by wrapping the cells of the widest ones. */
import { sum } from '../../base/collections.ts'
import { type Line, lineText } from '../../base/views/view.ts'
import { beside, padLine, widest } from '../pictures/cells.ts'
import { cutLine, lineWidth, textWidth, wrapSpans } from '../wrap.ts'

/** One row of a table. All rows have the same number of cells. */
export type Cells = readonly Line[]

export const COLUMN_GAP = 2
/** Columns wrap down to this width before the table is cut. */
const MIN_COLUMN = 2

interface Column {
  readonly index: number
  /** The width of its longest word. */
  readonly wordWidth: number
  width: number
}

/** Chooses widths that suit all `rows`, and returns a function that renders one of them. Empty columns are left out. */
export function rowPainter(rows: readonly Cells[], width: number): (row: Cells) => Line[] {
  const columns = fittedColumns(rows, width)
  return (row) => {
    const blocks = columns.map((column) => wrapCell(row[column.index] ?? [], column.width))
    return beside(blocks, COLUMN_GAP).map((line) => cutLine(trimLine(line), width))
  }
}

/** Returns the width of each column's widest cell. */
export function columnWidths(rows: readonly Cells[]): number[] {
  return columnsOf(rows).map(widest)
}

/** Drops the blank spans at the end of a line. */
export function trimLine(line: Line): Line {
  return line.slice(0, line.findLastIndex(({ text }) => text.trim() !== '') + 1)
}

/** Narrows the widest column by one until the table fits. It breaks words only once no column can wrap between them. */
function fittedColumns(rows: readonly Cells[], width: number): Column[] {
  const columns = columnsOf(rows)
    .map((cells, index): Column => ({ index, wordWidth: longestWord(cells), width: widest(cells) }))
    .filter((column) => column.width > 0)
  const naturalWidth = sum(columns.map((column) => column.width + COLUMN_GAP)) - COLUMN_GAP
  for (let excess = naturalWidth - width; excess > 0; excess--) {
    const wrappable = columns.filter((column) => column.width > column.wordWidth)
    const candidates = wrappable.length > 0 ? wrappable : columns
    const narrowed = candidates.reduce((a, b) => (b.width > a.width ? b : a))
    narrowed.width = Math.max(MIN_COLUMN, narrowed.width - 1)
  }
  return columns
}

function columnsOf(rows: readonly Cells[]): Line[][] {
  const [first = []] = rows
  return first.map((_, index) => rows.map((row) => row[index] ?? []))
}

function longestWord(cells: readonly Line[]): number {
  return Math.max(...cells.flatMap((line) => lineText(line).split(' ').map(textWidth)))
}

function wrapCell(line: Line, width: number): Line[] {
  const lines = lineWidth(line) <= width ? [line] : wrapSpans(line, width)
  return lines.map((one) => padLine(one, width))
}
