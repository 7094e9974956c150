/** Tests the rule for recordings: exact in their own release, and by their verdicts in any other. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { version } from '../../../package.json' with { type: 'json' }
import { linesView } from '../../../src/core/base/views/view.ts'
import { goldenText, parseScenario, play, withExpected } from '../../../src/core/scenario/play.ts'
import { matchLab, matchText } from '../../../src/core/scenario/recording/matchRecording.ts'
import { recordedVerdicts } from '../../../src/core/scenario/recording/recordedVerdicts.ts'
import { RELEASE } from '../../../src/core/scenario/recording/separator.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { matchCell, recordingOf } from '../../../src/lessons/run/matchCell.ts'
import { createUserFolder } from '../../e2e/userFolder.ts'

const PAY = 'cluster deposit rule.isNew=always\nrequest ann shop pay\n'
const print = (commands: string): string =>
  goldenText(play(newSession(), parseScenario(commands).commands).views).trimEnd()
const kindOf = (printed: string, expected: string, release?: string) =>
  matchText(printed, { expected, release }).kind

test("the release is the start of the package's version", () => {
  expect(version).toMatch(new RegExp(`^${RegExp.escape(RELEASE)}\\.`))
})

test.each([
  ['----', undefined],
  ['---- 2.0', '2.0'],
  ['----  10.12 \r', '10.12'],
])('the separator %j names the release %j', (separator, release) => {
  expect(parseScenario(`check\n${separator}\nout\n`)).toEqual({
    commands: [{ text: 'check', line: 1 }],
    expected: 'out',
    release,
  })
})

test('a new recording names this release, in place of any other', () => {
  expect(withExpected('check\n---- 1.9\nold\n', 'new')).toBe(`check\n---- ${RELEASE}\nnew\n`)
})

describe('a recording with another label', () => {
  const printed = print(`${PAY}explore EffectOnce dups=1`)
  const relabeled = printed.replace('pay', 'buy')

  test.each([
    [RELEASE, 'different'],
    ['1.5', 'outdated'],
    ['9.0', 'outdated'],
    [undefined, 'outdated'],
  ])('from release %s is %s', (release, kind) => {
    expect(kindOf(printed, relabeled, release)).toBe(kind)
  })

  test('is different in a built-in lesson, although it names no release', () => {
    const cell = { expected: 'two' }
    const views = [linesView('three')]
    expect(matchCell(recordingOf(currentLessons()[0], cell), views)).toEqual({ matches: false })
    expect(matchCell(recordingOf({}, cell), views)).toEqual({ matches: true, isOutdated: true })
  })
})

test.each([
  ['a new property that holds', 'held  A\nheld  B', 'held  A', 'outdated'],
  ['properties in another order', 'violated  B  why\nheld  A', 'held  A\nviolated  B  because', 'outdated'],
  ['a new property that is violated', 'held  A\nviolated  B  why', 'held  A', 'different'],
  ['a new property that gave up', 'held  A\ngave up  B  why', 'held  A', 'different'],
  ['a property that is no longer checked', 'held  A', 'held  A\nheld  B', 'different'],
  ['a violation that comes earlier', 'violated  A\n\nviolated  A', 'held  A\n\nviolated  A', 'different'],
  ['two verdicts that changed places', 'violated  A\n\nheld  A', 'held  A\n\nviolated  A', 'different'],
  ['a search that now gives up', 'A  gave up: depth 6', 'A  held in all 3 states', 'different'],
  ['output where none was recorded', 'held  A', '', 'different'],
])('%s', (_, printed, expected, kind) => {
  expect(kindOf(printed, expected)).toBe(kind)
})

test('an expect line must end as it did', () => {
  const [holds, fails] = ['pay', 'nothing'].map((type) => print(`${PAY}expect sent ${type}\nshow network`))
  expect([kindOf(fails, holds), kindOf(holds, fails)]).toEqual(['different', 'different'])
  expect(kindOf(fails, fails.replace('message', 'parcel'))).toBe('outdated')
})

test("a lab's replies must be the same in every release", () => {
  const views = [linesView('     1   └ 50'), linesView('violated  Linearizable  Stale read')]
  const recorded = goldenText(views)
  expect(matchLab(views, { expected: recorded.replace('Stale', 'Old') }).kind).toBe('outdated')
  expect(matchLab(views, { expected: recorded.replace('50', '60') }).kind).toBe('different')
})

test('every reversed verdict in our lessons is caught', { tags: 'full' }, () => {
  const reversals = [
    [/(?<=^|^\S.* {2}|^ {2}(?:\S.* {2})?)held(?=\s+in\s+(?:all|the|this|\d)\b|\s+in\s+\d)/gm, 'violated:'],
    [/^held(?: so far)?(?= {2})/gm, 'violated'],
    [/^violated(?= {2})/gm, 'held'],
    [/(?<=\S {2}|^ {2})violated(?::| in the initial)/gm, 'held in'],
    [/(?<=\S {2}|^ {2})gave up:/gm, 'held in'],
    [/(?<=^✓ .*\w)\sheld in all/gm, ' is violated'],
    [/(?<=^✗ .*\w)\sis violated/gm, ' held in all 2 states'],
  ] as const
  let count = 0
  for (const lesson of currentLessons())
    for (const { id, expected } of cellsOf(lesson).filter((cell) => cell.expected))
      for (const [verdict, opposite] of reversals)
        for (const { 0: words, index } of expected.matchAll(verdict)) {
          const reversed = expected.slice(0, index) + opposite + expected.slice(index + words.length)
          expect([kindOf(reversed, expected), kindOf(expected, reversed)], `${lesson.id} ${id}`).toEqual([
            'different',
            'different',
          ])
          count++
        }
  expect(count).toBeGreaterThan(1500)
})

test('a long list of properties keeps its verdict when it is wrapped', () => {
  const verdicts = recordedVerdicts('A B\n  C\n  held in 20 random runs')
  expect(verdicts.map(({ subject, outcome }) => `${subject} ${outcome}`)).toEqual([
    'A held',
    'B held',
    'C held',
  ])
})

test('run advises --update for an outdated recording, which fails nothing', { tags: 'full' }, () => {
  const { run, write, read } = createUserFolder()
  const commands = `${PAY}explore EffectOnce dups=1\n`
  const relabeled = print(commands).replace('pay', 'buy')
  write('a.scenario', `${commands}---- ${RELEASE}\n${relabeled}\n`)
  expect(run('run a.scenario').code).toBe(1)
  write('a.scenario', `${commands}----\n${relabeled}\n`)
  expect(run('run a.scenario --fail-on-warning')).toMatchObject({
    code: 0,
    err: expect.stringContaining('--update'),
  })
  expect(run('run a.scenario --update').code).toBe(0)
  expect(read('a.scenario')).toBe(`${commands}---- ${RELEASE}\n${print(commands)}\n`)
  write('a.md', `# A\n\n\`\`\`scenario\n# Expect: violated\n${commands}----\n${relabeled}\n\`\`\`\n`)
  expect(run('run a.md --fail-on-warning')).toMatchObject({
    code: 0,
    out: expect.stringContaining('outdated'),
  })
})
