/** A server may write something else after a deadline, although its reply stays the same. */
import { checkApp, createPostgres, createRedis } from 'splitbrain/app'

const redis = createRedis()
const db = createPostgres('CREATE TABLE carts (id int PRIMARY KEY, items int, opened_at timestamptz)')

function touchSession(renewal) {
  const script = `local left = redis.call('ttl', KEYS[1]) if left > 10 and left < 59 then ${renewal} end return 1`
  return {
    setup: () => redis.set('session', 'ann', 'EX', 60),
    requests: { touch: () => redis.eval(script, 1, 'session') },
    atEnd: {
      Expires: async () => (await redis.persist('session')) === 1 || !(await redis.exists('session')),
    },
  }
}

checkApp('a script drops a TTL', { ...touchSession("redis.call('set', KEYS[1], 'ann')"), expect: 'Expires' })
checkApp('a script renews a TTL', touchSession("redis.call('set', KEYS[1], 'ann', 'EX', 60)"))

checkApp('a statement empties an old cart', {
  setup: () => db.query('INSERT INTO carts VALUES (1, 5, now())'),
  requests: {
    async add() {
      await db.query(
        "UPDATE carts SET items = CASE WHEN opened_at < now() - interval '1 hour' AND opened_at > now() - interval '1 day' THEN 1 ELSE items + 1 END",
      )
    },
  },
  atEnd: { Kept: async () => (await db.query('SELECT items FROM carts')).rows[0].items === 6 },
  expect: 'Kept',
})
