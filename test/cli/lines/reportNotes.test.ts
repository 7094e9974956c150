/** Tests the notes that qualify a check that held, in a student's report and in an instructor's table. */
import { expect, test } from 'vitest'
import { gradeLines } from '../../../cli/commands/grade/gradeLines.ts'
import { reportLines, verdictBlocks } from '../../../cli/lines/exercise/report.ts'
import { selectionPassedLines } from '../../../cli/lines/exercise/selectionPassed.ts'
import { survivedLines } from '../../../cli/lines/exercise/survivedLines.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { EXERCISE, reportOf } from '../fakes.ts'

const OPTIONS = { width: 200, hints: 0, exercise: EXERCISE, next: [] }

const text = (lines) => lines.map(lineText).join('\n')
const verdictLines = (report, options) => verdictBlocks(report, options).flatMap(({ lines }) => lines)

function withHeldCheck(isPass, fields) {
  const report = reportOf(isPass)
  return { ...report, checks: report.checks.with(0, { ...report.checks[0], ...fields }) }
}

function graded(report, width = 400) {
  const student = { name: 'ann', number: null, late: false }
  const grade = { kind: 'graded', report, secret: [] }
  return text(gradeLines([{ student, exercise: EXERCISE, grade, similar: [] }], width))
}

test.each([
  ['a pass', reportLines, true],
  ['a printed failure', reportLines, false],
  ['a failure on the screen', verdictLines, false],
  ['a run of selected checks', selectionPassedLines, true],
])('%s says once that a property was not judged', (_, render, isPass) => {
  const shown = text(render(withHeldCheck(isPass, { unjudged: ['Done'] }), OPTIONS))
  expect(shown.match(/did not judge Done/g)).toHaveLength(1)
  expect(text(render(reportOf(isPass), OPTIONS))).not.toContain('did not judge')
})

test('a report that shows points explains why a check that held earned none', () => {
  const needsFullPass = withHeldCheck(false, { earned: 0 })
  const [held, failed] = needsFullPass.checks
  const withheld = { ...needsFullPass, checks: [failed, held] }
  const note = 'No check earns points'
  expect(text(verdictLines(withheld, OPTIONS))).toContain(note)
  expect(text(verdictLines(withheld, { ...OPTIONS, hidesPoints: true }))).not.toContain(note)
  expect(text(verdictLines(needsFullPass, OPTIONS))).not.toContain(note)
})

test('a pass draws a run only if its lanes show something', () => {
  const run = { nodes: ['n1'], spans: [], steps: 4, interest: 0 }
  const drawn = (outputs) =>
    text(survivedLines(withHeldCheck(true, { survived: { ...run, outputs } }), 80, false))
  expect(drawn([{ node: 'n1', at: 50, text: 'done' }])).toContain('• done')
  expect(drawn([])).toBe('')
})

test('grade lists full marks that rest on a search that gave up', () => {
  const bounds = [{ driver: 'explore', worlds: 500, budgets: [], partial: true }]
  expect(graded(withHeldCheck(true, { bounds }))).toMatch(/Undecided\n {2}ann, .*500 states, then gave up/)
  expect(graded(reportOf(true))).not.toContain('Undecided')
})

test('grade says where to read a reason that it cuts', () => {
  expect(graded(reportOf(false), 60)).toContain('grades.csv has each reason in full')
  expect(graded(reportOf(false))).not.toContain('in full')
})

test("grade never shows only a failed check's name, which reads like a pass", () => {
  const report = reportOf(false)
  const name = 'Agreement, Validity and Termination hold despite Byzantine nodes'
  const failed = { ...report, checks: report.checks.with(1, { ...report.checks[1], name }) }
  expect(graded(failed, 80)).toMatch(/^ann .* {2}rm1 came back with nothing/m)
  expect(graded(failed)).toContain(`${name}: rm1 came back`)
})
