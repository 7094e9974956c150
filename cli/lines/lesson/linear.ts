/** Renders a whole lesson as plain text. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { breakingFigures } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import type { Cell, Lesson } from '../../../src/lessons/format/lesson.ts'
import { answerPointer } from '../../../src/lessons/format/modelAnswer.ts'
import type { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { describeFigure } from '../figure/describeFigure.ts'
import { cellLines } from './cells.ts'
import { introLines, sourceLines } from './pageBlocks.ts'
import type { Piece } from './pieces.ts'
import { printedAnswerLines } from './predictCell.ts'
import { nextStepLines, type PrintedBlock, printedBlocks, printedPieces } from './printedBlocks.ts'

/** Returns the lesson's blocks, which fit in `width` columns. Without an exercise, it leads on to `next`. */
export function linearBlocks(
  notebook: LessonRun,
  width: number,
  pieces = printedPieces(notebook.lesson),
  showsCommands = false,
  next?: Lesson,
): PrintedBlock[] {
  return printedBlocks(
    pieces,
    (piece) => pieceLines(piece, notebook, width, showsCommands, next),
    (cell) => printedAnswerLines(cell, width),
    (title) => wrapSpans(toned('dim', `└─ ${t('End of “{title}”', { title })}`), width),
  )
}

function pieceLines(
  piece: Piece,
  notebook: LessonRun,
  width: number,
  showsCommands: boolean,
  next?: Lesson,
): Line[] {
  switch (piece.kind) {
    case 'intro':
      return introLines(notebook.lesson, width)
    case 'prose':
      return renderMarkdown(piece.markdown, width)
    case 'cell':
      return [...cellLines({ ...propsOf(piece.cell, notebook), showsCommands }, width).lines]
    case 'fold':
      return wrapSpans(toned('strong', `┌─ ${t('Optional: {title}', { title: piece.title })}`), width)
    case 'older':
      return []
    case 'end':
      return [toned('dim', '─'.repeat(Math.min(width, 40))), ...nextStepLines(notebook.lesson, next, width)]
    case 'sources':
      return sourceLines(notebook.lesson, width)
  }
}

function propsOf(cell: Cell, notebook: LessonRun) {
  const state = notebook.cells.find((one) => one.cell.id === cell.id)!
  return {
    state,
    figure: describeFigure(notebook.lesson, cell),
    recording: state.figure,
    pointer: answerPointer(notebook.lesson, cell, false),
    breaking: breakingFigures(notebook.lesson, cell),
    isRunning: false,
    ranBefore: false,
    exchanges: [],
    missing: [],
    goal: null,
    isPlain: true,
  }
}
