/** Races with services, queues, Redis and shared memory. */
import { checkApp, createPostgres, createQueue, createRedis, fakeApi, ownService } from 'splitbrain/app'

const db = createPostgres('CREATE TABLE holds (id text PRIMARY KEY, state text)')
const redis = createRedis({ seats: '4' })
const jobs = createQueue()
const bank = fakeApi({
  charges: [],
  charge(order) {
    this.charges.push(order)
  },
})
const stock = ownService({
  async reserve(id) {
    await db.query("INSERT INTO holds VALUES ($1, 'held')", [id])
  },
  async cancel(id) {
    await db.query("UPDATE holds SET state = 'cancelled' WHERE id = $1 AND state = 'held'", [id])
  },
  async count() {
    const views = Number(await redis.get('views')) + 1
    await redis.set('views', views)
    return views
  },
})
const cache = new Map()

async function order() {
  try {
    await stock.reserve('o1')
    return 'reserved'
  } catch {
    await stock.cancel('o1')
    return 'cancelled'
  }
}

async function takeSeat() {
  if (Number(await redis.get('seats')) > 0) await redis.decr('seats')
}

async function chargeOnce() {
  if (cache.has(1)) return
  await bank.charge(1)
  cache.set(1, true)
}

async function chargeUnlessBusy() {
  if (cache.has(1)) return
  cache.set(1, true)
  await bank.charge(1)
}

const ChargedOnce = () => bank.charges.length <= 1
const billing = {
  requests: { ann: () => jobs.publish({ order: 1 }) },
  workers: { biller: () => jobs.consume((job) => bank.charge(job.order)) },
  always: { ChargedOnce },
}

checkApp('cancel overtakes reserve', {
  requests: { ann: order },
  atEnd: {
    NothingLeaks: async ({ ann }) =>
      ann === 'reserved' || (await db.query("SELECT id FROM holds WHERE state = 'held'")).rowCount === 0,
  },
  faults: { timeouts: 1, mayTimeOut: ['stock'] },
})

checkApp('two calls at once', {
  requests: { ann: () => Promise.all([stock.count(), stock.count()]) },
  atEnd: { CountsBoth: async () => (await redis.get('views')) === '2' },
})

checkApp('crash before the ack', { ...billing, faults: { crashes: 1 } })
checkApp('duplicate', { ...billing, faults: { duplicates: 1 } })

checkApp('retry after a crash', {
  requests: { ann: () => bank.charge(1) },
  always: { ChargedOnce },
  faults: { crashes: 1 },
  clientRetries: 1,
})

checkApp('resent command', {
  requests: { ann: takeSeat },
  always: { TakesOne: async () => Number(await redis.get('seats')) >= 3 },
  faults: { timeouts: 1 },
})

checkApp('five requests', {
  requests: { ann: takeSeat, bob: takeSeat, cat: takeSeat, dan: takeSeat, eve: takeSeat },
  always: { NotOversold: async () => Number(await redis.get('seats')) >= 0 },
})

checkApp('shared memory', {
  requests: { ann: chargeOnce, bob: chargeOnce },
  always: { ChargedOnce },
  processes: 'one',
})

checkApp('a lock in memory', {
  requests: { ann: chargeUnlessBusy, bob: chargeUnlessBusy },
  always: { ChargedOnce },
  processes: 'many',
})
