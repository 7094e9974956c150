/** Tests the second series of a specification's runs, on a lock server whose sessions only an interruption can overlap. */
// @module-tag full
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { repeatProblems } from '../../../src/exercises/audit/problems.ts'
import { runAnswers } from '../../../src/exercises/audit/runAnswers.ts'
import { Checker } from '../../../src/exercises/check/checker.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { AnswerFolder } from '../answers.ts'

const serverThat = ({ ifHeld = 'return', pong = 'pong' } = {}) => `import { defineNode } from 'splitbrain'
export const server = defineNode({
  start: () => ({ isHeld: false }),
  on: {
    acquire(state, { from }, ctx) {
      if (state.isHeld) { ${ifHeld} }
      state.isHeld = true
      ctx.send(from, { type: 'granted' })
    },
    release(state) { state.isHeld = false },
    ping(_state, message, ctx) { ctx.reply(message, { type: '${pong}' }) },
  },
})
`

const CHECKS = `import { answer, byHand, conforming, defineProtocol, inTwoSeries, makeModel, move } from 'splitbrain/checks'
import { expect, test } from 'vitest'

const meta = { rung: 3, points: 1, expected: 'one holder', why: 'it is a lock', hints: ['Who holds it?'] }
const rules = { once: { says: 'Grant the lock only if it is free.', hint: 'Remember the holder.' } }
const specification = {
  node: 'server', rules, sends: { granted: {} }, outputs: {},
  crashes: false, duplicates: false, waitsMs: [], restMs: 0, calls: 500,
  setup(trial) {
    let isHeld = false
    const session = () => ['acquire', 'release'].forEach((type) => trial.deliver('worker', { type }))
    return {
      identity: { self: 'n1', peers: ['worker'], config: {} },
      moves: { session: move(1, session) },
      mayInterrupt: () => true,
      received({ body }) { if (body.type === 'release') isHeld = false },
      sent() {
        trial.must(!isHeld, rules.once, 'n1 granted the lock twice')
        isHeld = true
      },
    }
  },
}

test('one series', { meta }, () => { expect(conforming(specification)).toHold() })
test('two series', { meta }, () => { inTwoSeries(() => expect(conforming(specification)).toHold()) })
test('ping', { meta }, () => {
  const model = makeModel(defineProtocol({ name: 'lock', cluster: ['n1'], roles: () => answer('server'), properties: [] }))
  expect(byHand(model).request('n1', { type: 'ping' }, 'ann').deliverAll()).toSend({ type: 'pong' })
})
`

const folder = new AnswerFolder()
folder.write('90-lock/task.md', '---\nlesson: locks\nnotShown:\n  - Disks.\n---\n\n# A lock\n\nGrant it.\n')
folder.write('90-lock/start.ts', serverThat({ pong: 'nothing' }))
folder.write('90-lock/hidden/solution.ts', serverThat())
folder.write('90-lock/hidden/checks.test.ts', CHECKS)
const exercise = loadExercise(join(folder.folder, '90-lock'))
const checker = new Checker(exercise)
const GRANTS_TWICE = { ifHeld: '' }

afterAll(async () => {
  await checker.close()
  folder.remove()
})

async function check(bug, options = {}) {
  const file = folder.write('answer/start.ts', serverThat(bug))
  const report = await checker.check(file, { types: false, ...options })
  return { ...report, file, verdicts: report.checks.map(({ verdict }) => verdict).join(' ') }
}

test('a right answer passes both series, and each check is announced once', async () => {
  const announced = []
  const { verdicts, checks } = await check({}, { onCheck: ({ name }) => announced.push(name) })
  expect(verdicts).toBe('passed passed passed')
  expect(checks[1].effort.runs).toBeGreaterThan(1.5 * checks[0].effort.runs)
  expect(announced).toEqual(['one series', 'two series', 'ping'])
})

test('the second series fails an answer that has passed everything else, with a trace that replays', async () => {
  const { verdict, verdicts, checks, file } = await check(GRANTS_TWICE)
  expect([verdict, verdicts]).toEqual(['failed', 'passed failed passed'])
  expect(checks[1]).toMatchObject({ earned: 0, happened: 'n1 granted the lock twice', trace: { steps: 2 } })
  expect(await checker.replayTrace(file, checks[1].trace.token)).toMatchObject({ kind: 'walked' })
})

test('checking only the failed check fails it again', async () => {
  expect((await check(GRANTS_TWICE, { only: 'two series' })).verdicts).toBe('skipped failed skipped')
})

test('an answer that fails a later check plays no second series', async () => {
  expect((await check({ ...GRANTS_TWICE, pong: 'nothing' })).verdicts).toBe('passed passed failed')
})

test('an endless loop in the second series fails its own check', async () => {
  expect((await check({ ifHeld: 'for (;;) {}' })).verdicts).toMatch(/^passed (failed|gaveUp) passed$/)
})

test("with any seed, one of the two series has overlaps, and a check that doesn't opt in has none", async () => {
  for (const seed of [2, 9])
    expect((await check(GRANTS_TWICE, { seed })).verdicts).toBe('passed failed passed')
})

test("the audit doesn't call a wrong answer nondeterministic when it passes the check that it should fail", async () => {
  const file = folder.write('answer/start.ts', serverThat(GRANTS_TWICE))
  const { outcomes } = await runAnswers(exercise, [{ file, expected: 'ping', twice: true }])
  expect(outcomes[0].again.verdict).toBe('passed')
  expect(repeatProblems('wrong.ts', outcomes[0])).toEqual([])
})
