/** Collects the errors that handlers threw in a cell, so that `audit` can report each at its line. */

import type { Located } from '../../../core/base/sourceLine.ts'
import type { FigureStep } from '../../../core/base/views/figure.ts'
import { NO_THROW } from '../../../core/run/judgeRun.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { replayRun } from '../../../core/scenario/replayRun.ts'
import { Session } from '../../../core/scenario/session.ts'
import { begin } from '../../../core/world/apply.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { verdictViews } from './figureSubject.ts'
import type { PlayedCommand } from './playCell.ts'

/** Returns the errors that the figure's `steps` report, and those that ended one of the cell's searches. */
export function thrownErrors(
  steps: readonly FigureStep[],
  commands: readonly PlayedCommand[],
  session: Session,
): Located[] {
  const shown = steps.flatMap(({ facts, at }, i) => {
    const reportsError = facts.some(({ verb }) => verb === 'throws')
    return reportsError ? session.current.moments.slice(steps[i - 1]?.at ?? 0, at) : []
  })
  const tokens = commands
    .flatMap(({ result }) => verdictViews(result.view))
    .flatMap(({ property, token }) => (property === NO_THROW && token !== null ? [token] : []))
  const found = tokens.flatMap((token) => replayedSteps(token, session))
  return [...shown, ...found].flatMap(({ threw }) => {
    if (threw === null) return []
    return [threw.located ?? { reason: threw.message, sourceLine: null }]
  })
}

/** Includes the nodes' start, which is not a step of the run but may throw too. */
function replayedSteps(token: string, session: Session): StepRecord[] {
  const copy = new Session(session)
  replayRun(copy, storyOf(token))
  const { model, moments } = copy.current
  return [...begin(model).moments, ...moments]
}
