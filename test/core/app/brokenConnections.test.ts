// isolated: the sandbox locks down the process
// @module-tag full
/** Tests what a broken connection does to a process, with and without an `error` listener. */
import { expect, test } from 'vitest'
import { checkText, listDoubts, summarize } from './checkText.ts'

/** `work` makes a query that may fail, in which case the request must undo its reservation. */
async function judge(work, faults = 'timeouts: 1', invariant = "(await redis.get('reserved')) === null") {
  const [result] = await checkText(`
    import { Client } from 'pg'
    const db = createPostgres('CREATE TABLE t (n int)'), redis = createRedis()
    const INSERT = 'INSERT INTO t VALUES (1)'
    async function borrow(prepare = () => {}) {
      const client = await db.connect()
      prepare(client)
      try { await client.query(INSERT) } finally { client.release() }
    }
    async function open(prepare = () => {}) {
      const client = new Client()
      prepare(client)
      await client.connect()
      await client.query(INSERT)
    }
    async function ann() {
      await redis.set('reserved', 1)
      try { ${work} } catch {}
      await redis.del('reserved')
    }
    checkApp('undo', { requests: { ann }, faults: { ${faults}, mayTimeOut: ['db'] }, atEnd: { Undone: async () => ${invariant} } })`)
  return (
    listDoubts(result)
      .map(({ text, place }) => `${place.line}: ${text.text}`)
      .join('\n') || summarize(result)
  )
}

const LISTEN = "(client) => client.on('error', console.log)"

test.each([
  ['await borrow()', /^Undone$/],
  ["db.on('error', console.log); await borrow()", /^Undone$/],
  ['await open()', /^Undone$/],
  ["await open((client) => client.once('error', console.log))", /has been removed/],
  ["await open((client) => client.on('error', () => process.exit(1)))", /throws, exits/],
  [
    "await open((client) => client.on('error', () => setTimeout(() => redis.set('reserved', 1))))",
    /^Undone$/,
  ],
  ['await db.query(INSERT)', /^held$/],
  [`await borrow(${LISTEN})`, /^held$/],
  ["await borrow((client) => client.once('error', console.log))", /^held$/],
  [`db.on('connect', ${LISTEN}); await borrow()`, /^held$/],
  [`await open(${LISTEN})`, /^held$/],
])('%s gives %s', async (work, report) => {
  expect(await judge(work)).toMatch(report)
})

test('an exit that breaks no invariant gets no warning', async () => {
  expect(
    await judge('await borrow()', 'timeouts: 1', "(await db.query('SELECT n FROM t')).rowCount <= 1"),
  ).toBe('held')
})
