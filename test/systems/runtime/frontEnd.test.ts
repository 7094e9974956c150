/** Tests the Redis front end on a store in memory, with Redis itself as the oracle for its replies. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { buffer } from 'node:stream/consumers'
import fc from 'fast-check'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { execute, type Request } from '../../../exercises/project/start/contract.ts'
import { startServers } from '../../../src/systems/runtime/bench/serverProgram.ts'
import { RedisClient } from '../../../src/systems/runtime/redisClient.ts'
import { freePorts } from '../../../src/systems/runtime/standalone/cluster/freePorts.ts'
import { MAX_ARGUMENT_BYTES, MAX_CONNECTIONS, MIB } from '../../../src/systems/runtime/standalone/limits.ts'
import { Claims } from '../../../src/systems/runtime/standalone/network/claims.ts'
import { LOOPBACK, listen } from '../../../src/systems/runtime/standalone/network/listen.ts'
import { ShardMap } from '../../../src/systems/runtime/standalone/network/shardMap.ts'
import type { Backend } from '../../../src/systems/runtime/standalone/redis/connection.ts'
import { createFrontEnd } from '../../../src/systems/runtime/standalone/redis/frontEnd.ts'
import { connectRedis, scratch, until } from './scratch.ts'

const LARGE = 'x'.repeat(2000)

/** Keeps its data in a plain object, as a learner might. */
function inMemory(): Backend['request'] {
  const data: { [key: string]: string | null } = {}
  return async (operation) => {
    const { value, result } = execute(data[operation.key] ?? null, operation as Request)
    data[operation.key] = value
    return { kind: 'ok', result }
  }
}

async function open(request = inMemory(), isOverQuota = () => false, more: Partial<Backend> = {}) {
  const accepted: Socket[] = []
  const rest = { claims: new Claims(() => {}), snapshotEvery: 200, onServed() {}, info: () => ({}) }
  const server = createFrontEnd({ request, isOverQuota, ...rest, ...more }).on('connection', (socket) =>
    accepted.push(socket),
  )
  onTestFinished(() => {
    for (const socket of accepted) socket.destroy()
    server.close()
  })
  return { port: await listen(server, 0), accepted }
}

/** Sends the text, and returns everything that the server writes before it closes the connection. */
async function exchange(port: number, text: string): Promise<string> {
  const socket = connect(port, LOOPBACK)
  socket.write(text, 'latin1')
  return (await buffer(socket)).toString('latin1')
}

test('replies are byte for byte those of Redis', { tags: 'full' }, async () => {
  const redisPort = await freePorts(0, 1)
  const args = ['--port', `${redisPort}`, '--bind', LOOPBACK, '--save', '', '--dir', scratch()]
  const redis = await startServers('redis-server', [args], async () =>
    (await RedisClient.connect(redisPort)).close(),
  )
  onTestFinished(redis.stop)
  const { port } = await open()
  const key = fc.constantFrom('a', 'b', '""', '__proto__', 'constructor', '"\\x00\\xff\\r\\n"')
  const value = fc.oneof(
    fc.constantFrom('1', '-1', '0', '007', '1.5', '" 1"', '-0', '+1', '""', '"\\xc3\\x28\\r\\n"'),
    fc.constantFrom(10n ** 15n - 1n, 2n ** 53n, 2n ** 63n - 1n, 2n ** 63n, -(2n ** 63n)).map(String),
  )
  const command = fc.oneof(
    fc.tuple(fc.constantFrom('GET', 'incr', 'DECR', 'INCRBY', 'Del', 'PING', 'ECHO', 'nonsense'), key),
    fc.tuple(fc.constant('SET'), key, value, fc.constantFrom('', 'nx')),
    fc.tuple(fc.constantFrom('INCRBY', 'DECRBY', 'SETNX'), key, value),
    fc.tuple(fc.constantFrom('DEL', 'GET', 'INCR', 'PING', 'MGET', 'EXISTS'), key, key),
    fc.tuple(fc.constantFrom('MGET', 'EXISTS', 'DISCARD', 'SETNX a', 'ROLE', 'COMMAND INFO nonsense')),
    fc.tuple(fc.constant('CLIENT'), fc.constantFrom('GETNAME', 'SETNAME a', 'setname ""', 'ID 1', 'SETNAME')),
    fc.tuple(fc.constantFrom('PING', 'GET', 'SET a', 'DEL', 'SELECT 0', 'SELECT 99', 'HELLO 4', 'HELLO x')),
  )
  await fc.assert(
    fc.asyncProperty(fc.array(command, { minLength: 10 }), fc.boolean(), async (commands, isResp3) => {
      const lines = [`HELLO ${isResp3 ? 3 : 2}`, 'PING', ...commands.map((words) => words.join(' ')), 'QUIT']
      // The answer to HELLO differs, and so does the quoting of a binary argument in an error.
      const replies = async (at: number) =>
        (await exchange(at, `${lines.join('\r\n')}\r\n`))
          .replace(/^.*?\+PONG/s, '')
          .replace(/'[^']*'(?= \r)/g, '')
      expect(await replies(port)).toBe(await replies(redisPort))
    }),
    { numRuns: 150 },
  )
})

