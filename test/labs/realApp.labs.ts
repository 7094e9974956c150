/** Tests `splitbrain/app/real` with ordinary code that might fool its scheduler. */
import { createHash, scrypt } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { Redis } from 'ioredis'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createMysql, createPostgres, createRedis, fakeApi, oneOf } from '../../src/real.ts'
import { inTransaction, NoErrors, runReport } from './app/runReport.ts'

vi.setConfig({ testTimeout: 300_000 })

const db = await createPostgres(`
  CREATE TABLE once (id uuid DEFAULT gen_random_uuid(), at timestamptz DEFAULT now());
  CREATE TABLE counters (id int PRIMARY KEY, n int);
  INSERT INTO counters VALUES (1, 0), (2, 0);
  CREATE FUNCTION add_once() RETURNS void LANGUAGE sql AS 'INSERT INTO once SELECT WHERE NOT EXISTS (TABLE once)';

  CREATE SCHEMA "other schema";
  CREATE TABLE "other schema".parents (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n int, twice int GENERATED ALWAYS AS (2 * n) STORED);
  CREATE TABLE "other schema".children (parent int REFERENCES "other schema".parents ON DELETE CASCADE);
  CREATE TABLE parts (n int) PARTITION BY LIST (n);
  CREATE TABLE part PARTITION OF parts DEFAULT;
  INSERT INTO "other schema".parents (n) VALUES (1);
  INSERT INTO "other schema".children VALUES (1)`)
const redis = await createRedis({ stock: 1 })
const maria = await createMysql(`
  CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, n int, twice int AS (2 * n));
  CREATE TABLE log (n int);
  CREATE TRIGGER logs AFTER INSERT ON orders FOR EACH ROW INSERT INTO log VALUES (NEW.n);
  INSERT INTO orders (n) VALUES (1)`)
const bank = fakeApi({
  charges: 0,
  charge() {
    this.charges++
    return oneOf('approved', 'declined')
  },
})

const count = async (from) => Number((await db.query(`SELECT count(*) FROM ${from}`)).rows[0].count)

const withPool = { app: () => new pg.Pool({ connectionString: db.url }), close: (pool) => pool.end() }
const twice = (run) => ({ ann: (app) => run(app, 1), bob: (app) => run(app, 2) })

function race(run, more = {}) {
  const AtMostOne = async () => (await count('once')) <= 1
  return runReport({ ...withPool, requests: twice(run), atEnd: { AtMostOne }, ...more })
}

async function addOnce(pool, between?) {
  if ((await pool.query('SELECT FROM once')).rowCount > 0) return
  await between?.()
  await pool.query('INSERT INTO once DEFAULT VALUES')
}

const VIOLATED = /^✗ test: AtMostOne is violated/
const HELD = /^✓ test: \w+ held in all/

describe('a race is found', () => {
  test.each([
    ['scrypt', () => promisify(scrypt)('a', 'b', 8, { N: 1024 })],
    ['WebCrypto', () => crypto.subtle.digest('SHA-256', new Uint8Array(1e6))],
    ['a file', () => readFile(import.meta.filename)],
    ['gzip', () => promisify(gzip)(Buffer.alloc(1e6))],
    ['a sleep', () => sleep(5000)],
  ])('across %s', async (_, between) => {
    expect(await race((pool) => addOnce(pool, between))).toMatch(VIOLATED)
  })

  test.each([
    ['a sleep as the fix', (pool, n) => sleep(n === 2 ? 2000 : 0).then(() => addOnce(pool))],
    ['Promise.all', (pool, n) => n === 1 && Promise.all([addOnce(pool), addOnce(pool)])],
    ['a missing await', (pool) => void addOnce(pool)],
    ['a stored function', (pool) => pool.query('SELECT * FROM add_once()').then(() => {})],
    [
      'a single statement',
      (pool) => pool.query('INSERT INTO once SELECT WHERE NOT EXISTS (TABLE once)').then(() => {}),
    ],
    ['callbacks', (pool) => addOnce({ query: promisify(pool.query.bind(pool)) })],
  ])('despite %s', async (_, run) => {
    expect(await race(run)).toMatch(VIOLATED)
  })

  test('and drawn with the lines of its statements', async () => {
    const line =
      (await readFile(import.meta.filename, 'utf8'))
        .split('\n')
        .findIndex((one) => /function addOnce/.test(one)) + 2
    expect(await race((pool) => addOnce(pool))).toMatch(new RegExp(`bob +${line} +SELECT FROM once`))
  })
})

