// isolated: the sandbox locks down the process
// @module-tag full
/** Tests which values of `Math.random` a search tries. */
import { expect, test } from 'vitest'
import { checkText, summarize } from './checkText.ts'

async function check(body, invariant = "ann !== 'bad'") {
  const [result] =
    await checkText(`const redis = createRedis(), db = createPostgres('CREATE TABLE t (n int, at timestamptz)')
    async function run() { await redis.incr('hits'); ${body} }
    checkApp('random', { requests: { ann: run, bob: run }, atEnd: { Good: ({ ann, bob }) => ${invariant} } })`)
  return result
}

test.each([
  "if (Math.random() < 1e-9) return 'bad'",
  "const r = Math.random(); if (r > 0.5 && r < 0.5001) return 'bad'",
  "const r = Math.random(); await redis.get('a'); await sleep(5); if (r > 0.999) return 'bad'",
  "return ['a', 'b', 'bad', 'c', 'd'][Math.floor(Math.random() * 5)]",
  "if (Math.floor(Math.random() * 100) === 37) return 'bad'",
  "return { 21: 'bad' }[Math.floor(Math.random() * 32)]",
  "await redis.set('score', Math.random()); if (Number(await redis.get('score')) > 0.999) return 'bad'",
  "const start = Date.now(); await sleep(Math.random() * 1000); if (Date.now() - start > 998) return 'bad'",
  "return Promise.race([sleep(Math.random() * 100_000, 'good'), sleep(99_900, 'bad')])",
  "const order = ['a', 'bad'].sort(() => Math.random() - 0.5); return order[0]",
])('the search finds the value that breaks %s', async (body) => {
  expect(summarize(await check(body))).toBe('Good')
})

test.each([
  ['Math.floor(Math.random() * 4)', 'Good'],
  ['Math.floor(Math.random() * 10_000)', 'Good'],
  ['Math.random().toString(36).slice(2)', 'held'],
  ['Math.random()', 'held'],
  ["Array.from({ length: 12 }, () => '0123456789abcdef'[Math.floor(Math.random() * 16)]).join('')", 'held'],
])('two draws of %s collide only if it has few values', async (value, verdict) => {
  expect(summarize(await check(`return ${value}`, 'ann !== bob'))).toBe(verdict)
})

test('jitter that can change nothing costs no states', async () => {
  const [plain, jittered] = [await check('await sleep(50)'), await check('await sleep(Math.random() * 100)')]
  expect([jittered.verdict.kind, jittered.states]).toEqual(['held', plain.states])
})

test.each([
  ['ann !== 21', 'Good'],
  ['ann < 32', 'held'],
])('a small check tries each of 32 values, for %s', async (invariant, verdict) => {
  expect(summarize(await check('return Math.floor(Math.random() * 32)', invariant))).toBe(verdict)
})

test('branches that are too many to try are a gap', async () => {
  const { verdict } = await check(
    'const r = Math.random(); for (let i = 1; i < 40; i++) if (r < i / 40) break',
  )
  expect(verdict.gaps).toMatchObject([{ place: { line: 2 } }])
})

test('values that are too many to try, and too few for an id, are a gap', async () => {
  const { verdict } = await check('return 8000 + Math.floor(Math.random() * 1000)', 'ann !== 8080')
  expect(verdict.gaps).toMatchObject([{ place: { line: 2 } }])
})

test.each([
  ["redis.set('code:' + n, 1, 'EX', 3600)", 'gaveUp'],
  ["redis.setex('code', 3600, n)", 'gaveUp'],
  ["db.query(`INSERT INTO t VALUES ($1, now() + $2 * interval '1 second')`, [n, 60])", 'gaveUp'],
  ["redis.set('code', 1, 'EX', n)", 'held'],
  ["redis.multi().set('code', 1).pexpire('code', n).exec()", 'held'],
  ["db.query(`INSERT INTO t VALUES ($1, now() + $2 * interval '1 second')`, [1, n])", 'held'],
  ["db.query('INSERT INTO t VALUES (1, $1)', [new Date(Date.now() + n)])", 'held'],
])('only a time counts as jitter in %s', async (call, verdict) => {
  expect(summarize(await check(`const n = 1000 + Math.floor(Math.random() * 9000); await ${call}`))).toBe(
    verdict,
  )
})

test('a pass says where it has tried only the extremes', async () => {
  const { verdict } = await check("await redis.set('a', 1, 'EX', 60 + Math.floor(Math.random() * 30))")
  expect(verdict.assumptions.map(({ text }) => text)).toContain(
    'only the extremes of Math.random() matter at app.ts:2',
  )
})
