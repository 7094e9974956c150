// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that programs which misuse their clients fail or get a warning, and that ordinary ones get neither. */
import { expect, test } from 'vitest'
import { checkText, listDoubts, summarize } from './checkText.ts'

const PRELUDE = `
import { Client, Pool } from 'pg'
import Redis from 'ioredis'
const db = createPostgres('CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)')
const store = createRedis({ n: 0 })
const ADD = 'UPDATE t SET n = n + 1 WHERE id = 1'
const count = async () => (await db.query('SELECT n FROM t WHERE id = 1')).rows[0].n + Number(await store.get('n'))
async function inTransaction(pool, work) {
  const client = await pool.connect()
  try {
    await client.query('BEGIN')
    await work(client)
    await client.query('COMMIT')
  } catch (error) {
    await client.query('ROLLBACK')
    throw error
  } finally {
    client.release()
  }
}`

const BOTH = 'Counted: async () => (await count()) === 2'
const ACKNOWLEDGED =
  'Counted: async (results) => (await count()) >= Object.values(results).filter((one) => !(one instanceof Error)).length'
const ONE = "processes: 'one'"
const TIMEOUT = 'faults: { timeouts: 1 }'

/** The code defines `run`, which two requests call to add 1 each. Returns the verdict, or else its gaps or warnings. */
async function judge(code, options = '', invariant = options.includes('faults') ? ACKNOWLEDGED : BOTH) {
  const [result] = await checkText(
    `${PRELUDE}\n${code}\ncheckApp('add', { requests: { ann: () => run(1), bob: () => run(2) }, atEnd: { ${invariant} }, ${options} })`,
  )
  return (
    listDoubts(result)
      .map(({ text }) => text.text)
      .join('\n') || summarize(result)
  )
}

const CONFIGURED_POOL = `
  const pool = new Pool({
    connectionString: 'postgres://app:p%40ss@db.internal:5432/shop?sslmode=require&application_name=api',
    max: 5, min: 1, idleTimeoutMillis: 30_000, connectionTimeoutMillis: 2000, maxUses: 7500, ssl: { rejectUnauthorized: false },
    statement_timeout: 5000, query_timeout: 6000, idle_in_transaction_session_timeout: 10_000,
  })
  pool.on('error', (error) => console.error(error)).on('connect', (client) => {
    client.on('notice', console.log)
    client.query("SET TIME ZONE 'UTC'")
    console.log('connected to', client.host, pool.totalCount)
  })
  const run = () => inTransaction(pool, (client) => client.query({ name: 'add', text: ADD }))`

const CONFIGURED_REDIS = `
  const redis = new Redis('rediss://:secret@cache.internal:6380/2', {
    lazyConnect: true, maxRetriesPerRequest: 3, commandTimeout: 500, keepAlive: 10_000, enableAutoPipelining: true,
    retryStrategy(times) { console.warn('retrying'); return Math.min(times * 50, 2000) + Math.random() * 10 },
  })
  for (const event of ['connect', 'ready', 'error', 'close', 'reconnecting']) redis.on(event, () => console.log(event))
  const run = () => redis.incr('n')`

