/** Tests that decisions follow typed fields, by giving them sentences that the program never prints. */

import { expect, onTestFinished, test } from 'vitest'
import { reportToJson } from '../../cli/commands/exercise/reportToJson.ts'
import { printJudgement } from '../../cli/commands/run/judgeReport.ts'
import { drawnSteps } from '../../cli/lines/exercise/drawnSteps.ts'
import { scenarioLines } from '../../cli/lines/exercise/scenarios.ts'
import { PLAIN } from '../../cli/terminal/theme.ts'
import type { Bound } from '../../src/core/base/verdict.ts'
import { alternatives } from '../../src/core/protocols/index.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { changesRun, effectOf } from '../../src/core/scenario/session.ts'
import { readCheckMessage } from '../../src/exercises/check/report/readCheckMessage.ts'
import { shownIn } from '../../src/exercises/check/report/reportWords.ts'
import type { NamedCode } from '../../src/lessons/code/codeIndex.ts'
import { firstEdits } from '../../src/lessons/run/firstEdits.ts'
import type { CheckOutcome } from '../../src/library/kit/checkMessages.ts'
import { LESSON, reportOf, SCENARIO } from './fakes.ts'

const REWORDED = '另一种说法'

test.each([
  [{ why: REWORDED, reason: 'memory' }, true],
  [{ why: '2 MB of memory' }, false],
])('judge suggests more memory by the reason of %j', (fields, isSuggested) => {
  let out = ''
  const io = { columns: 200, theme: PLAIN, out: (part: string) => (out += part) }
  const verdict = { kind: 'gaveUp', property: 'Linearizable', ...fields }
  printJudgement(io as never, '', { history: [], verdict, ignoredFields: [], notes: [] } as never, 2)
  expect(out.includes('--memory 8')).toBe(isSuggested)
})

test('a safe variant is not suggested as a bug, however the variants are described', () => {
  for (const variant of alternatives.filter(({ protocol }) => protocol === 'raft-log')) {
    const { says } = variant
    onTestFinished(() => void Object.assign(variant, { says }))
    Object.assign(variant, { says: variant.safe ? REWORDED : 'not safe' })
  }
  const index = ['rule.backtrack', 'rule.mayCommit'].map((name) => ({ name, kind: 'rule' }) as NamedCode)
  expect(firstEdits('raft-log', LESSON, index).map(({ name }) => name)).toEqual(['rule.mayCommit'])
})

test('a command keeps its effect under another name', () => {
  const renamed = commands.map((command) => ({ ...command, name: `my-${command.name}` }))
  const lines = ['  my-fuzz seeds=3', 'my-judge Linearizable', 'my-simulate', 'my-crash n1', 'fuzz']
  expect(lines.map((line) => [effectOf(line, renamed), changesRun(line, renamed)])).toEqual([
    ['searches', false],
    ['checks', false],
    ['simulates', true],
    ['changes', true],
    ['changes', true],
  ])
})

test('a line of recorded output is shown as an expectation', () => {
  const scenario = { ...SCENARIO, text: 'n1 up', happened: REWORDED, trace: null }
  const lines = scenarioLines([scenario], { width: 80 } as never)
  expect(lines.map((line) => line.map(({ text }) => text).join('')).join('\n')).toMatch(/Expected +n1 up/)
})

test('the bounds of a report come from their data, as do those of its JSON', () => {
  const bounds: Bound[] = [
    { driver: 'explore', worlds: 1200, depth: 9, budgets: ['0 drops', '1 crash'], unfinished: 5000 },
    { driver: 'simulate', runs: 120, budgets: ['loss', 'partitions'] },
  ]
  const absent = { expected: null, happened: null, why: null, hint: null, coverage: null, story: null }
  const empty = { cost: null, stack: null, names: [], fuelStop: null, log: [], dropped: 0 }
  const sent = { ...absent, ...empty, name: 'a', verdict: 'passed', bounds }
  const { outcome } = readCheckMessage({ kind: 'checkEnded', outcome: sent }) as { outcome: CheckOutcome }
  const passed = reportOf(true)
  const report = { ...passed, checks: [{ ...passed.checks[0]!, bound: REWORDED, bounds: outcome.bounds }] }
  expect(shownIn(report)).toEqual([
    'all 1,200 states up to depth 9 with 1 crash, and 5,000 states of a larger search, which was not finished',
    '120 random runs with loss, partitions',
  ])
  expect(JSON.stringify(reportToJson(report))).toContain(
    '"all 1,200 states up to depth 9; 0 drops, 1 crash, and 5,000 states of a larger search, which was not finished; 120 random runs; loss, partitions"',
  )
})

test('a reply that a script only read becomes an arrow', () => {
  const log = { kind: 'mark', lane: 'n1', mark: 'log', text: REWORDED } as const
  const rows = [log, { ...log, sent: { to: 'n2', text: 'ok' } }].map((what) => ({ label: '', step: 0, what }))
  const [step] = drawnSteps({ kind: 'timeline', lanes: ['n1', 'n2'], rows }, 1)
  expect(step!.rows[1]).toMatchObject({ kind: 'message', from: 'n1', to: 'n2', text: 'ok' })
})
