/** Builds the state of a cell from what it has just played. */
import type { FigureRun } from '../../core/base/views/figure.ts'
import type { View } from '../../core/base/views/view.ts'
import { LineProblem, type Played } from '../../core/scenario/play.ts'
import { type Cell, isAppCell, type Lesson, type RunCell } from '../format/lesson.ts'
import { findCheckProblem } from './app/findCheckProblem.ts'
import { type CellState, FAILED_ABOVE, IDLE } from './cellState.ts'
import { matchCell, recordingOf } from './matchCell.ts'

export interface CellPlay {
  readonly played: Played | LineProblem | null
  readonly figure?: FigureRun
  readonly summary?: View
}

/** The status is `done` if the cell ran to its end, whatever its verdicts, and otherwise `failed`. */
export function buildState(lesson: Lesson, cell: RunCell, { played, figure, summary }: CellPlay): CellState {
  if (played instanceof LineProblem) return failedState(cell, played)
  const { views, verdicts } = played ?? { views: [], verdicts: [] }
  const output: View | null =
    views.length === 0 ? null : views.length === 1 ? views[0]! : { kind: 'stack', views }
  const result = {
    output,
    ...matchCell(recordingOf(lesson, cell), views),
    verdicts,
    ...(played?.findings && { findings: played.findings }),
    ...(played?.absent && { absent: played.absent }),
    ...(played?.checks && { checks: played.checks }),
    ...(figure && { figure }),
    ...(summary && { summary }),
  }
  const problem = played?.checks ? findCheckProblem(played.checks) : null
  return { cell, ...IDLE, status: problem === null ? 'done' : 'failed', ...result, problem }
}

export function failedState(cell: Cell, { message, line, text, problem }: LineProblem): CellState {
  if (problem.message === FAILED_ABOVE) return { cell, ...IDLE, status: 'failed', problem: FAILED_ABOVE }
  if (isAppCell(cell))
    return {
      cell,
      ...IDLE,
      status: 'failed',
      problem: message,
      shortProblem: problem.message,
      problemLine: line,
    }
  const { headline, suggestion } = problem
  const isShort = headline !== null && suggestion !== null
  const shortProblem = isShort ? `${text}: ${headline}; did you mean ${suggestion}?` : undefined
  // Commands have their lines in the lesson's file.
  const failedLine = cell.kind === 'ts' ? line : line - cell.line
  return { cell, ...IDLE, status: 'failed', problem: message, shortProblem, failedLine }
}
