/** The ways to move through a lesson's page: by line, by page, or from one focusable piece to the next. */
import type { Cell } from '../../../src/lessons/format/lesson.ts'
import { END, foldChain, listClosingFolds, type Piece, partFolds } from '../../lines/lesson/pieces.ts'
import type { Place } from '../../lines/pages.ts'
import { pageAt, type ScrollTarget, startOf } from './scrollTarget.ts'
import { type CellPiece, idsBefore, isEnterStop, isStop, isUnfolded, type Stop } from './shownPieces.ts'
import { isCell, type Viewport } from './viewport.ts'

export const BEGINNING: Place = startOf('#intro')

/** The page as it is now, and the setters of the state that it is computed from. */
export interface PageState {
  readonly pieces: readonly Piece[]
  /** The pieces that neither a closed fold nor `question` hides. */
  readonly shown: readonly Piece[]
  readonly question: CellPiece | null
  readonly openFolds: ReadonlySet<string>
  readonly viewport: Viewport
  /** The piece that has the focus, which is always on the screen. */
  readonly current: Stop | null
  setFocus(id: string | null): void
  setTarget(target: ScrollTarget): void
  setOpenFolds(folds: ReadonlySet<string>): void
  /** Stops these questions from hiding the content after them. */
  skip(ids: readonly string[]): void
}

export interface PageMoves {
  /** Goes to the piece after `from` or the focus, if that passes no unread text, and otherwise turns the page. */
  readOn(from?: Stop): void
  /** Goes on to whatever follows a piece, which no longer hides it. */
  readPast(id: string): void
  /** Moves the focus to the next or previous piece. */
  step(by: 1 | -1): void
  /** Scrolls by a line. */
  scroll(by: 1 | -1): void
  /** Scrolls one page down or up. */
  turn(by: 1 | -1): void
  toStart(): void
  toEnd(): void
  /** Scrolls so that a line is at the top. */
  goTo(place: Place): void
  focus(id: string): void
  showCell(id: string): void
  /** Scrolls to a cell's result and follows it as output arrives. */
  showResult(id: string): void
  showLine(place: Place): void
  /** Opens an optional part, and starts the page with it. */
  open(fold: string): void
  /** Opens or closes a part of a card. `row` is the part's own row, which stays on the screen. */
  togglePart(fold: string, row: Place): void
  /** Opens every part of a card, and starts the page with it. */
  openCard(card: Cell): void
  /** Reveals the content hidden by unanswered questions. */
  showAll(): void
}

export function pageMoves(page: PageState): PageMoves {
  const { viewport, setFocus, setTarget } = page
  return {
    readOn: (from) => readOn({ ...page, current: from ?? page.current }),
    readPast: (id) => readPast(page, id),
    step: (by) => (by > 0 ? stepForward(page) : stepBack(page)),
    scroll: (by) => scroll(page, by),
    turn: (by) => (by > 0 ? turnForward(page) : setTarget({ kind: 'top', place: viewport.turnedTop(-1) })),
    toStart: () => setTarget(pageAt(BEGINNING)),
    toEnd: () => toEnd(page),
    goTo: (place) => setTarget(pageAt(place)),
    focus: setFocus,
    showCell: (id) => showCell(page, id),
    showResult(id) {
      setFocus(id)
      setTarget({ kind: 'result', id, from: viewport.top })
    },
    showLine: (place) => showLine(page, place),
    open: (fold) => openFold(page, fold),
    togglePart: (fold, row) => togglePart(page, fold, row),
    openCard(card) {
      page.setOpenFolds(new Set([...page.openFolds, ...partFolds(card)]))
      setFocus(card.id)
      setTarget(pageAt(startOf(card.id)))
    },
    showAll: () => page.skip(page.pieces.map(({ id }) => id)),
  }
}

export function closedFoldInReach(page: PageState): 0 | 1 | -1 | null {
  const isInReach = (piece: Stop | null): boolean =>
    isClosedFold(page, piece) && page.viewport.isSeen(piece!.id)
  if (isClosedFold(page, page.current)) return 0
  if (isInReach(followingStop(page))) return 1
  return isInReach(precedingStop(page)) ? -1 : null
}

function isClosedFold({ openFolds }: PageState, piece: Piece | null): boolean {
  return piece?.kind === 'fold' && !openFolds.has(piece.id)
}

/** Returns the stop after the focus or, without a focus, the first that starts on the screen or below it. */
function followingStop({ shown, current, viewport }: PageState, counts = isStop): Stop | null {
  if (current === null) return shown.filter(counts).find(({ id }) => !viewport.startsAbove(id)) ?? null
  return shown.slice(shown.indexOf(current) + 1).find(counts) ?? null
}

function precedingStop({ shown, current, viewport }: PageState): Stop | null {
  const stops = shown.filter(isStop)
  if (current === null) return stops.findLast(({ id }) => viewport.startsAbove(id)) ?? null
  return stops[stops.indexOf(current) - 1] ?? null
}

