/** Computes the initial state of a lesson's page when it opens at a section. */
import { type PageProps, pieceBlock } from '../../lines/lesson/pageBlocks.ts'
import { foldChain, type Piece } from '../../lines/lesson/pieces.ts'
import type { SectionStart } from '../../lines/lesson/sectionStart.ts'
import { Pages, type Place } from '../../lines/pages.ts'
import type { DocumentModel } from './documentModel.ts'
import { isEnterStop } from './shownPieces.ts'

/** Returns the folds that must be open to show a section or a saved position. */
export function foldsAround({ start, place }: DocumentModel, pieces: readonly Piece[]): ReadonlySet<string> {
  if (start?.piece.kind === 'fold') return new Set(foldChain(start.piece.id))
  const shown = pieces.filter(({ id }) => id === place?.block || id === place?.focus)
  return new Set(shown.flatMap(({ fold }) => foldChain(fold)))
}

/** Returns the line of a section's heading, which may be in the middle of a piece. */
export function headingPlace({ piece, before }: SectionStart, look: PageProps, width: number): Place {
  if (piece.kind !== 'prose' || before.trim() === '') return { block: piece.id, offset: 0 }
  const above = pieceBlock({ ...piece, markdown: before }, look)
  return { block: piece.id, offset: new Pages([above], width).linesOf(above).length }
}

/** Returns the piece to focus, so that Enter doesn't act on a cell that is visible above the section. */
export function firstStopIn(start: SectionStart | null, pieces: readonly Piece[]): string | null {
  if (start === null) return null
  if (start.piece.kind === 'cell' || start.piece.kind === 'end') return start.piece.id
  const rest = pieces.slice(pieces.findIndex(({ id }) => id === start.piece.id) + 1)
  return rest.find(isEnterStop)?.id ?? null
}
