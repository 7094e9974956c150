/**
 * Tests the audit on a few exercises that violate several rules, while audit.slow.ts covers each rule alone.
 */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { audit } from '../../../src/exercises/audit/audit.ts'
import { mapConcurrently } from '../../../src/exercises/check/mapConcurrently.ts'
import { checks, exerciseOf, lesson, RIGHT, RULES, SILENT, small } from './auditRules.ts'

const QUICK = ['no violations', 'checks that use random numbers or the clock']

test.each(RULES.filter(([rule]) => QUICK.includes(rule)))(
  'the audit of an exercise with %s',
  { timeout: 300_000 },
  async (rule, files, problems) => {
    const found = await audit(exerciseOf(rule, files), { lessons: [lesson] })
    expect([...found.problems, ...found.advice]).toEqual(problems)
  },
)

test('the audit reports every problem of an exercise that violates many rules', {
  timeout: 300_000,
}, async () => {
  const files = {
    'start.ts': RIGHT,
    'hidden/checks.test.ts': checks({ section: ", section: 'Elsewhere'" }),
    'hidden/right/mute.ts': SILENT,
    'hidden/wrong/forgets.ts': `// fails: answers\n${SILENT}`,
    'hidden/wrong/fine.ts': `// fails: answers\n${RIGHT}`,
  }
  const { problems } = await audit(exerciseOf('many', files), { lessons: [{ ...lesson, exercises: [] }] })
  expect(problems).toEqual([
    'start.ts passes all checks, so the learner has nothing to do: remove a part of it',
    'right/mute.ts must pass, but "answers" ends as failed: no hello_ok was sent; client sent hello to n1',
    'wrong/fine.ts passes, but it should fail "answers": make that check catch its bug',
    'no wrong answer shows that "counts" can fail: add one that it rejects to hidden/wrong.md',
    'the lesson "leases" does not name this exercise: add leases to "exercises" at its top',
    '"answers" names the section "Elsewhere", which the lesson "leases" does not have: copy one of its headings',
  ])
})

test('a sampled audit runs one wrong answer for each of the first two levels and no right answers', {
  timeout: 300_000,
}, async () => {
  const files = { 'hidden/wrong/mute.ts': `// fails: answers\n${SILENT}` }
  const found = await audit(exerciseOf('sampled', files), { lessons: [lesson], sample: true })
  expect(found).toMatchObject({ start: 'failed', solution: 'passed', right: [], problems: [] })
  expect(found.wrong).toEqual([
    { name: 'forgets.ts', expected: 'counts', actual: 'counts' },
    { name: 'mute.ts', expected: 'answers', actual: 'answers' },
  ])
})

test('a brief audit still reports every wrong answer that passes', {
  timeout: 300_000,
}, async () => {
  const files = { 'hidden/wrong/unharmed.ts': `// fails: counts\n${RIGHT}` }
  const found = await audit(exerciseOf('brief', files), { lessons: [lesson], brief: true, thorough: false })
  expect(found.problems).toEqual([
    'wrong/unharmed.ts passes, but it should fail "counts": make that check catch its bug',
  ])
})

test('in any order, an earlier failure is advice, but a check that rejects nothing is a problem', {
  timeout: 300_000,
}, async () => {
  const files = {
    'hidden/checks.test.ts': `${checks()}test('is kind', { meta: { ...meta, rung: 2 } }, () => {})\n`,
    // No answer names "counts" or fails it first, but it rejects both.
    'hidden/wrong/forgets.ts': `// fails: is kind\n${SILENT}`,
  }
  const found = await audit(exerciseOf('any order', files), { lessons: [lesson], allowsAnyOrder: true })
  expect(found.problems).toEqual([expect.stringContaining('shows that "is kind" can fail')])
  expect(found.advice).toContainEqual(
    expect.stringMatching(/^wrong\/forgets\.ts should fail "is kind" first/),
  )
})

describe('before any answer runs', () => {
  const REFUSED: readonly (readonly [
    rule: string,
    files: { readonly [path: string]: string },
    says: RegExp,
  ])[] = [
    [
      'a wrong answer that names an unknown check',
      { 'hidden/wrong/silent.ts': '// fails: what is not there\n' },
      /wrong\/silent\.ts:1: names "what is not there", which is not a check/,
    ],
    [
      'a wrong answer that names no check',
      { 'hidden/wrong/silent.ts': SILENT },
      /wrong\/silent\.ts:1: does not say which check it fails/,
    ],
    ...(['expected', 'why', 'hints', 'points'] as const).map(
      (field) =>
        [
          `a check without ${field}`,
          { 'hidden/checks.test.ts': checks().replace(new RegExp(`${field}: (\\[.*?\\]|'.*?'|\\d),?`), '') },
          new RegExp(`"answers" needs ${field}: `),
        ] as const,
    ),
    [
      'a check without a rung',
      { 'hidden/checks.test.ts': checks().replace(', rung: 1', '') },
      /"answers" needs rung: 1, 2, 3 or 4 in its meta/,
    ],
  ]
  test.each(REFUSED)('%s is rejected', async (rule, files, says) => {
    await expect(async () => audit(exerciseOf(rule, files), { lessons: [lesson] })).rejects.toThrow(says)
  })

  test('a check whose name depends on the clock is rejected', async () => {
    const name = "test('answers ' + process.hrtime.bigint(), {"
    const files = { ...small, 'hidden/checks.test.ts': checks().replace("test('answers', {", name) }
    await expect(async () => audit(exerciseOf('names', files), { lessons: [lesson] })).rejects.toThrow(
      /names "answers", which is not a check/,
    )
  })
})

test('mapConcurrently returns results in job order and stops at the first error', async () => {
  const begun: number[] = []
  const run = async (job: number, lane: string) => {
    begun.push(job)
    await new Promise((resolve) => setTimeout(resolve, lane === 'slow' ? 20 : 1))
    if (job === 9) throw new Error('nine')
    return job * 2
  }
  expect(await mapConcurrently([1, 2, 3, 4], ['slow', 'quick'], run)).toEqual([2, 4, 6, 8])
  begun.length = 0
  await expect(mapConcurrently([9, 1, 2, 3], ['quick', 'slow'], run)).rejects.toThrow('nine')
  expect(begun).toEqual([9, 1])
})
