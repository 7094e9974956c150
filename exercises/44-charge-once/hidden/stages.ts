/** The stages of the checkout: payments in turn, overlapping payments, and faults. */
import { checkApp, createPostgres, fakeApi, sleep } from 'splitbrain/app'
import { pay, schema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

/** All of these orders are ann's. Two cost the same, so an amount can't identify an order. */
const CENTS: Readonly<Record<number, number>> = { 1: 500, 2: 500, 3: 700 }

const db = createPostgres(schema)

const bank = fakeApi({
  charges: [] as { order: number; cents: number }[],
  keys: [] as string[],
  charge({ order, cents, key }: { order: number; cents: number; key?: string }) {
    if (key !== undefined && this.keys.includes(key)) return
    if (key !== undefined) this.keys.push(key)
    this.charges.push({ order, cents })
  },
})

const clients = { db, bank: { charge: bank.charge } }

/** Sends a call again if it throws: at once, and then every hour, for five attempts in all. */
async function resend<Reply>(call: () => Promise<Reply>): Promise<Reply> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call()
    } catch (error) {
      if (attempt === 5) throw error
      if (attempt > 1) await sleep(3_600_000)
    }
  }
}

const payFor = (order: number) => resend(() => pay(clients, order))

const isCharged = (id: number) => bank.charges.some(({ order, cents }) => order === id && cents === CENTS[id])

async function listPaid(): Promise<number[]> {
  const { rows } = await db.query(`SELECT id FROM orders WHERE status = 'paid' ORDER BY id`)
  return rows.map((row) => Number(row.id))
}

async function countPoints(name: string): Promise<number> {
  const { rows } = await db.query('SELECT points FROM users WHERE name = $1', [name])
  return Number(rows[0]?.points)
}

/** Returns the options of a stage whose requests pay for these orders. */
function checkOut(...orders: number[]) {
  const points = 10 * orders.length
  return {
    processes: 'many' as const,
    fastCalls: true,
    async setup() {
      await db.query(`INSERT INTO users (name, points) VALUES ('ann', 0), ('bob', 0)`)
      await db.query(
        `INSERT INTO orders (id, buyer, cents, status)
         VALUES (1, 'ann', 500, 'new'), (2, 'ann', 500, 'new'), (3, 'ann', 700, 'new')`,
      )
    },
    always: {
      ChargedOnce: () => new Set(bank.charges.map(({ order }) => order)).size === bank.charges.length,
      ChargedBeforePaid: async () => (await listPaid()).every(isCharged),
    },
    atEnd: {
      Completes: (replies: Replies) =>
        Object.values(replies)
          .flat()
          .every((reply) => reply === 'paid'),
      OrdersPaid: async () =>
        String(await listPaid()) === String(orders) && bank.charges.length === orders.length,
      PointsOnce: async () => (await countPoints('ann')) === points && (await countPoints('bob')) === 0,
    },
  }
}

const firstOrder = checkOut(1)

const oneClick = { ...firstOrder, requests: { click1: () => payFor(1) } }

const doubleClick = {
  ...firstOrder,
  requests: { click1: () => payFor(1), click2: () => payFor(1) },
  always: {
    ...firstOrder.always,
    PaidMeansDone: async ({ click1, click2 }: Replies) =>
      (click1 !== 'paid' && click2 !== 'paid') ||
      ((await listPaid()).includes(1) && (await countPoints('ann')) !== 0),
  },
}

/** Makes the calls in turn. Each gets a new connection, so it waits forever for any lock that an earlier one left behind. */
async function callInTurn(...calls: (() => Promise<unknown>)[]): Promise<unknown[]> {
  const replies = []
  for (const call of calls) {
    replies.push(await call())
    await db.connect()
  }
  return replies
}

checkApp('ann pays for three orders, and for one again', {
  ...checkOut(1, 2, 3),
  requests: { ann: () => callInTurn(...[1, 2, 3, 1, 1].map((order) => () => payFor(order))) },
})

checkApp('ann clicks twice', doubleClick)

const twoOrders = { ...checkOut(1, 2), requests: { order1: () => payFor(1), order2: () => payFor(2) } }

checkApp('ann pays for two orders at once', twoOrders)

checkApp('a server crashes', { ...oneClick, faults: { crashes: 1 }, clientRetries: 1 })

checkApp('a call times out', { ...oneClick, faults: { timeouts: 1 } })

// Nothing is sent again here, because every wait between two attempts is another time at which a pause can end.
checkApp('a server pauses during a double click', {
  ...doubleClick,
  requests: { click1: () => pay(clients, 1), click2: () => pay(clients, 1) },
  startWithinMs: 1000,
  faults: { pauses: 1 },
  atEnd: { PointsOnce: async () => (await countPoints('ann')) === 10 * (await listPaid()).length },
})

checkApp('two calls time out', { ...oneClick, faults: { timeouts: 2 } })

checkApp('a double click meets a crash and a timeout', {
  ...doubleClick,
  faults: { crashes: 1, timeouts: 1 },
  clientRetries: 1,
})

const receipt = fakeApi({
  isIssued: false,
  issue(reply: unknown) {
    this.isIssued ||= reply === 'paid'
  },
})

/** Ann keeps clicking, every day, and notes when `pay` has returned. */
function payDuringOutage(...mayTimeOut: string[]) {
  return {
    ...firstOrder,
    // A check needs a request, but only a worker can go on for as long as it takes.
    requests: { nobody: () => {} },
    workers: { ann: async () => receipt.issue(await pay(clients, 1)) },
    faults: { timeouts: 1000, mayTimeOut },
    always: {
      ...firstOrder.always,
      PaidMeansDone: async () =>
        !receipt.isIssued || ((await listPaid()).includes(1) && (await countPoints('ann')) !== 0),
    },
    atEnd: { ...firstOrder.atEnd, Completes: () => receipt.isIssued },
  }
}

