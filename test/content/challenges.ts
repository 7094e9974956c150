/** Lists the challenges of the course, and opens them as puzzles. */
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { type ChallengeCell, cellsOf } from '../../src/lessons/format/lesson.ts'
import { challengeJudge, challengePuzzle } from '../../src/lessons/run/puzzle/challengePuzzle.ts'
import { openPuzzle } from '../../src/lessons/run/puzzle/openPuzzle.ts'

const { lessons } = readLessons()

export const CHALLENGES = lessons.flatMap((lesson) =>
  cellsOf(lesson).flatMap((cell) =>
    cell.kind === 'challenge' ? [[`${lesson.number} ${cell.id}`, cell] as const] : [],
  ),
)

export function opened(cell: ChallengeCell) {
  const lesson = lessons.find((one) => cellsOf(one).includes(cell))!
  const [session, puzzle] = [newSession(), challengePuzzle(cell, lesson)]
  return { session, puzzle, positionAfter: openPuzzle(session, puzzle, challengeJudge(cell)) }
}
