/** Tests that an answer may rely on insertion order, and that one that relied on sorting keeps its points. */
// @module-tag long
// @module-tag full
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { CheckOptions } from '../../../src/exercises/check/checker.ts'
import { SharedChecker } from '../../../src/exercises/check/sharedChecker.ts'
import { isUntouchedStarter } from '../../../src/exercises/check/untouchedStarter.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { PROGRAM } from '../../e2e/terminal.ts'
import { readText } from '../../house/source.ts'
import { CheckedAnswers, firstFailure } from '../answers.ts'
import { edited, LEASE_SERVER, QUEUES, withCanary } from './orderedAnswers.ts'

const FULL = { timeout: 900_000 }
const answers = new CheckedAnswers('16-lease-server')
const { exercise, checker } = answers
/** The check that notices the order of the writes. */
const RULES = 'follows every rule of the task'
/** Leaves out the checks after it, which take longest. */
const QUICK = { types: false, except: exercise.checks.slice(-3).map(({ name }) => name) }
const check = (text: string, options: CheckOptions = {}) =>
  checker.check(answers.write('start.ts', text), { ...QUICK, ...options })
const UNSYNCED = withCanary(edited(QUEUES.Map, ['ctx.disk.sync()', '']), 'isSorted')

const failures = ({ checks }: CheckReport) =>
  checks.flatMap(({ name, verdict }) => (verdict === 'passed' || verdict === 'skipped' ? [] : name))
const points = ({ checks }: CheckReport) => checks.reduce((sum, { earned }) => sum + earned, 0)

function splitbrain(...words: string[]) {
  const all = [PROGRAM, '--workspace', join(answers.folder, 'workspace'), ...words]
  return spawnSync(process.execPath, all, { cwd: answers.folder, encoding: 'utf8' })
}

test('a queue in a Map passes, and each result is announced once', FULL, async () => {
  const announced: string[] = []
  const report = await check(QUEUES.Map, {
    stopAtFirst: true,
    onCheck: ({ name, verdict }) => announced.push(`${name} ${verdict}`),
  })
  expect(failures(report)).toEqual([])
  expect(announced).toEqual(exercise.checks.slice(0, -3).map(({ name }) => `${name} passed`))
})

test('it also passes in the fork that an audit shares', FULL, async () => {
  const file = answers.write('start.ts', QUEUES.Map)
  const shared = new SharedChecker(exercise)
  onTestFinished(() => shared.close())
  expect(failures(await shared.check(file, { types: false, only: RULES }))).toEqual([])
})

test('an answer that relies on sorting still passes, with one warning', { ...FULL, tags: 'ci' }, async () => {
  const report = await check(withCanary(LEASE_SERVER, '!isSorted'), { illustrates: true })
  expect(failures(report)).toEqual([])
  expect(report.checks.flatMap(({ warning }) => warning?.conditions ?? [])).toEqual([
    expect.stringContaining("JavaScript's own order"),
  ])
})

test('a failure that has nothing to do with the order is not checked again', FULL, async () => {
  const report = await check(edited(QUEUES.Map, ['ctx.disk.sync()', '']), { stopAtFirst: true })
  expect([report.verdict, report.keepsOrder]).toEqual(['failed', undefined])
})

test(
  'an answer that needs both orders fails, keeps its points, and is told about the sorting',
  FULL,
  async () => {
    const text = withCanary(QUEUES.Map, "!isSorted && name === 'approve'")
    const sorted = await check(text, { keepsOrder: false })
    const report = await check(text)
    expect([report.verdict, points(report)]).toEqual(['failed', points(sorted)])
    expect(firstFailure(report).why).toContain('the simulator sorted')
  },
)

