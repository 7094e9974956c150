/**
 * The stages of the shop and its warehouse. The warehouse starts only once the shop has nothing left to do, because
 * the orders of both halves together would multiply the states.
 */
import { checkApp, createPostgres, createQueue, fakeApi, sleep } from 'splitbrain/app'
import { type Job, placeOrder, relay, schema, ship, warehouseSchema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const db = createPostgres(schema)
const warehouse = createPostgres(warehouseSchema)
const queue = createQueue<Job>({ attempts: 5 })

const order = (id: number, sku: string) => placeOrder({ db, queue }, id, sku)
const ann = () => order(2, 'mug')
const bob = () => order(1, 'mug')
const relayJobs = () => relay({ db, queue })
const packer = () => queue.consume((job) => ship({ warehouse }, job))

async function listOrders(): Promise<string> {
  const { rows } = await db.query('SELECT id, sku FROM orders ORDER BY id')
  return rows.map((row) => `${row.id} ${row.sku}`).join(', ')
}

async function listShipments(): Promise<string> {
  const { rows } = await warehouse.query('SELECT order_id, sku FROM shipments ORDER BY order_id')
  return rows.map((row) => `${row.order_id} ${row.sku}`).join(', ')
}

const shipping = {
  NoDeadLetters: () => queue.deadLetters.length === 0,
  ShippedOnce: async () => (await listShipments()) === (await listOrders()),
}

/** Returns the options of a stage that must place these orders, as `listOrders` words them. */
function openShop(orders: string) {
  return {
    processes: 'many' as const,
    fastCalls: true,
    workers: { relay: relayJobs },
    afterwards: { workers: { packer } },
    always: { StopsPublishing: () => queue.pending.length <= 12 },
    atEnd: {
      Placed: async (replies: Replies) =>
        Object.values(replies)
          .flat()
          .every((reply) => reply === 'placed') && (await listOrders()) === orders,
      ...shipping,
    },
  }
}

const oneOrder = { ...openShop('2 mug'), requests: { ann } }

const failingShop = {
  ...oneOrder,
  atEnd: {
    Placed: async ({ ann }: Replies) =>
      ann instanceof Error || (ann === 'placed' && (await listOrders()) === '2 mug'),
    ...shipping,
  },
}

checkApp('one order', oneOrder)

checkApp('two orders wait for the relay', {
  ...openShop('2 mug, 3 cap'),
  setup: () => order(3, 'cap'),
  requests: { ann },
  workers: {},
  afterwards: { workers: { relay: relayJobs, packer } },
})

checkApp('two workers get the same job', {
  ...oneOrder,
  afterwards: { workers: { packer1: packer, packer2: packer } },
  faults: { duplicates: 1 },
})

checkApp('the shop crashes', { ...failingShop, faults: { crashes: 1, mayCrash: ['ann', 'relay'] } })

checkApp('a call of the shop times out', {
  ...failingShop,
  faults: { timeouts: 1, mayTimeOut: ['db', 'queue'] },
})

checkApp('the warehouse crashes', { ...oneOrder, faults: { crashes: 1, mayCrash: ['packer'] } })

checkApp('a call of the warehouse times out', {
  ...oneOrder,
  faults: { timeouts: 1, mayTimeOut: ['warehouse'] },
})

const twoWaitingOrders = {
  ...oneOrder,
  async setup() {
    await ann()
    await bob()
  },
  // A check needs a request, but here only the workers have anything to do.
  requests: { nobody: () => {} },
  atEnd: shipping,
}

checkApp('one of two jobs times out', { ...twoWaitingOrders, faults: { timeouts: 1, mayTimeOut: ['queue'] } })

checkApp('two orders overlap, and the relay may crash', {
  ...openShop('1 mug, 2 mug'),
  requests: { ann, bob },
  faults: { crashes: 1, mayCrash: ['relay'] },
})

checkApp('the shop meets a crash and a timeout', {
  ...failingShop,
  faults: { crashes: 1, timeouts: 1, mayCrash: ['ann', 'relay'], mayTimeOut: ['db', 'queue'] },
})

checkApp('the warehouse fails while two workers have the same job', {
  ...oneOrder,
  afterwards: { workers: { packer1: packer, packer2: packer } },
  faults: { duplicates: 1, timeouts: 1, mayTimeOut: ['warehouse'] },
})

/** Another order is already waiting when the outage begins. */
function placeDuringOutage(...mayTimeOut: string[]) {
  return {
    ...failingShop,
    always: {},
    setup: () => order(3, 'cap'),
    workers: {},
    afterwards: { workers: { packer, relay: relayJobs } },
    faults: { timeouts: 1000, mayTimeOut },
    atEnd: {
      Placed: async ({ ann }: Replies) =>
        ann instanceof Error || (ann === 'placed' && (await listOrders()) === '2 mug, 3 cap'),
      ...shipping,
    },
  }
}

checkApp('the queue is down', placeDuringOutage('queue'))

checkApp("the shop's database is down", placeDuringOutage('db'))

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('the relay first runs after ten years', {
  ...placeDuringOutage(),
  requests: {
    ann,
    async bob() {
      await waitTenYears()
      return bob()
    },
  },
  faults: { crashes: 1, timeouts: 1, mayCrash: ['ann'], mayTimeOut: ['queue'] },
  atEnd: shipping,
})

const backlog = {
  ...twoWaitingOrders,
  always: {},
  // The packer comes first, so that the queue never fills up.
  workers: { packer },
  async setup() {
    for (let id = 120; id >= 1; id--) {
      await order(id, 'mug')
      // The packer takes any jobs that `placeOrder` has published itself.
      if (id % 40 === 1) await sleep(1)
    }
  },
  afterwards: { workers: { relay: relayJobs } },
}

checkApp('120 orders wait ten years for the relay', { ...backlog, requests: { nobody: waitTenYears } })

const archive = fakeApi({
  jobs: [] as Job[],
  keep(job: Job) {
    this.jobs.push(job)
  },
  list(): Job[] {
    return this.jobs
  },
})

checkApp('a job is delivered again after ten years', {
  ...twoWaitingOrders,
  always: {},
  workers: { archivist: () => queue.consume((job) => archive.keep(job)), relay: relayJobs },
  afterwards: {
    requests: {
      async packer() {
        const [first, ...others] = await archive.list()
        if (first === undefined) return
        await ship({ warehouse }, first)
        await waitTenYears()
        for (const job of [...others, first]) await ship({ warehouse }, job)
      },
    },
  },
  atEnd: { NoDeadLetters: ({ packer }) => !(packer instanceof Error), ShippedOnce: shipping.ShippedOnce },
})

const redelivery = fakeApi({
  first: [] as Job[],
  deliveries: 0,
  /** Returns the jobs to deliver again after this one: the first job, once 119 others have followed it. */
  listDue(job: Job): Job[] {
    if (++this.deliveries === 1) this.first = [job]
    return this.deliveries === 120 ? this.first : []
  },
})

checkApp('a job is delivered again after 119 others', {
  ...backlog,
  workers: {
    packer: () =>
      queue.consume(async (job) => {
        await ship({ warehouse }, job)
        for (const duplicate of await redelivery.listDue(job)) await ship({ warehouse }, duplicate)
      }),
  },
  atEnd: {
    NoDeadLetters: shipping.NoDeadLetters,
    // Another stage looks for lost jobs.
    async ShippedOnce() {
      const sql = 'SELECT order_id FROM shipments GROUP BY order_id HAVING count(*) > 1'
      return (await warehouse.query(sql)).rowCount === 0
    },
  },
})

/** This sku changes if it is normalized, shortened or read as a URL. */
const LONG_SKU = `\u00e9e\u0301${'-'.repeat(4200)}?1#1/`

checkApp('ids are 0 or large, and skus have any characters', {
  ...openShop(`0 Mug, 1 01, 2 ${LONG_SKU}, 11 5" o'clock: a|b, 2000000000 mug `),
  requests: {
    buyers: async () => [
      await order(0, 'Mug'),
      await order(2_000_000_000, 'mug '),
      await order(11, `5" o'clock: a|b`),
      await order(1, '01'),
      await order(2, LONG_SKU),
    ],
  },
  always: {},
  workers: {},
  afterwards: { workers: { packer, relay: relayJobs } },
})

checkApp('two workers get different jobs', {
  ...twoWaitingOrders,
  afterwards: { workers: { packer1: packer, packer2: packer } },
})

// Order 2 can fall between the others, both by its id and by the numbers that a sequence gives them.
checkApp('the second of three orders commits during a round', {
  ...openShop('1 mug, 2 mug, 3 cap'),
  always: {},
  setup: bob,
  requests: {
    ann,
    async eve() {
      const reply = await order(3, 'cap')
      await relayJobs().catch(() => {})
      return reply
    },
  },
  workers: {},
  afterwards: { workers: { relay: relayJobs, packer } },
})
