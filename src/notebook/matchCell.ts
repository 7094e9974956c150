/** Compares a cell's output with the expected output in its lesson. */
import type { View } from '../base/view.ts'
import { chainTo, type Lesson, type RunCell } from '../lesson/lesson.ts'
import { matchOutput } from '../scenario/expected/matchOutput.ts'
import { goldenText } from '../scenario/play.ts'
import type { Protocol } from '../world/model.ts'
import type { CellState } from './cellState.ts'

export type CellMatch = Pick<CellState, 'matches' | 'isReworded'>

export function matchCell(
  lesson: Lesson,
  cell: RunCell,
  views: readonly View[],
  protocols: readonly Protocol[],
): CellMatch {
  const { kind, expected } = cell
  if (expected === null) return { matches: null }
  // A TypeScript cell's output comes entirely from the author's code, so it must match exactly.
  if (kind === 'ts') return { matches: goldenText(views) === expected }
  const commands = chainTo(lesson, cell)
    .map(({ source }) => source)
    .join('\n')
  const match = matchOutput(views, expected, { commands, protocols })
  return match.kind === 'reworded' ? { matches: true, isReworded: true } : { matches: match.kind === 'exact' }
}
