/** One slot is booked twice. https://github.com/calcom/cal.diy/issues/13397 */
import { checkApp, createPostgres } from 'splitbrain/app'
import { countRows, inTransaction } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE hosts (id int PRIMARY KEY);
  CREATE TABLE bookings (host int, starts int, ends int);
  INSERT INTO hosts VALUES (1)`)

async function insertIfFree(tx, slot, lock = '') {
  const taken = await tx.query(`SELECT 1 FROM bookings WHERE starts < $2 AND ends > $1 ${lock}`, slot)
  if (taken.rowCount > 0) return 'busy'
  await tx.query('INSERT INTO bookings VALUES (1, $1, $2)', slot)
  return 'booked'
}

const book = (slot) => inTransaction(db, (tx) => insertIfFree(tx, slot))
const bookLockingBookings = (slot) => inTransaction(db, (tx) => insertIfFree(tx, slot, 'FOR UPDATE'))

function bookLockingHost(slot) {
  return inTransaction(db, async (tx) => {
    await tx.query('SELECT id FROM hosts WHERE id = 1 FOR UPDATE')
    return insertIfFree(tx, slot)
  })
}

async function bookSerializably(slot) {
  for (;;)
    try {
      return await inTransaction(db, (tx) => insertIfFree(tx, slot), 'BEGIN ISOLATION LEVEL SERIALIZABLE')
    } catch (error) {
      if (error.code !== '40001') throw error
    }
}

const race = (handle) => ({
  requests: { ann: () => handle([9, 11]), bob: () => handle([10, 12]) },
  atEnd: { NoOverlap: async () => (await countRows(db, 'bookings')) === 1 },
})

checkApp('bug', { ...race(book), expect: 'NoOverlap' })
checkApp('locking rows that do not exist', { ...race(bookLockingBookings), expect: 'NoOverlap' })
checkApp('fix', race(bookLockingHost))
checkApp('fix with SERIALIZABLE', race(bookSerializably))
