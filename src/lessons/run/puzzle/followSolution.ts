/** Plays a puzzle's solution one move at a time, for a presenter. */
import { t } from '../../../core/base/text/language.ts'
import type { PuzzlePosition } from './puzzle.ts'

/** Returns the commands to play next, or why there are none. The last move is `solution` itself, which reveals it. */
export function followSolution(
  position: PuzzlePosition,
  solution: readonly string[],
): readonly string[] | string {
  const { done, moves, ahead } = position
  if (done) return moves
  if (solution.length === 0) return t('This puzzle shows no solution.')
  if (ahead.length === 0) return t('These moves differ from the solution. Step back to follow it.')
  return ahead.length === 1 ? solution : [...moves, ahead[0]!]
}
