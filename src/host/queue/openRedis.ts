/** Connects to a queue's Redis server. This is the only module that loads BullMQ and ioredis. */
import { createRequire } from 'node:module'
import process from 'node:process'
import type { Redis } from 'ioredis'
import { QueueProblem } from './queueProblem.ts'

interface RedisConnection {
  readonly bullmq: typeof import('bullmq')
  readonly redis: Redis
}

/** A callback that receives one-sentence status messages while a queue is in use. */
export type Notify = (sentence: string) => void

const CONNECT_TIMEOUT_MS = 10_000
const MAX_RETRY_DELAY_MS = 2000

/**
 * Connects to Redis, and throws `QueueProblem` if it is unreachable. After the first connection, an outage is
 * reported once through `notify` and reconnection is retried indefinitely.
 */
export async function openRedis(url: string, notify: Notify): Promise<RedisConnection> {
  const host = placeOf(url)
  const { bullmq, Redis } = await load()
  let wasReady = false
  let isDisconnected = false
  let reason = ''
  const redis = new Redis(url, {
    lazyConnect: true,
    connectTimeout: CONNECT_TIMEOUT_MS,
    // BullMQ requires this setting. It makes commands wait until Redis is reachable again.
    maxRetriesPerRequest: null,
    retryStrategy: (times) => (wasReady ? Math.min(times * 200, MAX_RETRY_DELAY_MS) : null),
    // A password in the URL takes precedence, but unlike this variable it is visible in the process list.
    ...(process.env['REDISCLI_AUTH'] && { password: process.env['REDISCLI_AUTH'] }),
  })
  redis.on('error', (error: NodeJS.ErrnoException) => {
    reason = error.code ?? error.message
    if (!wasReady || isDisconnected) return
    isDisconnected = true
    notify(`Redis at ${host} does not answer (${reason}). Waiting for it.`)
  })
  redis.on('ready', () => {
    if (isDisconnected) notify(`Redis at ${host} answers again.`)
    wasReady = true
    isDisconnected = false
  })
  try {
    await redis.connect()
    await redis.ping()
  } catch (error) {
    redis.disconnect()
    throw unreachable(host, reason || (error as Error).message)
  }
  return { bullmq, redis }
}

/**
 * Returns an error handler that reports commands rejected by Redis, such as writes when its memory or disk is
 * full. Consecutive duplicates are suppressed. Connection errors are ignored, because `openRedis` reports
 * them.
 */
export function rejectionReporter(notify: Notify): (error: unknown) => void {
  let last = ''
  return (error) => {
    const { name, message } = error as Error
    // Strip the suffix that identifies BullMQ's script.
    const reason = message.replace(/\.? script: .*$/s, '')
    if (name !== 'ReplyError' || reason === last) return
    last = reason
    notify(`Redis refuses the work, which waits until it is mended: ${reason}`)
  }
}

/** Returns `HOST:PORT` without credentials. Throws `QueueProblem` if `url` is not a Redis URL. */
export function placeOf(url: string): string {
  const parsed = URL.parse(url)
  if (parsed === null || !/^rediss?:$/.test(parsed.protocol) || parsed.hostname === '')
    throw new QueueProblem(
      'the queue needs the address of a Redis server',
      'such as redis://127.0.0.1:6379, or rediss://HOST:PORT with TLS',
    )
  return `${parsed.hostname}:${parsed.port || 6379}`
}

async function load() {
  try {
    const [bullmq, { Redis }] = await Promise.all([import('bullmq'), import('ioredis')])
    requireVersion(createRequire(import.meta.url)('bullmq/package.json').version)
    return { bullmq, Redis }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw error
    throw new QueueProblem(
      'a queue needs BullMQ, which is not installed with splitbrain',
      'install it beside splitbrain: npm install bullmq@6 ioredis@6',
    )
  }
}

/** Our manifest accepts any version, so that a project with its own BullMQ can install the library. */
function requireVersion(version: string): void {
  const [major, minor = 0] = version.split('.').map(Number)
  if (major !== 6 || minor < 9)
    throw new QueueProblem(
      `a queue needs BullMQ 6.9 or a later 6.x, but found ${version}`,
      'install it beside splitbrain: npm install bullmq@6 ioredis@6',
    )
}

function unreachable(host: string, reason: string): QueueProblem {
  if (/NOAUTH|WRONGPASS|invalid password/i.test(reason))
    return new QueueProblem(
      `Redis at ${host} wants another password`,
      'write redis://:PASSWORD@HOST:PORT, or set the variable REDISCLI_AUTH',
    )
  if (/CERT/.test(reason))
    return new QueueProblem(
      `the certificate of Redis at ${host} is not trusted here: ${reason}`,
      'name the file of its issuer in the variable NODE_EXTRA_CA_CERTS',
    )
  return new QueueProblem(
    `Redis at ${host} does not answer: ${reason}`,
    'start it there, or give the address of another one',
  )
}
