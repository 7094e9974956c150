/** Plays the commands of a scenario cell, and notes where each one left the run. */
import { catchError } from '../../../core/base/errors.ts'
import { LineProblem, type Played } from '../../../core/scenario/play.ts'
import { playRequiring } from '../../../core/scenario/requiredEvents.ts'
import type { Result, Session } from '../../../core/scenario/session.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import type { ScenarioCell } from '../../format/lesson.ts'

/** A point of a run. A later command may abandon that run, which `last` reveals. */
export interface Point {
  readonly model: Model | null
  readonly steps: number
  readonly last: StepRecord | undefined
}

export interface PlayedCommand extends Point {
  readonly words: readonly string[]
  readonly result: Result
}

export interface PlayedCell {
  readonly played: Played | LineProblem
  readonly before: Point
  /** The commands that succeeded, in order. */
  readonly commands: readonly PlayedCommand[]
}

export function playCell(
  session: Session,
  lines: ScenarioCell['commands'],
  occurs: readonly string[] = [],
): PlayedCell {
  const point = (): Point => {
    const { model = null, moments = [] } = session.run ?? {}
    return { model, steps: moments.length, last: moments.at(-1) }
  }
  const before = point()
  const commands: PlayedCommand[] = []
  session.onResult = (words, result) => commands.push({ ...point(), words, result })
  try {
    return { before, commands, played: catchError(LineProblem, () => playRequiring(session, lines, occurs)) }
  } finally {
    session.onResult = null
  }
}
