// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that merging states loses no outcome. `test/slow/appMerging.slow.ts` tries many more random programs. */

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { AppModel } from '../../../../src/core/app/model/appModel.ts'
import { StateKeys } from '../../../../src/core/app/model/stateKeys.ts'
import { Replay } from '../../../../src/core/app/replay/replay.ts'
import { runCheck } from '../../../../src/core/app/search/runCheck.ts'
import { openFile, openText, runChecks, summarize } from '../checkText.ts'
import { compareSearches, isDisagreement } from './compareSearches.ts'
import { generateProgram, writeProgram } from './generateProgram.ts'
import { LOOKING_PROGRAMS } from './lookingPrograms.ts'

test.each(Object.entries(LOOKING_PROGRAMS))('the code can still see %s', async (_, program) => {
  const { exact, merged, lost, unreal } = await compareSearches(program)

  expect([exact.kind, merged.kind, lost, unreal]).toEqual(['held', 'held', [], []])
})

test('random programs have the same outcomes', { timeout: 300_000 }, async () => {
  const first = Number(process.env.FIRST_SEED ?? 1)
  const comparisons = []
  for (let seed = first; seed < first + Number(process.env.SEEDS ?? 20); seed++)
    comparisons.push({ seed, ...(await compareSearches(generateProgram(seed))) })

  expect(comparisons.filter(isDisagreement)).toEqual([])
  expect(
    comparisons.some(({ exact, merged, outcomes }) => outcomes > 1 && merged.states < exact.states / 2),
  ).toBe(true)
})

const findProgram = (name) => new URL(`../../../bench/app/${name}`, import.meta.url).pathname

test('a checkout takes a third of its states, although it starts again for the fewest overlapping requests', async () => {
  const [result] = runChecks(await openFile(findProgram('auditedCheckout.ts')))

  expect([summarize(result), result.states]).toEqual(['held', 23_123])
})

test('a worker that draws a token in each round is searched without its spare rounds first', async () => {
  const { app } = await openFile(findProgram('cron.ts'))
  const result = runCheck(app, app.checks[0])

  expect([summarize(result), result.states]).toEqual(['held', 19_088])
})

test('a search whose trials make it slow merges before it has 2,000 states', async () => {
  const { app } = await openFile(findProgram('jobTable.ts'))
  const counts = []
  const { trail } = runCheck(app, app.checks[1], { onProgress: ({ worlds }) => counts.push(worlds) > 0 })

  expect(trail.senses).toContain('storedTimes')
  expect(Math.max(...counts)).toBeLessThan(1500)
})

test("a reaper whose first round only reads the clock doesn't expose the time", async () => {
  const { app } = await openText(`
    const db = createPostgres('CREATE TABLE seats (id int PRIMARY KEY, held_until timestamptz, updated_at timestamptz); INSERT INTO seats VALUES (7)')
    const hold = async () => void (await db.query("UPDATE seats SET held_until = now() + interval '1 minute'"))
    const reap = async () => void (await db.query('UPDATE seats SET held_until = NULL, updated_at = now() WHERE held_until < now()'))
    checkApp('holds', { requests: { hold }, workers: { reap },
      atEnd: { Free: async () => (await db.query('SELECT 1 FROM seats WHERE held_until IS NULL')).rowCount === 1 } })`)
  const { verdict, trail } = runCheck(app, app.checks[0], { mergeAfter: 0 })

  expect(verdict.kind).toBe('held')
  expect(trail.senses).toContain('storedTimes')
})

test('a counterexample has real values, and replays on a fresh model', async () => {
  const text = readFileSync(findProgram('jobTable.ts'), 'utf8')
    .replace(
      "visible_at = now() + interval '5 minutes', updated_at = now()",
      'visible_at = now(), updated_at = $1',
    )
    .replace('visible_at <= now()', "(attempts = 0 OR visible_at <= now() - interval '5 minutes')")
    .replace('RETURNING id, account, attempts`', 'RETURNING *`, [new Date()]')
  const { app } = await openText(text)
  const { verdict, trail } = runCheck(app, app.checks[1], { mergeAfter: 0 })
  const replay = new Replay(new AppModel(app, app.checks[1], trail.senses), trail.path)

  expect(trail.senses).toContain('storedTimes')
  expect(replay.record('AtMostOnce')).toEqual(verdict.race)
  expect(JSON.stringify(verdict.race)).toContain('00:05:00')
})

test('a search stops merging if its counterexample is no real run', async () => {
  const { app } = await openText(`
    const db = createPostgres("CREATE TABLE t (name text); INSERT INTO t VALUES ('ann')")
    const readName = async () => Object.getOwnPropertyDescriptor((await db.query('SELECT * FROM t')).rows[0], 'name').value
    checkApp('test', { requests: { ann: readName }, atEnd: { Named: ({ ann }) => ann === 'ann' } })`)

  expect(summarize(runCheck(app, app.checks[0], { mergeAfter: 0 }))).toBe('held')
})

test('a visited state stands only for those that have spent at least as much of each budget', async () => {
  const { app } = await openFile(findProgram('cron.ts'))
  const model = new AppModel(app, app.checks[0])
  const keys = new StateKeys(model)
  const spend = (...budgets) => ({
    ...model.empty,
    facts: budgets.reduce((facts, one) => facts.add(one), model.empty.facts),
  })
  const visited = spend('crashes', 'spareRounds a')
  keys.tryVisit(visited)
  const others = [
    spend('crashes', 'spareRounds a', 'timeouts'),
    spend('crashes'),
    spend('timeouts', 'spareRounds a'),
  ]

  expect(others.map((state) => `${keys.listIds(state)}` === `${keys.listIds(visited)}`)).toEqual([
    true,
    false,
    false,
  ])
})

test.each([2, 50])('a CHECK that calls now() has a deadline, among %i² other states', async (count) => {
  const { app } = await openText(`
    const db = createPostgres("CREATE TABLE t (n int, at timestamptz DEFAULT now() CHECK (at > now() - interval '1 day'))")
    const api = fakeApi({ n: 0, roll() { this.n = this.n * 50 + oneOf(...Array(${count}).keys()) }, reset() { this.n = 0 } })
    checkApp('age', {
      async setup() { await api.roll(); await api.roll(); await api.reset(); await db.query('INSERT INTO t (n) VALUES (0)') },
      requests: { ann: () => db.query('UPDATE t SET n = n + 1').then(() => 'ok') },
      atEnd: { Updated: ({ ann }) => ann === 'ok' },
    })`)

  expect(summarize(runCheck(app, app.checks[0]))).toBe('Updated')
})

test("a deadline that only an invariant has doesn't hold back a slow call", async () => {
  // A request sleeps for 30 s beside a worker, and the invariant looks for jobs that are 10 s overdue.
  const { app } = await openText(writeProgram(generateProgram(208_230_454), '[["0"],[],1]'))
  const result = runCheck(app, app.checks[0], { mergeAfter: 0 })

  expect(summarize(result)).toBe('Allowed')
})