function readOn(page: PageState): void {
  const { current, viewport } = page
  const { pages } = viewport
  // The rest of an answer shares its page with what follows.
  const isAnswer = current?.kind === 'cell' && current.cell.kind === 'predict' && current !== page.question
  const continues = current !== null && !isAnswer && !viewport.isRead(current.id)
  const next = continues ? current : followingStop(page, isEnterStop)
  if (next === null) {
    // Only optional parts follow the ending, which is where the course goes on.
    const isFinished = viewport.isRead(pages.last.block)
    return isFinished && pages.has(END) ? showCell(page, END) : turnForward(page)
  }
  const endsByNextPage = viewport.isRead(
    next.id,
    next.id === END ? viewport.turnedTop(1) : viewport.furthestTop(),
  )
  const needsOwnPage = next.id === viewport.withheld || next.id === viewport.cutAlgorithm
  if (!endsByNextPage || needsOwnPage) return turnForward(page)
  page.setFocus(next.id)
  if (viewport.isRead(next.id)) return
  if (next.id !== END)
    return page.setTarget({ kind: 'end', id: next.id, from: viewport.top, read: viewport.lastDrawn })
  // The ending moves up as far as it can, so that its whole list appears.
  const turned = viewport.turnedTop(1)
  page.setTarget({
    kind: 'page',
    place: pages.isAbove(turned, startOf(END)) ? turned : startOf(END),
    read: viewport.lastDrawn,
  })
}

function turnForward(page: PageState): void {
  const { viewport } = page
  if (viewport.cutAlgorithm !== null) {
    page.setFocus(viewport.cutAlgorithm)
    page.setTarget(pageAt(viewport.pages.move(viewport.bottom, 1)))
    return
  }
  const unread = viewport.firstUnread()
  if (unread === undefined) return
  if (unread.offset > 0 || !isCell(unread.block))
    return page.setTarget({ kind: 'page', place: viewport.turnedTop(1), read: viewport.lastDrawn })
  page.setFocus(unread.block)
  page.setTarget({ kind: 'cell', id: unread.block, from: viewport.top, read: viewport.lastDrawn })
}

function stepForward(page: PageState): void {
  const { question, current } = page
  const following = followingStop(page)
  if (question !== null && (following === null || current === question)) skipQuestion(page, question)
  else if (following !== null) showCell(page, following.id)
}

/** Skips an unanswered question, and goes to the first stop that this reveals. */
function skipQuestion(page: PageState, question: CellPiece): void {
  const { pieces, openFolds } = page
  page.skip([question.id])
  const revealed = pieces.slice(pieces.indexOf(question) + 1)
  const next = revealed.find((piece) => isStop(piece) && isUnfolded(piece, openFolds))
  if (next !== undefined) showCell(page, next.id)
}

function stepBack(page: PageState): void {
  const preceding = precedingStop(page)
  if (preceding !== null) showCell(page, preceding.id)
}

function scroll(page: PageState, by: 1 | -1): void {
  const { pages, top, height } = page.viewport
  page.setTarget({ kind: 'top', place: pages.clamp(pages.move(top, by), height) })
}

function readPast(page: PageState, id: string): void {
  const { pieces, openFolds, viewport, skip, setFocus, setTarget } = page
  const rest = pieces
    .slice(pieces.findIndex((one) => one.id === id) + 1)
    .filter((one) => isUnfolded(one, openFolds))
  skip([id])
  setFocus(rest.find(isEnterStop)?.id ?? END)
  const next = rest[0]?.id ?? END
  if (!isCell(next)) return setTarget(pageAt(startOf(next)))
  // A figure that has yet to be played has three lines, which would be alone on a page of their own.
  const read = { block: id, offset: Number.POSITIVE_INFINITY }
  setTarget({ kind: 'cell', id: next, from: viewport.top, read })
}

/** Goes to the ending, or to the question that hides it. */
function toEnd({ viewport: { pages }, setFocus, setTarget }: PageState): void {
  const id = pages.has(END) ? END : pages.last.block
  setFocus(id)
  setTarget(pageAt(startOf(id)))
}

function showCell(page: PageState, id: string): void {
  const piece = page.pieces.find((one) => one.id === id)
  if (piece !== undefined) unfold(page, piece)
  // An open question further up would hide the piece.
  if (!page.viewport.pages.has(id))
    page.skip([...idsBefore(page.pieces, { ...startOf(id), focus: id }, page.openFolds)])
  page.setFocus(id)
  page.setTarget({ kind: 'cell', id, from: page.viewport.top })
}

function showLine(page: PageState, place: Place): void {
  const piece = page.pieces.find(({ id }) => id === place.block)
  const listed = listClosingFolds(page.pieces).flatMap(({ id }) => (id === piece?.id ? id : []))
  if (piece !== undefined) unfold(page, piece, piece.kind === 'cell' ? partFolds(piece.cell) : listed)
  if (piece !== undefined && isStop(piece)) page.setFocus(piece.id)
  page.setTarget({ kind: 'line', place, from: page.viewport.top })
}

/** Opens the folds around a piece, and those `inside` it. The questions in those folds hide nothing. */
function unfold(
  { pieces, skip, openFolds, setOpenFolds }: PageState,
  piece: Piece,
  inside: readonly string[] = [],
): void {
  const closed = [...foldChain(piece.fold), ...inside].filter((fold) => !openFolds.has(fold))
  if (closed.length === 0) return
  setOpenFolds(new Set([...openFolds, ...closed]))
  skip(pieces.filter(({ fold }) => fold !== null && closed.includes(fold)).map(({ id }) => id))
}

function openFold(page: PageState, fold: string): void {
  page.setOpenFolds(new Set([...page.openFolds, fold]))
  page.setFocus(fold)
  page.setTarget(pageAt(startOf(fold)))
}

/** An opened part starts the page, so that its lines have room. Closing it brings back the rest of the core. */
function togglePart(page: PageState, fold: string, { block, offset }: Place): void {
  const folds = new Set(page.openFolds)
  const wasOpen = folds.delete(fold)
  page.setOpenFolds(wasOpen ? folds : folds.add(fold))
  page.setFocus(block)
  const rowsAbove = wasOpen ? Math.min(offset, page.viewport.height - 2) : 0
  page.setTarget({ kind: 'top', place: { block, offset: offset - rowsAbove } })
}