describe('a pass', () => {
  const read = async (pool, times) => {
    for (let i = 0; i < times; i++) await pool.query(`SELECT ${i} FROM counters`)
  }

  test('counts every interleaving once', async () => {
    expect(await race((pool) => read(pool, 3))).toMatch(/held in all 20 schedules/)
  })

  test('states its bound', async () => {
    const report = await race((pool) => read(pool, 5), { maxSchedules: 50 })
    expect(report).toMatch(/held in the 42 schedules with up to 2 preemptions[\s\S]*8 schedules beyond/)
  })

  test('needs two preemptions', async () => {
    expect(await race((pool) => read(pool, 5), { maxSchedules: 41 })).toMatch(/^\? test/)
  })

  test('is advised to separate faults only if it has several kinds', async () => {
    const giveUp = (faults) => race((pool) => read(pool, 5), { faults, maxSchedules: 3 })
    expect(await giveUp({ crashes: 1, timeouts: 1 })).toContain('fault in each')
    const report = await giveUp({ crashes: 1 })
    expect(report).toMatch(/^\? test.*maxSchedules/s)
    expect(report).not.toMatch(/fault in each|maxSchedules: \d/)
  })

  test("needs an invariant's await", async () => {
    for (const Hasty of [() => redis.get('stock') !== '0', () => db.query('TABLE once').rowCount !== 2])
      expect(await race((pool) => addOnce(pool), { atEnd: { Hasty } })).toMatch(/is an await\s+missing/)
  })

  test("isn't disturbed by Redis's cache of scripts", async () => {
    const script = "return redis.call('get', 'stock')"
    const sha = createHash('sha1').update(script).digest('hex')
    expect(await race(() => redis.evalsha(sha, 0).catch(() => redis.eval(script, 0)))).toMatch(HELD)
  })

  test('needs a statement', async () => {
    expect(await race(() => bank.charge())).toMatch(/no request has made a call/)
  })

  test.each([
    [
      'a misspelled column',
      (pool) => pool.query('SELECT nope FROM once').catch(() => {}),
      /"nope" does not exist/,
    ],
    ['a TypeError', (pool) => pool.query('SELECT 2').then((result) => result.nope.nope), /TypeError/],
    [
      'a cursor',
      (pool) => pool.connect().then((client) => client.query(new pg.Query('SELECT 2'))),
      /cursors/,
    ],
    ['a new table', (pool) => pool.query('CREATE TABLE IF NOT EXISTS lazy ()').then(() => {}), /public.lazy/],
  ])("isn't given after %s", async (_, run, reason) => {
    onTestFinished(() => db.query('DROP TABLE IF EXISTS lazy'))
    expect(await race(run)).toMatch(reason)
  })
})

