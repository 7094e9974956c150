/** Runs a notebook as a test, for `run NOTE.md`. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Tone, toned } from '../../../src/core/base/views/view.ts'
import { safeLine } from '../../../src/core/draw/wrap.ts'
import { cellsOf, isAppCell, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { compareRecording, type TestResult, testCell } from '../../../src/lessons/notebook/testCell.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { newLessonRunner, newSession } from '../../course/kernels/newSession.ts'
import { ownFileOf } from '../../course/protocols/liveProtocols.ts'
import { paint } from '../../terminal/theme.ts'
import { combineExitCodes, EXIT, type Io } from '../command.ts'
import { failOnWarning } from '../options/failOnWarning.ts'
import { ProgressMeter } from '../run/progressMeter.ts'
import { watchSearches } from '../run/watchSearches.ts'
import {
  exitForCells,
  exitForSkippedCells,
  listOmissions,
  requireNotebook,
  requireProtocols,
} from './givenNotebook.ts'

const OUTCOMES: { readonly [outcome in TestResult['outcome']]: { mark: string; tone: Tone; code: number } } =
  {
    passed: { mark: '✓', tone: 'good', code: EXIT.good },
    unchecked: { mark: '·', tone: 'dim', code: EXIT.good },
    failed: { mark: '✗', tone: 'bad', code: EXIT.failed },
    mistake: { mark: '✗', tone: 'bad', code: EXIT.usage },
    invalid: { mark: '✗', tone: 'bad', code: EXIT.invalid },
    gaveUp: { mark: '?', tone: 'warn', code: EXIT.gaveUp },
  }

export async function testNotebook(io: Io, file: string, failsOnWarning: boolean): Promise<number> {
  const { notebook } = requireNotebook(io, file)
  await requireProtocols(ownFileOf(notebook))
  const results: TestResult[] = []
  const report = (result: TestResult): void => {
    results.push(result)
    printResult(io, file, result)
  }
  for (const cell of cellsOf(notebook)) {
    if (cell.kind !== 'scenario' || cell.problem !== undefined) continue
    watchSearches(io, (onlooker, meter) =>
      io.compute(() => {
        for (const result of testCell(notebook, cell, () => Object.assign(newSession(), { onlooker }))) {
          meter.clear()
          report(result)
        }
      }),
    )
  }
  const typed = await runTypeScript(io, notebook)
  for (const state of typed) (await judgeTypeScript(notebook, state)).forEach(report)
  const verdicts = typed.flatMap(({ checks = [] }) => checks.map(({ verdict }) => verdict))
  if (verdicts.length > 0) (await import('../run/appReport.ts')).suggestRealServers(io, verdicts)
  const plain = typed.filter(({ cell }) => !isAppCell(cell))
  const codes = [
    ...results.map(({ outcome }) => OUTCOMES[outcome].code),
    exitForCells(io, notebook, plain),
    exitForSkippedCells(notebook),
  ]
  const hasWarned = results.some(({ warnings }) => warnings.length > 0) || listOmissions(notebook).length > 0
  if (failsOnWarning && hasWarned) codes.push(failOnWarning(io))
  const code = combineExitCodes(codes)
  if (code !== EXIT.good || results.some(({ outcome }) => outcome === 'passed')) return code
  io.err(`${t('{file} checks nothing: none of its cells has an explore, fuzz, check or expect', { file })}\n`)
  return EXIT.failed
}

/** A result stays on one line, so that an editor or a CI service can link to its place. */
function printResult(
  io: Io,
  file: string,
  { outcome, line, setting, says, warnings, assumptions = [] }: TestResult,
): void {
  const { mark, tone } = OUTCOMES[outcome]
  const place = safeLine([`${file}:${line}`, setting].filter(Boolean).join(' '))
  const [first = t('no verdict'), ...more] = says.map(safeLine)
  const lines = [
    [...toned(tone, `${io.ascii ? outcome : mark} `), ...toned('plain', `${place}: ${first}`)],
    ...more.map((text) => toned('plain', `  ${text}`)),
    ...warnings.map((text) => toned('warn', `  ! ${safeLine(text)}`)),
    ...assumptions.map((text) => toned('dim', `  - ${safeLine(text)}`)),
  ]
  for (const one of lines) io.out(`${paint(one, io.theme)}\n`, 'verbatim')
}

async function runTypeScript(io: Io, notebook: Lesson): Promise<CellState[]> {
  const ids = cellsOf(notebook).flatMap(({ kind, id }) => (kind === 'ts' ? id : []))
  const runner = newLessonRunner(notebook)
  const meter = new ProgressMeter(io)
  try {
    await runner.runNext({ ids, drawn: [] }, (progress) => meter.show(progress))
  } finally {
    meter.clear()
    runner.close()
  }
  return runner.notebook.cells.filter(({ cell }) => ids.includes(cell.id))
}

/** Only a `ts app` block has verdicts, so another cell has a result only if something is wrong with it. */
async function judgeTypeScript(notebook: Lesson, state: CellState): Promise<TestResult[]> {
  const { cell, problem, findings, output } = state
  if (isAppCell(cell))
    return (await import('../../../src/lessons/notebook/testAppCell.ts')).testAppCell(notebook, cell, state)
  const warnings = (findings?.warnings ?? []).map((text) => say(text))
  const assumptions: string[] = []
  if (cell.kind === 'ts' && problem === null) {
    const compared = compareRecording(notebook, cell, output === null ? [] : [output])
    warnings.push(...compared.warnings)
    assumptions.push(...compared.advice)
  }
  const result = { line: cell.line, setting: '', warnings, assumptions }
  if (problem !== null) return [{ ...result, outcome: 'mistake', says: problem.split('\n') }]
  if (findings?.failedAssertion) return [{ ...result, outcome: 'failed', says: [findings.failedAssertion] }]
  return warnings.length + assumptions.length === 0 ? [] : [{ ...result, outcome: 'unchecked', says: [] }]
}