test(
  'a real bug beside the queue is reported, with a trace that replays and can be saved',
  FULL,
  async () => {
    const report = await check(UNSYNCED)
    expect([report.verdict, report.keepsOrder]).toEqual(['failed', true])
    expect(failures(report)).toEqual(['keeps an acknowledged write after a crash', RULES])
    const [{ scene }, { trace }] = report.checks.filter(({ verdict }) => verdict === 'failed')
    const direct = splitbrain('debug', trace!.token, 'start.ts', '--every', '--save', 'bug')
    const saved = splitbrain('debug', 'workspace/stories/bug.story', 'start.ts', '--every')
    expect([direct.status, saved.status, saved.stdout]).toEqual([0, 0, direct.stdout])
    expect(direct.stdout).not.toMatch(/has changed|\$insertion/)
    expect(JSON.stringify(scene!.steps)).not.toContain('$insertion')
  },
)

test('the check that had failed makes five times as many runs', FULL, async () => {
  const text = withCanary(LEASE_SERVER, 'isSorted')
  const runs = async (options: CheckOptions) => {
    const only = 'allows no stale read in random runs'
    const { checks } = await check(text, { only, except: [], ...options })
    return checks.find(({ name }) => name === only)!.bounds[0].runs!
  }
  expect(await runs({})).toBe(5 * (await runs({ keepsOrder: true })))
})

test('a token of 1.0.0 replays the sorted run that it recorded', FULL, async () => {
  const token = readText('test/compatible/sixth/sorted-queue.txt').trim()
  const replay = await checker.replayTrace(answers.write('start.ts', QUEUES.Map), token)
  expect(replay).toMatchObject({ kind: 'walked', walked: { stopped: null, changed: null } })
})

test.each([
  ['insertion order', 'isSorted'],
  ['sorting', '!isSorted'],
])("a learner's scenario passes on an answer that relies on %s", FULL, async (_, ignores) => {
  const scenario = { name: 'first.scenario', text: readText('exercises/16-lease-server/first.scenario') }
  const walk = await checker.walk(answers.write('start.ts', withCanary(LEASE_SERVER, ignores)), scenario)
  expect(walk).toMatchObject({ result: { verdict: 'passed', held: 4 } })
})

test('a served answer keeps the order', { ...FULL, tags: 'ci' }, () => {
  answers.write('start.ts', withCanary(LEASE_SERVER, 'isSorted'))
  const bodies = [
    { type: 'init', msg_id: 1, node_id: 'server', node_ids: ['server', 'a', 'b'] },
    { type: 'put', msg_id: 2, value: 'A' },
  ]
  const input = bodies.map((body) => `${JSON.stringify({ src: 'c1', dest: 'server', body })}\n`).join('')
  const words = [PROGRAM, 'serve', 'start.ts']
  const { stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: answers.folder,
    encoding: 'utf8',
    input,
  })
  expect(stdout, stderr).toContain('put_ok')
})

test('a field that is set to undefined is deleted', FULL, async () => {
  const text = edited(
    LEASE_SERVER,
    ['delete state.leases[id]', 'state.leases[id] = undefined; state.last = undefined'],
    ['Object.keys(state.leases).length', 'Object.values(state.leases).filter(Boolean).length'],
    ['{ leases: {},', '{ last: undefined, leases: {},'],
  )
  expect(failures(await check(text))).toEqual([])
})

test(
  'an untouched starter is checked once, and earns the same as an edited or graded one',
  FULL,
  async () => {
    const starter = readText('exercises/16-lease-server/start.ts')
    const all = { except: [] }
    const reports = [
      await check(starter, all),
      await check(`${starter}\n`, all),
      await check(starter, { ...all, illustrates: false }),
    ]
    expect(reports.map(({ keepsOrder }) => keepsOrder)).toEqual([undefined, true, true])
    expect(reports.map(failures)).toEqual(reports.map(() => failures(reports[0])))
    expect(reports[0].checks.filter(({ dependsOnOrder }) => dependsOnOrder)).toEqual([])
  },
)

test("an instructor's starter keeps its second pass", () => {
  const file = answers.write(
    'exercises/16-lease-server/start.ts',
    readText('exercises/16-lease-server/start.ts'),
  )
  expect(isUntouchedStarter(exercise, file)).toBe(true)
  expect(isUntouchedStarter({ ...exercise, folder: join(file, '..') }, file)).toBe(false)
})
