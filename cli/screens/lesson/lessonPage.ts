/**
 * A hook that tracks a lesson's scroll position and focused cell. It stores only what the learner asked for: a
 * scroll target, a focus, the open folds and the skipped questions. Every render derives the page from those.
 */
import { useLayoutEffect, useMemo, useState } from 'react'
import type { Line } from '../../../src/core/base/views/view.ts'
import { glossaryOf } from '../../../src/lessons/format/glossary.ts'
import { type Cell, isRun } from '../../../src/lessons/format/lesson.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import { termMarker } from '../../../src/lessons/search/termLinks.ts'
import { inReadingOrder, type PageProps, pieceBlock } from '../../lines/lesson/pageBlocks.ts'
import {
  END,
  listClosingFolds,
  type Piece,
  partFolds,
  piecesOf,
  sectionOf,
  sectionsOf,
  withDraft,
} from '../../lines/lesson/pieces.ts'
import { withPlanEnd } from '../../lines/lesson/planSection.ts'
import { screenOrder } from '../../lines/lesson/readingOrder.ts'
import { type Block, type LineCache, Pages, type Place, type Row, withPinned } from '../../lines/pages.ts'
import type { DocumentModel } from './documentModel.ts'
import { isUnplayed } from './figureStatus.ts'
import { firstStopIn, foldsAround, headingPlace } from './openAtSection.ts'
import { initiallyOpenParts } from './openParts.ts'
import { BEGINNING, closedFoldInReach, type PageMoves, type PageState, pageMoves } from './pageMoves.ts'
import { sameStop, sameTarget } from './samePlace.ts'
import { pageAt, type ScrollTarget, startOf } from './scrollTarget.ts'
import {
  idsBefore,
  isEnterStop,
  isStop,
  openQuestion,
  type Stop,
  shownPieces,
  withinPlan,
} from './shownPieces.ts'
import { Viewport } from './viewport.ts'

export interface LessonPage extends PageMoves {
  readonly pieces: readonly Piece[]
  /** The position of the first visible line. */
  readonly top: Place
  readonly rows: readonly Row[]
  /** The number of rows at the top that were already on the previous page. */
  readonly readRows: number
  /** The id of the cell that is left for the next page, because this one would cut it. */
  readonly withheld: string | null
  /** Whether the page ends above a paragraph or drawing that it would cut, or below an unplayed figure. */
  readonly endsEarly: boolean
  /** The piece that has the focus. */
  readonly current: Stop | null
  /** The cell that has the focus. Null if nothing has it, or a fold or the ending does. */
  readonly cell: Cell | null
  /** The title of the algorithm that continues here, or else of the section. Null outside the sections. */
  readonly section: string | null
  /** The unanswered question, claim or challenge that hides the rest of the lesson, or null. */
  readonly question: Cell | null
  /** The width of a cell, in columns. */
  readonly cellWidth: number
  readonly height: number
  /** The nearest closed fold in reach: 0 if it has the focus, 1 if Tab selects it, -1 if Shift-Tab does. */
  readonly closedFold: 0 | 1 | -1 | null
  isOpen(fold: string): boolean
  /** Returns true if any line of the piece is visible. */
  isSeen(id: string): boolean
  /** Returns true if the whole piece is visible. */
  isWhole(id: string): boolean
  /** Returns true if no part of the piece is below the viewport. */
  isRead(id: string): boolean
  /** Returns the rows of a piece that the top of the viewport cuts off. */
  rowsAbove(id: string): readonly Row[]
  linesOf(piece: Piece, showsCommands: boolean): readonly Line[]
  /** Scrolls wide drawings to the right or left. */
  pan(by: 1 | -1): void
  /**
   * Returns the id of the cell that a prompt would attach to. That is the nearest runnable cell at or above the
   * focus or, if there is none, the first runnable cell on the page.
   */
  nearestRun(): string | null
  /** Returns the id of the piece below which a new cell goes: the focused one, or the nearest above that can have one. */
  anchor(): string
  /** Returns the index in `ids` of the nearest cell at or above the focus, or -1 if there is none. */
  countedAt(ids: readonly string[]): number
}

interface PageOptions {
  readonly width: number
  readonly height: number
  /** Whether to show the whole lesson, even past unanswered questions. */
  readonly isWhole: boolean
  /** Whether figures and challenges show their commands. */
  readonly showsCommands: boolean
  /** The number of rows that `end` leaves for a notebook's prompt. */
  readonly promptRows?: number
  /** Renders the closing summary, or the end of a section of the plan. */
  readonly end: (width: number, id: string, pieces: readonly Piece[]) => readonly Line[]
}

