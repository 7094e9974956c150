/** Tests that the feedback on a platform leads with the reason, and that its points add up. */
import { describe, expect, test } from 'vitest'
import { sum } from '../../../../src/core/base/collections.ts'
import { scored } from '../../../../src/exercises/check/report/results.ts'
import type { CheckResult } from '../../../../src/exercises/format/exercise.ts'
import { type StudentResult, studentsOf } from '../../../../src/teaching/grade/classResult.ts'
import { classroom50Result } from '../../../../src/teaching/grade/platforms/classroom50.ts'
import { commentedPoints, feedbackComment } from '../../../../src/teaching/grade/platforms/feedbackComment.ts'
import { gradescopeResults } from '../../../../src/teaching/grade/platforms/gradescope.ts'
import { explainCheck } from '../../../../src/teaching/grade/reports/explainCheck.ts'
import { EXERCISE, reportOf } from '../../../cli/fakes.ts'

const PASSED: CheckResult = { ...reportOf(true).checks[0]!, points: 1, earned: 1 }
const FAILED: CheckResult = { ...reportOf(false).checks[1]!, points: 1, happened: 'no vote', why: null }

/** Grades an exercise that is worth 40 points. */
function resultOf(results: readonly CheckResult[]): StudentResult {
  const checks = results.map((check, i) => ({ ...check, name: `check ${i + 1}` }))
  const exercise = { ...EXERCISE, checks }
  const grade = { kind: 'graded', report: { ...reportOf(false), ...scored(checks) }, secret: [] } as const
  const student = { name: 'Ann', number: '1', late: false }
  const exercises = [{ id: exercise.id, weight: 40 }]
  const assignment = { id: 'hw1', title: 'Commit', due: null, showsSolution: true, exercises }
  return studentsOf([{ student, exercise, problem: null, grade, similar: [] }], [exercise], assignment)[0]!
}

describe("Moodle's comment", () => {
  const itemsOf = (...checks: CheckResult[]): string[] =>
    feedbackComment(resultOf(checks), false).match(/(?<=<li>).*?(?=<\/li>)/g) ?? []

  test('says first that the first check failed, and only counts the other failures', () => {
    expect(itemsOf(FAILED, FAILED, PASSED, FAILED)).toEqual([
      'An answer earns points only if it passes the first check.',
      'Failed &quot;check 1&quot; (0 of 10 points): no vote.',
      '2 other checks also failed.',
    ])
    expect(itemsOf(FAILED, PASSED)).toHaveLength(2)
    expect(commentedPoints(feedbackComment(resultOf([FAILED]), false))).toEqual([{ earned: 0, most: 40 }])
  })

  test('lists every failure that cost points of its own', () => {
    expect(itemsOf(PASSED, FAILED, FAILED).map((item) => /check \d/.exec(item)?.[0])).toEqual([
      'check 2',
      'check 3',
    ])
  })

  test('lists every failure of an incident, whose questions earn points independently', () => {
    const result = resultOf([FAILED, FAILED])
    const assignment = { ...result.assignment!, exercises: [], incidents: result.assignment!.exercises }
    const comment = feedbackComment({ ...result, assignment }, false)
    expect(comment).toMatch(/check 1.*check 2/)
    expect(comment).not.toContain('first check')
  })

  test.each([
    ['the task says: "Send `a<b`."', 'the task says: &quot;Send <code>a&lt;b</code>.&quot;'],
    ['it waits for "t1"', 'it waits for &quot;t1&quot;.'],
    ['who decides?', 'who decides?'],
  ])('writes %s as HTML, with one mark at its end', (text, html) => {
    expect(itemsOf(PASSED, { ...FAILED, happened: text, why: text })).toEqual([
      `Failed &quot;check 2&quot; (0 of 20 points): ${html} Why: ${html}`,
    ])
  })
})

test.each([
  [12, true],
  [13, false],
])('a timeline of %i lanes is shown: %s', (n, isShown) => {
  const lanes = Array.from({ length: n }, (_, i) => `c${i + 1}`)
  const trace = { ...FAILED.trace!, picture: { kind: 'timeline', lanes, rows: [] } as const }
  const text = explainCheck({ ...FAILED, trace }, true)
  expect([/c1 +c2 /.test(text), text.includes(`has ${n} lanes`)]).toEqual([isShown, !isShown])
  expect(text).toContain(`debug ${trace.token}`)
})

describe('the tests of checks that share 40 points', () => {
  const ENV = { SUBMISSION_TAG: '' }
  const resultWith = (passes: (i: number) => boolean): StudentResult =>
    resultOf(Array.from({ length: 19 }, (_, i) => (passes(i) ? PASSED : FAILED)))

  test.each([1, 2, 3, 7, 19])('add up to the total if one in %i of 19 passes', (n) => {
    const result = resultWith((i) => i % n === 0)
    const platforms = [
      { ...JSON.parse(gradescopeResults(result)!), most: 'max_score', form: /^\d(\.\d\d?)?$/ },
      { ...JSON.parse(classroom50Result(result, ENV, new Date(0))!), most: 'max-score', form: /^\d$/ },
    ]
    expect(platforms[0].score).toBe(result.points!.earned)
    for (const { score, tests, most, form } of platforms) {
      const column = (name: string): number[] => tests.map((one: { [name: string]: number }) => one[name])
      for (const amount of column(most)) expect(String(amount)).toMatch(form)
      expect(sum(column(most))).toBeCloseTo(40, 8)
      expect(sum(column('score'))).toBeCloseTo(score, 8)
      expect(column('score')).toEqual(column(most).map((amount, i) => (i % n === 0 ? amount : 0)))
    }
  })

  test('keep the partial credit of an incident', () => {
    const result = resultOf([PASSED, { ...FAILED, points: 5, earned: 3 }])
    expect(JSON.parse(gradescopeResults(result)!)).toMatchObject({
      score: 26.67,
      tests: [
        { score: 6.67, max_score: 6.67 },
        { score: 20, max_score: 33.33 },
      ],
    })
  })

  test("don't reveal the private results through the rounding of the public ones", () => {
    const publicTests = (secret: CheckResult): unknown[] => {
      const shown = [PASSED, ...Array<CheckResult>(17).fill(FAILED)]
      const result = resultOf([...shown, { ...secret, isPrivate: true }])
      return JSON.parse(gradescopeResults(result)!).tests.slice(0, 18)
    }
    expect(publicTests(PASSED)).toEqual(publicTests(FAILED))
  })
})

test('a timeline with too many lanes keeps those of the last steps', () => {
  const lanes = Array.from({ length: 30 }, (_, i) => `c${i + 1}`)
  const rows = lanes.slice(1).map((to, step) => ({
    label: String(step + 1),
    step,
    what: { kind: 'message', from: 'c1', to, text: 'go', fate: 'received' },
  }))
  const trace = { ...FAILED.trace!, wrongStep: 20, picture: { kind: 'timeline', lanes, rows } }
  expect(explainCheck({ ...FAILED, trace }, false)).toMatch(/c1 +c16 +c17 +c18 +c19 +c20 +c21\n/)
})
