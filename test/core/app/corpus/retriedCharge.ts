/** A retry charges the card again. https://github.com/akash-network/console/pull/3449 */
import { checkApp, createPostgres, fakeApi } from 'splitbrain/app'
import { inTransaction, selectOne } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE topups (id serial PRIMARY KEY, key text UNIQUE, paid boolean DEFAULT false);
  CREATE TABLE wallet (credits int);
  INSERT INTO wallet VALUES (0)`)
const provider = fakeApi({
  charges: [],
  unsent: [],
  charge(topup, key) {
    if (key !== null && this.charges.includes(key)) return
    this.charges.push(key)
    this.unsent.push(topup)
  },
  nextWebhook() {
    return this.unsent[0]
  },
  acknowledge(topup) {
    this.unsent = this.unsent.filter((other) => other !== topup)
  },
})

async function topUp(key) {
  const { rows } = await db.query(
    'INSERT INTO topups (key) VALUES ($1) ON CONFLICT (key) DO UPDATE SET key = $1 RETURNING id',
    [key],
  )
  await provider.charge(rows[0].id, key)
}

async function handleWebhook() {
  const topup = await provider.nextWebhook()
  if (topup === undefined) return
  await inTransaction(db, async (tx) => {
    const { rowCount } = await tx.query('UPDATE topups SET paid = true WHERE id = $1 AND NOT paid', [topup])
    if (rowCount === 1) await tx.query('UPDATE wallet SET credits = credits + 1')
  })
  await provider.acknowledge(topup)
}

async function Credited() {
  const { credits } = await selectOne(db, 'SELECT credits FROM wallet')
  return credits === provider.charges.length
}

const race = (key) => ({
  requests: { ann: () => topUp(key) },
  workers: { webhooks: handleWebhook },
  always: { ChargedOnce: () => provider.charges.length <= 1 },
  atEnd: { Credited },
  faults: { crashes: 1, timeouts: 1 },
  clientRetries: 1,
})

checkApp('bug', { ...race(null), expect: 'ChargedOnce' })
checkApp('fix', race('k1'))
