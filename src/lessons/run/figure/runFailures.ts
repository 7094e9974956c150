/** Finds the searches that gave up or left something unjudged, and the handlers and pictures that threw, in a cell. */
import type { FigureRun, RunFailure } from '../../../core/base/views/figure.ts'
import { NO_PICTURE, pictureOf } from '../../../core/draw/clusterView.ts'
import type { RecordedRun } from '../../../core/draw/pictures/recordedRun.ts'
import { NO_THROW } from '../../../core/run/judgeRun.ts'
import { isUnjudged } from '../../../core/run/neverAtRest.ts'
import { isLate } from '../../../core/scenario/commands/time.ts'
import type { Result, Session } from '../../../core/scenario/session.ts'
import { isUncheckedRuns } from './boundWords.ts'
import { verdictViews } from './figureSubject.ts'
import type { PlayedCommand } from './playCell.ts'

export function runFailures(commands: readonly PlayedCommand[], { run }: Session): RunFailure[] {
  const errors = (run?.moments ?? []).flatMap(({ threw }) => threw?.message ?? [])
  return [
    ...errors.slice(0, 1).map((why): RunFailure => ({ kind: 'threw', why })),
    ...commands.flatMap(({ result }) => failuresOf(result)),
    ...commands.flatMap(({ result }) => unjudgedParts(result)),
    ...commands.flatMap(expiredWait),
  ]
}

/** Returns the first error of a node's `picture`, if the figure shows one. */
export function pictureFailures({ scenes }: FigureRun, { model, worlds }: RecordedRun): RunFailure[] {
  if (!scenes.some(({ nodes }) => nodes.some(({ status }) => status.includes(NO_PICTURE)))) return []
  const [why = ''] = worlds.flatMap((world) =>
    model.cluster.names.flatMap((name) => pictureOf(model, world, name).problem ?? []),
  )
  return [{ kind: 'pictureThrew', why }]
}

export function unjudgedChecks({ checks }: FigureRun): RunFailure[] {
  return checks.flatMap(({ name, neverAtRest }) => (neverAtRest ? { kind: 'checkedEarly', why: name } : []))
}

/** A figure marks these verdicts as passes, although they may hide a livelock. */
function unjudgedParts({ found = [] }: Result): RunFailure[] {
  return found.flatMap((verdict): RunFailure[] => {
    const unchecked = verdict.bound.budgets.find(isUncheckedRuns)
    if (unchecked !== undefined) return [{ kind: 'runsTooLong', why: unchecked }]
    return isUnjudged(verdict) ? [{ kind: 'neverAtRest', why: verdict.property }] : []
  })
}

function expiredWait({ words: [, , output = ''], result: { warnings = [] } }: PlayedCommand): RunFailure[] {
  return warnings.some(({ message }) => isLate(message)) ? [{ kind: 'waitExpired', why: output }] : []
}

/** An error also makes the search's properties give up, so it is the only failure of its command. */
function failuresOf({ view, verdicts, found }: Result): RunFailure[] {
  const error = verdictViews(view).find(
    ({ property, verdict }) => property === NO_THROW && verdict === 'broken',
  )
  if (error !== undefined) return [{ kind: 'threw', why: error.why ?? '' }]
  const [budget = ''] = (found ?? []).flatMap((one) => (one.kind === 'gaveUp' ? one.budget : []))
  return verdicts.some(({ kind }) => kind === 'gaveUp') ? [{ kind: 'gaveUp', why: budget }] : []
}
