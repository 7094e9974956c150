/** Tests which earlier changes of state a failure is blamed on. */
// @module-tag full

import { expect, test } from 'vitest'
import { CheckedAnswers } from '../answers.ts'

const answers = new CheckedAnswers('42-spanner')
const only = 'follows every rule of the task'

async function resultOf(wrongAnswer: string) {
  const file = await answers.writeKnown(answers.exercise, wrongAnswer)
  const { checks } = await answers.checker.check(file, { types: false, only })
  return checks.find(({ name }) => name === only)!
}

test('a required change is not blamed when undoing it only avoids the bug', async () => {
  const { verdict, cause } = await resultOf('one-pending-per-key')
  expect([verdict, cause]).toEqual(['failed', undefined])
})

test('a faulty change is blamed although its handler has to change that field in other runs', async () => {
  expect((await resultOf('keeps-four-versions')).cause).toContain('had not changed state.versions')
})
