/** Tests which rules of a task the audit reports as uncovered. */
import { expect, test } from 'vitest'
import { coverageAdvice, quotationProblems, rulesOf } from '../../../src/exercises/audit/ruleCoverage.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import type { Coverage } from '../../../src/library/kit/checkFacts.ts'

const task = `# Tickets

- This is no rule.

## Rules

- Reply **at once**. You may skip numbers. Never repeat
  a number.
  - A retry may get only its old number.

## What is given

- Neither is this.
`

function reportWith(coverage: Partial<Coverage>): CheckReport {
  const filled = { quoted: [], tested: [], undelivered: [], specifications: 1, ...coverage }
  return { verdict: 'passed', checks: [{ name: 'conforms', coverage: filled }] } as never
}

test('the rules are the sentences listed under Rules, except for pure permissions', () => {
  expect(rulesOf(task)).toEqual([
    'Reply at once.',
    'Never repeat a number.',
    'A retry may get only its old number.',
  ])
})

test('a rule is uncovered if nothing quotes it, or if it never applied in a run', () => {
  const quoted = ['Reply at once.', 'Never repeat a number.']
  expect(
    coverageAdvice({ task }, reportWith({ quoted, tested: ['Reply at once.'], undelivered: ['refund'] })),
  ).toEqual([
    'no check covers this rule: add covers: ["Never repeat a number."] to the meta of a check that tests it',
    'no check covers this rule: add covers: ["A retry may get only its old number."] to the meta of a check that tests it',
    '"conforms" never delivers refund, which the solution handles: add a move for it',
  ])
})

test('a quotation must occur in the task, apart from line breaks and emphasis', () => {
  const quoted = ['Reply at once.', 'Never repeat a number.', 'Reply soon.']
  expect(quotationProblems({ task }, reportWith({ quoted }))).toEqual([
    expect.stringMatching(/^"conforms" .* "Reply soon."/),
  ])
})
