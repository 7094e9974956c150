/** The stages of the shop: purchases in turn, overlapping purchases, a pause, and a crash. */
import { checkApp, createPostgres, ownService, type Postgres, sleep } from 'splitbrain/app'
import { buy, schema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const db = createPostgres(schema)

const ann = () => buy({ db }, 'mug', 'ann')
const bob = () => buy({ db }, 'mug', 'bob')
const eve = () => buy({ db }, 'mug', 'eve')

async function countStock(sku: string): Promise<number> {
  const { rows } = await db.query('SELECT qty FROM stock WHERE sku = $1', [sku])
  return Number(rows[0]?.qty ?? 0)
}

async function listBuyers(sku: string): Promise<string[]> {
  const { rows } = await db.query('SELECT buyer FROM orders WHERE sku = $1 ORDER BY buyer', [sku])
  return rows.map((row) => row.buyer)
}

function openShop(mugs: number) {
  return {
    processes: 'many' as const,
    fastCalls: true,
    setup: () => db.query(`INSERT INTO stock (sku, qty) VALUES ('mug', $1), ('cap', 1)`, [mugs]),
    always: { NeverNegative: async () => (await countStock('mug')) >= 0 },
  }
}

/** Returns the invariants of a run in which each request is named after its buyer. */
function judgeSales(mugs: number) {
  return {
    AddsUp: async () => (await countStock('mug')) === mugs - (await listBuyers('mug')).length,
    async HonestReplies(replies: Replies) {
      const buyers = await listBuyers('mug')
      return Object.entries(replies).every(([buyer, reply]) => {
        const orders = buyers.filter((name) => name === buyer).length
        if (reply instanceof Error) return orders <= 1
        return reply === 'ordered' ? orders === 1 : reply === 'sold out' && orders === 0
      })
    },
    SellsEveryUnit: async (replies: Replies) =>
      !Object.values(replies).includes('sold out') || (await countStock('mug')) === 0,
  }
}

const NeverThrows = (replies: Replies) => !Object.values(replies).some((reply) => reply instanceof Error)

const competeFor = (mugs: number) => ({ ...openShop(mugs), atEnd: { NeverThrows, ...judgeSales(mugs) } })

/** Makes the calls in turn. Each gets a new connection, so it waits forever for any lock that an earlier one left behind. */
async function callInTurn(...calls: (() => Promise<unknown>)[]): Promise<unknown[]> {
  const replies = []
  for (const call of calls) {
    replies.push(await call())
    await db.connect()
  }
  return replies
}

checkApp('ann asks for four mugs and a cap', {
  ...openShop(2),
  requests: { ann: () => callInTurn(ann, ann, ann, ann, () => buy({ db }, 'cap', 'ann')) },
  atEnd: {
    NeverThrows,
    SellsEveryUnit: ({ ann }) => [0, 1, 4].every((call) => (ann as unknown[])[call] !== 'sold out'),
    AddsUp: async () =>
      (await judgeSales(2).AddsUp()) && (await countStock('cap')) === 1 - (await listBuyers('cap')).length,
    HonestReplies: async ({ ann }) =>
      String(ann) === 'ordered,ordered,sold out,sold out,ordered' &&
      `${await listBuyers('mug')} ${await listBuyers('cap')}` === 'ann,ann ann',
  },
})

// The pool has ten connections, so the last call waits forever if a refusal doesn't release its connection.
checkApp('one server refuses eleven requests', {
  ...openShop(0),
  requests: {
    async ann() {
      for (let count = 1; count <= 10; count++) await ann()
      return ann()
    },
  },
  atEnd: { NeverThrows, ...judgeSales(0) },
})

checkApp('two buyers compete for one unit', { ...competeFor(1), requests: { ann, bob } })

checkApp('two buyers share two units', { ...competeFor(2), requests: { ann, bob } })

checkApp('one purchase overlaps two others in turn', {
  ...openShop(3),
  requests: { ann, bob: async () => [await bob(), await bob()] },
  atEnd: {
    NeverThrows,
    SellsEveryUnit: ({ ann, bob }) => String([ann, bob]) === 'ordered,ordered,ordered',
    AddsUp: judgeSales(3).AddsUp,
  },
})

const otherServer = ownService({ buy: bob })

// A sleep outlasts any other call, so a retry after a backoff would otherwise never meet a second conflict.
checkApp('another buyer arrives during a retry', {
  ...openShop(3),
  requests: {
    async ann() {
      const rivals: Promise<unknown>[] = []
      const contestedDb: Postgres = {
        query: (query, values) => db.query(query, values),
        end: () => db.end(),
        connect() {
          if (rivals.length < 2) rivals.push(otherServer.buy().catch(String))
          return db.connect()
        },
      }
      const reply = await buy({ db: contestedDb }, 'mug', 'ann')
      await Promise.all(rivals)
      return reply
    },
  },
  atEnd: { NeverThrows, SellsEveryUnit: ({ ann }) => ann === 'ordered' },
})

checkApp('three buyers compete for two units', { ...competeFor(2), requests: { ann, bob, eve } })

checkApp('a server crashes during a purchase', {
  ...openShop(1),
  requests: { ann, bob },
  faults: { crashes: 1, mayCrash: ['ann'] },
  atEnd: { NeverThrows: ({ bob }) => !(bob instanceof Error), ...judgeSales(1) },
})

checkApp('a server crashes while two units are left', {
  ...openShop(2),
  requests: { ann, bob },
  afterwards: { requests: { eve } },
  faults: { crashes: 1, mayCrash: ['ann'] },
  atEnd: { NeverThrows: ({ bob, eve }) => NeverThrows({ bob, eve }), ...judgeSales(2) },
})

checkApp('one buyer orders twice at once', {
  ...openShop(2),
  requests: { first: ann, second: ann },
  atEnd: {
    NeverThrows,
    SellsEveryUnit: ({ first, second }) => first === 'ordered' && second === 'ordered',
    HonestReplies: async () => String(await listBuyers('mug')) === 'ann,ann',
    AddsUp: judgeSales(2).AddsUp,
  },
})

checkApp('two products are sold at once', {
  ...openShop(1),
  requests: { ann, bob: () => buy({ db }, 'cap', 'bob') },
  atEnd: {
    NeverThrows,
    SellsEveryUnit: ({ ann, bob }) => ann === 'ordered' && bob === 'ordered',
    HonestReplies: async () => `${await listBuyers('mug')} ${await listBuyers('cap')}` === 'ann bob',
    AddsUp: async () => (await countStock('mug')) === 0 && (await countStock('cap')) === 0,
  },
})

const withPause = { requests: { ann, bob }, faults: { pauses: 1 } }

checkApp('a buyer of the last unit stalls for up to a day', { ...competeFor(1), ...withPause })

checkApp('a buyer of one of two units stalls for up to a day', { ...competeFor(2), ...withPause })

checkApp('a server pauses while two buyers compete', { ...competeFor(1), ...withPause })

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('120 units are sold over ten years', {
  ...openShop(120),
  always: {},
  requests: {
    async ann() {
      const replies = []
      for (let count = 1; count <= 121; count++) {
        if (count === 120) await waitTenYears()
        replies.push(await ann())
      }
      return replies.indexOf('sold out')
    },
  },
  atEnd: {
    NeverThrows,
    NeverNegative: openShop(120).always.NeverNegative,
    AddsUp: judgeSales(120).AddsUp,
    SellsEveryUnit: async ({ ann }) => ann === -1 || (await countStock('mug')) === 0,
    HonestReplies: ({ ann }) => ann === 120,
  },
})

const PLENTY = 1_000_000

checkApp('two buyers share a large stock', { ...competeFor(PLENTY), requests: { ann, bob } })

checkApp('a server crashes while the stock is large', {
  ...openShop(PLENTY),
  requests: { ann },
  afterwards: { requests: { bob } },
  faults: { crashes: 1, mayCrash: ['ann'] },
  atEnd: { NeverThrows: ({ bob }) => NeverThrows({ bob }), ...judgeSales(PLENTY) },
})

/** Returns keys that collide with `key` or each other once trimmed, normalized, shortened or read as URLs. */
function listVariants(key: string): string[] {
  // Exceeds 4,096 characters, and yet two such keys fit in one simulated value.
  const padding = '-'.repeat(4200)
  const endings = [' ', '#1', '?1', '/', '\u00e9', 'e\u0301', `${padding}1`, `${padding}2`]
  return [key.toUpperCase(), ...endings.map((ending) => key + ending)]
}

/** Each of these is both a product with one unit, and the name of its buyer. */
const SIMILAR_NAMES = ['pen', 'p_n', 'pen:1', "pen's", '1', '01', ...listVariants('pen')]

checkApp('products have similar names', {
  ...openShop(0),
  async setup() {
    for (const sku of SIMILAR_NAMES) await db.query('INSERT INTO stock (sku, qty) VALUES ($1, 1)', [sku])
  },
  requests: {
    async buyers() {
      const replies = []
      for (const name of SIMILAR_NAMES)
        replies.push(await buy({ db }, name, name), await buy({ db }, name, name))
      return replies
    },
  },
  atEnd: {
    NeverThrows,
    async AddsUp() {
      for (const sku of SIMILAR_NAMES)
        if ((await countStock(sku)) !== 1 - (await listBuyers(sku)).length) return false
      return true
    },
    SellsEveryUnit: ({ buyers }) =>
      SIMILAR_NAMES.every((_, i) => (buyers as unknown[])[2 * i] !== 'sold out'),
    HonestReplies: async ({ buyers }) =>
      String(buyers) === String(SIMILAR_NAMES.map(() => 'ordered,sold out')) &&
      (await db.query('SELECT sku FROM orders WHERE sku = buyer')).rowCount === SIMILAR_NAMES.length,
  },
})
