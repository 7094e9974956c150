/** A payment that stores its idempotency key in a table, clicked twice, under every fault at once. */
import { checkApp, createPostgres, fakeApi } from 'splitbrain/app'
import { inTransaction, selectOne } from '../../core/app/corpus/shared.ts'

const db = createPostgres(`
  CREATE TABLE orders (id int PRIMARY KEY, buyer text, cents int, status text);
  CREATE TABLE users (name text PRIMARY KEY, points int);
  CREATE TABLE intents (id int PRIMARY KEY, key uuid);
  INSERT INTO orders VALUES (1, 'ann', 500, 'new'), (2, 'ann', 700, 'new');
  INSERT INTO users VALUES ('ann', 0)`)
const bank = fakeApi({
  cents: 0,
  keys: [],
  charge(cents, key) {
    if (this.keys.includes(key)) return
    this.cents += cents
    this.keys.push(key)
  },
})

async function pay(id) {
  const order = await selectOne(db, 'SELECT buyer, cents FROM orders WHERE id = $1', [id])
  await db.query('INSERT INTO intents VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, crypto.randomUUID()])
  const { key } = await selectOne(db, 'SELECT key FROM intents WHERE id = $1', [id])
  await bank.charge(order.cents, key)
  await inTransaction(db, async (tx) => {
    const { rowCount } = await tx.query(
      "UPDATE orders SET status = 'paid' WHERE id = $1 AND status = 'new'",
      [id],
    )
    if (rowCount) await tx.query('UPDATE users SET points = points + 10 WHERE name = $1', [order.buyer])
  })
  return 'paid'
}

const isDone = async () =>
  bank.cents === 500 && (await selectOne(db, 'SELECT points FROM users')).points === 10
const isPaid = (results) => Object.values(results).includes('paid')

checkApp('everything', {
  requests: { first: () => pay(1), second: () => pay(1) },
  always: { ChargedOnce: () => bank.cents <= 500, PaidMeansPaid: (results) => !isPaid(results) || isDone() },
  atEnd: { Completes: (results) => isPaid(results) && isDone() },
  faults: { crashes: 1, timeouts: 1, pauses: 1 },
  clientRetries: 2,
  processes: 'many',
})
