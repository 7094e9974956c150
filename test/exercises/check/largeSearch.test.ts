/** Tests that a search which outgrows the checker costs a correct answer no points, and that the report says so. */
// @module-tag full
import { expect, test } from 'vitest'
import { undecidedIn } from '../../../src/exercises/check/report/reportWords.ts'
import { readSolution } from '../../../src/exercises/format/solution.ts'
import { CheckedAnswers } from '../answers.ts'

const answers = new CheckedAnswers('05-abd-register')
const SEARCH = 'is linearizable in every schedule'

test.each([
  ['one random digit', 1],
  ['more random digits than a single step can enumerate', 8],
])('request IDs with %s', { timeout: 180_000 }, async (_, digits) => {
  const [{ text }] = readSolution(answers.exercise)
  const random = `Array.from({ length: ${digits} }, () => ctx.pick([...'0123456789abcdef'])).join('')`
  const source = text.replace(/const id = (`.*`)/, `const id = $1 + '.' + ${random}`)
  expect(source).not.toBe(text)
  const report = await answers.checker.check(answers.write('start.ts', source), {
    only: SEARCH,
    types: false,
  })
  expect(report.checks.find(({ name }) => name === SEARCH)).toMatchObject({ verdict: 'passed', earned: 2 })
  expect(undecidedIn(report)).toEqual([expect.stringContaining('then gave up')])
})
