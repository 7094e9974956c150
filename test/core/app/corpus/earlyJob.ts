/** A job runs before its row is committed. https://github.com/AlmaLinux/albs-web-server/pull/1246 */
import { checkApp, createPostgres, createQueue } from 'splitbrain/app'
import { countRows, inTransaction } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE builds (id serial PRIMARY KEY, started boolean);
  CREATE TABLE outbox (id int PRIMARY KEY)`)
const jobs = createQueue()

function insertBuild(beforeCommit?) {
  return inTransaction(db, async (tx) => {
    const { rows } = await tx.query('INSERT INTO builds (started) VALUES (false) RETURNING id')
    await beforeCommit?.(tx, rows[0].id)
    return rows[0].id
  })
}

const publishBeforeCommit = () => insertBuild((_, id) => jobs.publish(id))
const publishAfterCommit = async () => jobs.publish(await insertBuild())
const writeOutbox = () => insertBuild((tx, id) => tx.query('INSERT INTO outbox VALUES ($1)', [id]))

async function relay() {
  const { rows } = await db.query('SELECT id FROM outbox')
  for (const { id } of rows) {
    await jobs.publish(id)
    await db.query('DELETE FROM outbox WHERE id = $1', [id])
  }
}

async function startBuild(id) {
  const { rowCount } = await db.query('UPDATE builds SET started = true WHERE id = $1', [id])
  if (rowCount === 0) throw new Error('no such build')
}

const race = (ann, workers = {}) => ({
  requests: { ann },
  workers: { builder: () => jobs.consume(startBuild), ...workers },
  atEnd: { AllStart: async () => (await countRows(db, 'builds WHERE NOT started')) === 0 },
})

checkApp('bug', { ...race(publishBeforeCommit), expect: 'AllStart' })
checkApp('fix', race(publishAfterCommit))
checkApp('that fix with a crash', { ...race(publishAfterCommit), faults: { crashes: 1 }, expect: 'AllStart' })
checkApp('fix with an outbox', { ...race(writeOutbox, { relay }), faults: { crashes: 1, timeouts: 1 } })
