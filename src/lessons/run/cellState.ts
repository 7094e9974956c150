/** Describes the latest result of a cell. */
import type { AppResult } from '../../core/base/app/appResult.ts'
import type { Playback } from '../../core/base/app/playback.ts'
import { phrase } from '../../core/base/text/language.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import type { View } from '../../core/base/views/view.ts'
import type { AbsentEvents, CellFindings } from '../../core/scenario/play.ts'
import type { Result } from '../../core/scenario/session.ts'
import type { Cell } from '../format/lesson.ts'

export interface CellState {
  readonly cell: Cell
  readonly status: 'idle' | 'done' | 'failed'
  readonly output: View | null
  /** The recording that a scenario's figure plays. It isn't saved, so a restored cell has none. */
  readonly figure?: FigureRun
  /** The prompt's rows for a notebook's scenario, which the screen shows unless the cell asks for a picture. */
  readonly summary?: View | undefined
  /** Whether the output matches the expected output, or null if the lesson specifies none. */
  readonly matches: boolean | null
  /** Set if only the verdicts match a recording of another release. */
  readonly isOutdated?: boolean
  readonly verdicts: Result['verdicts']
  /** Set if events that the cell names in `occurs=` didn't occur. */
  readonly absent?: AbsentEvents
  readonly findings?: CellFindings
  /** The results of a `ts app` block's checks. They aren't saved, so a restored cell has none. */
  readonly checks?: readonly AppResult[]
  /** The run that each of those checks shows on a live page. Only an export records them. */
  readonly playbacks?: readonly (Playback | null)[]
  /** For a prediction, the index of the chosen answer. */
  readonly chosen: number | null
  /** For a claim that has run, the gaps in its proof. Empty if the claim is proven. */
  readonly unproven: readonly string[]
  /**
   * For a scenario with an invalid line, an error message that includes the line, the position and a
   * suggestion.
   */
  readonly problem: string | null
  /** The line of a `ts app` block that the problem is on, counting from its first. */
  readonly problemLine?: number
  /** The line of any other cell's source that has failed, counting from its first. */
  readonly failedLine?: number
  /** Set if the cell has failed because it exceeded the limit on time or memory. */
  readonly isOverLimit?: boolean
  /** Replaces `problem` in a report, if its suggestion makes a long list of valid words unnecessary. */
  readonly shortProblem?: string | undefined
  /**
   * Set if the result is stale because this cell or an earlier one has changed. `answer` is the answer that
   * was chosen before the change.
   */
  readonly older: { readonly answer: string | null } | null
}

/** The learner's progress in a challenge. */
export interface ChallengeState {
  readonly steps: number
  readonly done: boolean
  readonly says: string
}

/** The state of a cell that has not run. */
export const IDLE = {
  status: 'idle',
  output: null,
  matches: null,
  verdicts: [],
  chosen: null,
  unproven: [],
  problem: null,
  older: null,
} as const

/** The problem of a learner's cell whose chain has failed. It names no cell, since their ids aren't shown. */
export const FAILED_ABOVE = phrase('it continues a cell above, which failed')

export function viewsOf(output: View | null): readonly View[] {
  if (output === null) return []
  return output.kind === 'stack' ? output.views : [output]
}
