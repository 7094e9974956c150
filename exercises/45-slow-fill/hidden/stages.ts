/** The stages of the price cache. They judge it only through `getPrice`, and never look at its keys. */
import { checkApp, createPostgres, createRedis, fakeApi, oneOf, ownService, sleep } from 'splitbrain/app'
import { getPrice, schema, setPrice } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const db = createPostgres(schema)
const redis = createRedis()

const refuse = () => Promise.reject(new Error('this read used the database'))
const closedDb = { query: refuse, connect: refuse, end: refuse }

const read = (id = 1) => getPrice({ db, redis }, id)
const readFromCache = () => getPrice({ db: closedDb, redis }, 1).catch(() => 'a miss')
const write = (price: number) => setPrice({ db, redis }, 1, price)

async function writeThenRead(price: number): Promise<number> {
  await write(price)
  return read()
}

async function readSaved(): Promise<number | undefined> {
  const { rows } = await db.query('SELECT price FROM items WHERE id = 1')
  return rows[0]?.price
}

const addItems = () => db.query('INSERT INTO items (id, price) VALUES (1, 10), (2, 99)')

const NeverThrows = (replies: Replies) => !Object.values(replies).some((reply) => reply instanceof Error)

const Cached = async () => (await read()) === (await readFromCache())

/** Item 1 costs 10 and isn't cached. Once the requests have ended, `later` reads it. */
const coldCache = {
  processes: 'many' as const,
  fastCalls: true,
  setup: addItems,
  afterwards: { requests: { later: () => read() } },
}

const warmCache = {
  ...coldCache,
  async setup() {
    await addItems()
    await read()
  },
}

/** Returns the invariants of a stage that starts at a price of 10, and must end at one of these prices. */
function endAt(...prices: number[]) {
  return {
    NeverThrows,
    Saved: async () => prices.includes((await readSaved()) ?? -1),
    async Fresh(replies: Replies) {
      const saved = await readSaved()
      // The request `writer` reads after it has set the price to 20.
      if ('writer' in replies && replies['writer'] !== 20 && replies['writer'] !== saved) return false
      return replies['later'] === saved
    },
    Cached,
  }
}

checkApp('a price changes between reads', {
  ...coldCache,
  requests: { ann: async () => [await read(), await read(2), await writeThenRead(20), await read(2)] },
  atEnd: { ...endAt(20), Fresh: ({ ann, later }) => String(ann) === '10,99,20,99' && later === 20 },
})

checkApp('a price changes twelve times', {
  ...coldCache,
  afterwards: {},
  requests: {
    async ann() {
      const prices = []
      for (let price = 12; price >= 1; price--) {
        prices.push(await writeThenRead(price))
        if (prices.at(-1) !== price) break
      }
      return prices
    },
  },
  atEnd: { NeverThrows, Fresh: ({ ann }) => JSON.stringify(ann) === '[12,11,10,9,8,7,6,5,4,3,2,1]', Cached },
})

checkApp('another server reads the cached price', {
  processes: 'many',
  fastCalls: true,
  setup: addItems,
  requests: { reader: () => read() },
  // An invariant runs in a process of its own, so it can't hit a cache in the reader's memory.
  atEnd: { Cached: async () => (await readFromCache()) === 10 },
})

const readAndWrite = {
  requests: { reader: () => read(), writer: () => writeThenRead(20) },
  atEnd: { ...endAt(20), RealPrice: ({ reader }: Replies) => reader === 10 || reader === 20 },
}

checkApp('a write overlaps a cache miss', { ...coldCache, ...readAndWrite })

checkApp('a write overlaps a cache hit', { ...warmCache, ...readAndWrite })

checkApp('two writes overlap', {
  ...coldCache,
  requests: { writer: () => writeThenRead(20), bob: () => write(30) },
  atEnd: endAt(20, 30),
})

checkApp('a price changes and changes back', {
  ...coldCache,
  requests: {
    reader: () => read(),
    async editor() {
      for (const price of [20, 30, 20]) await write(price)
    },
  },
  atEnd: endAt(20),
})

checkApp('a server pauses during a cache miss', { ...coldCache, ...readAndWrite, faults: { pauses: 1 } })

checkApp('a server pauses while two writes overlap', {
  ...coldCache,
  requests: { ann: () => write(20), bob: () => write(30) },
  faults: { pauses: 1 },
  atEnd: endAt(20, 30),
})

checkApp('a read and a write share a server', {
  ...coldCache,
  ...readAndWrite,
  processes: 'one',
  faults: { pauses: 1 },
})

const otherServer = ownService({ write })

checkApp('two reads share a server, and another one writes', {
  ...coldCache,
  afterwards: {},
  requests: {
    async ann() {
      const earlier = read()
      await otherServer.write(20)
      const [, later] = await Promise.all([earlier, read()])
      return later
    },
  },
  atEnd: { NeverThrows, Fresh: ({ ann }) => ann === 20 },
})

checkApp('a price changes to 0', {
  ...warmCache,
  requests: { ann: () => write(0) },
  atEnd: endAt(0),
})

checkApp('a price is set to its present value', {
  ...warmCache,
  requests: { ann: () => write(10) },
  atEnd: endAt(10),
})

checkApp('two reads overlap', {
  ...coldCache,
  afterwards: {},
  requests: { ann: () => read(), bob: () => read() },
  atEnd: { NeverThrows, Fresh: ({ ann, bob }) => ann === 10 && bob === 10, Cached },
})

