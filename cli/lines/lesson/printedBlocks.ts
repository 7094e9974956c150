/** Divides a lesson into the blocks of its printed form. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { drawingsOf } from '../../../src/lessons/format/figure/drawings.ts'
import type { Cell, Lesson, PredictCell } from '../../../src/lessons/format/lesson.ts'
import { withoutEvidence } from '../../../src/lessons/format/structure/evidence.ts'
import { learnCommand } from '../learnCommand.ts'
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
  whole: readonly Piece[],
  pieceLines: (piece: Piece) => Line[],
  answerLines: (question: PredictCell) => Line[],
  foldEndLines: (title: string) => Line[],
): PrintedBlock[] {
  const pieces = whole.flatMap((piece, i) => (questionIn(whole[i - 1]) ? splitAtDrawing(piece) : piece))
  const answers = placedAnswers(pieces)
  return pieces.flatMap((piece, i) => [
    block(() => pieceLines(piece), piece.kind === 'cell' ? piece.cell : null),
    ...answers.filter(({ after }) => after === i).map(({ cell }) => block(() => answerLines(cell))),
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
 * Places each answer after the figure that directly follows its question, or else after the question. Text in
 * between may have moved on to another case, whose figure can show the opposite outcome.
 */
function placedAnswers(pieces: readonly Piece[]): { cell: PredictCell; after: number }[] {
  return pieces.flatMap((piece, at) => {
    const cell = questionIn(piece)
    return cell === null ? [] : { cell, after: isFigureOf(piece, pieces[at + 1]) ? at + 1 : at }
  })
}

function isFigureOf(question: Piece, next: Piece | undefined): boolean {
  if (question.kind !== 'cell' || question.answerEnd === null || next?.fold !== question.fold) return false
  if (next.kind === 'prose') return endOfLeadingDrawing(next.markdown) !== null
  return question.answerEnd.kind === 'cell' && question.answerEnd.cell.id === next.id
}

function questionIn(piece: Piece | undefined): PredictCell | null {
  return piece?.kind === 'cell' && piece.cell.kind === 'predict' ? piece.cell : null
}

function endOfLeadingDrawing(markdown: string): number | null {
  const [drawing] = drawingsOf({ kind: 'prose', markdown, line: 0 })
  if (drawing === undefined || !markdown.trimStart().startsWith(drawing.block)) return null
  return markdown.indexOf(drawing.block) + drawing.block.length
}

/** A drawing is part of the prose, which has to make room for an answer below it. */
function splitAtDrawing(piece: Piece): Piece[] {
  if (piece.kind !== 'prose') return [piece]
  const end = endOfLeadingDrawing(piece.markdown)
  if (end === null) return [piece]
  return [piece.markdown.slice(0, end), piece.markdown.slice(end)]
    .filter((markdown) => markdown.trim() !== '')
    .map((markdown) => ({ ...piece, markdown }))
}

/** Leads on to the exercises, or else to `next`. A command is never wrapped, so that it can be copied. */
export function nextStepLines({ exercises }: Lesson, next: Lesson | undefined, width: number): Line[] {
  const lines = (title: string, commands: readonly string[]): Line[] => [
    ...wrapSpans(toned('strong', title), width),
    ...commands.map((command) => toned('code', command)),
  ]
  if (exercises.length > 0)
    return lines(
      tn(exercises.length, 'Next, start the exercise:', 'Next, start the exercises:'),
      exercises.map((id) => `${programName()} check ${id}`),
    )
  return next ? lines(t('Next lesson: {title}.', { title: next.title }), [learnCommand(next.id, '')]) : []
}
