/** Tests which differences from its recording a `ts app` block may have. Release 1.4.0 wrote the recording. */
// @module-tag full
import { beforeAll, describe, expect, test } from 'vitest'
import { SESSION_INPUT as input } from '../../../cli/course/kernels/newSession.ts'
import { linesView } from '../../../src/core/base/views/view.ts'
import { goldenText } from '../../../src/core/scenario/play.ts'
import { matchRecording } from '../../../src/core/scenario/recording/matchRecording.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { cellIssues } from '../../../src/lessons/run/auditLesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { runLesson } from '../../../src/lessons/run/kernel/runLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { createUserFolder } from '../../e2e/userFolder.ts'
import { readText } from '../../house/source.ts'

const RELEASED = readText('test/compatible/v1.4.0/recordedChecks.md')
const [CODE, RECORDING] = RELEASED.split(/(?<=^----\n)/m)

function edit(text: string, from: string | RegExp, to: string): string {
  const edited = text.replace(from, to)
  expect(edited).not.toBe(text)
  return edited
}

const OTHER_COUNT = CODE + edit(RECORDING, /all \d+ states/, 'all 1,234 states')
const OTHER_INVARIANT = CODE + edit(RECORDING, 'OneWinner held', 'OneLoser held')

async function runBlock(source: string) {
  const run = await runLesson(parseLesson('01-seats.md', source), input, kitFile('kernel.js'))
  return run.state('seats')
}

