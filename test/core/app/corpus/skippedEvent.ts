/** A polling reader skips an id. https://github.com/prooph/pdo-event-store/issues/189 */
import { checkApp, createPostgres, sleep } from 'splitbrain/app'
import { countRows, inTransaction, selectOne } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE events (id serial PRIMARY KEY, body text, handled boolean DEFAULT false);
  CREATE TABLE reader (last int);
  INSERT INTO reader VALUES (0)`)

const append = (body) => inTransaction(db, (tx) => tx.query('INSERT INTO events (body) VALUES ($1)', [body]))
const handle = ({ id }) => db.query('UPDATE events SET handled = true WHERE id = $1', [id])

async function followCursor(waitsAtGap) {
  const { last } = await selectOne(db, 'SELECT last FROM reader')
  const findNext = () => selectOne(db, 'SELECT id FROM events WHERE id > $1 ORDER BY id LIMIT 1', [last])
  let event = await findNext()
  for (let waits = 0; waits < waitsAtGap && event?.id > last + 1; waits++) {
    await sleep(50)
    event = await findNext()
  }
  if (event === undefined) return
  await handle(event)
  await db.query('UPDATE reader SET last = $1', [event.id])
}

async function followFlag() {
  const event = await selectOne(db, 'SELECT id FROM events WHERE NOT handled ORDER BY id LIMIT 1')
  if (event !== undefined) await handle(event)
}

const race = (reader) => ({
  requests: { ann: () => append('a'), bob: () => append('b') },
  workers: { reader },
  atEnd: { AllHandled: async () => (await countRows(db, 'events WHERE NOT handled')) === 0 },
})

checkApp('bug', { ...race(() => followCursor(0)), expect: 'AllHandled' })
checkApp('waiting at a gap', { ...race(() => followCursor(2)), expect: 'AllHandled' })
checkApp('fix', race(followFlag))
