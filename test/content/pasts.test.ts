/** Checks that a failure names the past that it followed. The audits test the pasts themselves. */
// isolated: it changes the language
// @module-tag full
import { afterAll, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { happenedText } from '../../src/exercises/check/report/reportWords.ts'
import { exerciseTranslator } from '../../src/exercises/format/exerciseTranslator.ts'
import { CheckedAnswers } from '../exercises/answers.ts'

const answers = new CheckedAnswers('05-cap-register')
afterAll(() => setLanguage('en'))

test('a failure after a past names it, in both languages', { timeout: 120_000 }, async () => {
  const only = 'never applies a put that failed with error 11'
  const file = await answers.writeKnown(answers.exercise, 'error-11-after-silence')
  const { checks } = await answers.checker.check(file, { types: false, only })
  const failed = checks.find(({ name }) => name === only)!
  expect(happenedText(failed)).toContain('stored that value; this run began with a long idle period.')
  await setLanguage('zh-CN')
  exerciseTranslator().useChecks(answers.exercise)
  expect(happenedText(failed)).toContain('存过这个值；这次运行先经历了长时间的空闲。')
})
