/** Bugs that need an unusual delay, start or pause, each beside its fix. */
import { checkApp, createRedis, fakeApi, sleep } from 'splitbrain/app'

const redis = createRedis({ visits: 0 })
const cdn = fakeApi({
  maxAge: 0,
  cache(seconds: number) {
    this.maxAge = seconds
  },
})
const Good = ({ ann }: { ann: unknown }) => ann !== 'bad'

async function ship(checksAgain: boolean) {
  let isLate = false
  const timer = setTimeout(() => {
    isLate = true
  }, 5000)
  await redis.set('order', 'paid', 'EX', 86_400)
  await sleep(200)
  if (isLate) return 'cancelled'
  await sleep(200)
  clearTimeout(timer)
  if (checksAgain && isLate) return 'cancelled'
  return isLate ? 'bad' : 'shipped'
}
checkApp('a timeout in a second sleep', {
  requests: { ann: () => ship(false) },
  atEnd: { Good },
  expect: 'Good',
})
checkApp('the deadline is checked again', { requests: { ann: () => ship(true) }, atEnd: { Good } })

async function batch(stopsFirst: boolean) {
  let [isHalf, isTorn] = [false, false]
  const flush = setInterval(() => {
    isTorn ||= isHalf
  }, 5000)
  await redis.set('job', 'started', 'EX', 86_400)
  if (stopsFirst) clearInterval(flush)
  isHalf = true
  await sleep(200)
  clearInterval(flush)
  return isTorn ? 'bad' : 'whole'
}
checkApp('an interval in a first sleep', {
  requests: { ann: () => batch(false) },
  atEnd: { Good },
  expect: 'Good',
})
checkApp('the interval stops first', { requests: { ann: () => batch(true) }, atEnd: { Good } })

checkApp('five ticks during one call', {
  requests: {
    async ann() {
      let missed = 0
      const watchdog = setInterval(() => missed++, 1000)
      await redis.set('job', Date.now())
      clearInterval(watchdog)
      return missed >= 5 ? 'bad' : 'alive'
    },
  },
  atEnd: { Good },
  expect: 'Good',
})

const setup = () => redis.set('page', 'x', 'EX', 3600)
const serve = async () => cdn.cache(await redis.ttl('page'))
checkApp('only an invariant minds the middle of a TTL', {
  setup,
  requests: { ann: serve },
  atEnd: { NotMiddle: () => !(cdn.maxAge > 1000 && cdn.maxAge < 1010) },
  expect: 'NotMiddle',
})
checkApp('no TTL exceeds its start', {
  setup,
  requests: { ann: serve },
  atEnd: { Short: () => cdn.maxAge <= 3600 },
})

const IS_DUE =
  "local left = redis.call('TTL', KEYS[1]) if left > 590 and left < 600 then return 1 end return 0"
checkApp('a script branches in the middle of a TTL', {
  setup,
  requests: { ann: async () => ((await redis.eval(IS_DUE, 1, 'page')) === 1 ? 'bad' : 'kept') },
  atEnd: { Good },
  expect: 'Good',
})

async function count(goesOn: boolean) {
  let isLocked = false
  for (let attempt = 0; attempt < 5 && !isLocked; attempt++) {
    isLocked = (await redis.set('lock', 'held', 'NX')) !== null
    if (!isLocked) await sleep(100)
  }
  if (!isLocked && !goesOn) return 0
  await redis.set('visits', Number(await redis.get('visits')) + 1)
  await redis.del('lock')
  return 1
}
const race = (goesOn: boolean) => ({
  requests: { ann: () => count(goesOn), bob: () => count(goesOn) },
  atEnd: {
    Counted: async ({ ann, bob }: Record<string, unknown>) =>
      Number(await redis.get('visits')) === Number(ann) + Number(bob),
  },
  fastCalls: true,
})
checkApp('one pause outlasts five retries', { ...race(true), faults: { pauses: 1 }, expect: 'Counted' })
checkApp('without a pause, no retry is needed', race(true))
checkApp('a request that gives up does nothing', { ...race(false), faults: { pauses: 1 } })
