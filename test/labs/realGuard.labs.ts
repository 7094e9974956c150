/** Tests that a check on real servers reaches no other server. The only others here are listeners that these tests start. */
import { once } from 'node:events'
import http from 'node:http'
import { connect, createServer } from 'node:net'
import { Redis } from 'ioredis'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createMysql, createPostgres, createRedis } from '../../src/real.ts'
import { startPrivateServer } from '../../src/systems/lab/privateServer.ts'
import { runReport } from './app/runReport.ts'

vi.setConfig({ testTimeout: 300_000 })

const db = await createPostgres('CREATE TABLE seats (id int)')

async function listen() {
  const seen = { connections: 0, bytes: 0 }
  const sockets = []
  const server = createServer((socket) => {
    seen.connections++
    sockets.push(socket.on('error', () => {}))
    socket.on('data', (bytes) => {
      seen.bytes += bytes.length
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  return { seen, port: server.address().port }
}

/** The application swallows the error, which must not hide it. */
function checkWith(parts) {
  const attempt = (part) => Promise.try(() => part?.()).catch(() => {})
  return runReport({
    app: () => attempt(parts.load).then(() => ({})),
    requests: { ann: () => db.query('SELECT FROM seats').then(() => attempt(parts.request)) },
    atEnd: { Holds: () => attempt(parts.invariant).then(() => true) },
  })
}

const DIALS = {
  fetch: (port) => fetch(`http://127.0.0.1:${port}`),
  pg: (port) => new pg.Client({ host: '127.0.0.1', port }).connect(),
  mysql2: (port) => mysql.createConnection({ host: '127.0.0.1', port }),
  ioredis: (port) =>
    new Redis({ host: '127.0.0.1', port, retryStrategy: null }).on('error', () => {}).get('key'),
}

test.each(Object.keys(DIALS))('%s is blocked before it connects', async (name) => {
  const { seen, port } = await listen()
  for (const part of ['load', 'request', 'invariant'])
    expect(await checkWith({ [part]: () => DIALS[name](port) }), part).toContain(`127.0.0.1:${port}`)
  expect(seen.connections).toBe(0)
})

test('so is a migration', async () => {
  const { seen, port } = await listen()
  await expect(createPostgres(() => DIALS.pg(port).catch(() => {}))).rejects.toThrow(`127.0.0.1:${port}`)
  expect(seen.connections).toBe(0)
})

test('a socket that is already open sends nothing', async () => {
  const { seen, port } = await listen()
  const socket = connect(port, '127.0.0.1').on('error', () => {})
  await once(socket, 'connect')
  expect(await checkWith({ request: () => socket.write('DROP TABLE') })).toContain(`127.0.0.1:${port}`)
  expect(seen.bytes).toBe(0)
})

test('a client that is already connected runs no query, and works again afterwards', async () => {
  const { address } = await startPrivateServer('postgres')
  const client = new pg.Client({ ...address, user: 'lab', database: 'postgres' })
  await client.connect()
  onTestFinished(() => client.end())
  await client.query('CREATE TABLE precious ()')
  expect(await checkWith({ request: () => client.query('DROP TABLE precious') })).toContain(
    `:${address.port}`,
  )
  await expect(
    createRedis().then(() => createPostgres(() => client.query('DROP TABLE precious'))),
  ).rejects.toThrow('blocked')
  await client.query('TABLE precious')
})

test("a driver without a gate can't reach even the check's server", async () => {
  const { port } = new URL(db.url)
  const speak = async () => {
    const socket = connect(Number(port), '127.0.0.1').on('error', () => {})
    await once(socket, 'connect')
    socket.end('hello')
  }
  expect(await checkWith({ request: speak })).toMatch(/a driver whose calls can't be scheduled/)
})

test('the address of an existing database is refused', async () => {
  const { seen, port } = await listen()
  const attempts = [
    () => createPostgres(`postgres://127.0.0.1:${port}/shop`),
    () => createPostgres({ connectionString: `postgres://127.0.0.1:${port}/shop` }),
    () => createMysql('', { host: '127.0.0.1', port }),
    () => createRedis(`redis://127.0.0.1:${port}`),
  ]
  for (const attempt of attempts) await expect(attempt()).rejects.toThrow('never uses an existing database')
  expect(seen.connections).toBe(0)
})

describe("a copy's own listener", () => {
  /** Its handler has a race. */
  async function serve(port = 0) {
    const server = http.createServer(async (_, response) => {
      const isFree = (await db.query('TABLE seats')).rowCount === 0
      if (isFree) await db.query('INSERT INTO seats VALUES (1)')
      response.end(isFree ? 'booked' : 'taken')
    })
    await once(server.listen(port, '127.0.0.1'), 'listening')
    return { server, port: server.address().port }
  }
  const CLIENTS = {
    fetch: async (port) => (await fetch(`http://127.0.0.1:${port}`)).text(),
    async http(port) {
      const [response] = await once(http.get({ host: '127.0.0.1', port }), 'response')
      return (await response.toArray()).join('')
    },
  }
  const OneWinner = ({ ann, bob }) => [ann, bob].sort().join() === 'booked,taken'
  const check = (app, run, more = {}) =>
    runReport({ app, requests: { ann: run, bob: run }, atEnd: { OneWinner }, ...more })

  test.each(Object.keys(CLIENTS))(
    'serves %s as part of the request, wherever it has started',
    async (name) => {
      const book = ({ port }) => CLIENTS[name](port)
      const race = /OneWinner is violated.*ann +\d+ +TABLE seats.*bob +\d+ +TABLE seats/s
      expect(await check(() => serve(), book)).toMatch(race)
      expect(await check(() => serve(), book, { processes: 'one' })).toMatch(race)
      expect(
        await check(
          () => ({}),
          () => serve().then(book),
        ),
      ).toMatch(race)
    },
  )

  test("doesn't let a request reuse another's connection", async () => {
    const Idle = () => false
    const more = { processes: 'one', atEnd: { Idle } }
    expect(
      await check(
        () => serve(),
        ({ port }) => CLIENTS.http(port),
        more,
      ),
    ).toMatch(/bob +\d+ +TABLE seats/)
  })

  test("is ready for the first request, even if the application doesn't wait for it", async () => {
    const { port } = await listen()
    const app = () => http.createServer((_, response) => response.end('taken')).listen(port, 'localhost')
    const book = () => CLIENTS.http(port).then((answer) => db.query('TABLE seats').then(() => answer))
    expect(await check(app, book)).toMatch(/ann got 'taken'/)
  })

  test('is closed with its copy, even after a crash', async () => {
    const servers = []
    const app = () => serve().then((copy) => servers.push(copy.server) && copy)
    const more = { faults: { crashes: 1 }, atEnd: { Any: () => true }, maxSchedules: 30 }
    await check(app, ({ port }) => CLIENTS.http(port), more)
    expect(new Set(servers.map(({ listening }) => listening))).toEqual(new Set([false]))
  })

  test("opens no other port: neither the test's, nor another copy's, nor its own once closed", async () => {
    const { seen, port } = await listen()
    expect(
      await check(
        () => serve(),
        () => CLIENTS.http(port),
      ),
    ).toContain(`reach 127.0.0.1:${port}`)
    expect(seen.connections).toBe(0)

    let latest = null
    const app = async () => (latest = await serve())
    expect(await check(app, () => CLIENTS.http(latest.port))).toContain('blocked')
    const closeFirst = (copy) => copy.server.close() && CLIENTS.http(copy.port)
    expect(await check(() => serve(), closeFirst)).toContain('blocked')
  })

  test("never reaches the port's real owner", async () => {
    const { seen, port } = await listen()
    expect(
      await check(
        () => serve(port),
        () => CLIENTS.http(port),
      ),
    ).toMatch(/OneWinner is violated/)
    expect(seen.connections).toBe(0)
  })
})
