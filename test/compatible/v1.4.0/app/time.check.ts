/** Checks locks, sleeps and memory. The two checks of a pair differ in one option, which changes the verdict. */
import { checkApp, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis({ visits: 0 })

async function count() {
  const visits = Number(await redis.get('visits'))
  await redis.set('visits', visits + 1)
}

async function countUnderLock() {
  while (!(await redis.set('lock', 'held', 'PX', 30_000, 'NX'))) await sleep(100)
  await count()
  await redis.del('lock')
}

const atEnd = { BothCounted: async () => (await redis.get('visits')) === '2' }

const locked = { requests: { ann: countUnderLock, bob: countUnderLock }, atEnd }
checkApp('a lock', locked)
checkApp('a pause', { ...locked, faults: { pauses: 1 }, expect: 'BothCounted' })

const staggered = { requests: { ann: count, bob: () => sleep(5000).then(count) }, atEnd, startWithinMs: 0 }
checkApp('slow calls', { ...staggered, expect: 'BothCounted' })
checkApp('fast calls', { ...staggered, fastCalls: true })

const claim = () => redis.set('claim', 'taken', 'PX', 60_000, 'NX')
const claims = { requests: { ann: claim, bob: claim }, atEnd: { OneWinner: ({ ann, bob }) => ann !== bob } }
checkApp('a late start', { ...claims, expect: 'OneWinner' })
checkApp('an early start', { ...claims, startWithinMs: 1000 })

let turn = Promise.resolve()
function countInTurn() {
  turn = turn.then(count)
  return turn
}
const queued = { requests: { ann: countInTurn, bob: countInTurn }, atEnd }
checkApp('one process', { ...queued, processes: 'one' })
checkApp('many processes', { ...queued, processes: 'many', expect: 'BothCounted' })
