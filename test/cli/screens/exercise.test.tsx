/** Tests the task, verdicts, hints, traces and navigation of the exercise screen. */
import { Text } from 'ink'
import { describe, expect, test } from 'vitest'
import type { Walk } from '../../../cli/course/walk.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { AnswerChecks } from '../../../cli/screens/answerChecks.ts'
import { Exercise } from '../../../cli/screens/Exercise.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { resultOf, withExercise } from '../../../src/learner/workspace/progress.ts'
import { EXERCISE, type FakeCourse, fakeCourse, reportOf } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

interface Opened {
  readonly screen: Mounted
  readonly checks: AnswerChecks
  /** One entry for each time that the live cluster was requested. */
  readonly watched: true[]
  /** The traces that were opened in the debugger. */
  readonly walked: { readonly name: string; readonly walk: Walk; readonly notice: string | null }[]
}

async function open(course: FakeCourse = fakeCourse(), size?: Size): Promise<Opened> {
  const checks = new AnswerChecks(course.openExercise(EXERCISE), course)
  const walked: Opened['walked'] = []
  const watched: true[] = []
  const screen = await Mounted.open(
    <Exercise
      checks={checks}
      course={course}
      problem={null}
      walk={(_, name, walk, notice) => walked.push({ name, walk, notice })}
      watchLive={() => watched.push(true)}
    />,
    size,
  )
  return { screen, checks, walked, watched }
}

async function checked(passes: boolean, size?: Size): Promise<Opened> {
  const course = fakeCourse()
  course.passes = passes
  const opened = await open(course, size)
  await opened.screen.type('?/it now<enter>')
  await opened.screen.sees(/\d (?:checks )?passed/)
  return opened
}

/** Opens the screen on a course whose checks produce `report`. */
async function reported(report: CheckReport, course = fakeCourse()): Promise<Opened> {
  const session = { ...course.openExercise(EXERCISE), check: async () => report }
  const opened = await open(Object.assign(course, { openExercise: () => session }))
  await opened.screen.type('?/it now<enter>')
  await expect.poll(() => opened.checks.finishedReport).toBe(report)
  await opened.screen.sees('your answer, saved')
  return opened
}

test('shows the task and the path of the answer before the first check', async () => {
  const { screen } = await open()
  expect(screen.text).toContain('~/splitbrain/answers/two-phase-commit/start.ts')
  expect(screen.text).toContain('Reference for ctx  ~/splitbrain/ctx.md')
  expect(screen.text).toContain('Write a participant and a coordinator that agree.')
  expect(screen.text).toContain('[Enter] check now')
  await screen.type('e')
  expect(screen.text.replace(/\s+/g, ' ')).toContain('$EDITOR is not set: open ~/splitbrain/')
  // A two-line notice takes its space from the body and leaves the title in place.
  expect(screen.lines[0]).toContain('09 Two-phase commit · exercise')
  await screen.type('h')
  expect(screen.text).toContain('Hints are for failed checks')
})

test.each([
  { isEdited: true, passes: false, shows: '1 of 3 checks passed', isChecked: true },
  { isEdited: false, passes: false, shows: 'best: 1 of 3 checks passed', isChecked: false },
  { isEdited: true, passes: true, shows: 'passed', isChecked: false },
])('only unfinished work opens on its verdict: %o', async ({ isEdited, passes, shows, isChecked }) => {
  const course = fakeCourse()
  const session = { ...course.openExercise(EXERCISE), isEdited }
  course.record((progress) => withExercise(progress, EXERCISE.id, resultOf(reportOf(passes), 'first')))
  const places = placesOf({ ...course, openExercise: () => session })
  const screen = await Mounted.open(<Text> </Text>, undefined, places)
  await screen.stack.open({ kind: 'exercise', id: EXERCISE.id })
  await screen.sees(isChecked ? '✗ a yes vote' : 'Write a participant')
  expect(screen.lines[0]).toContain(shows)
  await screen.type('?')
  expect(/Show the (task|verdict)/.test(screen.text)).toBe(isChecked)
})

test.each([true, false])('a task has a first goal until the work is under way: %s', async (isEdited) => {
  const course = fakeCourse()
  const exercise = { ...EXERCISE, firstGoal: 'it votes', task: 'Agree.\n\n## Rules\n\nVote once.' }
  const session = { ...course.openExercise(exercise), isEdited }
  course.record((progress) => withExercise(progress, EXERCISE.id, resultOf(reportOf(false), 'first')))
  const { screen } = await open({ ...course, openExercise: () => session })
  expect(screen.text.includes('Your first goal')).toBe(!isEdited)
})

test('says so when the editor leaves the answer unchanged, until it is saved', async () => {
  const course = fakeCourse()
  const session = { ...course.openExercise(EXERCISE), editor: 'nano' }
  const { screen } = await open({ ...course, openExercise: () => session })
  await screen.type('e')
  await screen.sees('Your answer is unchanged')
  session.savedAt = new Date(2026, 0, 1, 14, 3)
  course.saved()
  await screen.sees(/\d (?:checks )?passed/)
  expect(screen.text).not.toContain('Your answer is unchanged')
})

