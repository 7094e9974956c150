/** Relates the pieces of a notebook's page to the blocks of its file. */
import type { NotebookDocument, SourceBlock } from '../../../src/lessons/notebook/parseNotebook.ts'
import { type Piece, piecesOf } from '../../lines/lesson/pieces.ts'

export function blockOfPiece(notebook: NotebookDocument, id: string): SourceBlock | null {
  const piece = piecesOf(notebook).find((one) => one.id === id)
  return (piece && notebook.blocks[blockIndex(notebook, piece)]) ?? null
}

export function pieceOfBlock(notebook: NotebookDocument, { index }: SourceBlock): string | null {
  return piecesOf(notebook).find((piece) => blockIndex(notebook, piece) === index)?.id ?? null
}

/** Returns -1 for a piece that isn't in the file. */
function blockIndex({ parts }: NotebookDocument, piece: Piece): number {
  if (piece.kind === 'intro') return 0
  if (piece.kind === 'cell')
    return 1 + parts.findIndex((part) => part.kind === 'cell' && part.cell.id === piece.id)
  const [segment] = piece.kind === 'prose' ? piece.segments : []
  return segment === undefined ? -1 : 1 + segment.index
}