describe('memory', () => {
  test('must be declared', async () => {
    expect(await race(() => addOnce(db), { app: undefined, close: undefined })).toMatch(/add "app"/)
    const app = {}
    expect(await race(() => addOnce(db), { app: () => app, close: undefined })).toMatch(/same object twice/)
  })

  test('that copies share by accident gives no pass', async () => {
    let tail = Promise.resolve()
    const serialize = (pool) => {
      tail = tail.then(() => addOnce(pool))
      return tail
    }
    expect(await race(serialize)).toMatch(/^\? test.*carried on by itself/)
  })

  test('that outlives a run gives no pass', async () => {
    const handled = new Set()
    const run = async (_, n) => {
      await db.query('SELECT FROM counters')
      if (!handled.has(n) && handled.add(n)) await addOnce(db)
    }
    expect(await race(run, { app: undefined, close: undefined, processes: 'one' })).toMatch(/^\? test/)
  })

  test.each([
    ['starts', async () => {}],
    ['wakes from a sleep that takes no time', () => sleep(0)],
  ])('is judged by an always invariant when a request %s', async (_, before) => {
    let inside = 0
    const run = async () => {
      await before()
      inside++
      await redis.get('stock')
      inside--
    }
    const report = await runReport({
      processes: 'one',
      requests: { ann: run },
      always: { Out: () => inside === 0 },
    })
    expect(report).toMatch(/Out is violated/)
  })

  test('is lost in a crash, and no finally runs', async () => {
    const app = () => ({ isBusy: false })
    const run = async (copy) => {
      if (copy.isBusy) return 'busy'
      copy.isBusy = true
      try {
        await db.query('SELECT FROM counters')
      } finally {
        await redis.incr('finally')
      }
      return 'done'
    }
    const faults = { processes: 'one', faults: { crashes: 1 }, clientRetries: 1 }
    const report = await runReport({
      app,
      requests: { ann: run },
      ...faults,
      atEnd: { Done: ({ ann }) => ann === 'done' },
    })
    expect(report).toMatch(HELD)
    const Cleaned = async () => (await redis.get('finally')) !== null
    expect(
      await runReport({ app, requests: { ann: run }, faults: { crashes: 1 }, atEnd: { Cleaned } }),
    ).toMatch(/Cleaned is violated/)
  })

  test("includes a pool, which copies can't share", async () => {
    const pool = new pg.Pool({ connectionString: db.url })
    expect(await race(() => addOnce(pool))).toMatch(/create each pool and client inside "app"/)
    const kept = new pg.Pool({ connectionString: db.url })
    onTestFinished(() => kept.end())
    expect(await race(() => addOnce(kept), { app: undefined, close: undefined, processes: 'one' })).toMatch(
      VIOLATED,
    )
  })
})

