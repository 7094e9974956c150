// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that each member and option of the real `pg` and `ioredis` is modeled, is harmless, or is reported by name. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { REDIS_OPTIONS } from '../../../src/core/app/process/clients/ioredisSurface.ts'
import { PG_OPTIONS } from '../../../src/core/app/process/clients/pgSurface.ts'
import { openText, runChecks } from './checkText.ts'

const require = createRequire(import.meta.url)
const [pg, Redis] = [require('pg'), require('ioredis')]
const redis = new Redis({ lazyConnect: true })

/** The drivers' bookkeeping, which their types and manuals don't offer to applications. */
const INTERNAL =
  `scriptsSet addedBuiltinSet maintenanceManager isMaintHandoffCandidate staleWatch reconnectTimeout
  connectionEpoch retryAttempts manuallyClosing maintConfiguredEndpoint isStaleWatchTransaction scrubStaleWatch
  trackWatchState getBlockingTimeoutInMs getConfiguredBlockingTimeout setSocketTimeout armSocketTimeout
  extendPendingCommandTimeouts rearmSocketTimeout flushOfflineQueue canHandoffConnection getConfiguredEndpoint
  resolveMaintConfiguredEndpoint createCandidateConnection detachReadyTransport commitHandoff waitForCommandQueueToDrain
  silentEmit recoverFromFatalError handleReconnection resetCommandQueue resetOfflineQueue parseOptions setStatus
  createScanStream flushQueue replyPending resolve reject fillResult`.split(/\s+/)

/** The fields that PostgreSQL sends only for some errors. Those that we simulate have the first five where it does. */
const OPTIONAL_FIELDS =
  `schema table column constraint detail hint position internalPosition internalQuery where
  dataType`.split(/\s+/)

function listMembers(object: object): string[] {
  if (object === Object.prototype || object === Function.prototype || object === Error.prototype) return []
  const own = Object.getOwnPropertyNames(object).filter((name) => !name.startsWith('_'))
  return [...own, ...listMembers(Object.getPrototypeOf(object))]
}

const describedError = readSource('pg-protocol/dist/parser.js').matchAll(/message\.(\w+) = fields/g)

test.each([
  ['db', new pg.Pool()],
  ['new pg.Client()', new pg.Client()],
  ["await db.query('SELECT 1')", new pg.Result()],
  [
    "await db.query('SELECT 1 / 0').catch((error) => error)",
    Object.fromEntries(Array.from(describedError, ([, name]) => [name, ''])),
  ],
  ['redis', redis],
  ['redis.pipeline()', redis.pipeline()],
  ["require('ioredis')", Redis],
])('each member of %s is classified', async (expression, real) => {
  const names = listMembers(real).filter((name) => ![...INTERNAL, ...OPTIONAL_FIELDS].includes(name))
  const [{ verdict }] = runChecks(
    await openText(`
      import pg from 'pg'
      const db = createPostgres(), redis = createRedis()
      async function ann() {
        const object = ${expression}
        return ${JSON.stringify(names)}.filter((name) => !(name in object) && object[name] === undefined).join()
      }
      checkApp('members', { requests: { ann }, atEnd: { Any: () => true } })`),
  )
  expect(names.length).toBeGreaterThan(4)
  expect(verdict.results[0].text).toBe("ann: ''")
})

function readSource(path: string): string {
  return readFileSync(new URL(`../../../node_modules/${path}`, import.meta.url), 'utf8')
}

function listMatches(paths: string[], pattern: RegExp): string[] {
  return paths.flatMap((path) => Array.from(readSource(path).matchAll(pattern), ([, name]) => name!))
}

test.each([
  [
    'pg',
    PG_OPTIONS,
    [
      ...listMatches(['pg-pool/index.js'], /this\.options\.(\w+)/g),
      ...listMatches(['pg/lib/client.js'], /\bc\.(\w+)/g),
      ...listMatches(['pg/lib/connection-parameters.js'], /(?:val\('|\bconfig\.)(\w+)/g),
    ],
  ],
  [
    'ioredis',
    REDIS_OPTIONS,
    [
      ...Object.keys(redis.options),
      ...listMatches(['ioredis/built/redis/RedisOptions.d.ts'], /^ {4}(\w+)\??:/gm),
    ],
  ],
])('each option of %s is classified', (_, { accepted, unsimulated }, names) => {
  expect(names.length).toBeGreaterThan(30)
  expect(names.filter((name) => !accepted.includes(name) && !unsimulated.includes(name))).toEqual([])
})
