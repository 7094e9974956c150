/** Finds the searches that gave up and the handlers that threw in a cell. */
import type { RunFailure } from '../../../core/base/figure.ts'
import { limitText } from '../../../core/base/verdict.ts'
import { NO_THROW } from '../../../core/run/judgeRun.ts'
import type { Result, Session } from '../../../core/scenario/session.ts'
import { verdictViews } from './figureSubject.ts'
import type { PlayedCommand } from './playCell.ts'

export function runFailures(commands: readonly PlayedCommand[], { run }: Session): RunFailure[] {
  const errors = (run?.moments ?? []).flatMap(({ threw }) => threw?.message ?? [])
  return [
    ...errors.slice(0, 1).map((why): RunFailure => ({ kind: 'threw', why })),
    ...commands.flatMap(({ result }) => failuresOf(result)),
  ]
}

/** An error also makes the search's properties give up, so it is the only failure of its command. */
function failuresOf({ view, verdicts, found }: Result): RunFailure[] {
  const error = verdictViews(view).find(
    ({ property, verdict }) => property === NO_THROW && verdict === 'broken',
  )
  if (error !== undefined) return [{ kind: 'threw', why: error.why ?? '' }]
  const [budget = ''] = (found ?? []).flatMap((one) => (one.kind === 'gaveUp' ? one.budget : []))
  return verdicts.some(({ kind }) => kind === 'gaveUp') ? [{ kind: 'gaveUp', why: limitText(budget) }] : []
}
