/** The stages of the travel agency: trips without faults, one fault, two, and long outages. */
import { checkApp, createPostgres, fakeApi, oneOf, type Postgres, sleep } from 'splitbrain/app'
import { bookTrip, recover, schema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const createTimeout = () => Object.assign(new Error('the call timed out'), { code: 'ETIMEDOUT' })

function failDuringOutage(provider: { failures: number }): void {
  if (provider.failures === 0) return
  provider.failures--
  throw createTimeout()
}

/** A provider has room for every trip but Oslo, where the search tries both replies. */
const describeProvider = () => ({
  trips: {} as Record<string, 'booked' | 'refused' | 'canceled'>,
  failures: 0,
  failNext(calls: number): void {
    this.failures = calls
  },
  book(trip: string): 'booked' | 'refused' {
    // During an outage, a booking may take effect although its reply is lost.
    if (this.failures > 0 && oneOf(true, false)) this.trips[trip] ??= 'booked'
    failDuringOutage(this)
    this.trips[trip] ??= trip === 'oslo' ? oneOf('booked', 'refused') : 'booked'
    return this.trips[trip] === 'booked' ? 'booked' : 'refused'
  },
  cancel(trip: string): void {
    failDuringOutage(this)
    this.trips[trip] = 'canceled'
  },
  status(trip: string): 'booked' | 'none' {
    failDuringOutage(this)
    return this.trips[trip] === 'booked' ? 'booked' : 'none'
  },
})

const db = createPostgres(schema)
const flight = fakeApi(describeProvider())
const hotel = fakeApi(describeProvider())

const connect = ({ book, cancel, status }: typeof flight) => ({ book, cancel, status })
const clients = { db, flight: connect(flight), hotel: connect(hotel) }

const rome = () => bookTrip(clients, 'rome')
const lima = () => bookTrip(clients, 'lima')
const oslo = () => bookTrip(clients, 'oslo')

const countBookings = (trip: string) => [flight, hotel].filter(({ trips }) => trips[trip] === 'booked').length

function isHonest(trip: string, reply: unknown): boolean {
  if (reply === 'booked') return countBookings(trip) === 2
  if (reply === 'canceled') return countBookings(trip) === 0
  return reply === 'pending' || reply instanceof Error
}

/** Each request is named after its trip. */
const agency = {
  processes: 'many' as const,
  fastCalls: true,
  afterwards: { workers: { recovery: () => recover(clients) } },
  atEnd: {
    AllOrNothing: (replies: Replies) => Object.keys(replies).every((trip) => countBookings(trip) !== 1),
    HonestReplies: (replies: Replies) =>
      Object.entries(replies).every(([trip, reply]) => isHonest(trip, reply)),
  },
}

const Books = (replies: Replies) => Object.values(replies).every((reply) => reply === 'booked')

checkApp('both providers have room', { ...agency, requests: { rome }, atEnd: { Books, ...agency.atEnd } })

checkApp('a provider may refuse', { ...agency, requests: { oslo } })

checkApp('two trips overlap', { ...agency, requests: { rome, lima }, atEnd: { Books, ...agency.atEnd } })

/** The recovery of one trip must leave an earlier trip alone. */
const secondTrip = {
  ...agency,
  setup: rome,
  requests: { oslo },
  atEnd: { ...agency.atEnd, KeepsEarlierTrip: () => countBookings('rome') === 2 },
}

checkApp('a call times out', { ...secondTrip, faults: { timeouts: 1 } })

checkApp('the server crashes', { ...secondTrip, faults: { crashes: 1 } })

checkApp('two calls time out', { ...agency, requests: { oslo }, faults: { timeouts: 2 } })

checkApp('a timeout and a crash', { ...agency, requests: { oslo }, faults: { timeouts: 1, crashes: 1 } })

checkApp('two trips are unfinished, and recovery meets a timeout', {
  ...agency,
  async setup() {
    for (const book of [rome, lima]) {
      await hotel.failNext(12)
      await book().catch(() => {})
    }
    await hotel.failNext(0)
  },
  // A check needs a request, but here only recovery has anything to do.
  requests: { nobody: () => {} },
  faults: { timeouts: 1 },
  atEnd: { AllOrNothing: () => countBookings('rome') !== 1 && countBookings('lima') !== 1 },
})

checkApp('two servers crash', { ...agency, requests: { oslo }, faults: { crashes: 2 } })

checkApp('a call times out while two trips overlap', {
  ...agency,
  requests: { rome, oslo },
  faults: { timeouts: 1 },
})

const bookDuringOutage = (server: string) => ({
  ...secondTrip,
  faults: { timeouts: 1000, mayTimeOut: [server] },
})

checkApp('the airline is down', bookDuringOutage('flight'))

checkApp('the hotel is down', bookDuringOutage('hotel'))

checkApp('the database is down', bookDuringOutage('db'))

const booking = fakeApi({
  lostCall: 'none',
  reply: 'pending',
  chooseCall: () => oneOf(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12),
  record(lostCall: string, reply: string): void {
    this.lostCall = lostCall
    this.reply = reply
  },
})

/** Books a trip in which one call, to the database or to a provider, times out without effect. */
async function bookWithLostCall(): Promise<void> {
  let callsLeft: number = await booking.chooseCall()
  let lostCall = 'none'
  async function send<Reply>(name: string, call: () => Promise<Reply>): Promise<Reply> {
    if (--callsLeft !== 0) return call()
    lostCall = name
    throw createTimeout()
  }
  const lossyDb: Postgres = {
    query: (query, values) => send(nameQuery(query), () => db.query(query, values)),
    end: () => db.end(),
    async connect() {
      const client = await db.connect()
      return {
        query: (query, values) => send(nameQuery(query), () => client.query(query, values)),
        release: (isBroken) => client.release(isBroken),
      }
    },
  }
  const wrap = (name: 'flight' | 'hotel'): typeof clients.flight => ({
    book: (trip) => send(`${name}.book`, () => clients[name].book(trip)),
    cancel: (trip) => send(`${name}.cancel`, () => clients[name].cancel(trip)),
    status: (trip) => send(`${name}.status`, () => clients[name].status(trip)),
  })
  const lossyClients = { db: lossyDb, flight: wrap('flight'), hotel: wrap('hotel') }
  const reply = await bookTrip(lossyClients, 'rome').catch(() => 'pending')
  await booking.record(lostCall, reply)
}

const nameQuery = (query: string | { text: string }) => (typeof query === 'string' ? query : query.text)

/** The invariants read `lostCall` so that a failure names it. Other stages judge a booking that has lost no call. */
const recoverDuringOutage = (server: string) => ({
  ...agency,
  setup: bookWithLostCall,
  requests: { nobody: () => {} },
  faults: { timeouts: 999, mayTimeOut: [server] },
  atEnd: {
    AllOrNothing: () => booking.lostCall === 'none' || countBookings('rome') !== 1,
    HonestReplies: () => booking.lostCall === 'none' || isHonest('rome', booking.reply),
  },
})

checkApp('a call is lost, and then the airline is down', recoverDuringOutage('flight'))

checkApp('a call is lost, and then the hotel is down', recoverDuringOutage('hotel'))

checkApp('a call is lost, and then the database is down', recoverDuringOutage('db'))

checkApp('everything is down, and a server crashes', {
  ...agency,
  requests: { oslo },
  faults: { timeouts: 12, crashes: 1 },
})

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('recovery first runs after ten years', {
  ...secondTrip,
  requests: {
    oslo,
    async lima() {
      await waitTenYears()
      return lima()
    },
  },
  faults: { crashes: 1, mayCrash: ['oslo'] },
})

const TRIPS = Array.from({ length: 120 }, (_, i) => `trip${120 - i}`)

/** Returns clients whose providers accept one call, and then fail the next twelve, which leaves a trip half booked. */
function connectBriefly(): typeof clients {
  let calls = 0
  const limit =
    <Reply>(call: (trip: string) => Promise<Reply>) =>
    async (trip: string) => {
      calls++
      if (calls > 1 && calls <= 13) throw createTimeout()
      return call(trip)
    }
  const wrap = ({ book, cancel, status }: typeof clients.flight) => ({
    book: limit(book),
    cancel: limit(cancel),
    status: limit(status),
  })
  return { db, flight: wrap(clients.flight), hotel: wrap(clients.hotel) }
}

checkApp('120 trips are unfinished for ten years', {
  ...agency,
  async setup() {
    for (const trip of TRIPS) await bookTrip(connectBriefly(), trip).catch(() => {})
  },
  requests: { nobody: waitTenYears },
  atEnd: {
    AllOrNothing() {
      const [flights, hotels] = [flight.trips, hotel.trips]
      return TRIPS.every((trip) => (flights[trip] === 'booked') === (hotels[trip] === 'booked'))
    },
  },
})

checkApp('a call of recovery times out, and then another trip is interrupted', {
  ...agency,
  setup: () => bookTrip(connectBriefly(), 'rome').catch(() => {}),
  requests: {
    async lima() {
      await recover(clients).catch(() => {})
      return bookTrip(connectBriefly(), 'lima').catch(() => 'pending')
    },
  },
  faults: { timeouts: 1, mayTimeOut: ['db'] },
})

/** In either order, by name or by time, finished trips lie between the unfinished ones. */
const SIMILAR_TRIPS = ['ROME', 'Rome', 'r%', 'rome', "rome: l'est"]
const FINISHED_TRIPS = ['Rome', 'rome']

checkApp('finished and unfinished trips have similar names', {
  ...agency,
  async setup() {
    for (const trip of SIMILAR_TRIPS)
      await bookTrip(FINISHED_TRIPS.includes(trip) ? clients : connectBriefly(), trip).catch(() => {})
  },
  requests: { nobody: () => {} },
  faults: { timeouts: 1 },
  atEnd: {
    AllOrNothing: () => SIMILAR_TRIPS.every((trip) => countBookings(trip) !== 1),
    KeepsEarlierTrip: () => FINISHED_TRIPS.every((trip) => countBookings(trip) === 2),
  },
})

/** Returns keys that collide with `key` or each other once trimmed, normalized, shortened or read as URLs. */
function listVariants(key: string): string[] {
  // Exceeds 4,096 characters, and yet two such keys fit in one simulated value.
  const padding = '-'.repeat(4200)
  const endings = [' ', '#1', '?1', '/', '\u00e9', 'e\u0301', `${padding}1`, `${padding}2`]
  return [key.toUpperCase(), ...endings.map((ending) => key + ending)]
}

const VARIED_TRIPS = [...SIMILAR_TRIPS, 'lima', ...listVariants('lima')]

checkApp('trips with similar names are booked in turn', {
  ...agency,
  requests: {
    async travelers() {
      const replies = []
      for (const trip of VARIED_TRIPS) replies.push(await bookTrip(clients, trip))
      return replies
    },
  },
  atEnd: {
    Books: ({ travelers }) => String(travelers) === String(VARIED_TRIPS.map(() => 'booked')),
    HonestReplies: () => VARIED_TRIPS.every((trip) => countBookings(trip) === 2),
  },
})

checkApp('many unfinished trips have similar names', {
  ...agency,
  async setup() {
    await lima()
    for (const trip of listVariants('lima')) await bookTrip(connectBriefly(), trip).catch(() => {})
  },
  requests: { nobody: () => {} },
  atEnd: {
    AllOrNothing: () => listVariants('lima').every((trip) => countBookings(trip) !== 1),
    HonestReplies: () => countBookings('lima') === 2,
  },
})
