/** Two instances spend one refresh token. https://github.com/neondatabase/mcp-server-neon/pull/233 */
import { checkApp, createRedis, fakeApi, sleep } from 'splitbrain/app'
import { UNLOCK } from './shared.ts'

const redis = createRedis()
const provider = fakeApi({
  uses: 0,
  refresh() {
    return `access${++this.uses}`
  },
})
const inFlight = new Map()

async function spend(token) {
  const cached = await redis.get(token)
  if (cached) return cached
  const fresh = await provider.refresh(token)
  await redis.set(token, fresh)
  return fresh
}

async function spendUnderLock(token) {
  const id = crypto.randomUUID()
  // If Redis is down, it goes ahead without the lock.
  if (await redis.set('lock', id, 'PX', 30_000, 'NX').catch(() => true))
    try {
      return await spend(token)
    } finally {
      await redis.eval(UNLOCK, 1, 'lock', id)
    }
  for (const deadline = Date.now() + 5000; Date.now() < deadline; await sleep(100)) {
    const cached = await redis.get(token)
    if (cached) return cached
  }
  throw new Error('try again')
}

function refresh(token, handle) {
  if (!inFlight.has(token))
    inFlight.set(
      token,
      handle(token).finally(() => inFlight.delete(token)),
    )
  return inFlight.get(token)
}

const race = (handle) => ({
  requests: { ann: () => refresh('token', handle), bob: () => refresh('token', handle) },
  always: { SpentOnce: () => provider.uses <= 1 },
  processes: 'many',
})

checkApp('bug', { ...race(spend), expect: 'SpentOnce' })
checkApp('the same code in one process', { ...race(spend), processes: 'one' })
checkApp('fix', race(spendUnderLock))
checkApp('that fix with a timeout', { ...race(spendUnderLock), faults: { timeouts: 1 }, expect: 'SpentOnce' })
