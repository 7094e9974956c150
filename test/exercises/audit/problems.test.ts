/** Tests the audit's messages on synthetic reports that would be slow to produce for real. */
import { expect, test } from 'vitest'
import { adviceProblems, hintProblems, wrongProblems } from '../../../src/exercises/audit/problems.ts'
import { explainEnding } from '../../../src/exercises/check/report/explainEnding.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'

const reportOf = (ending: Parameters<typeof explainEnding>[0]) =>
  ({
    problem: null,
    checks: [{ name: 'counts', ...explainEnding(ending, 'a.ts:1:1') }],
  }) as unknown as CheckReport

test('a wrong answer that fails only by timeout is reported, since a faster machine may differ', () => {
  const slow = reportOf({ kind: 'overtime', label: '', ms: 15_000 })
  expect(wrongProblems('slow', 'counts', slow)).toEqual([
    'slow: only the clock stops "counts", and a quick machine may end it otherwise: allow fewer steps (maxSteps), worlds or runs',
  ])
  expect(wrongProblems('full', 'counts', reportOf({ kind: 'memory', label: '' }))).toEqual([])
})

test('a wrong answer must get the hint that it names first', () => {
  const hints = [
    { name: 'reply', hint: 'Reply.' },
    { name: 'unique', hint: 'Count.' },
  ]
  const solution = {
    checks: [{ name: 'counts', hints: ['Look.'], coverage: { hints } }, {}],
  } as unknown as CheckReport
  const problemsOf = (expected: string | undefined, first: string) => {
    const checks = [
      { name: 'counts', verdict: 'failed', happened: 'n1 was silent', hints: [first, 'Count.'] },
    ]
    return hintProblems('mute', expected, { checks } as unknown as CheckReport, solution)
  }
  expect([...problemsOf('reply', 'Reply.'), ...problemsOf(undefined, 'Think.')]).toEqual([])
  expect([...problemsOf('unique', 'Reply.'), ...problemsOf('unique', 'Think.')]).toEqual([
    'mute should get the hint "unique" first, but it gets "reply": n1 was silent; correct its "First hint:" line',
    'mute should get the hint "unique" first, but it gets "Think.": n1 was silent; correct its "First hint:" line',
  ])
  expect(problemsOf('uniqe', 'Count.')).toEqual([
    expect.stringMatching(/"uniqe".*one of check, reply, .*unique/),
  ])
  expect([...problemsOf('check', 'Look.'), ...problemsOf('"Think"', 'Think twice.')]).toEqual([])
  expect([...problemsOf('check', 'Reply.'), ...problemsOf('"Think"', 'Look.')]).toHaveLength(2)
})

test("a rule's section and its line of the card must be in the lesson", () => {
  const lessons = [{ id: 'a', headings: ['Votes'], cardLines: ['fsync, and reply'], exercises: [] }]
  const problemsOf = (section: string, card: string) => {
    const report = { checks: [{ coverage: { hints: [{ name: 'vote', hint: '', section, card }] } }] }
    return adviceProblems({ lesson: 'a' } as Exercise, lessons, report as unknown as CheckReport)
  }
  expect(problemsOf('Votes', 'fsync')).toEqual([])
  expect(problemsOf('Terms', 'reply')).toEqual([
    expect.stringContaining('names the section "Terms"'),
    expect.stringContaining('quotes "reply"'),
  ])
})
