/** Compares a cell's output with the expected output in its lesson. */

import { omitTrialWarnings } from '../../compat/recordings/additions.ts'
import { matchOutput } from '../../compat/recordings/matchOutput.ts'
import { asReleased } from '../../compat/recordings/releasedCharts.ts'
import type { View } from '../../core/base/view.ts'
import { goldenText } from '../../core/scenario/play.ts'
import type { Protocol } from '../../core/world/model.ts'
import { chainTo, isAppCell, type Lesson, type RunCell } from '../format/lesson.ts'
import { matchChecks } from './app/matchChecks.ts'
import type { CellState } from './cellState.ts'
import { flatViews } from './figure/figureSubject.ts'

export type CellMatch = Pick<CellState, 'matches' | 'isReworded'>

export function matchCell(
  lesson: Lesson,
  cell: RunCell,
  views: readonly View[],
  protocols: readonly Protocol[],
): CellMatch {
  const { kind, expected } = cell
  if (expected === null) return { matches: null }
  if (kind === 'ts' && goldenText(views) === expected) return { matches: true }
  if (isAppCell(cell))
    return matchChecks(views.flatMap(flatViews), expected)
      ? { matches: true, isReworded: true }
      : { matches: false }
  // Any other TypeScript cell's output comes entirely from the author's code, so it must match exactly.
  if (kind === 'ts') {
    const released = [false, true].map((overprints) => views.map((view) => asReleased(view, overprints)))
    return [views, ...released].some(
      (all) => omitTrialWarnings(goldenText(all)) === omitTrialWarnings(expected),
    )
      ? { matches: true, isReworded: true }
      : { matches: false }
  }
  const commands = chainTo(lesson, cell)
    .map(({ source }) => source)
    .join('\n')
  const match = matchOutput(views, expected, { commands, protocols })
  return match.kind === 'reworded' ? { matches: true, isReworded: true } : { matches: match.kind === 'exact' }
}
