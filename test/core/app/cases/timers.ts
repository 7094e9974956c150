/** The timers of one process fire in order, but a slow reply or a late request starts its own timers later. */
import { checkApp, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis()

async function raceWithTimeout() {
  let status = 'unsent'
  async function work() {
    await redis.get('a')
    status = 'answered'
    await sleep(10)
    status = 'done'
  }
  await Promise.race([work(), sleep(1000)])
  return status
}

checkApp('a timeout falls into the short sleep after a slow reply', {
  requests: { ann: raceWithTimeout },
  atEnd: { NotHalfway: ({ ann }) => ann !== 'answered' },
  expect: 'NotHalfway',
})

checkApp('the same happens once the code reads the clock', {
  requests: { ann: raceWithTimeout, bob: () => Date.now() },
  atEnd: { NotHalfway: ({ ann }) => ann !== 'answered' },
  expect: 'NotHalfway',
})

checkApp('but not if calls are fast', {
  requests: { ann: raceWithTimeout },
  atEnd: { Done: ({ ann }) => ann === 'done' },
  fastCalls: true,
})

const woken = []

for (const fastCalls of [false, true])
  checkApp(`a short sleep that starts later outlasts a long one, with fastCalls: ${fastCalls}`, {
    requests: {
      async ann() {
        const long = sleep(1000)
        woken.push('asleep')
        await long
        woken.push('long')
      },
      async bob() {
        woken.push('asleep')
        await sleep(10)
        woken.push('short')
      },
    },
    atEnd: { ShortFirst: () => woken.join() !== 'asleep,asleep,long,short' },
    processes: 'one',
    fastCalls,
    expect: 'ShortFirst',
  })

checkApp('two sleeps that start together end in order', {
  requests: { ann: () => Promise.race([sleep(1000, 'long'), sleep(10).then(() => sleep(10, 'short'))]) },
  atEnd: { ShortFirst: ({ ann }) => ann === 'short' },
})

checkApp('a timeout falls between two later sleeps after a slow reply', {
  requests: {
    async ann() {
      let steps = 0
      async function work() {
        await redis.get('a')
        for (const ms of [100, 100, 100]) {
          await sleep(ms)
          steps++
        }
      }
      await Promise.race([work(), sleep(1000)])
      return steps
    },
  },
  atEnd: { NotHalfway: ({ ann }) => ann !== 2 },
  expect: 'NotHalfway',
})

checkApp('with a clock, a sleep after a slow reply ends between two timeouts', {
  requests: {
    async ann() {
      let expired = 0
      for (const ms of [1000, 1200]) setTimeout(() => expired++, ms)
      await redis.set('lock', 'ann', 'PX', 60_000)
      const before = expired
      await sleep(500)
      return [before, expired].join()
    },
  },
  atEnd: { NotBetween: ({ ann }) => ann !== '0,1' },
  expect: 'NotBetween',
})
