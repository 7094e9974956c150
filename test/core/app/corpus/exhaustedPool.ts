/** A query outside its transaction exhausts the pool. https://github.com/interledger/rafiki/issues/3319 */
import { checkApp, createPostgres } from 'splitbrain/app'
import { countRows, inTransaction } from './shared.ts'

const db = createPostgres(
  'CREATE TABLE assets (id int); CREATE TABLE payments (asset int); INSERT INTO assets VALUES (1)',
  { max: 2 },
)

async function insertPayment(tx, reader) {
  const { rows } = await reader.query('SELECT id FROM assets')
  await tx.query('INSERT INTO payments VALUES ($1)', [rows[0].id])
}

const race = (work) => ({
  requests: { ann: () => inTransaction(db, work), bob: () => inTransaction(db, work) },
  atEnd: { Paid: async () => (await countRows(db, 'payments')) === 2 },
  processes: 'one',
})

checkApp('bug', { ...race((tx) => insertPayment(tx, db)), expect: 'NeverStuck' })
checkApp(
  'fix',
  race((tx) => insertPayment(tx, tx)),
)
