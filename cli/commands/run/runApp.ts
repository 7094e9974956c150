/** Runs the application checks of a TypeScript file, for `run FILE.ts`. */
import { realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { getHeapStatistics } from 'node:v8'
import { isShownToFail } from '../../../src/core/app/check/isShownToFail.ts'
import { type Check, NEVER_STUCK } from '../../../src/core/app/check/readCheck.ts'
import type { App } from '../../../src/core/app/model/appModel.ts'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import { type AppResult, isExpected } from '../../../src/core/base/app/appResult.ts'
import { t } from '../../../src/core/base/language.ts'
import { linesView, toned, type View } from '../../../src/core/base/view.ts'
import { showError, showResult } from '../../../src/core/draw/race/resultView.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { compileAppFile } from '../../../src/host/app/compileAppFile.ts'
import { openApp } from '../../../src/host/app/openApp.ts'
import { loadSqlParser } from '../../../src/host/sqlParser/loadInNode.ts'
import { limitMainThread } from '../../course/protocolBuilds.ts'
import { UsageProblem } from '../../errors.ts'
import { EXIT, type Io, print } from '../command.ts'
import { failOnWarning } from '../options/failOnWarning.ts'
import { YOUNG_GENERATION_BYTES } from './isMemoryFull.ts'
import { ProgressMeter } from './progressMeter.ts'

interface RunOptions {
  readonly only: string | null
  readonly failsOnWarning: boolean
}

export async function runApp(
  io: Io,
  file: string,
  text: string,
  { only, failsOnWarning }: RunOptions,
): Promise<number> {
  const show = (views: readonly View[]): void =>
    print(
      io,
      views.flatMap((view) => renderView(view, { width: io.columns, ascii: io.ascii, sentences: io.aloud })),
    )
  const [compiled] = await Promise.all([compileAppFile(file, text), limitMainThread()])
  const opened = await openApp(compiled, basename(realpathSync(file)), loadSqlParser)
  if (opened.kind === 'error') {
    show([showError(opened)])
    return EXIT.invalid
  }
  if (opened.app.checks.length === 0) {
    io.err(`${t('{file} checks nothing: it never calls checkApp', { file })}\n`)
    return EXIT.failed
  }
  const checks = selectChecks(opened.app, only)
  // A signal would be lost if its handler came back between two searches.
  const results = io.compute(() =>
    checks.map((check, i) => {
      const result = runWithProgress(io, opened.app, check)
      if (i > 0) io.out('\n')
      show(showResult(result))
      return result
    }),
  )
  // The codes are in the order of their precedence, so a wrong verdict is never reported as inconclusive.
  const failures = results.map(chooseExitCode).filter((code) => code !== EXIT.good)
  if (failures.length > 0) return Math.min(...failures)
  const untested = new Set(checks.flatMap((check) => listUntested(check, opened.app)))
  if (untested.size > 0) show([linesView('', toned('warn', `! ${describeUntested([...untested])}`))])
  const hasWarned =
    untested.size > 0 || results.some(({ verdict }) => verdict.kind === 'held' && verdict.warnings.length > 0)
  return failsOnWarning && hasWarned ? failOnWarning(io) : EXIT.good
}

/** One invariant of each check is enough, because the others often only demand progress. */
function listUntested({ always, atEnd, expect }: Check, { checks }: App): string[] {
  const invariants = [...always, ...atEnd]
  const isTested =
    expect !== 'held' || [...invariants, NEVER_STUCK].some((name) => isShownToFail(name, checks))
  return isTested ? [] : invariants.slice(0, 1)
}

function describeUntested(invariants: readonly string[]): string {
  return t('no check shows that {names} can fail; add one with "expect"', { names: invariants.join(', ') })
}

function selectChecks({ checks }: App, only: string | null): App['checks'] {
  const selected = checks.filter(({ name }) => only === null || name === only)
  if (selected.length > 0) return selected
  const names = checks.map(({ name }) => `"${name}"`).join(', ')
  throw new UsageProblem(
    t('there is no check "{name}"', { name: only! }),
    t('the checks are {names}', { names }),
  )
}

function runWithProgress(io: Io, app: App, check: App['checks'][number]): AppResult {
  const meter = new ProgressMeter(io)
  const result = runCheck(app, check, {
    // The search only estimates its memory.
    maxBytes: (getHeapStatistics().heap_size_limit - YOUNG_GENERATION_BYTES) / 2,
    onProgress(seen) {
      meter.show({ kind: 'explore', ...seen })
      return true
    },
  })
  meter.clear()
  return result
}

function chooseExitCode(result: AppResult): number {
  if (isExpected(result)) return EXIT.good
  return { held: EXIT.failed, violated: EXIT.failed, error: EXIT.invalid, gaveUp: EXIT.gaveUp }[
    result.verdict.kind
  ]
}
