/** Moves a lesson's optional pieces below its ending. They keep their ids, so saved positions stay valid. */
import { t } from '../../../src/core/base/text/language.ts'
import { isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { shownSources } from '../../../src/lessons/format/lessonFacts.ts'
import { closingQuestions, isTakeawaysHeading } from '../../../src/lessons/format/structure/mainLine.ts'
import { END, type Piece } from './pieces.ts'

const QUESTIONS = '#questions'
const SOURCES = '#references'

/** On these paths, the interview questions are what the learner came for, so they stay above the ending. */
const INTERVIEW_PATHS = ['interview', 'crash-course']

/** `path` is the id of the learner's path. */
export function screenOrder(lesson: Lesson, pieces: readonly Piece[], path?: string): readonly Piece[] {
  if (lesson.isNotebook) return pieces
  const title = t('Sources ({n})', { n: shownSources(lesson).length })
  return withQuestionsFolded(lesson, belowEnding(pieces, closingFolds(pieces)), path).flatMap(
    (piece): Piece[] =>
      piece.kind === 'sources'
        ? [
            { kind: 'fold', id: SOURCES, title, fold: null },
            { ...piece, fold: SOURCES },
          ]
        : [piece],
  )
}

export function printedOrder(lesson: Lesson, pieces: readonly Piece[], path?: string): readonly Piece[] {
  if (lesson.isNotebook) return pieces
  // Text is read from top to bottom, and a later run may continue one in the closing folds.
  const hasLaterRun = pieces
    .slice(pieces.findIndex(isTakeaways))
    .some((one) => one.kind === 'cell' && isRun(one.cell))
  return withQuestionsFolded(lesson, belowEnding(pieces, hasLaterRun ? [] : closingFolds(pieces)), path)
}

export function isTakeaways(piece: Piece): boolean {
  return piece.kind === 'prose' && piece.fold === null && piece.segments.some(isTakeawaysHeading)
}

/** Returns the folds directly above the takeaways, which belong to the whole lesson and not to its last section. */
function closingFolds(pieces: readonly Piece[]): readonly Piece[] {
  const above = pieces.slice(0, Math.max(0, pieces.findIndex(isTakeaways)))
  return above.slice(above.findLastIndex(({ kind, fold }) => kind !== 'fold' && fold === null) + 1)
}

/** A learner's own notes and cells move with the question above them. */
function withQuestionsFolded(lesson: Lesson, pieces: readonly Piece[], path = ''): readonly Piece[] {
  const ids = closingQuestions(lesson).map(({ id }) => id)
  if (ids.length === 0 || INTERVIEW_PATHS.includes(path)) return pieces
  const title = t('Interview questions ({n})', { n: ids.length })
  const moved: Piece[] = [{ kind: 'fold', id: QUESTIONS, title, fold: null }]
  for (const [i, piece] of pieces.entries()) {
    if (piece.kind !== 'cell' && piece.kind !== 'prose') continue
    const isOwn = piece.kind === 'prose' ? piece.isOwn : isRun(piece.cell) && piece.cell.own === 'scratch'
    if (ids.includes(piece.id) || (isOwn && pieces[i - 1]!.id === moved.at(-1)!.id))
      moved.push({ ...piece, fold: QUESTIONS })
  }
  return belowEnding(pieces, moved)
}

function belowEnding(pieces: readonly Piece[], moved: readonly Piece[]): Piece[] {
  return pieces
    .filter((piece) => !moved.some(({ id }) => id === piece.id))
    .flatMap((piece) => (piece.id === END ? [piece, ...moved] : piece))
}
