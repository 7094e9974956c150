/**
 * Chooses the rows of a lesson that are on the screen. Scrolling by lines may cut a cell anywhere. Every other
 * move breaks the page as a book would: outside cells, paragraphs and drawings, unless one is taller than the screen.
 */
import { lineText } from '../../../src/core/base/views/view.ts'
import type { Pages, Place, Row } from '../../lines/pages.ts'
import { lastTextLine, readUpTo, type ScrollTarget, startOf, topFor } from './scrollTarget.ts'

/** The number of lines that two consecutive pages share, for context. */
const OVERLAP = 2

/** The kinds of cell at which a page breaks in a special way. */
export interface BreakRules {
  /** Whether there are no page breaks. In a notebook, an empty rest of the page would look as if cells were gone. */
  readonly isContinuous?: boolean
  isAlgorithm(id: string): boolean
  /** Returns true for a figure that has yet to be played. The text below it usually tells its outcome. */
  isUnplayed(id: string): boolean
}

export class Viewport {
  /** The position of the first visible line. */
  readonly top: Place
  /** The visible rows. There is always at least one. */
  readonly rows: readonly Row[]
  /** The id of the cell that is left for the next page, because this one would cut it. */
  readonly withheld: string | null
  /** The id of the algorithm that continues below the screen. */
  readonly cutAlgorithm: string | null
  /** The first row of a heading that is left for the next page, because its text starts there. */
  readonly #stranded: Row | null
  /** Whether the page ends above a paragraph or drawing that it would cut, or below an unplayed figure. */
  readonly endsEarly: boolean

  constructor(
    readonly pages: Pages,
    readonly height: number,
    target: ScrollTarget,
    { isContinuous = false, isAlgorithm, isUnplayed }: BreakRules,
  ) {
    const isPaged = !isContinuous && target.kind !== 'top' && target.kind !== 'line'
    const { top, withheld } = isPaged
      ? breakPage(target, pages, height)
      : { top: topFor(target, pages, height), withheld: null }
    const fitting = pages.rows(top, height).filter(({ block }) => block !== withheld)
    const rows = isPaged
      ? aboveCutDisplay(upToUnplayed(fitting, target, pages, isUnplayed), pages, height)
      : fitting
    const last = lastRow(rows)
    const cutsAlgorithm = isAlgorithm(last.block) && pages.isAbove(last, lastTextLine(pages, last.block))
    this.top = top
    this.rows = isPaged && cutsAlgorithm ? upToLastGap(rows, pages) : rows
    this.endsEarly = rows.length < fitting.length
    this.withheld = this.endsEarly ? null : withheld
    this.cutAlgorithm = cutsAlgorithm ? last.block : null
    this.#stranded = isPaged ? strandedHeading(this.rows, pages, height) : null
  }

  /** The rows to draw. */
  get drawnRows(): readonly Row[] {
    return this.#stranded === null ? this.rows : this.rows.slice(0, this.rows.indexOf(this.#stranded))
  }

  get lastDrawn(): Row {
    return lastRow(this.drawnRows)
  }

  get bottom(): Row {
    return lastRow(this.rows)
  }

  /** Returns true if any text of the block is visible. */
  isSeen(id: string): boolean {
    return this.rows.some((row) => row.block === id && hasText(row))
  }

  /** Returns true if no part of the block is below this page, or below the screen that starts at `top`. */
  isRead(id: string, top?: Place): boolean {
    const { pages, height } = this
    const bottom = top === undefined ? this.bottom : pages.move(top, height - 1)
    return !pages.isAbove(bottom, lastTextLine(pages, id))
  }

  startsAbove(id: string): boolean {
    return this.pages.isAbove(startOf(id), this.top)
  }

  /** Returns the top of the next or previous page. */
  turnedTop(by: 1 | -1): Place {
    const { pages } = this
    if (by > 0 && this.endsEarly) return pages.move(this.lastDrawn, 1)
    const top = pages.turn(this.top, by, this.height, OVERLAP, (place) => pages.laneNamesAt(place))
    const heading = this.#stranded
    return heading && pages.isAbove(heading, top) ? pages.move(heading, 0) : top
  }

  /** Returns the lowest top of the next page. Prose gives up its overlap if that makes room for a whole cell. */
  furthestTop(): Place {
    const last = this.lastDrawn
    return isCell(last.block) ? this.turnedTop(1) : this.pages.move(last, 1)
  }

  /** Returns the first line of text below the screen, looking past one blank line. */
  firstUnread(): Row | undefined {
    const [, ...below] = this.pages.rows(this.bottom, 3)
    return below.find(hasText)
  }
}

/** The ids of prose, folds and the ending start with `#`, and those of cells never do. */
export function isCell(id: string): boolean {
  return !id.startsWith('#')
}

/** Places a page so that it neither starts nor ends in the middle of a cell, and doesn't start in a paragraph. */
function breakPage(target: ScrollTarget, pages: Pages, height: number): Pick<Viewport, 'top' | 'withheld'> {
  const top = pastCutCell(topFor(target, pages, height), readUpTo(target, pages, height), pages)
  const withheld = cutCellAtEnd(pages.rows(top, height), pages)
  const isTurned = target.kind === 'page' && target.read !== undefined
  if (withheld === null) return { top, withheld }
  const filled = isTurned ? filledTop(top, withheld, pages, height) : top
  const texts = pages.rows(filled, height).filter((row) => row.block !== withheld && hasText(row))
  // Rather than have a single line, a page starts inside the cell above it.
  const isLonely = target.kind === 'page' && texts.length === 1 && !isHeading(texts[0]!)
  return { top: isLonely ? pages.move(filled, -Math.floor(height / 2)) : filled, withheld }
}

