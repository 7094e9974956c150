/** Runs a notebook as a test, for `run NOTE.md`. */
import { t } from '../../../src/core/base/language.ts'
import { type Tone, toned } from '../../../src/core/base/view.ts'
import { safeLine } from '../../../src/core/draw/wrap.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { type TestResult, testCell } from '../../../src/lessons/notebook/testCell.ts'
import { ownFileOf } from '../../course/liveProtocols.ts'
import { newLessonRunner, newSession } from '../../course/newSession.ts'
import { paint } from '../../terminal/theme.ts'
import { EXIT, type Io } from '../command.ts'
import { exitForCells, requireNotebook, requireProtocols } from './givenNotebook.ts'

const OUTCOMES: { readonly [outcome in TestResult['outcome']]: { mark: string; tone: Tone; code: number } } =
  {
    passed: { mark: '✓', tone: 'good', code: EXIT.good },
    unchecked: { mark: '·', tone: 'dim', code: EXIT.good },
    failed: { mark: '✗', tone: 'bad', code: EXIT.failed },
    mistake: { mark: '✗', tone: 'bad', code: EXIT.usage },
    invalid: { mark: '✗', tone: 'bad', code: EXIT.invalid },
    gaveUp: { mark: '?', tone: 'warn', code: EXIT.gaveUp },
  }

export async function testNotebook(io: Io, file: string): Promise<number> {
  const { notebook } = requireNotebook(io, file)
  await requireProtocols(ownFileOf(notebook))
  const outcomes: TestResult['outcome'][] = []
  for (const cell of cellsOf(notebook)) {
    if (cell.kind !== 'scenario' || cell.problem !== undefined) continue
    io.compute(() => {
      for (const result of testCell(notebook, cell, newSession)) {
        outcomes.push(result.outcome)
        printResult(io, file, result)
      }
    })
  }
  const codes = [...outcomes.map((one) => OUTCOMES[one].code), await runTypeScript(io, file, notebook)]
  // The codes are in the order of their precedence, so a wrong verdict is never reported as inconclusive.
  const failures = codes.filter((code) => code !== EXIT.good)
  if (failures.length > 0) return Math.min(...failures)
  if (outcomes.includes('passed')) return EXIT.good
  io.err(`${t('{file} checks nothing: none of its cells has an explore, fuzz, check or expect', { file })}\n`)
  return EXIT.failed
}

/** A result stays on one line, so that an editor or a CI service can link to its place. */
function printResult(io: Io, file: string, { outcome, line, setting, says, warnings }: TestResult): void {
  const { mark, tone } = OUTCOMES[outcome]
  const place = [`${file}:${line}`, setting].filter(Boolean).join(' ')
  const [first = t('no verdict'), ...more] = says.map(safeLine)
  const lines = [
    [...toned(tone, `${io.ascii ? outcome : mark} `), ...toned('plain', `${place}: ${first}`)],
    ...more.map((text) => toned('plain', `  ${text}`)),
    ...warnings.map((text) => toned('warn', `  ! ${safeLine(text)}`)),
  ]
  for (const one of lines) io.out(`${paint(one, io.theme)}\n`)
}

/** Such a cell has no verdict, but it must run. Also reports the blocks that are malformed or skipped. */
async function runTypeScript(io: Io, file: string, notebook: Lesson): Promise<number> {
  const ids = cellsOf(notebook).flatMap(({ kind, id }) => (kind === 'ts' ? id : []))
  const runner = newLessonRunner(notebook)
  try {
    await runner.runNext({ ids, drawn: [] })
  } finally {
    runner.close()
  }
  const states = runner.notebook.cells.filter(({ cell }) => ids.includes(cell.id))
  for (const { cell, problem } of states)
    if (problem !== null)
      printResult(io, file, {
        outcome: 'mistake',
        line: cell.line,
        setting: '',
        says: problem.split('\n'),
        warnings: [],
      })
  return exitForCells(io, notebook, states)
}