test.each([
  ['a pool with the usual options', CONFIGURED_POOL, ''],
  ['the same in one process', CONFIGURED_POOL, ONE],
  ['a Redis client with the usual options', CONFIGURED_REDIS, ''],
  ['the same with a timeout', CONFIGURED_REDIS, `${ONE}, ${TIMEOUT}`],
  [
    'a pool that ends afterwards',
    'const pool = new Pool(); const run = () => pool.query(ADD); const stop = () => Promise.all([pool.end(), store.quit()])',
    `${ONE}, afterwards: { requests: { stop } }`,
  ],
  [
    'a pool that ends on a signal',
    "const pool = new Pool(); process.on('SIGTERM', () => pool.end()); const run = () => pool.query(ADD)",
    '',
  ],
  [
    'a wait for a client that may not be ready',
    `const redis = new Redis({ enableOfflineQueue: false })
     async function run() {
       if (redis.status !== 'ready') await new Promise((resolve) => redis.once('ready', resolve))
       await redis.incr('n')
     }`,
    ONE,
  ],
  [
    'a pool for each request',
    'async function run() { const pool = new Pool({ max: 1 }); try { await pool.query(ADD) } finally { await pool.end() } }',
    '',
  ],
  [
    'one client after another',
    `async function query(text) {
       const client = new Client('postgres://localhost/shop')
       await client.connect()
       try { return await client.query(text) } finally { await client.end() }
     }
     const run = async () => { await query('SELECT 1'); await query(ADD) }`,
    '',
  ],
  [
    'a destroyed client, and then another',
    'async function run() { (await db.connect()).release(true); await db.query(ADD) }',
    '',
  ],
  [
    'a promise that all requests await',
    `let ready, opened = 0
     const open = async () => { const client = new Client(); opened++; await client.connect(); return client }
     const run = async () => { await (await (ready ??= open())).query(ADD); if (opened > 1) process.exit() }`,
    ONE,
  ],
  [
    'a client that connects at the top level',
    'const client = new Client(); const ready = client.connect(); const run = async () => { await ready; await client.query(ADD) }',
    '',
  ],
  [
    'a wait until Redis is ready',
    `const redis = new Redis({ enableOfflineQueue: false })
     const ready = new Promise((resolve) => redis.once('ready', resolve))
     const run = async () => { await ready; await redis.incr('n') }`,
    '',
  ],
  [
    'WATCH on a duplicate',
    `async function run() {
       const own = store.duplicate()
       try {
         for (;;) {
           await own.watch('n')
           if (await own.multi().set('n', Number(await own.get('n')) + 1).exec()) return
         }
       } finally { await own.quit() }
     }`,
    ONE,
  ],
  [
    'a script that is defined on first use',
    `async function run() {
       if (!store.bump) store.defineCommand('bump', { numberOfKeys: 1, lua: "return redis.call('incr', KEYS[1])" })
       await store.bump('n')
     }`,
    ONE,
  ],
  [
    'an advisory lock on one client',
    `async function run() {
       const client = await db.connect()
       try {
         while (!(await client.query('SELECT pg_try_advisory_lock(1) AS got')).rows[0].got) await sleep(10)
         try { await store.set('n', Number(await store.get('n')) + 1) } finally { await client.query('SELECT pg_advisory_unlock(1)') }
       } finally { client.release() }
     }`,
    '',
  ],
  [
    'a wrapper around query',
    `async function run() {
       const client = await db.connect(), { query, release } = client
       client.query = (...args) => query.apply(client, args)
       client.release = () => { client.query = query; release() }
       try { await client.query(ADD) } finally { client.release() }
     }`,
    ONE,
  ],
  [
    'a poll that checks out a client',
    `async function poll() { const client = await db.connect(); try { return await client.query('SELECT n FROM t WHERE n = 1') } finally { client.release() } }
     async function run(id) { if (id === 2) while (!(await poll()).rowCount) await sleep(10); await db.query(ADD) }`,
    ONE,
  ],
  [
    'a client that is destroyed after an error',
    `const pool = new Pool({ query_timeout: 1000, connectionTimeoutMillis: 1000 })
     async function run() {
       const client = await pool.connect()
       try { await client.query('BEGIN'); await client.query(ADD); await client.query('COMMIT'); client.release() }
       catch (error) { client.release(error); throw error }
     }`,
    TIMEOUT,
  ],
  [
    'a client that never resends',
    `const redis = new Redis({ retryStrategy: () => null })
     const run = async () => { if ((await redis.incr('n')) > 2) process.exit() }`,
    TIMEOUT,
  ],
  [
    'a pool that logs its removals',
    "db.on('remove', () => console.log('closed')); const run = () => db.query(ADD).then(() => db.query('SELECT 1'))",
    ONE,
  ],
  [
    'a timer that is refreshed',
    `let pending = 0, timer
     const flush = () => { const n = pending; pending = 0; timer = undefined; store.incrby('n', n) }
     async function run() { pending++; timer = timer?.refresh() ?? setTimeout(flush, 100) }`,
    ONE,
  ],
  [
    'a wait for the end of a client and of a pool',
    `async function run() {
       const redis = new Redis(), pool = new Pool()
       await redis.incr('n')
       await redis.quit()
       await new Promise((done) => redis.once('end', done))
       await pool.query('SELECT 1')
       await pool.end()
       await new Promise((done) => pool.once('remove', done))
     }`,
    '',
  ],
])('%s passes without a warning', async (_, code, options) => {
  expect(await judge(code, options)).toBe('held')
})

const READ_THEN_WRITE = "await store.set('n', Number(await store.get('n')) + 1)"