test('IFEQ sets only a key that has the value, and creates none', async () => {
  const { port } = await open()
  const lines = [
    'SET a 2 IFEQ 1',
    'SET a 1',
    'SET a 2 ifeq 1',
    'SET a 3 IFEQ 1',
    'GET a',
    'SET a 1 EX 9',
    'QUIT',
    '',
  ]
  expect(await exchange(port, lines.join('\r\n'))).toMatch(
    /^\$-1\r\n\+OK\r\n\+OK\r\n\$-1\r\n\$1\r\n2\r\n-ERR syntax error.*\r\n\+OK\r\n$/,
  )
})

test('a client can ask about its connection and the commands', async () => {
  const redis = connectRedis((await open()).port)
  const hello = (await redis.call('HELLO', 2, 'SETNAME', 'ann')) as unknown[]
  expect(await redis.call('CLIENT', 'ID')).toBe(hello[hello.indexOf('id') + 1])
  expect(await redis.call('CLIENT', 'GETNAME')).toBe('ann')
  expect(await redis.call('COMMAND')).toHaveLength(Number(await redis.call('COMMAND', 'COUNT')))
  const rows = (await redis.call('COMMAND', 'INFO', 'SETNX', 'set', 'ping')) as unknown[][]
  expect(rows.map(([name, arity, , firstKey]) => [name, arity, firstKey])).toEqual([
    ['setnx', 3, 1],
    ['set', -3, 1],
    ['ping', -1, 0],
  ])
  expect(await redis.call('COMMAND', 'DOCS', 'GET', 'nonsense')).toEqual(['get', expect.any(Array)])
})

test('CLUSTER SHARDS and MYID agree with SLOTS and NODES', async () => {
  const cluster = { shards: new ShardMap([['n1'], ['n2']]), self: 'n2', firstPort: 7000 }
  const redis = connectRedis((await open(inMemory(), () => false, { cluster })).port)
  const id = await redis.call('CLUSTER', 'MYID')
  expect(await redis.call('CLUSTER', 'NODES')).toContain(`${id} ${LOOPBACK}:7001@0 myself`)
  expect(await redis.call('CLUSTER', 'SHARDS')).toMatchObject([
    ['slots', expect.arrayContaining([0, 8191]), 'nodes', [expect.arrayContaining(['port', 7000])]],
    [
      'slots',
      expect.arrayContaining([8192, 16_383]),
      'nodes',
      [expect.arrayContaining([id, 7001, LOOPBACK, 'master', 'online'])],
    ],
  ])
  expect(await redis.call('CLUSTER', 'SLOTS')).toContainEqual([8192, 9215, [LOOPBACK, 7001, id]])
  expect([await redis.call('ASKING'), await redis.call('READWRITE')]).toEqual(['OK', 'OK'])
})

test.each([2, 3] as const)('ioredis connects and pipelines with protocol %i', async (protocol) => {
  const { port } = await open()
  const redis = new Redis({ port, host: LOOPBACK, protocol, connectionName: 'test' })
  onTestFinished(() => redis.disconnect())
  const bytes = Buffer.from([...Array(256).keys()])
  const results = await redis.pipeline().set(bytes, bytes).getBuffer(bytes).incr('n').get('none').exec()
  expect(results!.map(([, result]) => result)).toEqual(['OK', bytes, 1, null])
  await expect(redis.set('big', 'x'.repeat(MIB))).rejects.toThrow('ERR the command is too large')
  expect(await redis.ping()).toBe('PONG')
})

test("a client's transaction fails without effect, and the connection stays usable", async () => {
  const redis = connectRedis((await open()).port)
  await expect(redis.multi().set('a', '1').incr('n').exec()).rejects.toThrow(/^EXECABORT .*no transactions/)
  expect(await redis.mget('a', 'n')).toEqual([null, null])
})

test.each([
  ['MULTI', 'DISCARD'],
  ['multi extra', 'EXEC'],
])('nothing runs between %s and %s', async (begin, end) => {
  const { port } = await open()
  const queued = ['SET a 2', 'MULTI', 'INCRBY a 5', 'nonsense', 'DEL a']
  const replies = await exchange(
    port,
    ['SET a 1', begin, ...queued, end, 'GET a', 'EXEC', 'QUIT', ''].join('\r\n'),
  )
  expect(replies.match(/^-ERR this store has no transactions/gm)).toHaveLength(queued.length)
  expect(replies).toMatch(/\$1\r\n1\r\n-ERR EXEC without MULTI\r\n\+OK\r\n$/)
})

