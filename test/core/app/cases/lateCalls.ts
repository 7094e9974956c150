/** A call may arrive after its sender has given up on it, or has crashed. */
import { checkApp, createPostgres, fakeApi } from 'splitbrain/app'

const db = createPostgres('CREATE TABLE holds (id int PRIMARY KEY, status text)')

function holdOrUndo(undo) {
  async function ann() {
    try {
      await db.query(`INSERT INTO holds VALUES (1, 'held') ON CONFLICT DO NOTHING`)
      return 'held'
    } catch {
      await db.query(undo)
      return 'undone'
    }
  }
  const countHolds = async () => (await db.query(`SELECT id FROM holds WHERE status = 'held'`)).rowCount
  return {
    requests: { ann },
    atEnd: { Undone: async ({ ann }) => ann === 'held' || (await countHolds()) === 0 },
    faults: { timeouts: 1 },
  }
}

checkApp('an INSERT arrives after the DELETE that undoes it', {
  ...holdOrUndo('DELETE FROM holds'),
  expect: 'Undone',
})
checkApp(
  'a tombstone stops it',
  holdOrUndo(`INSERT INTO holds VALUES (1, 'undone') ON CONFLICT (id) DO UPDATE SET status = 'undone'`),
)

const bank = fakeApi({
  charges: [],
  count() {
    return this.charges.length
  },
  charge(key) {
    if (key === null || !this.charges.includes(key)) this.charges.push(key)
  },
})

function chargeOnce(key) {
  async function ann() {
    if ((await bank.count()) === 0) await bank.charge(key)
  }
  return {
    requests: { ann },
    always: { Once: () => bank.charges.length <= 1 },
    faults: { crashes: 1 },
    clientRetries: 1,
  }
}

checkApp('a charge arrives after the retry has looked for it', { ...chargeOnce(null), expect: 'Once' })
checkApp('an idempotency key stops it', chargeOnce('order-1'))
