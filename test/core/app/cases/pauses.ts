/** A pause may end at any deadline that the code has set. */
import { checkApp, createPostgres, createRedis, fakeApi } from 'splitbrain/app'

const redis = createRedis()

async function isMiddling() {
  const began = Date.now()
  await redis.get('a')
  const ms = Date.now() - began
  return ms > 60_000 && ms < 3_600_000
}
const measure = { requests: { ann: isMiddling }, atEnd: { Never: ({ ann }) => !ann } }

checkApp('a pause lasts between a minute and an hour', { ...measure, faults: { pauses: 1 }, expect: 'Never' })
checkApp('no call takes that long without one', measure)

async function isBetweenExpiries() {
  await redis.set('short', '1', 'EX', 10)
  await redis.set('long', '1', 'EX', 11)
  return (await redis.mget('short', 'long')).join() === ',1'
}

checkApp('a pause ends between two TTLs', {
  ...measure,
  requests: { ann: isBetweenExpiries },
  faults: { pauses: 1 },
  expect: 'Never',
})

const storage = fakeApi({
  overruns: [],
  write(leaseEnd) {
    this.overruns.push(Date.now() - leaseEnd)
  },
  writeIfLeased(leaseEnd) {
    if (Date.now() < leaseEnd) this.write(leaseEnd)
  },
})

function writeWithLease(method) {
  async function ann() {
    const leaseEnd = Date.now() + 30_000
    await redis.get('a')
    if (Date.now() < leaseEnd) await storage[method](leaseEnd)
  }
  return {
    requests: { ann },
    always: { InTime: () => storage.overruns.every((ms) => ms < 1000) },
    faults: { pauses: 1 },
  }
}

checkApp('a lease ends after the last test of it', { ...writeWithLease('write'), expect: 'InTime' })
checkApp('the storage tests the lease itself', writeWithLease('writeIfLeased'))

const db = createPostgres('CREATE TABLE leases (id int PRIMARY KEY, ends_at timestamptz)')

async function isLeaseLost() {
  await db.query(`INSERT INTO leases VALUES (1, now() + interval '7 minutes')`)
  const { rowCount } = await db.query(
    `SELECT id FROM leases WHERE ends_at < now() AND ends_at > now() - interval '1 minute'`,
  )
  return rowCount === 1
}

checkApp('a pause ends just after a deadline in SQL', {
  ...measure,
  requests: { ann: isLeaseLost },
  faults: { pauses: 1 },
  expect: 'Never',
})