test.each([
  [
    'a flag that is set after a checkout',
    `let isBusy = false
     async function run() {
       while (isBusy) await sleep(10)
       const client = await db.connect()
       isBusy = true
       ${READ_THEN_WRITE}
       isBusy = false
       client.release()
     }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a second connect to Redis',
    `const redis = new Redis({ lazyConnect: true })
     async function run() { if (redis.status !== 'ready') await redis.connect(); await redis.incr('n') }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a mutex that awaits between its test and its set, after Redis',
    `let owner = null
     const isFree = async () => owner === null
     async function run(id) {
       await store.get('config')
       while (!(await isFree())) await sleep(10)
       owner = id
       ${READ_THEN_WRITE}
       owner = null
     }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a flag that is set only between two awaits',
    `let isLogging = false
     async function run() {
       await store.get('config')
       if (isLogging) return
       isLogging = true
       await null
       isLogging = false
       await store.incr('n')
     }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a flag on a client',
    `async function run() {
       if (db.isPrepared) return store.incr('n')
       const client = await db.connect()
       db.isPrepared = true
       await client.query('UPDATE t SET n = n + 1 WHERE n = 0').finally(client.release)
     }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a variable that is read after a checkout',
    `let current
     async function run(id) {
       current = id
       const client = await db.connect()
       const mine = current
       await client.query('UPDATE t SET n = n + 1 WHERE $1', [mine === id]).finally(client.release)
     }`,
    ONE,
    /^Counted$/,
  ],
  [
    'an isolation level that a listener sets',
    `const pool = new Pool()
     pool.on('connect', (client) => client.query("SET default_transaction_isolation='repeatable read'"))
     const run = () => inTransaction(pool, (client) => client.query(ADD))`,
    '',
    /^Counted$/,
  ],
  [
    'a setting that comes after the first transaction',
    `const pool = new Pool()
     pool.on('connect', async (client) => {
       await client.query("SET application_name = 'api'")
       await client.query('SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE')
     })
     const add = async (client) => client.query('UPDATE t SET n = $1', [(await client.query('SELECT n FROM t')).rows[0].n + 1])
     const run = () => inTransaction(pool, add).catch(() => db.query(ADD))`,
    '',
    /^Counted$/,
  ],
  [
    'a first command without an offline queue',
    `const redis = new Redis({ enableOfflineQueue: false }).on('ready', () => console.log('ready'))
     const run = () => redis.incr('n')`,
    '',
    /^Counted$/,
  ],
  [
    'a wait for an event that has passed',
    `async function run() {
       const redis = new Redis()
       await db.query('SELECT 1')
       await new Promise((resolve) => redis.once('ready', resolve))
       await redis.incr('n')
     }`,
    '',
    /^NeverStuck$/,
  ],
  [
    'a closed connection that is taken for a lost request',
    `const redis = new Redis({ retryStrategy: () => null })
     const run = () => redis.incr('n').catch((error) => { if (error.message !== 'Connection is closed.') throw error })`,
    TIMEOUT,
    /^Counted$/,
  ],
  [
    'a retry without an offline queue, while the client reconnects',
    `const redis = new Redis({ enableOfflineQueue: false })
     const ready = new Promise((resolve) => redis.once('ready', resolve))
     const run = async () => { await ready; await redis.get('n').catch(() => {}); await redis.incr('n').catch((error) => { if (error.code) throw error }) }`,
    TIMEOUT,
    /^Counted$/,
  ],
  [
    'a quit that overtakes a command',
    `async function run() {
       const redis = new Redis({ enableAutoPipelining: true })
       await Promise.all([redis.incr('n'), redis.quit()])
     }`,
    '',
    /^enableAutoPipelining/,
  ],
  [
    'a resend after an error',
    `const redis = new Redis({ reconnectOnError: () => 2 })
     const run = async () => { await redis.incr('n'); await Promise.allSettled([redis.lpush('n', 1)]) }`,
    '',
    /reconnectOnError/,
  ],
  [
    "a URL's statement_timeout",
    `const pool = new Pool({ connectionString: 'postgres://db/shop?statement_timeout=100' })
     const run = () => inTransaction(pool, async (client) => { await client.query(ADD); await sleep(5000) })`,
    '',
    /^Counted$/,
  ],
  [
    'a COMMIT after a canceled statement',
    `const pool = new Pool({ statement_timeout: 100 })
     const run = () => inTransaction(pool, (client) => client.query(ADD).catch(console.log))`,
    TIMEOUT,
    /^Counted$/,
  ],
  [
    'a timeout that is recognized by its code',
    `const pool = new Pool({ query_timeout: 100 })
     const run = () => pool.query(ADD).catch((error) => { if (error.code === 'ETIMEDOUT') throw error })`,
    TIMEOUT,
    /^Counted$/,
  ],
  [
    'a failed connect that is swallowed',
    `const pool = new Pool({ connectionTimeoutMillis: 100 })
     async function run() {
       const client = await pool.connect().catch(() => null)
       try { await client?.query(ADD) } finally { client?.release() }
     }`,
    TIMEOUT,
    /^Counted$/,
  ],
  [
    'a release after query_timeout, without ROLLBACK',
    `const pool = new Pool({ query_timeout: 100 })
     async function run() {
       const client = await pool.connect()
       try { await client.query('BEGIN'); await client.query('SELECT 1'); await client.query('COMMIT') } finally { client.release() }
       await store.incr('n')
     }`,
    TIMEOUT,
    /released inside a transaction/,
  ],
  [
    'a wait beyond query_timeout',
    `const pool = new Pool({ query_timeout: 100 })
     const run = () => inTransaction(pool, async (client) => { await client.query(ADD); await sleep(5000) }).catch(() => store.incr('n'))`,
    '',
    /beyond query_timeout/,
  ],
  [
    'an advisory lock that is never unlocked',
    "async function run(id) { await db.query(ADD); await db.query('SELECT pg_advisory_lock($1)', [id]) }",
    ONE,
    /released with an advisory lock/,
  ],
  [
    'a client that is never released',
    'const run = async () => (await db.connect()).query(ADD)',
    '',
    /never be released/,
  ],
  [
    'values that requests share',
    "const values = []; async function run(id) { values[0] = id; await db.query('UPDATE t SET n = n + 1 WHERE $1 > 0', values) }",
    ONE,
    /values of this query change/,
  ],
  [
    'a shared pool that a request ends',
    'const pool = new Pool(); async function run() { await pool.query(ADD); await pool.end() }',
    '',
    /shares the client/,
  ],
  [
    'a transaction on a shared client',
    `const client = new Client(); client.connect()
     async function run() { await client.query('BEGIN'); await client.query(ADD); await client.query('COMMIT') }`,
    '',
    /shares the client/,
  ],
  [
    'a pool that ends under a query',
    "async function run() { const pool = new Pool(); await pool.query(ADD); pool.query('SELECT 1'); await pool.end() }",
    '',
    /ends before it has served/,
  ],
  [
    'a second checkout from a small pool',
    'const pool = new Pool({ max: 5 }); const run = () => inTransaction(pool, () => pool.query(ADD))',
    '',
    /never compete for the pool/,
  ],
  [
    'a forgotten await of a call that never ends',
    `async function run(id) {
       const client = new Client()
       await client.connect()
       await client.query(ADD)
       await client.query('SELECT pg_advisory_lock($1)', [id])
       db.query('SELECT pg_advisory_xact_lock($1)', [id])
     }`,
    ONE,
    /is an await missing/,
  ],
  [
    'a command that is sent after connect, but before ready',
    `async function run() {
       const redis = new Redis({ enableOfflineQueue: false })
       await new Promise((done) => redis.once('connect', done))
       await redis.incr('n').catch(() => {})
     }`,
    '',
    /^Counted$/,
  ],
  [
    'load that is shed while a checkout waits for the next tick',
    `async function run() {
       await db.query('SELECT 1')
       await Promise.all([db.query('SELECT 2'), db.waitingCount === 0 && db.query(ADD)])
     }`,
    '',
    /^Counted$/,
  ],
  [
    "an assignment to a client's options",
    "async function run() { store.options.keyPrefix = 'other:'; await store.incr('n') }",
    '',
    /^options\.keyPrefix = … isn't simulated/,
  ],
  [
    'an idle connection whose removal is taken for an outage',
    `let isDown = false
     db.on('remove', () => { isDown = true })
     async function run() { await db.query('SELECT 1'); await store.get('n'); if (!isDown) await db.query(ADD) }`,
    ONE,
    /^Counted$/,
  ],
  [
    'a setting that only the first connection gets',
    `const pool = new Pool({ max: 1 }).once('connect', (client) => client.query("SET default_transaction_isolation = 'serializable'"))
     const add = async (client) => client.query('UPDATE t SET n = $1', [(await client.query('SELECT n FROM t')).rows[0].n + 1])
     async function run() { await pool.query('SELECT 1'); await store.get('n'); await inTransaction(pool, add).catch(() => db.query(ADD)) }`,
    '',
    /^Counted$/,
  ],
  ...['await redis.quit()', 'redis.disconnect()'].map((closing) => [
    `a client that still looks ready after ${closing}`,
    `async function run() {
       let redis = new Redis()
       await redis.get('n')
       ${closing}
       if (redis.status === 'end') redis = new Redis()
       await redis.incr('n').catch(() => {})
     }`,
    '',
    /^Counted$/,
  ]),
  ...['ready', 'end'].map((status) => [
    `a closed client whose status is still or already ${status} after another call`,
    `async function run() {
       const redis = new Redis()
       await redis.get('n')
       redis.disconnect()
       await db.query('SELECT 1')
       if (redis.status !== '${status}') await db.query(ADD)
     }`,
    '',
    /^Counted$/,
  ]),
  [
    'a listener that comes too late for the end of a connection',
    `async function run() {
       const redis = new Redis()
       await redis.get('n')
       redis.disconnect()
       await db.query(ADD)
       await new Promise((resolve) => redis.once('end', resolve))
     }`,
    '',
    /^NeverStuck$/,
  ],
  [
    'removals that are counted as soon as a pool has ended',
    `async function run() {
       let isClosed = false
       const pool = new Pool().on('remove', () => { isClosed = true })
       await pool.query('SELECT 1')
       await pool.end()
       if (isClosed) await db.query(ADD)
     }`,
    '',
    /^Counted$/,
  ],
  [
    "a request that waits for an early listener's command",
    `const redis = new Redis(), seeded = new Promise((done) => redis.on('ready', () => redis.set('n', 0, 'NX').then(done)))
     const run = () => seeded.then(() => redis.incr('n'))`,
    ONE,
    /^a listener waits for something before the first request/,
  ],
  [
    'a client that never connects',
    'const run = () => new Client().query(ADD)',
    '',
    /nothing has called connect/,
  ],
  [
    'one name for two statements',
    "const run = (id) => db.query({ name: 'add', text: ADD + ' AND n < ' + 9 * id })",
    '',
    /statements are called "add"/,
  ],
  [
    'two databases',
    "const run = (id) => new Redis('redis://cache/' + id).incr('n')",
    '',
    /differ in their "db"/,
  ],
  [
    'a replica',
    "const run = (id) => new Pool({ host: id === 1 ? 'primary' : 'replica' }).query(ADD)",
    '',
    /differ in their "host"/,
  ],
  [
    "a URL's options",
    "const pool = new Pool({ connectionString: 'postgres://db?options=-c%20x%3D1' }); const run = () => pool.query(ADD)",
    '',
    /^SET x = 1 isn't simulated/,
  ],
  ["a query's types", 'const run = () => db.query({ text: ADD, types: {} })', '', /^types isn't simulated/],
  ["a result's fields", 'const run = async () => (await db.query(ADD)).fields', '', /^result.fields isn't/],
  [
    'a setting that is unknown',
    "db.on('connect', (client) => client.query('SET search_path TO tenant')); const run = () => db.query(ADD)",
    '',
    /^SET search_path TO tenant isn't simulated/,
  ],
  [
    'a call in a listener of the top level',
    "store.on('ready', () => store.del('n')); const run = () => store.incr('n')",
    '',
    /before the first request/,
  ],
  [
    'a valid option',
    "const run = () => new Redis({ name: 'primary' }).incr('n')",
    '',
    /doesn't support the option "name"/,
  ],
  [
    'a misspelled option',
    'const run = () => new Pool({ lock_timout: 1 })',
    '',
    /did you mean "lock_timeout"/,
  ],
  [
    'an idle transaction',
    `const pool = new Pool({ idle_in_transaction_session_timeout: 100 })
     const run = () => inTransaction(pool, async (client) => { await sleep(200); await client.query(ADD) })`,
    '',
    /idle beyond/,
  ],
  [
    'a method without its client',
    "const run = () => Promise.all(['n'].map(store.incr))",
    '',
    /without its client/,
  ],
])('%s is reported', async (_, code, options, report) => {
  expect(await judge(code, options)).toMatch(report)
})

test.each([
  [
    34,
    'const client = new Client(); await client.connect(); try { await client.query(ADD) } finally { await client.end() }',
  ],
  [182, "await store.get('a'); await store.set('x', 1); await store.incr('n'); await store.get('n')"],
])('without shared memory, only calls interleave, in %i states', async (states, body) => {
  const [result] = await checkText(
    `${PRELUDE}
     async function run() { ${body} }
     checkApp('add', { ${ONE}, requests: { ann: run, bob: run }, atEnd: { ${BOTH} } })`,
  )
  expect(result.states).toBe(states)
})

test("connections that close unobserved don't multiply the states", async () => {
  const [result] = await checkText(`${PRELUDE}
    async function ann() {
      for (let i = 0; i < 12; i++) {
        const own = store.duplicate()
        await own.incr('n')
        own.disconnect()
      }
    }
    checkApp('add', { requests: { ann }, maxStates: 200, atEnd: { Counted: async () => (await count()) === 12 } })`)
  expect(summarize(result)).toBe('held')
})