describe('a failure', () => {
  test('starts with the failed check and a sentence about what happened', async () => {
    const { screen } = await checked(false)
    expect(screen.text).toMatch(/^ Two-phase commit · your answer, saved 14:02 +1 of 3 checks passed$/m)
    expect(screen.lines[2]).toMatch(/^ ✗ a yes vote survives a crash$/)
    expect(screen.lines[3]).toBe('   rm1 came back with nothing and aborted t1; tm had logged commit.')
    for (const part of ['Expected ', 'Why ', 'start.ts:31', '✗ crash']) expect(screen.text).toContain(part)
  })

  test('Esc puts a hint away instead of leaving', async () => {
    const { screen } = await checked(false)
    await screen.type('h')
    await screen.type('<esc>')
    expect(screen.text).toContain('a yes vote survives a crash')
    expect(screen.text).not.toContain('What is on the disk when the vote leaves?')
    expect(screen.stack.exitCode).toBeNull()
  })

  test('offers hints and a trace to debug', async () => {
    const { screen, walked } = await checked(false)
    await screen.type('h')
    expect(screen.text).toMatch(/Hint +What is on the disk when the vote leaves\?/)
    await screen.type('h')
    expect(screen.text).toContain('There is no further hint for this check.')
    await screen.type('d')
    await expect.poll(() => walked).toMatchObject([{ name: 'trace', notice: null }])
    expect(walked[0]!.walk.steps).toHaveLength(4)
  })

  test("lists the learner's scenarios, which s opens in the debugger", async () => {
    const { screen, walked } = await checked(false)
    await screen.type('<end>')
    for (const part of ['Scenario files', '✗ first.scenario:4', 'sent vote from rm1 to tm'])
      expect(screen.text).toContain(part)
    await screen.type('s')
    await expect.poll(() => walked).toMatchObject([{ notice: 'Line 4: no vote was sent' }])
  })

  test('trims the start of a long trace to keep the violation visible', async () => {
    const course = fakeCourse()
    const report = reportOf(false)
    const row = (step: number, text: string) =>
      ({
        label: String(step + 1),
        step,
        what: { kind: 'message', from: 'tm', to: 'rm1', text, fate: 'received' },
      }) as const
    const rows = [...Array(30).keys()].map((step) =>
      row(step, step < 29 ? `prepare t${step}` : 'the last one'),
    )
    const picture = { kind: 'timeline', lanes: ['tm', 'rm1'], rows } as const
    const checks = report.checks.map((check) =>
      check.trace === null ? check : { ...check, trace: { ...check.trace, picture } },
    )
    const session = { ...course.openExercise(EXERCISE), check: async () => ({ ...report, checks }) }
    const { screen } = await open({ ...course, openExercise: () => session })
    await screen.type('?/it now<enter>')
    await screen.sees('the last one')
    expect(screen.text).toMatch(/1 to \d+ +prepare t0, /)
    expect(screen.lines[2]).toContain('✗ a yes vote survives a crash')
  })

  test('crosses only the shown check in the bar', async () => {
    const report = reportOf(false)
    const { screen } = await reported({
      ...report,
      checks: report.checks.map((check) => ({ ...check, verdict: 'failed' })),
    })
    expect(screen.lines[1]!.match(/✗/g)).toHaveLength(1)
  })

  test('the menu toggles between the verdict and the task', async () => {
    const { screen } = await checked(false)
    await screen.type('?/show the<enter>')
    expect(screen.text).toContain('Write a participant')
    await screen.type('?/show the<enter>')
    expect(screen.text).toContain('✗ a yes vote survives a crash')
  })
})

describe('a pass', () => {
  test('says what was shown, what was not, and what comes next', async () => {
    const { screen, watched } = await checked(true)
    expect(screen.lines[3]).toContain('│ ✓ All 3 checks passed. ')
    expect(screen.text).toMatch(/Tested +all 41,302 states up to depth 14/)
    expect(screen.text).toMatch(/Untested +two coordinators at once/)
    expect(screen.text).toMatch(/Atomic commit {2}○ {2}0 of 1 lesson, 1 of 1 exercise/)
    expect(screen.text).not.toMatch(/correct|Every check/)
    expect(screen.text).toMatch(/▸ Next: 09 Two-phase commit.*w Watch your answer live/s)
    await screen.type('w')
    expect(watched).toHaveLength(1)
    await screen.type('<enter>')
    expect(screen.visited).toMatchObject([{ kind: 'lesson', id: 'two-phase-commit' }])
  })

  test('says which search gave up before it had seen every state', async () => {
    const report = reportOf(true)
    const bounds = [{ driver: 'explore', worlds: 400_000, depth: 9, budgets: [], partial: true } as const]
    const checks = report.checks.with(2, { ...report.checks[2]!, bounds })
    const { screen } = await reported({ ...report, checks })
    expect(screen.lines[0]).toContain('3 of 3 passed')
    expect(screen.lines[3]).toContain('No check failed.')
    expect(screen.text.replace(/\s+/g, ' ')).toMatch(
      /Undecided ".*" found no violation in .*400,000 states, then gave up/,
    )
  })

  test('is recorded', async () => {
    const course = fakeCourse()
    course.passes = true
    const { screen } = await open(course)
    course.saved()
    await screen.sees('All 3 checks passed')
    expect(course.progress.exercises[EXERCISE.id]).toMatchObject({ passed: true, earned: 10 })
    expect(course.progress.last).toEqual({ kind: 'exercise', id: EXERCISE.id })
  })
})

