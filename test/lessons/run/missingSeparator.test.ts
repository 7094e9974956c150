/** Tests that a cell without its `----` is reported as such, and not as one of the consequences. */
import { expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { challengeIssues } from '../../../src/lessons/run/auditLesson.ts'

const fence = (text: string): string => `\`\`\`${text}\n\`\`\`\n\n`
const parse = (body: string) => parseLesson('01-a.md', `---\ntitle: A\nunit: B\n---\n\n${body}`)

const SETUP = 'cluster deposit shop bank rule.isNew=always\nrequest ann shop pay id=o1'
const CHALLENGE = `${fence(`challenge id=twice property=EffectOnce steps=4\nBook it twice.\n${SETUP}`)}<!-- solution:\ndeliver pay\n-->\n`

test.each([
  ['alone', ''],
  ['below a run', fence(`scenario id=above\n${SETUP}`)],
])('a challenge %s is asked for its separator', (_, above) => {
  const lesson = parse(above + CHALLENGE)
  const run = newLessonRun(lesson)
  run.runAll()
  expect(challengeIssues(lesson, run)).toMatchObject([
    { message: 'it has no setup', remedy: expect.stringContaining('----') },
  ])
})

test.each([
  'question id=q\nWhy?\nBecause.',
  'problem id=p\nCan it?\n----\ncluster deposit\nThe rule.',
  'flow id=f\n# Figure: F\na | b\na -> b',
])('%j is asked for its separator', (cell) => {
  expect(() => parse(fence(cell))).toThrow('----')
})
