/** Opens a lesson's challenge as a puzzle, and saves the learner's moves in the notebook. */
import type { ReactElement } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { ChallengeCell } from '../../../src/lessons/format/lesson.ts'
import { hintsOf } from '../../../src/lessons/run/challengeHints.ts'
import { challengeJudge, challengePuzzle } from '../../../src/lessons/run/puzzle/challengePuzzle.ts'
import { openPuzzle } from '../../../src/lessons/run/puzzle/openPuzzle.ts'
import type { PuzzlePosition } from '../../../src/lessons/run/puzzle/puzzle.ts'
import { listSavedMoves } from '../../../src/migrations/challenges/savedMoves.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { PuzzleScreen } from '../PuzzleScreen.tsx'
import type { DocumentModel } from './documentModel.ts'

type Notes = Pick<DocumentModel, 'lesson' | 'typed' | 'reveal' | 'isRevealed' | 'setMoves'>

/** Throws `LineProblem` if the setup fails. With `types`, the prompt is open. */
export function challengeScreen(model: Notes, cell: ChallengeCell, types: boolean): ReactElement {
  const session = newSession()
  const puzzle = challengePuzzle(cell, model.lesson)
  const positionAfter = openPuzzle(session, puzzle, challengeJudge(cell))
  const play = (lines: readonly string[]): PuzzlePosition => {
    const position = positionAfter(lines)
    const isSolution = lines === puzzle.solution
    if (isSolution) model.reveal(cell.id)
    else model.setMoves(cell.id, position.moves, position)
    return { ...position, isRevealed: isSolution || model.isRevealed(cell.id) }
  }
  const saved = listSavedMoves(model.typed(cell.id), session)
  return (
    <PuzzleScreen
      where={[`${lessonNumber(model.lesson)} ${model.lesson.title}`, t('Challenge')]}
      goal={cell.says}
      hints={hintsOf(cell)}
      solution={puzzle.solution}
      opening={{ ...positionAfter(saved), isRevealed: model.isRevealed(cell.id) }}
      session={session}
      play={play}
      types={types}
    />
  )
}