export function useLessonPage(lesson: DocumentModel, options: PageOptions): LessonPage {
  const { text, older } = lesson
  const draftBelow = lesson.writing?.below ?? null
  const pieces = useMemo(
    () => withDraft(arranged(piecesOf(text, older), lesson), draftBelow),
    [lesson, text, older, draftBelow],
  )
  const sections = useMemo(() => sectionsOf(pieces), [pieces])
  const [openFolds, setOpenFolds] = useState<ReadonlySet<string>>(
    () =>
      new Set([
        ...foldsAround(lesson, pieces),
        ...initiallyOpenParts(lesson, options.width - 1, options.height),
      ]),
  )
  const [skipped, setSkipped] = useState(() => idsBefore(pieces, lesson.place, openFolds))
  const { look, pan } = usePageLook(lesson, pieces, openFolds, options)
  const { target, setTarget, focus, setFocus } = useReadingPlace(lesson, pieces, look, options.width)
  const [cache] = useState<LineCache>(() => new Map())
  const [commandsCache] = useState<LineCache>(() => new Map())

  const reachable = options.isWhole ? pieces : withinPlan(pieces, lesson, target)
  const question = options.isWhole ? null : openQuestion(reachable, lesson, skipped, openFolds)
  const listed = text.isNotebook ? [] : listClosingFolds(pieces).filter(({ id }) => !openFolds.has(id))
  const shown = shownPieces(reachable, question, openFolds).filter(
    (piece) => !listed.some(({ id }) => id === piece.id),
  )
  const blocks = shown.map((piece) => pieceBlock(piece, look))
  const pagesOf = (some: readonly Block[], showsCommands: boolean): Pages =>
    new Pages(some, options.width, showsCommands ? commandsCache : cache)
  const pages = pagesOf(blocks, options.showsCommands)
  const size = { cellWidth: options.width - 1, height: options.height }
  const viewport = new Viewport(pages, options.height, target, {
    isContinuous: text.isNotebook === true,
    isAlgorithm: (id) => algorithmTitle(shown, id) !== null,
    isUnplayed: (id) =>
      shown.some((piece) => piece.id === id && piece.kind === 'cell' && isUnplayed(lesson, size, piece.cell)),
  })
  const { top } = viewport
  // A notebook's prompt keeps the keys while the learner scrolls back.
  const isAtPrompt = text.isNotebook === true && focus === END
  const current = isAtPrompt
    ? shown.filter(isStop).find(({ id }) => id === END)!
    : focusedStop(shown, focus, viewport)
  useLayoutEffect(() => {
    lesson.place = { ...top, focus: current?.id ?? null }
    // A search opens folds for every prefix of its query, so a fold counts only if it is in view afterward.
    if (!options.isWhole) lesson.recordOpened(cellsOfSeenFolds(pieces, openFolds, viewport))
  })

  const state: PageState = {
    pieces,
    shown,
    question,
    openFolds,
    viewport,
    current,
    setFocus,
    setTarget,
    setOpenFolds,
    skip: (ids) => setSkipped((before) => new Set([...before, ...ids])),
  }
  const here = current?.id ?? top.block
  const continuedAlgorithm = top.offset > 0 ? algorithmTitle(shown, top.block) : null
  return {
    ...pageMoves(state),
    pieces,
    top,
    rows: withPinned(viewport.drawnRows, pages.laneNamesAt(top)),
    readRows: countReadRows(viewport, target),
    withheld: viewport.withheld,
    endsEarly: viewport.endsEarly,
    current,
    cell: current?.kind === 'cell' ? current.cell : null,
    section:
      continuedAlgorithm ??
      (upTo(pieces, here).some(({ id }) => id === END) ? null : sectionOf(here, sections)),
    question: question?.cell ?? null,
    ...size,
    closedFold: closedFoldInReach(state),
    isOpen: look.isOpen,
    isSeen: (id) => viewport.isSeen(id),
    isWhole: (id) => viewport.isRead(id) && !viewport.startsAbove(id),
    isRead: (id) => viewport.isRead(id),
    rowsAbove: (id) => pages.rows(startOf(id), id === top.block ? top.offset : 0),
    linesOf(piece, showsCommands) {
      const block = pieceBlock(piece, { ...look, showsCommands, opensCards: true })
      return pagesOf([block], showsCommands).linesOf(block)
    },
    pan,
    nearestRun: () => (upTo(shown, here).findLast(hasCluster) ?? shown.find(hasCluster))?.id ?? null,
    anchor() {
      // A cell below an unanswered question would be hidden.
      const isAnchor = (piece: Piece): boolean =>
        isStop(piece) && piece !== question && piece.kind !== 'fold' && piece.kind !== 'end'
      return upTo(shown, here).findLast(isAnchor)?.id ?? INTRO
    },
    countedAt(ids) {
      const nearest = upTo(pieces, here).findLast(({ id }) => ids.includes(id))
      return nearest === undefined ? -1 : ids.indexOf(nearest.id)
    },
  }
}

function countReadRows({ rows, pages }: Viewport, target: ScrollTarget): number {
  const read = 'read' in target ? target.read : undefined
  if (read === undefined) return 0
  const unread = rows.findIndex((row) => pages.isAbove(read, row))
  return Math.max(0, unread)
}

