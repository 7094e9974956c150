/** An organization loses its last owner, inside one statement. https://github.com/runvendo/vendo/pull/277 */
import { checkApp, createPostgres } from 'splitbrain/app'
import { countRows, inTransaction } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE members (name text PRIMARY KEY, role text);
  INSERT INTO members VALUES ('ann', 'owner'), ('bob', 'owner')`)

async function demote(name, client = db) {
  const { rowCount } = await client.query(
    `UPDATE members SET role = 'member'
     WHERE name = $1 AND (SELECT count(*) FROM members WHERE role = 'owner') > 1`,
    [name],
  )
  return rowCount === 1
}

function demoteUnderLock(name) {
  return inTransaction(db, async (tx) => {
    await tx.query('SELECT pg_advisory_xact_lock(1)')
    return demote(name, tx)
  })
}

const race = (handle) => ({
  requests: { ann: () => handle('ann'), bob: () => handle('bob') },
  always: { HasOwner: async () => (await countRows(db, `members WHERE role = 'owner'`)) > 0 },
})

checkApp('bug', { ...race(demote), expect: 'HasOwner' })
checkApp('fix', race(demoteUnderLock))
