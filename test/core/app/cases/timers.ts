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

const woken = []

checkApp('a short sleep that starts later outlasts a long one', {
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
  expect: 'ShortFirst',
})

checkApp('two sleeps that start together end in order', {
  requests: { ann: () => Promise.race([sleep(1000, 'long'), sleep(10).then(() => sleep(10, 'short'))]) },
  atEnd: { ShortFirst: ({ ann }) => ann === 'short' },
})
