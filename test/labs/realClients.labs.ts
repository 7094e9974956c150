/** Tests that `run --real` interleaves the requests of one process as Node does, and reports misused clients. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { newFolder, start } from './startProgram.ts'

vi.setConfig({ testTimeout: 300_000 })

async function runReal(text: string) {
  const file = join(newFolder(), 'app.ts')
  writeFileSync(file, `import { Client, Pool } from 'pg'\nimport Redis from 'ioredis'\n${text}`)
  return start(['run', file, '--real']).ended
}

test('requests interleave while one connects, and after replies that arrive together', async () => {
  const { code } = await runReal(`
    const db = createPostgres('CREATE TABLE t (n int)'), redis = createRedis()
    let isDone = false, runs = 0
    const once = (before, between) => async () => {
      await before()
      if (isDone) return
      await between()
      isDone = true
      runs++
      await redis.get('n')
    }
    const check = (name, run) =>
      checkApp(name, { processes: 'one', requests: { ann: run, bob: run }, atEnd: { Once: () => runs === 1 }, expect: 'Once' })
    check('client', once(() => {}, () => new Client().connect()))
    check('pool', once(() => {}, async () => (await db.connect()).release()))
    check('packet', once(() => redis.get('n'), () => {}))`)
  expect(code).toBe(0)
})

test("a driver's own timeout has no code", async () => {
  const { code } = await runReal(`
    createPostgres('CREATE TABLE t (n int)'), createRedis()
    const pool = new Pool({ connectionString: 'postgres://db/shop?query_timeout=60000' })
    const redis = new Redis({ commandTimeout: 60_000 })
    for (const [name, call] of Object.entries({ pg: () => pool.query('SELECT n FROM t'), ioredis: () => redis.get('n') }))
      checkApp(name, {
        requests: { ann: () => call().then(() => true, (error) => error.code === 'ETIMEDOUT') },
        faults: { timeouts: 1 },
        atEnd: { Recognized: ({ ann }) => ann },
        expect: 'Recognized',
      })`)
  expect(code).toBe(0)
})

test('a pass warns about a release inside a transaction, and lists two databases as an accepted gap', async () => {
  const { output } = await runReal(`
    const db = createPostgres(''), redis = createRedis(), other = new Redis('redis://cache/1')
    async function ann() {
      const client = await db.connect()
      await client.query('BEGIN')
      // The simulation refuses this, so it adds no warnings of its own.
      await client.query('SELECT rank() OVER ()')
      client.release()
      await redis.get('n')
      await other.get('n')
    }
    checkApp('test', { requests: { ann }, atEnd: { Any: () => true }, accept: ['addresses'] })`)
  expect(output).toMatch(/with 1 warning.*accepted:.*inside\s+a\s+transaction/s)
})

/** Returns the verdict on one request. The simulation refuses the schema, so it adds no warnings of its own. */
async function judgeRequest(code: string, options = '') {
  const { output } = await runReal(`
    import mysql from 'mysql2/promise'
    const db = createPostgres('CREATE TABLE t (n int); CREATE VIEW v AS SELECT rank() OVER ()'), redis = createRedis()
    ${code.includes('mysql') ? "createMysql('CREATE TABLE t (n int)')" : ''}
    async function ann() {
      await db.query('SELECT 1'); await redis.get('n')
      ;${code}
    }
    checkApp('test', { requests: { ann }, atEnd: { Any: () => true }, ${options} })`)
  return output.replace(/\s+/g, ' ')
}

const ONE = "processes: 'one'"
const BY_CALLBACK = 'await new Promise((done) => db.connect((error, client, release) => done(release())))'

test.each([
  ['(await db.connect()).release(); await new Client().connect()', ONE, []],
  [BY_CALLBACK, '', []],
  [BY_CALLBACK, ONE, ['a library connects']],
  ["await (await mysql.createConnection({})).query('SELECT 1')", ONE, ['a library connects']],
  ['await new Promise((done) => setImmediate(done))', '', ['an immediate']],
  ["await new Pool({ statement_timeout: 60000 }).query('SELECT 1')", '', ['outlasts statement_timeout']],
])("a pass says what real servers haven't tried: %s, %s", async (code, options, expected) => {
  const output = await judgeRequest(code, options)
  expect(output).toContain('no race inside a statement')
  expect(output.match(/a library connects|an immediate|outlasts statement_timeout/g) ?? []).toEqual(expected)
})

test.each([
  ["await Promise.race([redis.get('a').then(() => redis.get('b')), sleep(200)])", false],
  ["await Promise.any([redis.get('a'), db.query('SELECT 1')])", false],
  ["redis.set('a', 1)", true],
  ["Promise.race([redis.get('a'), sleep(200)])", true],
  ["await Promise.race([redis.get('a'), sleep(200)]); redis.set('a', 1)", true],
])('an unfinished call gets a warning unless it has lost a race: %s', async (code, isWarned) => {
  const output = await judgeRequest(code)
  expect(output).toContain('no race inside a statement')
  expect(output.includes('await missing')).toBe(isWarned)
})

test('a sleep resolves to its second argument, as in the simulation', async () => {
  const { code } = await runReal(`
    const redis = createRedis()
    checkApp('late', {
      requests: { ann: () => Promise.race([redis.get('a'), sleep(200, 'late')]) },
      atEnd: { InTime: ({ ann }) => ann !== 'late' },
      expect: 'InTime',
    })`)
  expect(code).toBe(0)
})
