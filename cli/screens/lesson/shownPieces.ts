/** Decides which pieces of a lesson are on its page: those in open folds, down to the first open question. */
import { foldChain, type Piece } from '../../lines/lesson/pieces.ts'
import { PLAN_END } from '../../lines/lesson/planSection.ts'
import type { DocumentModel } from './documentModel.ts'
import type { ScrollTarget } from './scrollTarget.ts'

/** A piece that can receive focus. */
export type Stop = Extract<Piece, { kind: 'cell' | 'fold' | 'end' | 'intro' | 'prose' }>
export type CellPiece = Extract<Piece, { kind: 'cell' }>

export function isStop(piece: Piece): piece is Stop {
  if (piece.kind === 'intro' || piece.kind === 'prose') return piece.isOwn === true
  return piece.kind === 'cell' || piece.kind === 'fold' || piece.kind === 'end'
}

/** Enter passes folds, so only Tab stops at them. */
export function isEnterStop(piece: Piece): piece is Stop {
  return isStop(piece) && piece.kind !== 'fold'
}

export function isUnfolded({ fold }: Piece, openFolds: ReadonlySet<string>): boolean {
  return foldChain(fold).every((id) => openFolds.has(id))
}

/** Returns the pieces that are in no closed fold, ending with `question` if there is one. */
export function shownPieces(
  pieces: readonly Piece[],
  question: CellPiece | null,
  openFolds: ReadonlySet<string>,
): Piece[] {
  const reachable = question === null ? pieces : pieces.slice(0, pieces.indexOf(question) + 1)
  return reachable.filter((piece) => isUnfolded(piece, openFolds))
}

/**
 * Returns the first unskipped question that follows the last completed cell, or is in an open fold. An open claim
 * or challenge counts as a question, because the text below it usually gives its answer.
 */
export function openQuestion(
  pieces: readonly Piece[],
  lesson: DocumentModel,
  skipped: ReadonlySet<string>,
  openFolds: ReadonlySet<string>,
): CellPiece | null {
  if (lesson.text.isNotebook) return null
  const cells = pieces.filter((piece) => piece.kind === 'cell')
  // A claim is proven elsewhere and an interview question is opened directly, so neither shows progress.
  const lastDone = cells.findLastIndex(
    ({ id, cell }) => cell.kind !== 'claim' && cell.kind !== 'question' && lesson.isDone(id),
  )
  const isOpen = ({ id, cell }: CellPiece): boolean =>
    cell.kind === 'challenge' ? !lesson.isDone(id) : lesson.isOpenQuestion(id) || lesson.claims.isOpen(id)
  const ahead = cells.filter((piece, i) =>
    piece.fold === null ? i > lastDone : isUnfolded(piece, openFolds),
  )
  return ahead.find((piece) => !skipped.has(piece.id) && isOpen(piece)) ?? null
}

/** Returns the ids of the unfolded pieces above a position. Any questions among them count as skipped. */
export function idsBefore(
  pieces: readonly Piece[],
  place: DocumentModel['place'],
  openFolds: ReadonlySet<string>,
): ReadonlySet<string> {
  const top = pieces.findIndex(({ id }) => id === place?.block)
  const focus = pieces.findIndex(({ id }) => id === place?.focus)
  return new Set(
    pieces
      .slice(0, Math.max(0, top, focus))
      .filter((piece) => isUnfolded(piece, openFolds))
      .map(({ id }) => id),
  )
}

/** Returns only the section of the plan, unless the page has gone to a piece outside it. */
export function withinPlan(
  pieces: readonly Piece[],
  { plan, start }: DocumentModel,
  target: ScrollTarget,
): readonly Piece[] {
  if (plan === null) return pieces
  const ids = pieces.map(({ id }) => id)
  const section = pieces.slice(ids.indexOf(start!.piece.id), ids.indexOf(PLAN_END) + 1)
  const here = 'id' in target ? target.id : target.place.block
  return section.some(({ id }) => id === here) ? section : pieces
}
