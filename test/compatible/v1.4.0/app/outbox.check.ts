/** Checks workers and a queue under crashes and duplicates. */
import { checkApp, createPostgres, createQueue, fakeApi } from 'splitbrain/app'

const db = createPostgres('CREATE TABLE outbox (id serial PRIMARY KEY, address text)')
const jobs = createQueue<string>({ ordered: true, attempts: 2 })
const mailer = fakeApi({
  sent: [] as string[],
  send(address: string) {
    this.sent.push(address)
  },
})

async function signUp() {
  await db.query('INSERT INTO outbox (address) VALUES ($1)', ['ann@example.com'])
}

async function relay() {
  const { rows } = await db.query('SELECT id, address FROM outbox ORDER BY id')
  for (const { id, address } of rows) {
    await jobs.publish(address)
    await db.query('DELETE FROM outbox WHERE id = $1', [id])
  }
}

const requests = { ann: signUp }
const workers = { relay, sender: () => jobs.consume((address) => mailer.send(address)) }
const Sent = () => mailer.sent.length >= 1
const Once = () => mailer.sent.length <= 1

checkApp('no faults', { requests, workers, always: { Once }, atEnd: { Sent } })
checkApp('a duplicate', { requests, workers, faults: { duplicates: 1 }, always: { Once }, expect: 'Once' })
checkApp('anyone crashes', { requests, workers, faults: { crashes: 1 }, atEnd: { Sent }, expect: 'violated' })
checkApp('the relay crashes', { requests, workers, faults: { crashes: 1, mayCrash: ['relay'] }, atEnd: { Sent } })
checkApp('workers start afterwards', { requests, afterwards: { workers }, atEnd: { Sent } })
