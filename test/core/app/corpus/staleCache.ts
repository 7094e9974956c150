/** The cache is cleared before the commit. https://github.com/zendesk/kasket/pull/27 */
import { checkApp, createPostgres, createRedis } from 'splitbrain/app'
import { inTransaction, selectOne } from './shared.ts'

const FILL = `if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[2], ARGV[2]) end`
const RENAME = `UPDATE users SET name = 'new' WHERE id = 1`

const db = createPostgres(
  `CREATE TABLE users (id int PRIMARY KEY, name text); INSERT INTO users VALUES (1, 'old')`,
)
const redis = createRedis({ generation: 0 })

function clearBeforeCommit() {
  return inTransaction(db, async (tx) => {
    await tx.query(RENAME)
    await redis.del('user')
  })
}

async function clearAfterCommit() {
  await db.query(RENAME)
  await redis.multi().incr('generation').del('user').exec()
}

async function read(fill) {
  const [cached, generation] = await redis.mget('user', 'generation')
  if (cached) return cached
  const { name } = await selectOne(db, 'SELECT name FROM users WHERE id = 1')
  await fill(name, generation)
  return name
}

const fillAlways = (name) => redis.set('user', name, 'EX', 3600)
const fillIfCurrent = (name, generation) => redis.eval(FILL, 2, 'generation', 'user', generation, name)

const race = (writer, fill) => ({
  requests: { writer, reader: () => read(fill) },
  atEnd: { Fresh: async () => (await read(fill)) === 'new' },
})

checkApp('bug', { ...race(clearBeforeCommit, fillAlways), expect: 'Fresh' })
checkApp('clearing after the commit', { ...race(clearAfterCommit, fillAlways), expect: 'Fresh' })
checkApp('fix', race(clearAfterCommit, fillIfCurrent))