/** Moves the top of a page past the last lines of a cell, paragraph or drawing, if they are no further down than `read`. */
function pastCutCell(top: Place, read: Place, pages: Pages): Place {
  const { block, offset } = top
  const display = pages.displayAt(top)
  if (display !== undefined && offset > display.first) {
    const end = { block, offset: display.last }
    if (pages.isAbove(read, end)) return top
    const next = pages.rows(end, 3).slice(1).find(hasText)
    return next === undefined ? top : pages.move(next, 0)
  }
  if (!isCell(block) || offset === 0 || block === pages.last.block) return top
  const hasUnreadLines = pages.isAbove(read, lastTextLine(pages, block))
  return hasUnreadLines ? top : pages.move(pages.endOf(block), 1)
}

/** Returns the id of a cell that starts below other text in `rows`, and doesn't end in them. */
function cutCellAtEnd(rows: readonly Row[], pages: Pages): string | null {
  const last = lastRow(rows)
  const end = lastTextLine(pages, last.block)
  if (!isCell(last.block) || !pages.isAbove(last, end)) return null
  const isBelowText = rows.some((row) => row.block !== last.block && hasText(row))
  // A cell that no page can hold may as well stay, if it already fills half of this one.
  const fillsPage = end.offset >= rows.length && last.offset >= Math.floor(rows.length / 2)
  return isBelowText && !fillsPage ? last.block : null
}

/** Ends a page below its first unplayed figure, unless the learner has asked for something further down. */
function upToUnplayed(
  rows: Row[],
  target: ScrollTarget,
  pages: Pages,
  isUnplayed: BreakRules['isUnplayed'],
): Row[] {
  const wanted = startOf('id' in target ? target.id : target.place.block)
  const figure = rows.find((row) => row.offset === 0 && !pages.isAbove(row, wanted) && isUnplayed(row.block))
  return figure ? rows.slice(0, rows.findLastIndex(({ block }) => block === figure.block) + 1) : rows
}

/** Leaves a paragraph, drawing, listing or table for the next page, if this one would cut it and that one can hold it. */
function aboveCutDisplay(rows: Row[], pages: Pages, height: number): Row[] {
  const last = lastRow(rows)
  const display = pages.displayAt(last)
  if (display === undefined || display.last === last.offset || display.last - display.first >= height)
    return rows
  const above = rows.filter(({ block, offset }) => block !== last.block || offset < display.first)
  return above.some(hasText) ? above : rows
}

/** Keeps earlier text on a page that would be more than half empty before the cell `withheld`. */
function filledTop(top: Place, withheld: string, pages: Pages, height: number): Place {
  const end = startOf(withheld)
  const isHalfEmpty = pages.isAbove(pages.move(end, -Math.floor(height / 2)), top)
  const earliest = pages.move(end, -height)
  // A page that starts inside a long cell may as well start earlier in it.
  const filled =
    isCell(top.block) && earliest.block === top.block ? earliest : pastCutCell(earliest, end, pages)
  return isHalfEmpty && pages.isAbove(filled, top) ? filled : top
}

/** Returns the first of the headings that end a page, if the next page will show them. */
function strandedHeading(rows: readonly Row[], pages: Pages, height: number): Row | null {
  const lastText = rows.findLastIndex((row) => hasText(row) && !isHeading(row))
  const heading = rows.slice(lastText + 1).find(hasText)
  const next = pages.rows(lastRow(rows), 3).slice(1).find(hasText)
  if (lastText < 0 || heading === undefined || next === undefined) return null
  const display = pages.displayAt(next)
  if (display !== undefined)
    return pages.isAbove(pages.move({ ...next, offset: display.last }, -height), heading) ? heading : null
  if (!isCell(next.block)) return heading
  const fitsAboveCell = pages.isAbove(pages.move(lastTextLine(pages, next.block), -height), heading)
  // Above a cell that fills the page, the title bar names the section.
  return fitsAboveCell || heading.offset === 0 ? heading : null
}

/** A bold line of prose introduces what follows, whether it is a heading or the head of a table. */
function isHeading({ block, line }: Row): boolean {
  return block.startsWith('#prose') && line.every(({ text, tone }) => tone === 'strong' || text.trim() === '')
}

/** A row of an algorithm that has nothing but the bar in its margin. */
const GAP = /^│ *$/

/** Ends a page between two blocks of an algorithm, unless that would leave most of the page empty. */
function upToLastGap(rows: readonly Row[], pages: Pages): readonly Row[] {
  const algorithm = lastRow(rows).block
  const withNext = pages.rows(rows[0]!, rows.length + 1)
  const gap = withNext.findLastIndex(({ block, line }) => block === algorithm && GAP.test(lineText(line)))
  return gap < rows.length / 3 ? rows : rows.slice(0, gap + 1)
}

function hasText({ line }: Row): boolean {
  return lineText(line).trim() !== ''
}

/** A page is never empty, because every block has a line, and a cell is only withheld below other text. */
function lastRow(rows: readonly Row[]): Row {
  return rows.at(-1)!
}
