/** Divides a lesson into the blocks of its printed form. */

import type { Line } from '../../../src/core/base/view.ts'
import { withoutEvidence } from '../../../src/lessons/format/evidence.ts'
import type { Cell, Lesson, PredictCell } from '../../../src/lessons/format/lesson.ts'
import { foldChain, type Piece, piecesOf } from './pieces.ts'
import { printedOrder } from './readingOrder.ts'

export interface PrintedBlock {
  /** The cell that the block shows, or null for text. */
  readonly cell: Cell | null
  /** Returns the lines, and a blank one after them. Call it once the results that the cell shows are in the notebook. */
  render(): Line[]
}

/** Returns the pieces of a whole lesson, for a learner on the path with this id. */
export function printedPieces(lesson: Lesson, path?: string): readonly Piece[] {
  return printedOrder(lesson, piecesOf(withoutEvidence(lesson)), path)
}

export function printedBlocks(
  pieces: readonly Piece[],
  pieceLines: (piece: Piece) => Line[],
  answerLines: (question: PredictCell, repeatsQuestion: boolean) => Line[],
  foldEndLines: (title: string) => Line[],
): PrintedBlock[] {
  const answers = placedAnswers(pieces)
  return pieces.flatMap((piece, i) => [
    block(() => pieceLines(piece), piece.kind === 'cell' ? piece.cell : null),
    ...answers
      .filter(({ after }) => after === i)
      .map(({ cell, isApart }) => block(() => answerLines(cell, isApart))),
    ...foldsEndingAt(pieces, i).map((title) => block(() => foldEndLines(title))),
  ])
}

/** Returns the titles of the folds whose last piece has this index, starting with the innermost. */
function foldsEndingAt(pieces: readonly Piece[], at: number): string[] {
  const { kind, id, fold } = pieces[at]!
  const continuing = foldChain(pieces[at + 1]?.fold ?? null)
  const ending = foldChain(kind === 'fold' ? id : fold).filter((one) => !continuing.includes(one))
  return pieces.flatMap((one) => (one.kind === 'fold' && ending.includes(one.id) ? one.title : [])).reverse()
}

function block(lines: () => Line[], cell: Cell | null = null): PrintedBlock {
  return { cell, render: () => [...lines(), []] }
}

/**
 * Places each answer after the figure that shows it or, without one, after its question. It is apart from
 * the question if a heading or another question comes between them.
 */
function placedAnswers(pieces: readonly Piece[]): { cell: PredictCell; after: number; isApart: boolean }[] {
  return pieces.flatMap((piece, at) => {
    if (piece.kind !== 'cell' || piece.cell.kind !== 'predict') return []
    const figure = piece.answerEnd?.kind === 'cell' ? piece.answerEnd.cell.id : null
    const after = Math.max(
      at,
      pieces.findIndex(({ id }) => id === figure),
    )
    return { cell: piece.cell, after, isApart: pieces.slice(at + 1, after).some(changesSubject) }
  })
}

function changesSubject(piece: Piece): boolean {
  if (piece.kind === 'prose') return piece.segments.some(({ role }) => role === 'heading')
  return piece.kind === 'cell' && piece.cell.kind === 'predict'
}
