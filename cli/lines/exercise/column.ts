/** Stacks blocks of lines into one column, and finds the page that starts at any of its rows. */
import { type Line, lineText } from '../../../src/core/base/views/view.ts'

export interface Block {
  readonly lines: readonly Line[]
  /** Identifies the block after the column has been laid out again. */
  readonly id?: string
  /** The footer's label for Enter, if this block begins the next page. */
  readonly invitation?: string | undefined
  /** The block moves to the next page rather than leave fewer rows than this on the current one. */
  readonly minSplit?: number
  /** The first line of a page that begins inside the block. */
  readonly continuation?: Line
  /** The bottom rule's label while the block is visible. */
  readonly legend?: string
}

export interface PlacedBlock extends Block {
  readonly start: number
  /** The row after the last one. */
  readonly end: number
}

export interface Column {
  readonly lines: readonly Line[]
  readonly blocks: readonly PlacedBlock[]
}

export interface ColumnPage {
  readonly lines: readonly Line[]
  readonly blocks: readonly PlacedBlock[]
  /** The row at which the next page starts, or null on the last page. */
  readonly next: number | null
}

const MIN_SPLIT = 6
/** The rows that a last page gets, if it would otherwise have a single one. */
const MIN_LAST_PAGE = 3

/** Separates the blocks by a blank line, and leaves out the empty ones. */
export function columnOf(all: readonly Block[]): Column {
  const lines: Line[] = []
  const blocks: PlacedBlock[] = []
  for (const block of all.filter((one) => one.lines.length > 0)) {
    if (lines.length > 0) lines.push([])
    blocks.push({ ...block, start: lines.length, end: lines.length + block.lines.length })
    lines.push(...block.lines)
  }
  return { lines, blocks }
}

/** A page that is `scrolled` to line by line fills its height, wherever that ends. */
export function pageAt(
  { lines, blocks }: Column,
  top: number,
  height: number,
  isScrolled = false,
): ColumnPage {
  const continuation = blocks.find(({ start, end }) => start < top && top < end)?.continuation
  const heading = continuation === undefined || height < 2 ? [] : [continuation]
  const limit = top + height - heading.length
  const movesOn = ({ start, end, minSplit = MIN_SPLIT }: PlacedBlock): boolean =>
    start > top && start <= limit && end > limit && limit - start < minSplit
  const isFilled = isScrolled || limit >= lines.length
  const latest = isFilled ? limit : (blocks.find(movesOn)?.start ?? limit)
  const leavesOneLine = !isFilled && lines.slice(latest).filter((line) => lineText(line) !== '').length === 1
  const bottom = leavesOneLine ? earlierBreak(lines, top, latest) : latest
  const following = blocks.find(({ end }) => end > bottom)
  return {
    lines: [...heading, ...lines.slice(top, bottom)],
    blocks: blocks.filter(({ start, end }) => start < bottom && end > top),
    next: following === undefined ? null : Math.max(bottom, following.start),
  }
}

/** Returns the start of a paragraph in the lower half of the page, or else a row that leaves enough for the last page. */
function earlierBreak(lines: readonly Line[], top: number, bottom: number): number {
  const middle = Math.ceil((top + bottom) / 2)
  const latest = Math.max(middle, lines.length - MIN_LAST_PAGE)
  const blank = lines.slice(0, latest).findLastIndex((line) => lineText(line) === '')
  return blank >= middle ? blank + 1 : latest
}

/** Returns the first row of each page that Enter turns to. */
export function pageStarts(column: Column, height: number): number[] {
  const starts: number[] = []
  for (let top: number | null = 0; top !== null; top = pageAt(column, top, height).next) starts.push(top)
  return starts
}