test('w starts the live cluster while a check still fails', async () => {
  const { screen, watched } = await checked(false)
  await screen.type('w')
  expect(watched).toHaveLength(1)
})

describe('after the checks have changed', () => {
  const NOTICE = 'The checks have changed since you passed them'

  test.each([
    ['an earlier edition', true],
    [fakeCourse().openExercise(EXERCISE).edition, false],
  ])('a failure after a pass of %s has a notice: %s', async (edition, hasNotice) => {
    const course = fakeCourse()
    course.record((progress) => withExercise(progress, EXERCISE.id, resultOf(reportOf(true), edition)))
    const { screen } = await reported(reportOf(false), course)
    expect(screen.text.includes(NOTICE)).toBe(hasNotice)
  })

  test('the progress bar follows the new list', async () => {
    const report = reportOf(true)
    const renamed = report.checks.map((check) => ({ ...check, name: `new ${check.name}` }))
    const checks = [...renamed, { ...reportOf(false).checks[1]!, name: 'a fourth check' }]
    const { screen } = await reported({ ...report, verdict: 'failed', checks })
    expect(screen.lines[1]).toMatch(/^━{60,}✗━+$/)
  })
})

test('says so when the failure on screen has passed in a run that is still going', async () => {
  const course = fakeCourse()
  const failing = reportOf(false)
  const fixed = { ...failing.checks.find(({ verdict }) => verdict === 'failed')!, verdict: 'passed' } as const
  const runs = [async () => failing, (onResult) => new Promise(() => onResult(fixed))]
  const session = { ...course.openExercise(EXERCISE), check: (onResult) => runs.shift()!(onResult) }
  const { screen } = await open(Object.assign(course, { openExercise: () => session }))
  await screen.type('?/it now<enter>')
  await screen.sees('1 of 3 checks passed')
  expect(screen.text).not.toContain('passes now')
  await screen.type('?/it now<enter>')
  await screen.sees('The check above passes now')
})

test('a reset asks for confirmation', async () => {
  const { screen } = await checked(false)
  await screen.type('r')
  expect(screen.text).toContain('Start over?')
  await screen.type('n')
  expect(screen.text).toContain('a yes vote survives a crash')
  await screen.type('ry')
  expect(screen.text).toContain('Your answer is in start.2026-01-01.ts')
  expect(screen.text).toContain('Write a participant')
})

test('a save during a run stops that run, and only the latest verdict is reported', async () => {
  const course = fakeCourse()
  const runs: ((report: ReturnType<typeof reportOf>) => void)[] = []
  let stopped = 0
  const session = {
    ...course.openExercise(EXERCISE),
    check: () => new Promise<ReturnType<typeof reportOf>>((resolve) => runs.push(resolve)),
    stop: () => {
      stopped++
      runs[0]!(reportOf(false))
    },
  }
  const checks = new AnswerChecks(session, { ...course, openExercise: () => session })
  checks.start()
  checks.start()
  expect(stopped).toBe(1)
  await expect.poll(() => runs.length).toBe(2)
  runs[1]!(reportOf(true))
  await expect.poll(() => checks.report?.verdict).toBe('passed')
  expect(checks.results).toBeNull()
})

test.each([
  [40, 20],
  [40, 10],
  [80, 24],
  [120, 40],
])('in %i columns and %i rows no line is too long', { tags: 'full' }, async (columns, rows) => {
  for (const passes of [true, false]) {
    const { screen } = await checked(passes, { columns, rows })
    for (const keys of ['', 'h', '<pgdn>', '<end>', '?/show the<enter>', 'r']) {
      await screen.type(keys)
      expect(screen.lines).toHaveLength(rows)
      for (const line of screen.lines) expect(line.length, line).toBeLessThanOrEqual(columns)
    }
  }
})

test('passing the last stage counts for the skipped ones, and leads to the real store', async () => {
  const stages = [1, 2, 3].map((stage) => ({ ...EXERCISE, id: `stage-${stage}`, stage }))
  const course = Object.assign(fakeCourse(), { stages, passes: true })
  const checks = new AnswerChecks({ ...course.openExercise(stages[2]!), file: 'start.ts' }, course)
  const screen = await Mounted.open(
    <Exercise checks={checks} course={course} problem={null} walk={() => {}} watchLive={() => {}} />,
    { columns: 80, rows: 40 },
  )
  await screen.type('?/it now<enter>')
  await screen.sees('3 of 3 stages')
  expect(screen.text).toMatch(/project run\b.*project export FOLDER/s)
  await screen.type('n')
  expect([screen.visited, screen.stack.exitCode]).toEqual([[], 0])
})