function arranged(pieces: readonly Piece[], { text, plan, start, course }: DocumentModel): readonly Piece[] {
  if (plan === null) return screenOrder(text, pieces, course.progress.path)
  return withPlanEnd(screenOrder(text, pieces, 'crash-course'), start!.piece.id)
}

/** Gathers everything that determines how a piece is drawn. */
function usePageLook(
  lesson: DocumentModel,
  pieces: readonly Piece[],
  openFolds: ReadonlySet<string>,
  { height, isWhole, showsCommands, promptRows, end }: PageOptions,
): { readonly look: PageProps; pan(by: 1 | -1): void } {
  const { text } = lesson
  const [pan, setPan] = useState(0)
  const markTerms = useMemo(
    () => inReadingOrder(pieces, termMarker(glossaryOf(lesson.course.lessons), text.id)),
    [pieces, lesson, text],
  )
  const look: PageProps = {
    lesson: text,
    version: lesson.revision,
    codeProblem: lesson.codeProblem,
    showsCommands,
    opensCards: isWhole,
    isOpen: (fold) => openFolds.has(fold),
    height,
    promptRows,
    editor: lesson.editor,
    look: (cell) => ({ ...lesson.look(cell), height }),
    end: (room, id) => end(room, id, pieces),
    pan,
    markTerms,
  }
  return { look, pan: (by) => setPan((now) => now + by) }
}

/** Starts at the requested section or the saved place, and follows that text when the lesson changes. */
function useReadingPlace(lesson: DocumentModel, pieces: readonly Piece[], look: PageProps, width: number) {
  const { start, place } = lesson
  const [target, setTarget] = useState(() =>
    pageAt(start === null ? resumedPlace(place, pieces) : headingPlace(start, look, width)),
  )
  const [focus, setFocus] = useState(() => place?.focus ?? firstStopIn(start, pieces))
  const [previousPieces, setPreviousPieces] = useState(pieces)
  if (previousPieces !== pieces) {
    setPreviousPieces(pieces)
    setTarget(sameTarget(target, previousPieces, pieces))
    if (focus !== null) setFocus(sameStop(focus, previousPieces, pieces))
  }
  const [honored, setHonored] = useState(lesson.focusRequest)
  if (lesson.focusRequest !== null && lesson.focusRequest !== honored) {
    const { id } = lesson.focusRequest
    setHonored(lesson.focusRequest)
    setFocus(id)
    setTarget({ kind: 'cell', id, from: place ?? BEGINNING })
  }
  return { target, setTarget, focus, setFocus }
}

/** A long card forgets which parts were open, so a place inside it becomes the top of its core. A closed fold is in the ending. */
function resumedPlace(saved: Place | null, pieces: readonly Piece[]): Place {
  const piece = pieces.find(({ id }) => id === saved?.block)
  if (listClosingFolds(pieces).some(({ id }) => id === piece?.id)) return startOf(END)
  const isInLongCard = piece?.kind === 'cell' && partFolds(piece.cell).length > 0
  return isInLongCard ? startOf(piece.id) : (saved ?? BEGINNING)
}

/** The chosen piece keeps the focus while it is visible. Otherwise the first one that ends on the screen has it. */
function focusedStop(shown: readonly Piece[], focus: string | null, viewport: Viewport): Stop | null {
  const seen = shown.filter(isStop).filter(({ id }) => viewport.isSeen(id))
  return (
    seen.find(({ id }) => id === focus) ??
    seen.find((one) => isEnterStop(one) && viewport.isRead(one.id)) ??
    null
  )
}

/** Returns the cells directly inside the open folds of which some line is on the screen. */
function cellsOfSeenFolds(
  pieces: readonly Piece[],
  openFolds: ReadonlySet<string>,
  viewport: Viewport,
): Cell[] {
  const seen = pieces.filter(({ id }) => viewport.isSeen(id))
  const folds = seen.map(({ id, fold }) => (openFolds.has(id) ? id : fold))
  const cells = pieces.filter((piece) => piece.kind === 'cell')
  return cells.filter(({ fold }) => fold !== null && folds.includes(fold)).map(({ cell }) => cell)
}

/** Returns the title of the algorithm with this id, or null if the piece is something else. */
function algorithmTitle(pieces: readonly Piece[], id: string): string | null {
  const piece = pieces.find((one) => one.id === id)
  if (piece?.kind !== 'cell' || piece.cell.kind !== 'algorithm') return null
  return piece.cell.algorithm.title.replaceAll('`', '')
}

/** Returns the pieces from the start down to and including the one with this id. */
function upTo(pieces: readonly Piece[], id: string): readonly Piece[] {
  return pieces.slice(0, pieces.findIndex((piece) => piece.id === id) + 1)
}

function hasCluster(piece: Piece): boolean {
  return piece.kind === 'cell' && (isRun(piece.cell) || piece.cell.kind === 'challenge')
}