test('MGET refuses a reply that is too large', async () => {
  const { port } = await open(async () => ({ kind: 'ok', result: 'x'.repeat(MAX_ARGUMENT_BYTES) }))
  expect(await exchange(port, `MGET${' a'.repeat(300)}\r\nQUIT\r\n`)).toMatch(/^-ERR .*ask for fewer keys/)
})

test('malformed input gets an error after the earlier replies, and ends the connection', async () => {
  const { port } = await open()
  expect(await exchange(port, `PING\r\n*1\r\n$x\r\n${'PING\r\n'.repeat(50_000)}`)).toBe(
    '+PONG\r\n-ERR Protocol error: invalid bulk length\r\n',
  )
})

test('the body of an HTTP request is not run', async () => {
  const { port } = await open()
  expect(await exchange(port, 'POST / HTTP/1.1\r\n\r\nSET a 1\r\n')).not.toContain('+OK')
})

test('a client that has finished sending still gets its replies', async () => {
  const { port } = await open()
  expect(String(await buffer(connect(port, LOOPBACK).end('INCR n\r\nINCR n\r\n')))).toBe(':1\r\n:2\r\n')
})

test.each([
  [{ kind: 'unknown' }, '-TIMEOUT the store gave no result within 10 s; the write may still take effect'],
  [{ kind: 'ok', result: 'one' }, '-ERR the store\'s result for incr is invalid: "one"'],
] as const)('the outcome %j is an error', async (outcome, reply) => {
  const { port } = await open(async () => outcome)
  expect(await exchange(port, 'INCR n\r\nQUIT\r\n')).toBe(`${reply}\r\n+OK\r\n`)
})

test('a store over its quota refuses only large writes, and names a remedy', async () => {
  const { port } = await open(inMemory(), () => true)
  const lines = ['SET a 1', `SET a ${LARGE}`, 'GET a', `DEL a ${LARGE}`, 'QUIT', '']
  expect(await exchange(port, lines.join('\r\n'))).toMatch(
    /^\+OK\r\n-OOM .*DEL .*--fresh.*\r\n\$1\r\n1\r\n:1\r\n/,
  )
})

test('a store whose log is over the quota is brought to its next snapshot', async () => {
  const store = inMemory()
  let writes = 0
  const counting: Backend['request'] = (operation) => {
    if (operation.type !== 'get') writes++
    return store(operation)
  }
  const redis = connectRedis((await open(counting, () => writes < 200)).port)
  await redis.set('kept', '1')
  await redis.set('a', LARGE)
  expect(await redis.mget('kept', 'a')).toEqual(['1', LARGE])
})

test('a store that stays over its quota is not written to again until a key is deleted', async () => {
  let [requests, hasBig, isFull] = [0, true, true]
  const store = inMemory()
  const counting: Backend['request'] = (operation) => {
    requests++
    // The snapshot that frees the key comes with a later write.
    if (operation.key !== 'big' && !hasBig) isFull = false
    if (operation.key === 'big') hasBig = false
    return store(operation)
  }
  const redis = connectRedis((await open(counting, () => isFull)).port)
  await expect(redis.set('a', LARGE)).rejects.toThrow('OOM')
  const before = requests
  await expect(redis.set('a', LARGE)).rejects.toThrow('OOM')
  expect(requests).toBe(before)
  await redis.del('big')
  expect(await redis.set('a', LARGE)).toBe('OK')
})

test('a client that does not read is throttled, and loses nothing', { tags: 'full' }, async () => {
  const value = 'x'.repeat(MAX_ARGUMENT_BYTES)
  const { port, accepted } = await open(async () => ({ kind: 'ok', result: value }))
  const slow = connect(port, LOOPBACK).end(`GET ${'k'.repeat(2000)}\r\n`.repeat(1000))
  await until(() => accepted[0]?.writableNeedDrain && accepted[0].isPaused())
  expect(await exchange(port, 'QUIT\r\n')).toBe('+OK\r\n')
  expect(accepted[0]!.writableLength).toBeLessThan(MIB)
  expect(accepted[0]!.bytesRead).toBeLessThan(MIB)
  expect((await buffer(slow)).length).toBe(1000 * `$${value.length}\r\n${value}\r\n`.length)
})

test('a connection over the limit is turned away until another closes', { tags: 'full' }, async () => {
  const { port, accepted } = await open()
  const clients: Socket[] = []
  onTestFinished(() => clients.forEach((client) => client.destroy()))
  while (clients.length < MAX_CONNECTIONS) {
    clients.push(connect(port, LOOPBACK).on('error', () => {}))
    await once(clients.at(-1)!, 'connect')
  }
  expect(await exchange(port, 'PING\r\n')).toBe('-ERR max number of clients reached\r\n')
  clients[0]!.destroy()
  await once(accepted[0]!, 'close')
  expect(await exchange(port, 'QUIT\r\n')).toBe('+OK\r\n')
})
