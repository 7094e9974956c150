/** Compares the simulated Redis with a real one. `collectRuns` lists the environment variables. */
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { isRedisRead, listRedisKeys } from '../../src/core/app/redis/commandTraits.ts'
import { DATA_COMMANDS } from '../../src/core/app/redis/runCommand.ts'
import { startPrivateServer } from '../../src/systems/lab/privateServer.ts'
import { collectRuns } from '../core/app/recordedRuns.ts'
import { generateMoves, type Move } from '../core/app/redis/generateMoves.ts'
import { formatReply, judgeRedis, RECORDING, type RedisCall } from '../core/app/redis/judgeRedis.ts'

const SHORT_TTL_MS = 5
const USES_CLOCK = /expire|ttl|setex|\b[ep]x\b/i

test('the simulation allows every run of real Redis', { timeout: 1_800_000 }, async () => {
  const { address, version } = await startPrivateServer('redis')
  const observer = new Redis(address)
  const clients = [0, 1, 2].map(() => new Redis(address))
  onTestFinished(async () => {
    for (const client of [observer, ...clients]) client.disconnect()
  })
  const runs = await collectRuns({ file: RECORDING, version, count: 100 }, async (seed) => {
    for (;;) {
      const calls = await recordRun(observer, clients, generateMoves(seed))
      if (!calls.some(spansTick)) return calls
    }
  })
  const { mismatches, ...tally } = judgeRedis(runs)
  console.info(version, tally, `${mismatches.length} mismatches`)
  expect(mismatches).toEqual([])
  expect(tally.ambiguous / tally.calls).toBeLessThanOrEqual(0.03)
})

test('each command has the access and the keys that real Redis reports', async () => {
  const client = new Redis((await startPrivateServer('redis')).address)
  onTestFinished(() => client.disconnect())
  for (const [name, [, keys, min, max]] of Object.entries(DATA_COMMANDS)) {
    // Redis calls a command read-only only if it reads a key.
    if (keys === 'none') continue
    const [[, , flags]] = await client.call('COMMAND', 'INFO', name)
    expect.soft(isRedisRead(name), name).toBe(flags.includes('readonly'))
    // The arguments are distinct, and the second is a valid number of keys for a script.
    const args = Array.from({ length: Math.min(max, min + 4) }, (_, i) => String(i + 1))
    expect.soft(listRedisKeys(name, args), name).toEqual(await client.call('COMMAND', 'GETKEYS', name, args))
  }
})

/** Before Redis 7.2, the clock ticks inside a script or a transaction. The simulation's doesn't, so such a run is repeated. */
function spansTick({ from, to, commands }: RedisCall): boolean {
  const text = commands.flat().join(' ')
  return from < to && /^(?:multi|eval)/.test(text) && USES_CLOCK.test(text)
}

async function recordRun(
  observer: Redis,
  clients: readonly Redis[],
  moves: readonly Move[],
): Promise<RedisCall[]> {
  await Promise.all([observer.flushdb(), ...clients.map((client) => client.unwatch())])
  const start = await readClock(observer)
  const calls: RedisCall[] = []
  const inMulti = new Set<number>()
  for (const { connection, commands, awaitsExpiry } of moves) {
    const name = commands.at(-1)![0]
    if (name === 'multi') inMulti.add(connection)
    const client = clients[connection]!
    // After MULTI, the connection would queue a TIME command.
    const [from, reply, to] = inMulti.has(connection)
      ? [await readClock(observer), await send(client, commands), await readClock(observer)]
      : await sendWithClock(client, commands)
    if (name === 'exec' || name === 'discard') inMulti.delete(connection)
    calls.push({ connection, commands, from: from - start, to: to - start, reply })
    if (awaitsExpiry) await awaitExpiry(observer)
  }
  return calls
}

/** Sends everything in one packet, so that the two times are usually the same millisecond. */
function sendWithClock(client: Redis, commands: Move['commands']): Promise<[number, string, number]> {
  client.stream.cork()
  const replies = Promise.all([readClock(client), send(client, commands), readClock(client)])
  client.stream.uncork()
  return replies
}

function send(client: Redis, commands: Move['commands']): Promise<string> {
  const [name = '', ...args] = commands[0]!
  const inner = commands.slice(1, -1).map((command) => [...command])
  if (inner.length > 0) return client.multi(inner).exec().then(formatReply, formatReply)
  return (name === 'exec' ? client.exec() : client.call(name, ...args)).then(formatReply, formatReply)
}

async function readClock(client: Redis): Promise<number> {
  const [seconds, microseconds] = await client.time()
  return Number(seconds) * 1000 + Math.floor(Number(microseconds) / 1000)
}

/** `KEYS` hides an expired key without deleting it, so the next command still has to notice the expiry. */
async function awaitExpiry(observer: Redis): Promise<void> {
  for (const key of await observer.keys('*')) {
    const ttl = await observer.pttl(key)
    let isExpiring = ttl >= 0 && ttl <= SHORT_TTL_MS
    while (isExpiring) isExpiring = (await observer.keys('*')).includes(key)
  }
}