describe('a saved result', () => {
  let state: CellState
  beforeAll(async () => {
    state = await runBlock(RELEASED)
  })

  /** Restores the result, as a screen does, in a lesson whose recording has been edited. */
  function restore(from: string | RegExp, to: string) {
    const lesson = parseLesson('01-seats.md', CODE + edit(RECORDING, from, to))
    const run = new LessonRun(lesson, input)
    const { cell, status, output, verdicts, problem } = JSON.parse(JSON.stringify(state))
    run.revise(lesson, [{ id: cell.id, source: cell.source, above: '', status, output, verdicts, problem }])
    return run.state('seats')
  }

  test('matches the released recording', () => {
    expect(state.matches).toBe(true)
  })

  test.each([
    ['another count', /all \d+ states/, 'all 1 state'],
    ['another counterexample', /^│ ● bob.*\n/m, ''],
    ['a counterexample that begins with a fault', /^● {3}ann/m, '✗   ann'],
    ['a counterexample without notes', /\n\nThis run needs.*\n.*/, ''],
    ['other assumptions', 'no crashes;', 'no pauses;\n           no crashes;'],
    ['other bounds', 'ann, bob\n', 'ann, bob, with up to 1 crash\n'],
    ['other results', " | 'taken'", ''],
    ['no assumptions', /^ {2}assumed.*\n/m, ''],
    ['no warning', /, with 1 warning|! warning.*\n/g, ''],
    ['checks in another order', /(✗ bug.*)(✓ fix.*)(?=✗ retry)/s, '$2$1'],
    ['one pass fewer', /✓ fix.*?(?=✗ retry)/s, ''],
    ['more warnings', /1 warning(.*)(?=\n```)/s, '2 warnings$1\n! warning  another'],
  ])('matches a recording with %s, loosely', (_, from, to) => {
    expect(restore(from, to)).toMatchObject({ matches: true, isOutdated: true })
  })

  const PASS = '✓ more: OneWinner held in all 6 states\n\n  tried    every order of ann\n\n'
  const VIOLATION = '✗ more: OneWinner is violated, as expected\n\n● ann 4  GET seat → null\n\n'

  test.each([
    ['a violation for a pass', /✓ fix.*?(?=✗ retry)/s, VIOLATION.replace('more', 'fix')],
    ['a pass for a violation', /✗ bug.*?(?=✓ fix)/s, PASS.replace('more', 'bug')],
    ['a search that gave up', /✓ fix.*/, '? fix: the search gave up, because it was stopped'],
    ['refused code', /✓ fix.*/, '✗ fix: this code is beyond the simulation'],
    ['an error', /✗ bug.*/, '✗ bug: there is an error in the code'],
    ['another violated invariant', 'OneWinner is', 'NeverStuck is'],
    ['a renamed invariant', 'OneWinner held', 'OneLoser held'],
    ['one more invariant', 'OneWinner held', 'OneWinner, Paid held'],
    ['a renamed check', '✓ fix', '✓ f ix'],
    ['one violation fewer', /✗ bug.*?(?=✓ fix)/s, ''],
    ['one more pass', '✓ fix', `${PASS}$&`],
    ['one more violation', '✓ fix', `${VIOLATION}$&`],
    ['one more check at the end', /\n(?=```)/, `\n\n${PASS}`],
    ['a pass in place of a counterexample', /● {3}ann.*?(?=✓ fix)/s, PASS],
    ['a violation in place of a counterexample', /● {3}ann.*?(?=✓ fix)/s, VIOLATION],
    ['no output', /.*(?=```)/s, ''],
  ])("doesn't match a recording with %s", (_, from, to) => {
    expect(restore(from, to).matches).toBe(false)
  })
})

test.each([
  ['is violated', 'race(unsafe)'],
  ['gives up', '{ ...race(safe), maxStates: 2 }'],
  ['is refused', "race(() => redis.zadd('seat', 1, 'a'))"],
  ['has an error', 'race(() => redis.set())'],
])("a recorded pass doesn't match a check that now %s", async (_, options) => {
  expect((await runBlock(edit(RELEASED, "'fix', race(safe)", `'fix', ${options}`))).matches).toBe(false)
})

test.each(['a', 'a ', '座'])('a count may move the line breaks of a long name, such as "%s..."', (word) => {
  for (let length = 1; length < 90; length++) {
    const draw = (counts: string, name = word.repeat(length)) => [
      linesView(`✓ ${name}: OneWinner held in all ${counts}`),
    ]
    const recording = goldenText(draw('1,234,567 states, with 2 warnings'))
    expect(matchRecording(draw('1 state'), { expected: recording }).kind, recording).toBe('outdated')
    expect(
      matchRecording(draw('1 state', word.repeat(length + 1)), { expected: recording }).kind,
      recording,
    ).toBe('different')
  }
})

test('another count is a mistake under the rules for our own lessons', async () => {
  const state = await runBlock(OTHER_COUNT)
  const issues = cellIssues(parseLesson('01-seats.md', OTHER_COUNT), state, false, false)
  expect(issues).toMatchObject([{ rule: 'output', isAdvice: false }])
})

describe('the program', () => {
  function createCourse(lesson: string) {
    const user = createUserFolder()
    user.write('c/course.yaml', 'title: Seats\nid: seats-x7k2\nstrict: true\nlessons: [seats]\n')
    user.write('c/lessons/01-seats.md', lesson)
    return user
  }

  test('advises --update for another count, which then records it', () => {
    const { run, read } = createCourse(OTHER_COUNT)
    const advice = expect.stringMatching(/output \(advice\).*--update/s)
    expect(run('audit seats --course c')).toMatchObject({ code: 0, out: advice })
    expect(run('audit seats --course c --update').code).toBe(0)
    expect(read('c/lessons/01-seats.md')).not.toContain('1,234')
    expect(run('audit seats --course c').out).not.toEqual(advice)
  })

  test('fails the audit for another invariant', () => {
    expect(createCourse(OTHER_INVARIANT).run('audit seats --course c').code).toBe(1)
  })

  test('warns in an export of another invariant, but not of another count', () => {
    const warns = (lesson: string) =>
      createCourse(lesson).run('export seats --course c -o seats.md').err.includes('--update')
    expect([warns(OTHER_INVARIANT), warns(OTHER_COUNT)]).toEqual([true, false])
  })

  test("warns in a notebook's test of another invariant, but not of another count", () => {
    const { run, write } = createUserFolder()
    const warns = (lesson: string) => {
      write('note.md', lesson.slice(lesson.indexOf('```')))
      return run('run note.md').out.includes('differs from the recording')
    }
    expect([warns(OTHER_INVARIANT), warns(OTHER_COUNT)]).toEqual([true, false])
  })
})
