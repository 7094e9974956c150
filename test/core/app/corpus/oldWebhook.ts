/** An old webhook overwrites a newer state. https://github.com/TryGhost/Members/pull/240 */
import { checkApp, createPostgres, createQueue, fakeApi } from 'splitbrain/app'
import { inTransaction, selectOne } from './shared.ts'

const db = createPostgres('CREATE TABLE subs (id int PRIMARY KEY, status text)')
const webhooks = createQueue()
const provider = fakeApi({
  status: null,
  set(status) {
    this.status = status
  },
  get() {
    return this.status
  },
})

async function subscribe() {
  for (const status of ['incomplete', 'active']) {
    await provider.set(status)
    await webhooks.publish(status)
  }
}

const save = (client, status) =>
  client.query('INSERT INTO subs VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET status = $1', [status])
const savePayload = (status) => save(db, status)
const saveCurrent = async () => save(db, await provider.get())

function saveCurrentUnderLock() {
  return inTransaction(db, async (tx) => {
    await tx.query('SELECT pg_advisory_xact_lock(1)')
    await save(tx, await provider.get())
  })
}

const race = (handle) => ({
  requests: { subscribe },
  workers: { first: () => webhooks.consume(handle), second: () => webhooks.consume(handle) },
  atEnd: { InSync: async () => (await selectOne(db, 'SELECT status FROM subs')).status === provider.status },
})

checkApp('bug', { ...race(savePayload), expect: 'InSync' })
checkApp('fetching without a lock', { ...race(saveCurrent), expect: 'InSync' })
checkApp('fix', race(saveCurrentUnderLock))
