/** A lock expires, and a deleted post appears. https://github.com/mastodon/mastodon/issues/15645 */
import { checkApp, createPostgres, createRedis, sleep } from 'splitbrain/app'
import { countRows, UNLOCK } from './shared.ts'

const DOWNLOAD_MS = 20_000

const db = createPostgres(
  'CREATE TABLE posts (id int PRIMARY KEY); CREATE TABLE tombstones (id int PRIMARY KEY)',
)
const redis = createRedis()

async function withLock(ttl, work) {
  const token = crypto.randomUUID()
  while (!(await redis.set('lock', token, 'EX', ttl, 'NX'))) await sleep(100)
  try {
    await work()
  } finally {
    await redis.eval(UNLOCK, 1, 'lock', token)
  }
}

function create(ttl) {
  return withLock(ttl, async () => {
    if (await redis.exists('deleted')) return
    await sleep(DOWNLOAD_MS)
    await db.query('INSERT INTO posts VALUES (1)')
  })
}

async function createAndRecheck(ttl) {
  await create(ttl)
  if (await countRows(db, 'tombstones')) await db.query('DELETE FROM posts WHERE id = 1')
}

async function remove(ttl) {
  await withLock(ttl, () => redis.set('deleted', 1))
  await db.query('INSERT INTO tombstones VALUES (1)')
  await db.query('DELETE FROM posts WHERE id = 1')
}

const race = (handle, ttl) => ({
  requests: { create: () => handle(ttl), remove: () => remove(ttl) },
  atEnd: { StaysDeleted: async () => (await countRows(db, 'posts')) === 0 },
})

checkApp('bug', { ...race(create, 10), expect: 'StaysDeleted' })
checkApp('fix', race(create, 900))
checkApp('that fix with a pause', { ...race(create, 900), faults: { pauses: 1 }, expect: 'StaysDeleted' })
checkApp('fix that checks again', { ...race(createAndRecheck, 900), faults: { pauses: 1 } })
