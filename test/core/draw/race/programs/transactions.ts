/** Races with transactions, locks and snapshots. */
import { checkApp, createPostgres } from 'splitbrain/app'

const db = createPostgres(`
  CREATE TABLE accounts (id int PRIMARY KEY, balance int);
  INSERT INTO accounts VALUES (1, 9), (2, 9)`)

async function inTransaction(work, begin = 'BEGIN') {
  const tx = await db.connect()
  try {
    await tx.query(begin)
    const result = await work(tx)
    await tx.query('COMMIT')
    return result
  } catch (error) {
    await tx.query('ROLLBACK')
    throw error
  } finally {
    tx.release()
  }
}

async function add(client, id, amount) {
  await client.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [id, amount])
}

async function sum(client) {
  const { rows } = await client.query('SELECT sum(balance) FROM accounts')
  return Number(rows[0].sum)
}

function move(from, to) {
  return inTransaction(async (tx) => {
    await add(tx, from, -1)
    await add(tx, to, 1)
    return 'moved'
  })
}

function withdraw(id) {
  return inTransaction(async (tx) => {
    await tx.query('SELECT pg_advisory_xact_lock(1)')
    if ((await sum(tx)) >= 10) await add(tx, id, -10)
  }, 'BEGIN ISOLATION LEVEL REPEATABLE READ')
}

async function addDespiteTimeout() {
  await add(db, 1, 5).catch(() => add(db, 1, 5))
}

checkApp('deadlock', {
  requests: { ann: () => move(1, 2), bob: () => move(2, 1) },
  atEnd: { BothMove: ({ ann, bob }) => ann === 'moved' && bob === 'moved' },
})

checkApp('old snapshot', {
  requests: { ann: () => withdraw(1), bob: () => withdraw(2) },
  atEnd: { Covered: async () => (await sum(db)) >= 0 },
})

checkApp('crash in a transaction', {
  requests: { ann: () => inTransaction((tx) => add(tx, 1, 1).then(() => add(db, 2, -1))) },
  atEnd: { Conserved: async () => (await sum(db)) === 18 },
  faults: { crashes: 1 },
})

checkApp('late statement', {
  requests: { ann: addDespiteTimeout },
  always: { AddedOnce: async () => (await sum(db)) <= 23 },
  faults: { timeouts: 1 },
})

checkApp('waits for itself', {
  requests: { ann: () => inTransaction((tx) => add(tx, 1, 1).then(() => add(db, 1, -1))) },
  atEnd: { Conserved: async () => (await sum(db)) === 18 },
})

checkApp('a subquery beside a row that is read again', {
  requests: { ann: emptyAccount, bob: emptyAccount },
  atEnd: { Consistent: ({ ann, bob }) => ann === 0 && bob === 0 },
})

async function emptyAccount() {
  const { rows } = await db.query(
    'UPDATE accounts SET balance = balance - (SELECT min(balance) FROM accounts) WHERE id = 1 RETURNING balance',
  )
  return rows[0].balance
}
