// isolated: the sandbox locks down the process
// @module-tag full
/** Tests what a check says when a deadline limits how slow a call may be, and when a call is slow. */
import { expect, test } from 'vitest'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import { showResult } from '../../../src/core/draw/race/resultView.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { checkText, openText } from './checkText.ts'

/** The writer sleeps, so that a slow reader may finish before the cache is cleared. */
async function checkCache(first, invariant, options = '') {
  const [result] = await checkText(`
    const redis = createRedis({ price: 10 })
    async function read() { ${first}; await redis.set('cached', await redis.get('price')) }
    async function write() { await redis.set('price', 20); await sleep(2000); await redis.del('cached') }
    checkApp('cache', { requests: { read, write }, atEnd: { Fresh: async () => ${invariant} }, ${options} })`)
  return result
}

const FRESH = "(await redis.get('cached')) !== '10'"
const LIMIT = "await redis.set('rate', 1, 'EX', 1)"

test("an unrelated TTL doesn't hide a violation", async () => {
  expect((await checkCache(LIMIT, FRESH)).verdict).toMatchObject({ kind: 'violated', race: { needs: [] } })
})

test('it says nothing if the TTL hides none', async () => {
  expect((await checkCache(LIMIT, "(await redis.get('cached')) !== '30'")).verdict.warnings).toEqual([])
})

async function checkLease(more, options = '') {
  const [result] = await checkText(`
    const redis = createRedis({ n: 0 })
    async function add() {
      while (!(await redis.set('lock', 1, 'PX', 30_000, 'NX'))) await sleep(40_000)
      const n = Number(await redis.get('n'))
      ${more}
      await redis.set('n', n + 1)
      await redis.del('lock')
    }
    checkApp('lease', { requests: { ann: add, bob: add, cat: () => redis.get('n').then(() => sleep(15_000)) }, atEnd: { Two: async () => (await redis.get('n')) === '2' }, ${options} })`)
  return result
}

test('a TTL that a request depends on still limits its calls', async () => {
  expect((await checkLease('')).verdict).toMatchObject({ kind: 'held', warnings: [] })
})

test('a picture gives the duration of a slow call, and the option that rules it out', async () => {
  const text = showResult(await checkLease('await sleep(20_000)'))
    .map((view) => viewText(view))
    .join('\n')
  expect(text).toMatch(/'s GET takes 15 s.*fastCalls: true/s)
  expect((await checkLease('await sleep(20_000)', 'fastCalls: true')).verdict.kind).toBe('held')
})

test('a scripted pause is not blamed on a slow call', async () => {
  const { app } = await openText(`
    const redis = createRedis({})
    async function hold() { await redis.set('lock', 1, 'EX', 3600); await redis.get('n'); await redis.del('lock') }
    async function wait() {
      for (let i = 0; i < 3; i++) if (await redis.get('lock')) await sleep(1000); else return 'free'
    }
    checkApp('lock', { requests: { hold, wait }, atEnd: { Free: ({ wait }) => wait === 'free' }, fastCalls: true, faults: { pauses: 1 } })`)
  const result = runCheck(app, { ...app.checks[0], stage: 'script' })

  expect(result.verdict.race.needs).toHaveLength(1)
  expect(result.verdict.race.events.filter(({ slow }) => slow !== undefined)).toEqual([])
})

test.each([
  ['', 'violated'],
  ['fastCalls: true', 'held'],
])("a slow holder of a lock outlasts a waiter's lock_timeout, given {%s}", async (options, kind) => {
  const [{ verdict }] = await checkText(`
    const db = createPostgres('CREATE TABLE t (n int); INSERT INTO t VALUES (0)')
    async function add() {
      const tx = await db.connect()
      await tx.query('BEGIN')
      await tx.query("SET LOCAL lock_timeout = '200ms'")
      await tx.query('UPDATE t SET n = n + 1').catch(() => {})
      await tx.query('COMMIT')
      tx.release()
    }
    checkApp('add', { requests: { ann: add, bob: add }, atEnd: { Two: async () => (await db.query('SELECT n FROM t')).rows[0].n === 2 }, ${options} })`)
  expect(verdict.kind).toBe(kind)
})