checkApp('two writes of the same price overlap', {
  ...warmCache,
  afterwards: {},
  requests: { ann: () => writeThenRead(20), bob: () => writeThenRead(20) },
  atEnd: { ...endAt(20), Fresh: ({ ann, bob }) => ann === 20 && bob === 20 },
})

checkApp('a write overlaps one that restores the cached price', {
  ...warmCache,
  requests: { writer: () => writeThenRead(20), bob: () => write(10) },
  atEnd: endAt(10, 20),
})

// The reader now sees whatever an earlier write has left, which can expire and then be created again.
checkApp('a server pauses during a miss after an earlier write', {
  ...coldCache,
  async setup() {
    await addItems()
    await write(15)
  },
  requests: { reader: () => read(), ann: () => write(20) },
  faults: { pauses: 1 },
  atEnd: endAt(20),
})

/** Returns whether each read that followed one of its writes got that price, or the one that a stalled call writes. */
async function changeTwice(): Promise<boolean> {
  const prices = [await writeThenRead(30), await writeThenRead(10)]
  return [20, 30].includes(prices[0]!) && [20, 10].includes(prices[1]!)
}

/** The first call stalls, while bob reads the price, and then changes it twice. */
function stallDuring(first: () => Promise<unknown>) {
  const atEnd = endAt(10, 20)
  return {
    ...coldCache,
    requests: { first, bob: async () => ({ price: await read(), isFresh: await changeTwice() }) },
    faults: { pauses: 1 },
    atEnd: {
      ...atEnd,
      RealPrice: ({ first, bob }: Replies) =>
        [undefined, 10, 30].includes(first as number) && [10, 20].includes((bob as { price: number }).price),
      Fresh: async (replies: Replies) =>
        (replies['bob'] as { isFresh: boolean }).isFresh && atEnd.Fresh(replies),
    },
  }
}

checkApp(
  'a read stalls for up to a day',
  stallDuring(() => read()),
)

checkApp(
  'a write stalls for up to a day',
  stallDuring(() => write(20)),
)

/** Each gap outlasts some common TTLs, but not others. */
const plan = fakeApi({ chooseHours: () => oneOf(0.01, 0.2, 2, 36, 240, 2400, 87_600) })

checkApp('a price changes again after up to ten years', {
  ...coldCache,
  requests: {
    async ann() {
      const gap = await plan.chooseHours()
      await read()
      const first = await writeThenRead(20)
      if (first !== 20) return first
      // One timer can't be longer than 24 days.
      for (let hours = gap; hours > 0; hours -= 576) await sleep(Math.min(hours, 576) * 3_600_000)
      await setPrice({ db, redis }, 2, 98)
      return [await read(), await read(2), await writeThenRead(30), await writeThenRead(40)]
    },
  },
  atEnd: { ...endAt(40), Fresh: ({ ann, later }) => String(ann) === '20,98,30,40' && later === 40 },
})

const readBoth = async () => [await read(), await read(2)]

const twoItems = { ...coldCache, processes: 'one' as const, afterwards: { requests: { later: readBoth } } }

checkApp('reads of two items share a server', {
  ...twoItems,
  requests: { ann: () => read(), bob: () => read(2) },
  atEnd: { NeverThrows, Fresh: ({ ann, bob, later }) => String([ann, bob, later]) === '10,99,10,99', Cached },
})

checkApp('writes of two items share a server', {
  ...twoItems,
  async setup() {
    await addItems()
    await readBoth()
  },
  requests: { ann: () => write(20), bob: () => setPrice({ db, redis }, 2, 20) },
  atEnd: { ...endAt(20), Fresh: ({ later }) => String(later) === '20,20' },
})

checkApp('a read and a write of different items share a server', {
  ...twoItems,
  requests: { ann: () => read(), bob: () => setPrice({ db, redis }, 2, 20) },
  atEnd: { NeverThrows, Fresh: ({ ann, later }) => String([ann, later]) === '10,10,20', Cached },
})

const LARGE = 2_000_000_000
const VARIED_IDS = [0, 11, 12, LARGE]

checkApp('ids and prices are 0, large or alike', {
  ...coldCache,
  afterwards: {},
  async setup() {
    await addItems()
    for (const id of VARIED_IDS)
      await db.query('INSERT INTO items (id, price) VALUES ($1, $2)', [id, LARGE - id])
  },
  requests: {
    async ann() {
      const prices = []
      for (const id of VARIED_IDS) prices.push(await read(id))
      // A key that joins an id and a counter without a separator now confuses item 1 with item 11.
      for (let price = 1; price <= 11; price++) prices.push(await writeThenRead(price))
      for (const id of VARIED_IDS) {
        await setPrice({ db, redis }, id, id)
        prices.push(await read(id), await read(id))
      }
      return prices
    },
  },
  atEnd: {
    NeverThrows,
    Fresh({ ann }) {
      const changes = Array.from({ length: 11 }, (_, i) => i + 1)
      const prices = [
        ...VARIED_IDS.map((id) => LARGE - id),
        ...changes,
        ...VARIED_IDS.flatMap((id) => [id, id]),
      ]
      return JSON.stringify(ann) === JSON.stringify(prices)
    },
    Cached,
  },
})
