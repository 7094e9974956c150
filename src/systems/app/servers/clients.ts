/** The clients that `createPostgres` and its kin return. Each copy of the application gets connections of its own. */
import type { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import type { Redis } from 'ioredis'
import type { PoolOptions } from 'mysql2'
import type { PoolConfig } from 'pg'
import type { RedisOptions } from '../../../core/app/process/clients/ioredis.ts'
import { isProbed } from '../../../core/app/process/clients/sendCall.ts'
import { OWN_LOGIN, type PrivateServer } from '../../lab/privateServer.ts'
import { getCaller } from '../runtime/caller.ts'
import { Connections, type Loan } from '../runtime/connections.ts'
import { keepAlive } from '../runtime/realTime.ts'
import type { loadMysql } from './mysqlServer.ts'
import type { loadPg } from './postgresServer.ts'

type Address = PrivateServer['address']

/** These serve code outside a check, such as a test that seeds its data. */
const outside = new Connections(false)

/** Creates a pool whose idle connections never expire, and don't keep Node running. */
export function lendPgPool(
  pg: Awaited<ReturnType<typeof loadPg>>,
  address: Address,
  options: PoolConfig,
): Loan<object> {
  // PGOPTIONS applies, as it does to the application's own pools, because it may set their search path.
  const login = { ...OWN_LOGIN, options: undefined }
  const pool = new pg.Pool({ ...options, ...address, ...login, idleTimeoutMillis: 0, allowExitOnIdle: true })
  pool.on('error', () => {})
  const isIdle = (): boolean =>
    pool.idleCount === pool.totalCount && !pool.ending && pool.eventNames().length === 1
  return {
    client: pool,
    countIdle: () => (isIdle() ? pool.idleCount : null),
    end: () => void pool.end().catch(() => {}),
  }
}

/** Creates a pool with the promise API, whose connections don't keep Node running. */
export function lendMysqlPool(
  mysql: Awaited<ReturnType<typeof loadMysql>>,
  address: Address,
  options: PoolOptions,
): Loan<object> {
  const pool = mysql.createPool({ ...options, ...address, user: 'lab', database: 'lab' })
  const busy = new Set<unknown>()
  let count = 0
  pool.on('connection', (connection) => {
    count++
    ;(Reflect.get(connection, 'stream') as Socket).unref()
  })
  ;(pool as EventEmitter).on('acquire', (one) => busy.add(one)).on('release', (one) => busy.delete(one))
  return {
    client: pool.promise(),
    countIdle: () => (busy.size === 0 ? count : null),
    end: () => pool.end(() => {}),
  }
}

/** Creates a client that connects on first use, and never reconnects. */
export function lendRedis(Client: typeof Redis, address: Address, options: RedisOptions): Loan<object> {
  const client = new Client({ ...options, ...address, lazyConnect: true, retryStrategy: () => null })
  client.on('error', () => {}).on('connect', () => client.stream.unref())
  return {
    client,
    countIdle: () => (client.status === 'wait' ? 0 : client.status === 'ready' ? 1 : null),
    end: () => client.disconnect(),
  }
}

/**
 * Returns a proxy that forwards to the client of whichever copy is calling, so that one `db` can serve all copies
 * without sharing connections. `lend` creates a copy's client on first use, and `key` identifies the server.
 */
export function makeClient(key: unknown, lend: () => Loan<object>, fields: object = {}): object {
  const find = (): object => {
    const connections = getCaller()?.process?.connections
    return (connections ?? outside).borrow(key, lend)
  }
  const invoke = (name: string, args: unknown[]): unknown => {
    const client = find()
    const result = Reflect.apply(Reflect.get(client, name), client, args)
    return getCaller()?.process === undefined && result instanceof Promise ? keepAlive(result) : result
  }
  return new Proxy(fields, {
    get(target, name) {
      if (Object.hasOwn(target, name) || isProbed(name)) return Reflect.get(target, name)
      const member = Reflect.get(find(), name)
      const isMethod = typeof member === 'function' && name !== 'constructor'
      return isMethod ? (...args: unknown[]) => invoke(name, args) : member
    },
    has: (target, name) => name in target || name in find(),
    getPrototypeOf: () => Object.getPrototypeOf(find()),
  })
}
