/** A private Redis or Valkey: how it is started and reset, and how its keys age. */
import type { ChainableCommander, Redis } from 'ioredis'
import { type PrivateServer, startPrivateServer } from '../../lab/privateServer.ts'
import { addBundledDriver } from '../gates/installGates.ts'
import type { Deadline, Server } from '../runtime/call.ts'
import { readRealClock } from '../runtime/realTime.ts'

/**
 * Returns each key with the time at which it expires, its TTL, and with an argument its dump. A hash whose fields have
 * TTLs (Redis 7.4 and later) has no dump, since that would contain real times. An entry for each field precedes it.
 */
const LIST_KEYS = `
  local time = redis.call('time')
  local keys, found = redis.call('keys', '*'), {}
  local function add(key, ttl, content, field)
    local at = time[1] * 1000 + math.floor(time[2] / 1000) + ttl
    if ARGV[1] or ttl > 0 then found[#found + 1] = { key, at, ttl, ARGV[1] and content or '', field } end
  end
  table.sort(keys)
  for _, key in ipairs(keys) do
    local fields, ttls, expires = redis.pcall('hkeys', key), {}, false
    table.sort(fields)
    for i, field in ipairs(fields) do
      ttls[i] = redis.pcall('hpttl', key, 'FIELDS', 1, field)[1]
      if not ttls[i] then break end
      expires = expires or ttls[i] > 0
    end
    for i, field in ipairs(expires and fields or {}) do add(key, ttls[i], redis.call('hget', key, field), field) end
    add(key, redis.call('pttl', key), ARGV[1] and not expires and redis.call('dump', key))
  end
  return found`

type Entry = readonly [key: Buffer, expiresAt: number, ttl: number, content: Buffer, field?: Buffer]

/** The virtual time that a key or a field has left, which real time doesn't use up. */
interface Expiry {
  readonly entry: Entry
  readonly expiresAt: number
  readonly inMs: number
}

/** A little real time has passed before we read a new TTL, so it is rounded up to a multiple of this. */
const GRAIN_MS = 50
/** Two readings of a key's expiry that differ by less than this mean that its TTL hasn't been set again. */
const TOLERANCE_MS = 5

/** Imports our own copy of `ioredis`, and registers it with the gates. */
export async function loadIoredis(): Promise<typeof Redis> {
  const { Redis } = (await import('ioredis')).default
  addBundledDriver({ redisClient: Redis })
  return Redis
}

export class RedisServer implements Server {
  readonly version: string
  readonly url: string
  private saved: readonly Entry[] = []
  private expiries: readonly Expiry[] = []

  private constructor(
    readonly name: string,
    readonly address: PrivateServer['address'],
    version: string,
    readonly client: Redis,
  ) {
    this.version = version
    this.url = `redis://:${address.password}@${address.host}:${address.port}`
  }

  static async start(name: string): Promise<RedisServer> {
    const [Client, { address, version }] = await Promise.all([loadIoredis(), startPrivateServer('redis')])
    const client = new Client({ ...address, lazyConnect: true, retryStrategy: () => null })
    await client.on('error', () => {}).connect()
    client.stream.unref()
    return new RedisServer(name, address, version, client)
  }

  async save(): Promise<void> {
    this.saved = await this.listKeys(true)
  }

  async reset(): Promise<void> {
    const pipeline = this.client.pipeline().flushall()
    for (const entry of this.saved) {
      const [key, , ttl, content, field] = entry
      if (field !== undefined) pipeline.hset(key, field, content)
      else if (content.length > 0) pipeline.restore(key, 0, content)
      if (ttl > 0) setExpiry(pipeline, entry, readRealClock() + ttl)
    }
    await pipeline.exec()
    this.expiries = []
    if (this.saved.some(([, , ttl]) => ttl > 0)) await this.readDeadlines()
  }

  async fingerprint(): Promise<string> {
    const entries = await this.listKeys(true)
    return entries.map((entry) => `${identify(entry)} ${entry[2] > 0} ${entry[3].toString('base64')}`).join()
  }

  /** Picks up new and changed TTLs. Call this right after a write, before much real time has passed. */
  async readDeadlines(): Promise<void> {
    const earlier = new Map(this.expiries.map((expiry) => [identify(expiry.entry), expiry]))
    this.expiries = (await this.listKeys(false)).map((entry) => {
      const [, expiresAt, ttl] = entry
      const known = earlier.get(identify(entry))
      const isSame = known !== undefined && Math.abs(known.expiresAt - expiresAt) < TOLERANCE_MS
      const inMs = isSame ? known.inMs : Math.ceil(ttl / GRAIN_MS) * GRAIN_MS
      return { entry, expiresAt, inMs }
    })
  }

  listDeadlines(): Deadline[] {
    return this.expiries.map(({ entry: [key], inMs }) => ({ key: key.toString('latin1'), inMs }))
  }

  async age(ms: number): Promise<string[]> {
    if (this.expiries.length === 0) return []
    const now = readRealClock()
    const left = this.expiries.map(({ entry, inMs }) => ({
      entry,
      inMs: inMs - ms,
      expiresAt: now + inMs - ms,
    }))
    const pipeline = this.client.pipeline()
    for (const { entry, expiresAt } of left) setExpiry(pipeline, entry, expiresAt)
    await pipeline.exec()
    this.expiries = left.filter(({ inMs }) => inMs > 0)
    return left.flatMap(({ entry: [key, , , , field], inMs }) =>
      inMs > 0 ? [] : field ? `${key} ${field}` : `${key}`,
    )
  }

  private async listKeys(withDumps: boolean): Promise<Entry[]> {
    return (await this.client.callBuffer('eval', LIST_KEYS, 0, ...(withDumps ? [1] : []))) as Entry[]
  }
}

function identify([key, , , , field]: Entry): string {
  return JSON.stringify([key.toString('latin1'), field?.toString('latin1')])
}

/** A time that has come deletes the key or the field. */
function setExpiry(pipeline: ChainableCommander, [key, , , , field]: Entry, at: number): void {
  if (field === undefined) pipeline.pexpireat(key, at)
  else pipeline.call('hpexpireat', key, at, 'FIELDS', 1, field)
}