describe('locks', () => {
  const swap = (pool, n) =>
    inTransaction(pool, async (tx) => {
      for (const id of [n, 3 - n]) await tx.query('UPDATE counters SET n = n + 1 WHERE id = $1', [id])
    })

  test.each(['ann', 'bob'])('%s can be the victim of a deadlock', async (name) => {
    const Survives = (results) => results[name]?.code !== '40P01'
    expect(await race(swap, { atEnd: { Survives } })).toMatch(
      /Survives is violated[\s\S]*waits for \w+'s lock[\s\S]*deadlock/,
    )
  })

  test('a deadlock may be retried', async () => {
    expect(
      await race((pool, n) => swap(pool, n).catch(() => swap(pool, n)), { atEnd: { NoErrors } }),
    ).toMatch(HELD)
  })

  test('a pool can be exhausted', async () => {
    const app = () => new pg.Pool({ connectionString: db.url, max: 2 })
    const run = (pool) => inTransaction(pool, () => pool.query('SELECT FROM once'))
    expect(await race(run, { app, processes: 'one' })).toMatch(
      /NeverStuck is violated[\s\S]*waits for a free connection/,
    )
  })

  test.each([
    ['has no lock', 'DO 1', /waits for (ann|bob)'s lock(?!,)/],
    ['has a lock', 'INSERT INTO log VALUES (1)', /waits for (ann|bob)'s lock, or its own/],
  ])("MySQL's wait names the other request if the waiter's transaction %s", async (_, first, wait) => {
    async function run(pool) {
      const tx = await pool.getConnection()
      await tx.query('START TRANSACTION')
      await tx.query(first)
      const [[{ n }]] = await pool.query('SELECT n FROM orders WHERE id = 1 FOR UPDATE')
      await pool.query('UPDATE orders SET n = ? WHERE id = 1', [n + 1])
      await tx.query('COMMIT')
      tx.release()
    }
    const Three = async () => (await maria.query('SELECT n FROM orders'))[0][0].n === 3
    expect(await race(run, { app: () => mysql.createPool(maria.url), atEnd: { Three } })).toMatch(wait)
  })

  test("MySQL's GET_LOCK excludes, and a crash releases it", async () => {
    const run = async (connection) => {
      await connection.query('SELECT GET_LOCK(?, 600)', ['orders'])
      const [rows] = await connection.execute('SELECT id FROM orders WHERE n = ?', [2])
      if (rows.length === 0) await connection.execute('INSERT INTO orders (n) VALUES (?)', [2])
      await connection.query('SELECT RELEASE_LOCK(?)', ['orders'])
    }
    const report = await runReport({
      app: () => mysql.createConnection(maria.url),
      close: (connection) => connection.end(),
      requests: twice(run),
      faults: { crashes: 1 },
      atEnd: { Once: async () => (await maria.query('SELECT id FROM orders WHERE n = 2'))[0].length === 1 },
    })
    expect(report).toMatch(/^✓/)
  })
})

describe('faults', () => {
  const withRedis = { app: () => new Redis(redis.url), close: (client) => client.quit() }

  test('a lost reply may hide a commit', async () => {
    const Honest = async ({ ann }) => !(ann instanceof Error) || (await count('once')) === 0
    const report = await runReport({
      ...withPool,
      requests: { ann: (pool) => addOnce(pool) },
      faults: { timeouts: 1 },
      atEnd: { Honest },
    })
    expect(report).toMatch(/Honest is violated[\s\S]*needs 1 timeout/)
  })

  test('ioredis may send a command twice', async () => {
    const NotNegative = async () => (await redis.get('stock')) !== '-1'
    const report = await runReport({
      ...withRedis,
      requests: { ann: (client) => client.decr('stock') },
      faults: { timeouts: 1 },
      atEnd: { NotNegative },
    })
    expect(report).toMatch(/sends it again/)
  })

  test('a lock expires only in a pause', async () => {
    const buy = async (client) => {
      while (!(await client.set('lock', '1', 'PX', 30_000, 'NX'))) await sleep(100)
      const isLeft = (await client.get('stock')) === '1'
      await client.multi().decrby('stock', Number(isLeft)).del('lock').exec()
    }
    const check = {
      ...withRedis,
      requests: twice(buy),
      atEnd: { Sold: async () => (await redis.get('stock')) === '0' },
      maxSchedules: 200,
    }
    expect(await runReport(check)).toMatch(/^✓/)
    expect(await runReport({ ...check, faults: { pauses: 1 } })).toMatch(
      /Sold is violated[\s\S]*lock expires in redis/,
    )
  })

  test("a pause moves the application's clock, but can't move the server's", async () => {
    const measure = async (pool) => {
      const began = new Date()
      await pool.query('SELECT FROM once')
      return Date.now() - began.getTime()
    }
    const faults = { pauses: 1 }
    expect(await race(measure, { faults, atEnd: { Fast: ({ ann }) => ann < 3_600_000 } })).toMatch(
      /Fast is violated/,
    )
    expect(await race((pool) => pool.query('SELECT FROM once WHERE at < now()'), { faults })).toMatch(
      /server's clock/,
    )
  })

  test.each([
    ['performance.now', () => performance.now()],
    ['process.uptime', () => process.uptime() * 1000],
    ['process.hrtime', () => process.hrtime([1, 0])[0] * 1000],
    ['process.hrtime.bigint', () => Number(process.hrtime.bigint()) / 1e6],
    ['Temporal.Now.instant', () => Temporal.Now.instant().epochMilliseconds],
    ['Temporal.Now.zonedDateTimeISO', () => Temporal.Now.zonedDateTimeISO().epochMilliseconds],
    ['Temporal.Now.plainDateTimeISO', () => Date.parse(`${Temporal.Now.plainDateTimeISO('UTC')}Z`)],
  ])('a pause moves %s too', async (_, readMs) => {
    const measure = async (pool) => {
      const began = readMs()
      await pool.query('SELECT FROM once')
      return readMs() - began
    }
    const atEnd = { Fast: ({ ann }) => ann < 3_600_000 }
    expect(await race(measure, { atEnd })).toMatch(/^✓/)
    expect(await race(measure, { faults: { pauses: 1 }, atEnd })).toMatch(/Fast is violated/)
  })

  test('each value of oneOf is tried', async () => {
    const run = async (pool) => (await pool.query('SELECT FROM once')) && bank.charge()
    expect(await race(run)).toMatch(/ann, bob: 'approved' \| 'declined'/)
  })
})

describe('afterwards', () => {
  test('schemas, partitions, identities, cascades and triggers are as they were', async () => {
    const run = async (pool) => {
      await pool.query('DELETE FROM "other schema".parents; INSERT INTO parts VALUES (1)')
      const { rows } = await pool.query('INSERT INTO "other schema".parents (n) VALUES (5) RETURNING id')
      return [rows[0].id, (await maria.query('INSERT INTO orders (n) VALUES (5)'))[0].insertId].join()
    }
    const report = await runReport({
      ...withPool,
      requests: { ann: run },
      atEnd: { SameIds: ({ ann }) => ann === '2,2' },
    })
    expect(report).toMatch(HELD)
    expect(await Promise.all(['"other schema".children', 'parts'].map(count))).toEqual([1, 0])
    expect((await maria.query('SELECT n FROM log'))[0]).toEqual([{ n: 1 }])
    expect(await count(`pg_trigger WHERE tgname ~ 'splitbrain'`)).toBe(0)
  })

  test('data that a test has added is the initial data', async () => {
    await db.query('INSERT INTO once DEFAULT VALUES')
    onTestFinished(() => db.query('DELETE FROM once'))
    expect(await race((pool) => addOnce(pool))).toMatch(HELD)
  })

  test('the drivers and the globals are restored', async () => {
    const read = () => [
      pg.Client.prototype.query,
      pg.Pool.prototype.connect,
      Redis.prototype.sendCommand,
      Socket.prototype.connect,
      setTimeout,
      sleep,
      Date,
      Date.now,
      Math.random,
    ]
    const before = read()
    await race((pool) => addOnce(pool))
    expect(read()).toEqual(before)
  })
})

test('failOnWarning rejects a pass until an earlier check has shown that its invariant can fail', async () => {
  const check = (run, more) =>
    runReport({
      ...withPool,
      requests: twice(run),
      atEnd: { Once: async () => (await count('once')) <= 1 },
      ...more,
    })
  const fix = () => check((pool) => pool.query('SELECT FROM once'), { failOnWarning: true })
  expect(await fix()).toMatch(/has a warning.*no check shows that Once can fail/s)
  await check((pool) => addOnce(pool), { expect: 'Once' })
  expect(await fix()).toMatch(/^✓ test: Once held(?!.*\n!)/s)
})

test('a picture shows the replies in a Redis transaction as words', async () => {
  const report = await runReport({
    app: () => new Redis(redis.url),
    close: (client) => client.disconnect(),
    requests: twice((client) => client.multi().set('stock', 0).exec()),
    atEnd: { InStock: async () => (await redis.get('stock')) === '1' },
  })
  expect(report).toContain('[bytes: OK]')
})

test('PG* variables neither keep a server from starting, nor apply unmentioned', async () => {
  vi.stubEnv('PGSSLMODE', 'require')
  vi.stubEnv('PGOPTIONS', '-c default_transaction_isolation=serializable')
  onTestFinished(() => void vi.unstubAllEnvs())
  await createPostgres('CREATE TABLE other (n int)')
  const report = await race((pool) => inTransaction(pool, addOnce).catch(({ code }) => code))
  expect([report, process.env['PGSSLMODE']]).toEqual([
    expect.stringMatching(/^✓.*'40001'.*PGOPTIONS/s),
    'require',
  ])
})

test("a hash field's TTL ends in a pause, and not before", async ({ skip }) => {
  const [known] = await redis.call('COMMAND', 'INFO', 'HPEXPIRE')
  skip(known === null, 'fields have TTLs since Redis 7.4')
  await redis.hset('leases', 'seeded', 1, 'lasting', 1)
  await redis.call('HPEXPIRE', 'leases', 3_600_000, 'FIELDS', 1, 'seeded')
  onTestFinished(() => redis.del('leases'))
  const hold = (field) => async () => {
    if (field === 'own')
      await redis
        .multi()
        .hset('leases', field, 1)
        .call('HPEXPIRE', 'leases', 60_000, 'FIELDS', 1, field)
        .exec()
    await redis.get('stock')
    return redis.hexists('leases', field)
  }
  const run = (field, pauses) =>
    runReport({
      processes: 'one',
      requests: { ann: hold(field) },
      faults: { pauses },
      atEnd: { Held: ({ ann }) => ann === 1 },
    })
  expect(await run('own', 0)).toMatch(HELD)
  expect(await run('own', 1)).toMatch(/^✗.*leases own expires/s)
  expect(await run('seeded', 0)).toMatch(/^✗.*60 min later · leases seeded expires/s)
  expect(await run('lasting', 1)).toMatch(HELD)
})
