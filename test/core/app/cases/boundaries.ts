/** The clock's first moments are nothing special: a minute may end among the starts, and a short TTL between two calls. */
import { checkApp, createPostgres, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis()
const db = createPostgres(`CREATE TABLE offers (ends_at timestamptz);
                           INSERT INTO offers VALUES (now() + interval '10 seconds')`)

function limitPer(periodMs, work = async () => {}) {
  async function allow() {
    await work()
    return (await redis.incr(`rate:${Math.floor(Date.now() / periodMs)}`)) === 1
  }
  return {
    requests: { ann: allow, bob: allow },
    startWithinMs: 1000,
    atEnd: { One: ({ ann, bob }) => ann !== bob },
  }
}

checkApp('a burst straddles a minute', { ...limitPer(60_000), expect: 'One' })
checkApp('a burst straddles a day', { ...limitPer(86_400_000), expect: 'One' })
checkApp('it does so after a setup', { ...limitPer(60_000), setup: () => sleep(7000), expect: 'One' })
checkApp('requests that start together share a minute', { ...limitPer(60_000), startWithinMs: 0 })

checkApp('the initial data is as fresh in a later window', {
  ...limitPer(60_000, async () => {
    if ((await db.query('SELECT 1 FROM offers WHERE ends_at < now()')).rowCount > 0)
      throw new Error('too late')
  }),
  atEnd: { InTime: ({ ann, bob }) => !(ann instanceof Error || bob instanceof Error) },
})

function keepFor(ms) {
  return {
    requests: { ann: () => redis.set('key', 1, 'PX', ms).then(() => redis.exists('key')) },
    atEnd: { Kept: ({ ann }) => ann === 1 },
  }
}

checkApp('a TTL of 20 ms ends between the first two calls', { ...keepFor(20), expect: 'Kept' })
checkApp('one of a second does not', keepFor(1000))
