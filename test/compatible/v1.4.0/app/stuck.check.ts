/** Fails the built-in invariant, because a crashed request never releases its lock. */
import { checkApp, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis()

async function work() {
  while (!(await redis.set('lock', 'held', 'NX'))) await sleep(100)
  await redis.del('lock')
}

checkApp('no expiry', {
  requests: { ann: work, bob: work },
  atEnd: { Ended: () => true },
  faults: { crashes: 1 },
  expect: 'NeverStuck',
})
