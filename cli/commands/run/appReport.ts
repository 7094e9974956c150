/** Prints the results of application checks, and chooses the exit code, whichever servers they have run on. */
import { describeUntested, listUntested } from '../../../src/core/app/check/isShownToFail.ts'
import type { Check } from '../../../src/core/app/check/readCheck.ts'
import { type AppResult, type AppVerdict, isExpected } from '../../../src/core/base/app/appResult.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { linesView, toned, type View } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { UsageProblem } from '../../errors.ts'
import { combineExitCodes, EXIT, type Io, print } from '../command.ts'
import { failOnWarning } from '../options/failOnWarning.ts'

export interface RunOptions {
  readonly only: string | null
  readonly failsOnWarning: boolean
}

export interface Reported {
  readonly check: Check
  readonly result: AppResult
  /** All checks of its file or block. */
  readonly siblings: readonly Check[]
}

export function showViews(io: Io, views: readonly View[]): void {
  print(
    io,
    views.flatMap((view) => renderView(view, { width: io.columns, ascii: io.ascii, sentences: io.aloud })),
  )
}

export function requireSelection<Kind extends Check>(checks: readonly Kind[], only: string | null): Kind[] {
  const selected = checks.filter(({ name }) => only === null || name === only)
  if (selected.length > 0 || checks.length === 0) return selected
  const names = checks.map(({ name }) => `"${name}"`).join(', ')
  throw new UsageProblem(
    t('there is no check "{name}"', { name: only! }),
    t('the checks are {names}', { names }),
  )
}

export function suggestRealServers(io: Io, verdicts: readonly AppVerdict[]): void {
  if (verdicts.some((verdict) => verdict.kind === 'error' && verdict.isUnsupported))
    showViews(io, [
      linesView(
        '',
        toned('dim', t('With --real, the checks run on Node itself and real servers, which support more.')),
      ),
    ])
}

export function concludeChecks(
  io: Io,
  file: string,
  reported: readonly Reported[],
  { failsOnWarning }: RunOptions,
): number {
  if (reported.length === 0) {
    io.err(`${t('{file} checks nothing: it never calls checkApp', { file })}\n`)
    return EXIT.failed
  }
  const results = reported.map(({ result }) => result)
  const code = combineExitCodes(results.map(chooseExitCode))
  if (code !== EXIT.good) return code
  const untested = new Set(reported.flatMap(({ check, siblings }) => listUntested(check, siblings)))
  if (untested.size > 0) showViews(io, [linesView('', toned('warn', `! ${describeUntested([...untested])}`))])
  const hasWarned =
    untested.size > 0 || results.some(({ verdict }) => verdict.kind === 'held' && verdict.warnings.length > 0)
  return failsOnWarning && hasWarned ? failOnWarning(io) : EXIT.good
}

function chooseExitCode(result: AppResult): number {
  if (isExpected(result)) return EXIT.good
  return { held: EXIT.failed, violated: EXIT.failed, error: EXIT.invalid, gaveUp: EXIT.gaveUp }[
    result.verdict.kind
  ]
}
