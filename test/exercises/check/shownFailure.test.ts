/** Tests which failure a learner sees first. */
// @module-tag full
import { afterAll, expect, test } from 'vitest'
import { type CheckOptions, checkExercise } from '../../../src/exercises/check/checker.ts'
import { sentenceOf } from '../../../src/exercises/check/report/reportWords.ts'
import { listedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import { loadExercises } from '../../../src/exercises/format/loadExercise.ts'
import { settledFailure, shownFailure } from '../../../src/exercises/format/shownFailure.ts'
import { readSolution } from '../../../src/exercises/format/solution.ts'
import { resultOf } from '../../../src/learner/workspace/progress.ts'
import { AnswerFolder } from '../answers.ts'

const LONG = { timeout: 120_000 }
const answers = new AnswerFolder()
afterAll(() => answers.remove())
const exercise = loadExercises().find(({ id }) => id === 'two-phase-commit')!

/** Checks the solution after replacing every match of `before`. */
function checkEdited(before: RegExp, after: string, options: CheckOptions) {
  const { text } = readSolution(exercise)[0]!
  expect(text).toMatch(before)
  return checkExercise(exercise, answers.write('start.ts', text.replace(before, after)), {
    types: false,
    ...options,
  })
}

test('a failure on the happy path is shown before an earlier edge case, with its code', LONG, async () => {
  const except = exercise.checks.slice(6).map(({ name }) => name)
  const report = await checkEdited(/^ {4}(?:vote|inquire)\(.*\{$/gm, '$& return;', { except })
  const { checks } = report
  expect(checks.find(({ verdict }) => verdict === 'failed')!.name).toMatch(/^presumes abort/)
  const shown = shownFailure(checks)!
  expect(shown.name).toBe('commits when all vote yes')
  expect(listedSteps(shown).map(({ code }) => code.functions[0]!.name)).toContain('vote')
  expect(resultOf(report, '').failing).toBe(shown.name)
  expect([5, 6].map((n) => settledFailure(checks.slice(0, n), exercise.checks))).toEqual([null, shown])
  expect(sentenceOf('**Open:** wait 2 ** n ms', shown)).toBe('Open: wait 2 ** n ms.')
})
