/** A private Redis or Valkey: how it is started and reset, and how its keys age. */
import type { Redis } from 'ioredis'
import { type PrivateServer, startPrivateServer } from '../../lab/privateServer.ts'
import { addBundledDriver } from '../gates/installGates.ts'
import type { Deadline, Server } from '../runtime/call.ts'
import { readRealClock } from '../runtime/realTime.ts'

/** Returns each key with the time at which it expires, its TTL, and with an argument its dump. */
const LIST_KEYS = `
  local time = redis.call('time')
  local keys, found = redis.call('keys', '*'), {}
  table.sort(keys)
  for _, key in ipairs(keys) do
    local ttl = redis.call('pttl', key)
    local at = time[1] * 1000 + math.floor(time[2] / 1000) + ttl
    if ARGV[1] or ttl > 0 then found[#found + 1] = { key, at, ttl, ARGV[1] and redis.call('dump', key) or '' } end
  end
  return found`

type Entry = readonly [key: Buffer, expiresAt: number, ttl: number, dump: Buffer]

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
  /** The virtual time that each key has left, which real time doesn't use up. */
  private deadlines = new Map<string, { readonly expiresAt: number; readonly inMs: number }>()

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
    const restored = this.saved.map(([key, , ttl, dump]) => ['restore', key, Math.max(ttl, 0), dump])
    await this.client.pipeline([['flushall'], ...restored]).exec()
    this.deadlines.clear()
    if (this.saved.some(([, , ttl]) => ttl > 0)) await this.readDeadlines()
  }

  async fingerprint(): Promise<string> {
    const entries = await this.listKeys(true)
    return entries.map(([key, , ttl, dump]) => `${key} ${ttl > 0} ${dump.toString('base64')}`).join()
  }

  /** Picks up new and changed TTLs. Call this right after a write, before much real time has passed. */
  async readDeadlines(): Promise<void> {
    const read = (await this.listKeys(false)).map(([name, expiresAt, ttl]) => {
      const key = name.toString('latin1')
      const known = this.deadlines.get(key)
      const isSame = known !== undefined && Math.abs(known.expiresAt - expiresAt) < TOLERANCE_MS
      const inMs = isSame ? known.inMs : Math.ceil(ttl / GRAIN_MS) * GRAIN_MS
      return [key, { expiresAt, inMs }] as const
    })
    this.deadlines = new Map(read)
  }

  listDeadlines(): Deadline[] {
    return Array.from(this.deadlines, ([key, { inMs }]) => ({ key, inMs }))
  }

  async age(ms: number): Promise<string[]> {
    if (this.deadlines.size === 0) return []
    const now = readRealClock()
    const left = this.listDeadlines().map(({ key, inMs }) => ({
      key,
      inMs: inMs - ms,
      expiresAt: now + inMs - ms,
    }))
    // A time that has come deletes its key.
    await this.client
      .pipeline(left.map(({ key, expiresAt }) => ['pexpireat', Buffer.from(key, 'latin1'), expiresAt]))
      .exec()
    this.deadlines = new Map(
      left.flatMap(({ key, ...deadline }) => (deadline.inMs > 0 ? [[key, deadline]] : [])),
    )
    return left.flatMap(({ key, inMs }) => (inMs > 0 ? [] : Buffer.from(key, 'latin1').toString()))
  }

  private async listKeys(withDumps: boolean): Promise<Entry[]> {
    return (await this.client.callBuffer('eval', LIST_KEYS, 0, ...(withDumps ? [1] : []))) as Entry[]
  }
}
