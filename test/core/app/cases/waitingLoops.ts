/** Code that waits in a loop passes if it is right, and fails if it isn't. */
import { randomUUID } from 'node:crypto'
import { checkApp, createPostgres, createRedis, sleep } from 'splitbrain/app'
import { inTransaction } from '../corpus/shared.ts'

const redis = createRedis({ hits: '0' })
const tryLock = () => redis.set('lock', randomUUID(), 'PX', 30_000, 'NX')

const WAITS = {
  async '100 polls'() {
    for (let i = 0; i < 100; i++) {
      if (await tryLock()) return
      await sleep(50)
    }
    throw new Error('busy')
  },
  async 'endless polling'() {
    while (!(await tryLock())) await sleep(50)
  },
  async 'polling until a deadline'() {
    const deadline = Date.now() + 5000
    while (!(await tryLock())) {
      if (Date.now() > deadline) throw new Error('busy')
      await sleep(50)
    }
  },
  async 'backing off with jitter'() {
    for (let ms = 10; !(await tryLock()); ms *= 2) await sleep(ms + Math.random() * ms)
  },
}

function countHits(acquire) {
  async function hit() {
    await acquire()
    await redis.set('hits', Number(await redis.get('hits')) + 1)
    await redis.del('lock')
  }
  return {
    requests: { ann: hit, bob: hit },
    atEnd: { Two: async () => (await redis.get('hits')) === '2' },
    fastCalls: true,
    maxStates: 5000,
  }
}

for (const [name, acquire] of Object.entries(WAITS)) {
  checkApp(`${name} gets the lock`, countHits(acquire))
  checkApp(`${name} loses it in a pause`, { ...countHits(acquire), faults: { pauses: 1 }, expect: 'Two' })
}

const db = createPostgres(`CREATE TABLE counters (hits int); INSERT INTO counters VALUES (0)`)

function retryForever(lock) {
  async function increment(tx) {
    const { rows } = await tx.query(`SELECT hits FROM counters ${lock}`)
    await tx.query('UPDATE counters SET hits = $1', [rows[0].hits + 1])
  }
  async function hit() {
    for (;;)
      try {
        return await inTransaction(db, increment)
      } catch {
        await sleep(20)
      }
  }
  return {
    requests: { ann: hit, bob: hit },
    atEnd: { Two: async () => (await db.query('SELECT hits FROM counters')).rows[0].hits === 2 },
    fastCalls: true,
    maxStates: 5000,
  }
}

checkApp('retrying without a lock loses an update', { ...retryForever(''), expect: 'Two' })
checkApp('retrying NOWAIT forever is right', retryForever('FOR UPDATE NOWAIT'))

checkApp('a lock without a TTL blocks forever after a crash', {
  ...countHits(async () => {
    while (!(await redis.set('lock', '1', 'NX'))) await sleep(50)
  }),
  atEnd: { AtMostTwo: async () => Number(await redis.get('hits')) <= 2 },
  faults: { crashes: 1 },
  expect: 'NeverStuck',
})
