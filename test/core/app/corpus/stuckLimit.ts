/** A rate limit never resets. https://github.com/haraka/Haraka/issues/980 */
import { checkApp, createRedis } from 'splitbrain/app'

const COUNT = `
  local hits = redis.call('incr', KEYS[1])
  if redis.call('ttl', KEYS[1]) == -1 then redis.call('expire', KEYS[1], 60) end
  return hits`

const redis = createRedis()

async function countHit() {
  if ((await redis.incr('hits')) === 1) await redis.expire('hits', 60)
}

const race = (hit) => ({
  requests: { ann: hit, bob: hit },
  atEnd: { Expires: async () => (await redis.ttl('hits')) !== -1 },
  faults: { crashes: 1, timeouts: 1 },
})

checkApp('bug', { ...race(countHit), expect: 'Expires' })
checkApp(
  'fix',
  race(() => redis.eval(COUNT, 1, 'hits')),
)
