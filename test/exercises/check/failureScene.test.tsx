/** Tests how a real failure and a real pass are shown: on the screen, in print, and in the debugger. */
// @module-tag full
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { reportToJson } from '../../../cli/commands/exercise/reportToJson.ts'
import type { Walk } from '../../../cli/course/walk.ts'
import { reportLines } from '../../../cli/lines/exercise/report.ts'
import type { ReportOptions } from '../../../cli/lines/exercise/reportOptions.ts'
import { SHARED, shareText } from '../../../cli/lines/exercise/share.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { AnswerChecks } from '../../../cli/screens/answerChecks.ts'
import { Debugger } from '../../../cli/screens/Debugger.tsx'
import { Exercise } from '../../../cli/screens/Exercise.tsx'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import { isFault } from '../../../src/core/world/choiceKinds.ts'
import { choiceText } from '../../../src/core/world/stepWording.ts'
import { Checker } from '../../../src/exercises/check/checker.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { fakeCourse } from '../../cli/fakes.ts'
import { Mounted } from '../../cli/screens/mounted.tsx'
import { AnswerFolder } from '../answers.ts'
import { storeExercise } from './storeExercise.ts'

const folder = new AnswerFolder()
const { exercise, wrong, right } = storeExercise(folder)
let checker: Checker
let failed: CheckReport

afterAll(async () => {
  await checker?.close()
  folder.remove()
})

function printed(report: CheckReport, options: Partial<ReportOptions> = {}): string {
  return reportLines(report, { ...SHARED, width: 80, hidesCode: false, next: [], ...options })
    .map(lineText)
    .join('\n')
}

async function screenOf(
  report: CheckReport,
  size?: Size,
  later: CheckReport[] = [],
): Promise<{ screen: Mounted; walks: Walk[] }> {
  const course = fakeCourse()
  const reports = [report, ...later]
  const session = {
    ...course.openExercise(exercise),
    check: async () => reports.shift()!,
    replayTrace: (token: string) => checker.replayTrace(wrong, token),
  }
  const checks = new AnswerChecks(session, course)
  const walks: Walk[] = []
  const screen = await Mounted.open(
    <Exercise
      checks={checks}
      course={course}
      problem={null}
      walk={(_, __, walk) => walks.push(walk)}
      watchLive={() => {}}
    />,
    size,
  )
  await screen.type('?/it now<enter>')
  await screen.sees(/\d (?:checks )?passed/)
  return { screen, walks }
}