checkApp('the bank is down', payDuringOutage('bank'))

checkApp('the database is down', payDuringOutage('db'))

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('ann returns to an interrupted payment after ten years', {
  ...checkOut(1, 2),
  always: {},
  requests: { click1: () => pay(clients, 1) },
  afterwards: {
    requests: {
      async later() {
        await waitTenYears()
        return [await payFor(2), await payFor(1)]
      },
    },
  },
  faults: { crashes: 1, timeouts: 1, mayCrash: ['click1'] },
  atEnd: {
    ...firstOrder.always,
    ...checkOut(1, 2).atEnd,
    Completes: ({ later }) => String(later) === 'paid,paid',
  },
})

/** A request may use up its attempts here, because the task doesn't let a pause last that long. */
const withStall = {
  faults: { pauses: 1 },
  atEnd: { PointsOnce: async () => (await countPoints('ann')) === 10 * (await listPaid()).length },
}

checkApp('one of two clicks stalls for up to a day', { ...doubleClick, ...withStall })

checkApp('one of two payments stalls for up to a day', { ...twoOrders, ...withStall })

checkApp('a call times out during two payments', { ...twoOrders, faults: { timeouts: 1 } })

checkApp('two servers crash', { ...oneClick, faults: { crashes: 2 }, clientRetries: 2 })

checkApp('a buyer already has points, and one order is paid', {
  ...firstOrder,
  always: { ChargedOnce: () => firstOrder.always.ChargedOnce() && !isCharged(2) },
  async setup() {
    await firstOrder.setup()
    await db.query(`UPDATE users SET points = 1000000 WHERE name = 'ann'`)
    await db.query(`UPDATE orders SET status = 'paid' WHERE id = 2`)
  },
  requests: { ann: () => callInTurn(...[2, 1].map((id) => () => payFor(id))) },
  atEnd: {
    Completes: firstOrder.atEnd.Completes,
    OrdersPaid: async () => String(await listPaid()) === '1,2',
    ChargedBeforePaid: () => isCharged(1),
    PointsOnce: async () => (await countPoints('ann')) === 1_000_010,
  },
})

/** Returns keys that collide with `key` or each other once trimmed, normalized, shortened or read as URLs. */
function listVariants(key: string): string[] {
  // Exceeds 4,096 characters, and yet two such keys fit in one simulated value.
  const padding = '-'.repeat(4200)
  const endings = [' ', '#1', '?1', '/', '\u00e9', 'e\u0301', `${padding}1`, `${padding}2`]
  return [key.toUpperCase(), ...endings.map((ending) => key + ending)]
}

/** A key that joins an id and an amount without a separator confuses the first two. */
const VARIED_ORDERS = [
  { id: 1, buyer: 'ann', cents: 1500 },
  { id: 11, buyer: 'bob', cents: 500 },
  { id: 0, buyer: 'eve', cents: 1 },
  { id: 2_000_000_000, buyer: "o'hara", cents: 2_000_000_000 },
  ...listVariants('ann').map((buyer, i) => ({ id: 20 + i, buyer, cents: 500 })),
]

checkApp('ids, amounts and names are 0, large or alike', {
  ...firstOrder,
  always: { ChargedOnce: firstOrder.always.ChargedOnce },
  async setup() {
    for (const { id, buyer, cents } of VARIED_ORDERS) {
      await db.query('INSERT INTO users (name, points) VALUES ($1, 0)', [buyer])
      await db.query(`INSERT INTO orders (id, buyer, cents, status) VALUES ($1, $2, $3, 'new')`, [
        id,
        buyer,
        cents,
      ])
    }
  },
  requests: {
    async buyers() {
      const replies = []
      for (const { id } of VARIED_ORDERS) replies.push(await payFor(id))
      return [...replies, await payFor(0)]
    },
  },
  atEnd: {
    Completes: firstOrder.atEnd.Completes,
    OrdersPaid: async () => (await listPaid()).length === VARIED_ORDERS.length,
    ChargedBeforePaid: () =>
      VARIED_ORDERS.every(({ id, cents }) =>
        bank.charges.some((one) => one.order === id && one.cents === cents),
      ),
    PointsOnce: async () =>
      (await db.query('SELECT name FROM users WHERE points = 10')).rowCount === VARIED_ORDERS.length,
  },
})

/** Pays for an order, but loses the bank's first reply. */
async function payWithLostReply(order: number): Promise<void> {
  let charges = 0
  const charge: typeof bank.charge = async (payment) => {
    await bank.charge(payment)
    if (++charges === 1) throw Object.assign(new Error('the call timed out'), { code: 'ETIMEDOUT' })
  }
  await pay({ db, bank: { charge } }, order).catch(() => {})
}

const SIXTY_ORDERS = Array.from({ length: 60 }, (_, i) => i + 1)

checkApp('ann returns to two orders after 58 other payments', {
  ...checkOut(...SIXTY_ORDERS),
  always: {},
  async setup() {
    await firstOrder.setup()
    const rows = SIXTY_ORDERS.slice(3).map((id) => `(${id}, 'ann', 500, 'new')`)
    await db.query(`INSERT INTO orders (id, buyer, cents, status) VALUES ${rows}`)
    await payWithLostReply(1)
    for (const id of SIXTY_ORDERS.slice(1)) await payFor(id)
  },
  requests: { ann: async () => [await payFor(1), await payFor(2)] },
  atEnd: { ChargedOnce: firstOrder.always.ChargedOnce, ...checkOut(...SIXTY_ORDERS).atEnd },
})
