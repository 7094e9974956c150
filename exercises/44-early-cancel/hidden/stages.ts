/** The stages of the account: calls in turn, overlapping calls, and faults. */
import { checkApp, createPostgres, fakeApi, oneOf, ownService, sleep } from 'splitbrain/app'
import { cancel, schema, tryHold } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const db = createPostgres(schema)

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

const sendTry = (xid: string, cents: number) => resend(() => tryHold({ db }, xid, cents))
const sendCancel = (xid: string) => resend(() => cancel({ db }, xid))

const tryX = () => sendTry('x', 30)
const cancelX = () => sendCancel('x')

/** An answer may make the column a `bigint`, which is read as a string. */
async function readFrozen(): Promise<number> {
  const { rows } = await db.query('SELECT frozen FROM accounts WHERE id = 1')
  return Number(rows[0]?.frozen)
}

/** In every stage, an earlier payment has frozen 5 cents. `prepare` makes further calls before the stage begins. */
function openAccount(prepare?: () => Promise<unknown>) {
  return {
    processes: 'many' as const,
    fastCalls: true,
    async setup() {
      await db.query('INSERT INTO accounts (id, frozen) VALUES (1, 0)')
      await sendTry('earlier', 5)
      await prepare?.()
    },
  }
}

const Completes = (replies: Replies) => !Object.values(replies).some((reply) => reply instanceof Error)

const xIsCanceled = {
  Completes,
  NothingLeftFrozen: async () => (await readFrozen()) === 5,
  RefusesLateTry: async () => (await tryX().catch(String)) === 'refused' && (await readFrozen()) === 5,
}

