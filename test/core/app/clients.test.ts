// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that the simulated clients behave like `pg` and `ioredis`, and hand out nothing of the host. */
import { expect, test } from 'vitest'
import { checkText, summarize } from './checkText.ts'
import { CLIENT_CASES, HELPERS, SCHEMA } from './clientCases.ts'

const SERVERS = `
import pg from 'pg'
import Redis from 'ioredis'
const db = createPostgres('CREATE TABLE t (id int PRIMARY KEY, n bigint, at timestamptz); INSERT INTO t VALUES (1, 5, NULL)')
const redis = createRedis({ n: 0, user: { name: 'ann' } })
const jobs = createQueue()
const bank = fakeApi({ decline() { throw Object.assign(new Error('no'), { code: 402 }) }, answer: () => oneOf(1, 2) })
`

/** Returns the possible results of one request, as a pass lists them. */
async function listResults(body, options = '') {
  const [result] = await checkText(
    `${SERVERS} checkApp('one', { requests: { async ann() { ${body} } }, atEnd: { Any: () => true }, ${options} })`,
  )
  return result.verdict.results?.[0].text.replace('ann: ', '') ?? summarize(result)
}

test.each([
  ["return (await db.query('SELECT id, n FROM t')).rows", "[{id: 1, n: '5'}]"],
  ["return (await db.query({ text: 'SELECT $1::int', values: [3], rowMode: 'array' })).rows", '[[3]]'],
  ["return (await db.query('UPDATE t SET at = now() RETURNING at')).rows[0].at instanceof Date", 'true'],
  [
    "return db.query('INSERT INTO t VALUES (1)').catch((e) => [e.code, e.constraint, e instanceof pg.DatabaseError])",
    "['23505', 't_pkey', true]",
  ],
  [
    `const client = new pg.Client()
     await client.connect()
     await client.query('BEGIN')
     await client.query('DELETE FROM t')
     await client.end()
     return (await db.query('SELECT id FROM t')).rowCount`,
    '1',
  ],
  [
    `const pool = new pg.Pool({ max: 1, connectionTimeoutMillis: 500 })
     await pool.connect()
     return pool.query('SELECT 1').catch(({ message }) => message)`,
    "'timeout exceeded when trying to connect'",
  ],
  [
    "return [await redis.get('n'), await redis.incr('n'), await redis.hgetall('user')]",
    "['0', 1, {name: 'ann'}]",
  ],
  ["return new Redis().multi().incr('n').get('n').exec()", "[[null, 1], [null, '1']]"],
  [
    "return (await redis.pipeline().incr('user').incr('n').exec()).map(([e, n]) => e ? 'failed' : n)",
    "['failed', 1]",
  ],
  [
    "await redis.watch('n'); await redis.duplicate().set('n', 7); return redis.multi().incr('n').exec()",
    'null',
  ],
  [
    `redis.defineCommand('peek', { numberOfKeys: 1, lua: "return redis.call('get', KEYS[1])" })
     return redis.peek('n')`,
    "'0'",
  ],
  ['return bank.decline().catch(({ message, code }) => [message, code])', "['no', 402]"],
  ['return new (class {\n/** <!-- As in import("a"). --> */\nget n() { return 1 } })().n', '1'],
  ['return bank.answer()', '1 | 2'],
])('%s', async (body, results) => {
  expect(await listResults(body, "processes: 'many'")).toBe(results)
})

test.each(Object.entries(CLIENT_CASES))('%s', async (_, [body, results]) => {
  const [result] = await checkText(`
    import pg from 'pg'
    import Redis from 'ioredis'
    const db = createPostgres(${JSON.stringify(SCHEMA)}), redis = createRedis({ n: 0 }), PG = {}, REDIS = {}
    async function ann() { ${HELPERS}\n${body} }
    checkApp('one', { requests: { ann }, atEnd: { Any: () => true } })`)
  expect(result.verdict.results?.[0].text ?? summarize(result)).toBe(`ann: ${results}`)
})

test('ioredis may send a command twice, unless that is turned off', async () => {
  const increment = (client) =>
    listResults(`return ${client}.incr('n').catch(({ code }) => code)`, 'faults: { timeouts: 1 }')
  expect(await increment('redis')).toBe("'ETIMEDOUT' | 1 | 2")
  expect(await increment('new Redis({ autoResendUnfulfilledCommands: false })')).toBe("'ETIMEDOUT' | 1")
})

test('nothing that a client returns leads to the host, or to an object that processes share and can change', async () => {
  const body = `
    const tx = await db.connect()
    const keep = (value) => value
    const roots = [
      db, tx, redis, redis.multi(), jobs.publish, bank, pg, Redis, Promise, Date, new Date(), setTimeout(keep), globalThis,
      await tx.query('SELECT * FROM t'), await redis.hgetall('user'),
      await tx.query('INSERT INTO t VALUES (1)').catch(keep), await redis.incr('user').catch(keep), await bank.decline().catch(keep),
    ]
    const seen = new Set(roots)
    const leaks = []
    for (const value of seen) {
      if (Object(value) !== value) continue
      const prototype = Object.getPrototypeOf(value)
      if (prototype !== null && !Object.isFrozen(prototype)) leaks.push('a prototype that is not frozen')
      if (value instanceof Error && /src|\\.build|node_modules/.test(String(value.stack))) leaks.push(value.stack)
      if (Object.hasOwn(value, 'pid')) leaks.push('process')
      seen.add(prototype)
      for (const key of Reflect.ownKeys(value)) seen.add(Object.getOwnPropertyDescriptor(value, key).value)
    }
    return [seen.size > 100, ...new Set(leaks)]`
  expect(await listResults(body)).toBe('[true]')
})

test.each([
  "return db.query.constructor('return process')()",
  "return (async () => {}).constructor('return process')()",
  'pg.Pool.prototype.query = null',
  'Promise.prototype.then = null',
  "return require('node:fs')",
])('the sandbox stops %s', async (body) => {
  const [{ verdict }] = await checkText(
    `${SERVERS} checkApp('one', { requests: { async ann() { ${body} }, bob: () => redis.get('n') }, atEnd: { Any: () => true } })`,
  )
  expect(verdict.kind).toBe('error')
})