describe('an answer of several files', () => {
  beforeAll(async () => {
    checker = new Checker(exercise)
    failed = await checker.check(wrong, { types: false })
  }, 60_000)

  const traceOf = (name: string) => failed.checks.find((check) => check.name === name)!.trace!

  test('the first page marks a wrong reply, and Enter turns to the handler that sent it', async () => {
    const { steps } = traceOf('reply')
    const { screen } = await screenOf(failed)
    expect(screen.text).toMatch(new RegExp(`▶ +${steps} .*◀.*get_ok.* value=a.*\\[Enter] your code`, 's'))
    await screen.type('<enter>')
    expect(screen.lines[0]).toContain(' · reply')
    expect(screen.lines[2]).toMatch(new RegExp(`^ get {2}start.ts:14, ran at step ${steps - 3}`))
    expect(screen.text).toMatch(/15 ┃ +latest\(state\.log.*n1 gets get.* from bob/s)
    expect(screen.text).toMatch(/5 ┃ +respond\(log.*\n +\^\^\^/)
    expect(screen.text).toContain('parts/log.ts')
    expect(screen.text).toMatch(/2 ○ +if \(log\.length === 0\)/)
    expect(screen.text).toMatch(/4 ┃ +const secretIndex = 0/)
    expect(screen.text).not.toMatch(/3 ┃/)
  })

  test.each(['<enter>', 'v'])('%s reads each function once, and comes back to the top', async (key) => {
    const { screen } = await screenOf(failed)
    const first = screen.text
    let read = ''
    for (let pages = 0; pages < 9 && !read.includes('[Enter] to the top'); pages++) {
      await screen.type(key)
      read += `${screen.text}\n`
    }
    const places = read.match(/\S+(?=, ran at step)/g)!
    expect([places.length, new Set(places).size]).toEqual([5, 5])
    expect(read).toMatch(/11 ┃ +state\.log\.push.*log\[1] = \{by: ann, value: b}/s)
    expect(read).toMatch(/arms\s+timer\s+beat/)
    await screen.type(key)
    expect(screen.text).toBe(first)
  })

  test.each(['<left>', '<right>'])('%s opens the debugger', async (key) => {
    const { screen, walks } = await screenOf(failed)
    await screen.type(key)
    await expect.poll(() => walks, { timeout: 30_000 }).toHaveLength(1)
  })

  test('a hint appears directly above the code', async () => {
    const { screen } = await screenOf(failed)
    await screen.type('<end>h')
    expect(screen.text).toMatch(/^ +Hint.*\n\s*\n get {2}start\.ts/m)
  })

  test('a save stays on the same function for as long as the same check fails', async () => {
    const edited = (change: object): CheckReport => ({
      ...failed,
      checks: failed.checks.map((check) => (check.name === 'reply' ? { ...check, ...change } : check)),
    })
    const broken = { ...failed, checks: [], problem: { message: 'no brace', place: null, next: 'add it' } }
    const later = [broken, edited({ happened: 'it is wrong again. '.repeat(20) }), edited({ name: 'other' })]
    const { screen } = await screenOf(failed, undefined, later)
    await screen.type('<enter>')
    const heading = screen.lines[2]
    await screen.type('?/it now<enter>')
    await screen.sees('no brace')
    await screen.type('?/it now<enter>')
    await screen.sees('Still fails: It is wrong again')
    expect(screen.lines[2]).toBe(heading)
    await screen.type('?/it now<enter>')
    await screen.sees('✗ other')
  })

  test("a check's general reason continues what it expected, and is not given as the cause", () => {
    const general = { expected: 'it replies', why: 'clients wait', generalWhy: 'clients wait' }
    const textWith = (change: object) =>
      printed({ ...failed, checks: failed.checks.map((check) => ({ ...check, ...change })) })
    expect(textWith(general)).toMatch(/Expected +It replies\. Clients wait\.\n\n/)
    expect(textWith({ ...general, why: 'it is stale' })).toMatch(/It replies\.\n +Why +It is stale\./)
    expect(failed.checks.find(({ name }) => name === 'reply')!.generalWhy).toBeDefined()
  })

  test("a reason sets off a property's name with a colon", () => {
    const checks = failed.checks.map((check) => ({ ...check, why: 'ValidLog: the log is a prefix' }))
    expect(printed({ ...failed, checks })).toContain('ValidLog: The log is a prefix.')
  })

  test('the printed report, a screen reader and JSON get the same steps', () => {
    const { steps } = traceOf('reply').listed!
    expect(steps).toHaveLength(4)
    expect(JSON.stringify(reportToJson(failed))).toContain(`"listedSteps":[${steps}]`)
    for (const step of steps) {
      expect(printed(failed)).toMatch(new RegExp(`^[ ▶] +${step} .*= step ${step}, `, 'ms'))
      expect(printed(failed, { aloud: true })).toMatch(new RegExp(`Step ${step}: n\\d runs`))
    }
  })

  test.each([
    [40, 10],
    [60, 20],
    [72, 16],
    [160, 45],
  ])('the pages fit in %i columns and %i rows', async (columns, rows) => {
    const { screen } = await screenOf(failed, { columns, rows })
    if (rows >= 16) expect(screen.text).toContain('▶')
    for (const keys of ['<enter>', '<down>', '<pgup>', 'h', '<pgdn>', '<end>']) {
      await screen.type(keys)
      expect(screen.lines).toHaveLength(rows)
      for (const line of screen.lines) expect(line.length, line).toBeLessThanOrEqual(columns)
    }
  })

  test.each(['late', 'unwanted'])(
    'the check "%s" marks the step that sent the reply, long before it ends',
    (name) => {
      const { steps, token, wrongStep } = traceOf(name)
      expect(choiceText(storyOf(token).trace[wrongStep! - 1]!)).toBe('n1 receives get from bob')
      expect(steps - wrongStep!).toBeGreaterThan(100)
      const text = printed({ ...failed, checks: failed.checks.filter((check) => check.name === name) })
      expect(text).toMatch(new RegExp(`^▶ +${wrongStep} .*get`, 'm'))
    },
  )

  test('a random run is shrunk to the steps that matter', () => {
    const { trace } = storyOf(traceOf('random').token)
    expect(trace.filter(isFault)).toEqual([])
    expect(trace).toHaveLength(7)
  })

  test('the debugger opens on the wrong step, and shows the state and the code', async () => {
    const { screen: first, walks } = await screenOf(failed)
    await first.type('d')
    await expect.poll(() => walks, { timeout: 30_000 }).toHaveLength(1)
    const traces = [{ name: 'trace', walk: walks[0]! }] as const
    const size = { columns: 200, rows: 40 }
    const screen = await Mounted.open(<Debugger where={[]} stories={traces} saveStory={() => []} />, size)
    expect(screen.text).toContain('is marked')
    await screen.type('<tab>')
    expect(screen.text).toContain('log [{by: ann, value: a},')
    expect(screen.text).toContain('sends beat to n3')
    expect(screen.text).not.toContain('asks n3')
    await screen.type('c')
    expect(screen.text).toMatch(/15 ● +latest\(state\.log/)
    await screen.type('<tab>')
    expect(screen.text).toContain('latest  parts/log.ts')
    expect(screen.text).toMatch(/4 ● +const secretIndex = 0/)
  })

  test('the printed report has the code, a screen reader gets its line numbers, and nothing shared has either', () => {
    expect(printed(failed)).toMatch(/4 ┃ +const secretIndex = 0/)
    expect(printed(failed, { aloud: true })).toMatch(/latest in parts\/log\.ts ran lines 1, 2, 4, 5\./)
    const json = JSON.stringify(reportToJson(failed))
    expect(json).toContain(`"wrongStep":${traceOf('reply').steps}`)
    for (const text of [shareText(failed, exercise, ''), json])
      expect(text).not.toMatch(/secretIndex|log\.ts/)
  })

  test('a printed report ends with its verdict, after the commands', () => {
    const [first, last] = printed(failed, { next: [plain('check again')] }).split('check again\n\n')
    const [name, ...happened] = last!.split('\n')
    expect(name).toBe('✗ reply')
    expect(first).toContain(`✗ reply\n${happened.join('\n')}\n\n`)
  })

  test('a syntax error shows its source, but not to other people', async () => {
    const file = folder.write('unclosed.ts', 'export function f() {\n\tMath.abs(secret\n\treturn 1\n}\n')
    const report = await checker.check(file, { types: false })
    const [earlier, marked, caret] = printed(report).split('\n').slice(-4)
    expect(earlier).toMatch(/2 +Math.abs\(secret/)
    expect(marked).toMatch(/3 ✗ +return 1/)
    expect(caret!.indexOf('^')).toBe(marked!.indexOf('return'))
    const graded = await checker.check(file, { types: false, illustrates: false })
    expect(JSON.stringify([shareText(report, exercise, ''), reportToJson(report), graded])).not.toContain(
      'secret',
    )
  })

  test('a pass shows one of the runs, with the number of runs', async () => {
    const { screen } = await screenOf(await checker.check(right, { types: false }))
    expect(screen.text).toContain('It survived 3 random runs. Here is one run:')
    expect(screen.text).toMatch(/n[23] .*✗/)
    expect(screen.text).toMatch(/n1 .*•.*•/)
    expect(screen.text).toMatch(/[12] crash(?:es)? and \d+ losses in \d+ steps/)
  })

  test('a report for grading has neither code nor runs', async () => {
    for (const file of [wrong, right]) {
      const { checks } = await checker.check(file, { types: false, illustrates: false })
      expect(checks.filter(({ scene, survived }) => scene ?? survived)).toEqual([])
    }
  })
})