const xIsHeld = {
  Completes,
  AcceptsTry: (replies: Replies) =>
    Object.entries(replies).every(([name, reply]) => !name.startsWith('try') || reply === 'held'),
  FrozenOnce: async () => (await readFrozen()) === 35,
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

checkApp('a Try is repeated', {
  ...openAccount(),
  requests: { try1: tryX },
  afterwards: { requests: { try2: tryX } },
  atEnd: xIsHeld,
})

const cancelAfterTry = { ...openAccount(tryX), requests: { cancel1: cancelX }, atEnd: xIsCanceled }

checkApp('a Cancel follows its Try', cancelAfterTry)

checkApp('a Cancel is repeated', { ...cancelAfterTry, afterwards: { requests: { cancel2: cancelX } } })

checkApp('a Cancel arrives before its Try', {
  ...openAccount(),
  requests: { cancel1: cancelX },
  afterwards: { requests: { try1: tryX } },
  atEnd: { ...xIsCanceled, RefusesLateTry: ({ try1 }) => try1 === 'refused' },
})

checkApp('every call is followed by another', {
  ...openAccount(),
  requests: { coordinator: () => callInTurn(tryX, tryX, cancelX, cancelX, tryX, cancelX) },
  atEnd: xIsCanceled,
})

const otherServer = ownService({ cancel: cancelX })

checkApp('one server gets both Tries, and another the Cancel between them', {
  ...openAccount(),
  requests: { try2: async () => (await callInTurn(tryX, () => otherServer.cancel(), tryX)).at(-1) },
  atEnd: { ...xIsCanceled, RefusesLateTry: ({ try2 }) => try2 === 'refused' },
})

const tryAndCancel = { ...openAccount(), requests: { try1: tryX, cancel1: cancelX }, atEnd: xIsCanceled }

checkApp('a Cancel overlaps its Try', tryAndCancel)

checkApp('a Cancel overlaps a repeated Try', { ...tryAndCancel, ...openAccount(tryX) })

checkApp('two Cancels overlap', {
  ...openAccount(tryX),
  requests: { cancel1: cancelX, cancel2: cancelX },
  atEnd: xIsCanceled,
})

checkApp('two Tries overlap', { ...openAccount(), requests: { try1: tryX, try2: tryX }, atEnd: xIsHeld })

checkApp('a Try overlaps the Cancel of another payment', {
  ...openAccount(() => sendTry('y', 7)),
  requests: { try1: tryX, cancelY: () => sendCancel('y') },
  atEnd: xIsHeld,
})

const withFaults = { faults: { crashes: 1, timeouts: 1 }, clientRetries: 1 }

checkApp('a Try crashes or times out', {
  ...openAccount(),
  ...withFaults,
  requests: { try1: tryX },
  atEnd: xIsHeld,
})

checkApp('a Cancel crashes or times out', { ...cancelAfterTry, ...withFaults })

const oneTimeout = { faults: { timeouts: 1 } }

checkApp('a repeated Try times out', {
  ...openAccount(tryX),
  ...oneTimeout,
  requests: { try1: tryX },
  atEnd: xIsHeld,
})

checkApp('a Cancel times out before its Try', { ...cancelAfterTry, ...openAccount(), ...oneTimeout })

checkApp('a Try times out after its Cancel', {
  ...openAccount(cancelX),
  ...oneTimeout,
  requests: { try1: tryX },
  atEnd: { ...xIsCanceled, RefusesLateTry: ({ try1 }) => try1 === 'refused' },
})

checkApp('a server crashes while a Cancel overlaps its Try', {
  ...tryAndCancel,
  faults: { crashes: 1 },
  clientRetries: 1,
})

const withFaultsInTry = { ...withFaults, requests: { try1: tryX } }

checkApp('a repeated Try crashes or times out', { ...openAccount(tryX), ...withFaultsInTry, atEnd: xIsHeld })

checkApp('a Cancel crashes or times out before its Try', {
  ...cancelAfterTry,
  ...openAccount(),
  ...withFaults,
})

checkApp('a Cancel follows a Try that crashed or timed out', {
  ...openAccount(),
  ...withFaultsInTry,
  afterwards: { requests: { cancel1: cancelX } },
  atEnd: xIsCanceled,
})

checkApp('a statement times out while a Cancel overlaps its Try', { ...tryAndCancel, ...oneTimeout })

/** Each pair of calls in which the first can stall, with the calls before it and the total that must stay frozen. */
const PAIRS = [
  { earlier: [], first: tryX, second: cancelX, frozen: 5 },
  { earlier: [], first: cancelX, second: tryX, frozen: 5 },
  { earlier: [tryX], first: cancelX, second: cancelX, frozen: 5 },
  { earlier: [], first: tryX, second: tryX, frozen: 35 },
  { earlier: [], first: tryX, second: () => sendTry('y', 30), frozen: 65 },
  { earlier: [tryX], first: cancelX, second: () => sendTry('y', 30), frozen: 35 },
]

const plan = fakeApi({
  pair: -1,
  choosePair(): number {
    if (this.pair < 0) this.pair = oneOf(0, 1, 2, 3, 4, 5)
    return this.pair
  },
})

const findPair = async () => PAIRS[await plan.choosePair()]!

/** A call may use up its attempts here, because the task doesn't let a pause last that long. */
async function isSettledAfterStall(replies: Replies, isCanceled: boolean): Promise<boolean> {
  const { first, second, frozen } = await findPair()
  if (!Completes(replies) || [first, second].includes(cancelX) !== isCanceled) return true
  return (await readFrozen()) === frozen
}

checkApp('one of two calls stalls for up to a day', {
  ...openAccount(async () => callInTurn(...(await findPair()).earlier)),
  requests: {
    first: async () => (await findPair()).first(),
    second: async () => (await findPair()).second(),
  },
  faults: { pauses: 1 },
  atEnd: {
    NothingLeftFrozen: (replies) => isSettledAfterStall(replies, true),
    FrozenOnce: (replies) => isSettledAfterStall(replies, false),
  },
})

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

/** Two other payments follow the wait, and may set off a cleanup. Neither keeps any money frozen. */
async function passYears(): Promise<void> {
  await waitTenYears()
  await sendTry('z', 30)
  await sendCancel('z')
  await sendCancel('zz')
}

checkApp('a Try arrives ten years and 120 payments after its Cancel', {
  ...openAccount(async () => {
    await sendTry('y', 7)
    await sendCancel('y')
    await cancelX()
    for (let count = 1; count <= 118; count++) await sendCancel(`x${count}`)
  }),
  requests: { others: passYears },
  afterwards: { requests: { try1: tryX, tryY: () => sendTry('y', 7) } },
  atEnd: {
    Completes,
    RefusesLateTry: ({ try1, tryY }) => try1 === 'refused' && tryY === 'refused',
    NothingLeftFrozen: xIsCanceled.NothingLeftFrozen,
  },
})

const afterYears = { ...openAccount(tryX), requests: { others: passYears } }

checkApp('a Try is repeated after ten years', {
  ...afterYears,
  afterwards: { requests: { try1: tryX } },
  atEnd: xIsHeld,
})

checkApp('a Cancel follows its Try after ten years', {
  ...afterYears,
  afterwards: { requests: { cancel1: cancelX } },
  atEnd: xIsCanceled,
})

const tryY = () => sendTry('y', 7)

checkApp('a refused Try arrives again after other payments', {
  ...openAccount(() => callInTurn(cancelX, tryX, cancelX, tryY, () => sendCancel('y'), tryY)),
  requests: { others: passYears },
  afterwards: { requests: { try1: tryX, tryY } },
  atEnd: {
    Completes,
    RefusesLateTry: ({ try1, tryY }) => try1 === 'refused' && tryY === 'refused',
    NothingLeftFrozen: xIsCanceled.NothingLeftFrozen,
  },
})

checkApp('calls are repeated after 120 payments', {
  ...openAccount(async () => {
    await tryX()
    await sendTry('y', 7)
    await sendTry('z', 9)
    await sendCancel('z')
    for (let count = 1; count <= 118; count++) await sendTry(`x${count}`, 1)
  }),
  requests: { try1: tryX, cancelY: () => sendCancel('y'), cancelZ: () => sendCancel('z') },
  atEnd: { ...xIsHeld, FrozenOnce: async () => (await readFrozen()) === 35 + 118 },
})

/** Returns keys that collide with `key` or each other once trimmed, normalized, shortened or read as URLs. */
function listVariants(key: string): string[] {
  // Exceeds 4,096 characters, and yet two such keys fit in one simulated value.
  const padding = '-'.repeat(4200)
  const endings = [' ', '#1', '?1', '/', '\u00e9', 'e\u0301', `${padding}1`, `${padding}2`]
  return [key.toUpperCase(), ...endings.map((ending) => key + ending)]
}

const CANCELED_XIDS = ['p', 'q%', '1']
const HELD_XIDS = ['p:1', "p's", 'qq', '01', ...listVariants('p')]

checkApp('payments have similar xids', {
  ...openAccount(),
  requests: {
    async coordinator() {
      const replies = [await sendTry('1', 1), await sendTry('large', 100_000_000)]
      for (const xid of CANCELED_XIDS) await sendCancel(xid)
      for (const xid of HELD_XIDS) replies.push(await sendTry(xid, 5))
      for (const xid of [...CANCELED_XIDS, 'large']) await sendCancel(xid)
      return replies
    },
  },
  atEnd: {
    Completes,
    AcceptsTry: ({ coordinator }) => (coordinator as unknown[]).every((reply) => reply === 'held'),
    FrozenOnce: async () => (await readFrozen()) === 5 + 5 * HELD_XIDS.length,
  },
})

checkApp('the Tries of two payments overlap', {
  ...openAccount(),
  requests: { try1: tryX, tryY: () => sendTry('y', 30) },
  atEnd: { ...xIsHeld, FrozenOnce: async () => (await readFrozen()) === 65 },
})

checkApp('the Cancels of two payments overlap', {
  ...openAccount(() => callInTurn(tryX, () => sendTry('y', 30))),
  requests: { cancel1: cancelX, cancelY: () => sendCancel('y') },
  atEnd: xIsCanceled,
})
