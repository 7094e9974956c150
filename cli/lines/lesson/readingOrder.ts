/** Moves a lesson's optional pieces below its ending. They keep their ids, so saved positions stay valid. */
import { t } from '../../../src/core/base/language.ts'
import { isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { shownSources } from '../../../src/lessons/format/lessonFacts.ts'
import { closingQuestions, isTakeawaysHeading } from '../../../src/lessons/format/mainLine.ts'
import { END, type Piece } from './pieces.ts'

const QUESTIONS = '#questions'
const SOURCES = '#references'

/** On these paths, the interview questions are what the learner came for, so they stay above the ending. */
const INTERVIEW_PATHS = ['interview', 'crash-course']

/** `path` is the id of the learner's path. */
export function screenOrder(lesson: Lesson, pieces: readonly Piece[], path?: string): readonly Piece[] {
  if (lesson.isNotebook) return pieces
  const title = t('Sources ({n})', { n: shownSources(lesson).length })
  return withQuestionsFolded(lesson, pieces, path).flatMap((piece): Piece[] =>
    piece.kind === 'sources'
      ? [
          { kind: 'fold', id: SOURCES, title, fold: null },
          { ...piece, fold: SOURCES },
        ]
      : [piece],
  )
}

/** Text can't close the folds directly above the takeaways, so they follow the ending too. */
export function printedOrder(lesson: Lesson, pieces: readonly Piece[], path?: string): readonly Piece[] {
  if (lesson.isNotebook) return pieces
  const takeaways = pieces.findIndex(
    (piece) => piece.kind === 'prose' && piece.fold === null && piece.segments.some(isTakeawaysHeading),
  )
  // A later run may continue one in those folds.
  const canMove =
    takeaways >= 0 && !pieces.slice(takeaways).some((one) => one.kind === 'cell' && isRun(one.cell))
  const above = canMove ? pieces.slice(0, takeaways) : []
  const folds = above.slice(above.findLastIndex(({ kind, fold }) => kind !== 'fold' && fold === null) + 1)
  return withQuestionsFolded(lesson, belowEnding(pieces, folds), path)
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
