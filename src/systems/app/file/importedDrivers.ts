/** The drivers that a file of checks imports. As in the simulation, any address leads to the file's own server. */
import { randomUUID } from 'node:crypto'
import { parseUrl } from '../../../core/app/process/clients/surface.ts'
import { isRecord } from '../../../core/base/collections.ts'
import type { PrivateServer } from '../../lab/privateServer.ts'
import { loadMysql } from '../servers/mysqlServer.ts'
import { loadPg } from '../servers/postgresServer.ts'
import type { RealDeclaration } from '../servers/realServers.ts'
import { loadIoredis } from '../servers/redisServer.ts'

/** Returns the address of the file's only server of a kind. */
export type FindAddress = (kind: RealDeclaration['kind']) => PrivateServer['address']

export interface Drivers {
  readonly pg: Awaited<ReturnType<typeof loadPg>>
  readonly mysql: Awaited<ReturnType<typeof loadMysql>>
  readonly Redis: Awaited<ReturnType<typeof loadIoredis>>
}

const NO_ADDRESS = { connectionString: undefined, uri: undefined, socketPath: undefined, path: undefined }

/** The options of a connection string that change what a statement does. */
const PG_SETTINGS = /^(?:options|\w+_timeout)$/

function readPgUrl(config: unknown): object {
  const url: unknown = isRecord(config) ? config['connectionString'] : config
  const query = new URLSearchParams(typeof url === 'string' ? url.split('?')[1] : '')
  return Object.fromEntries([...query].filter(([name]) => PG_SETTINGS.test(name)))
}

/** Every client gets database 0, so the gate needs the one that the URL has named, to warn if two of them differ. */
function readRedisUrl(url: unknown): object {
  if (typeof url !== 'string') return {}
  const { path, query } = parseUrl(url)
  return { namedDb: path ?? query['db'], ...(query['keyPrefix'] && { keyPrefix: query['keyPrefix'] }) }
}

export async function loadDrivers(): Promise<Drivers> {
  const [pg, mysql, Redis] = await Promise.all([loadPg(), loadMysql(), loadIoredis()])
  return { pg, mysql, Redis }
}

/** Returns replacement modules by package name, whose clients connect to the address from `findAddress`. */
export function redirectDrivers(
  { pg, mysql, Redis }: Drivers,
  findAddress: FindAddress,
): Map<string, unknown> {
  const redirect = (kind: RealDeclaration['kind'], args: readonly unknown[], login: object): object => ({
    ...args.find(isRecord),
    ...NO_ADDRESS,
    ...findAddress(kind),
    ...login,
  })
  const toPostgres = (args: unknown[]): object =>
    redirect('postgres', args, { ...readPgUrl(args[0]), user: 'lab', database: 'postgres', ssl: false })
  const toMysql = (args: unknown[]): object =>
    redirect('mysql', args, { user: 'lab', database: 'lab', ssl: undefined })

  class Pool extends pg.Pool {
    constructor(...args: unknown[]) {
      super(toPostgres(args))
    }
  }
  class Client extends pg.Client {
    constructor(...args: unknown[]) {
      super(toPostgres(args))
    }
  }
  class RedirectedRedis extends Redis {
    static Redis = RedirectedRedis

    constructor(...args: unknown[]) {
      super(
        redirect('redis', args, {
          ...readRedisUrl(args[0]),
          username: undefined,
          tls: undefined,
          lazyConnect: true,
        }),
      )
    }
  }
  const createPool = (...args: unknown[]) => mysql.createPool(toMysql(args))
  const createConnection = (...args: unknown[]) => mysql.createConnection(toMysql(args))
  const promised = {
    createPool: (...args: unknown[]) => createPool(...args).promise(),
    createConnection: async (...args: unknown[]) => createConnection(...args).promise(),
  }
  return new Map<string, unknown>([
    ['pg', { ...pg, Pool, Client }],
    ['ioredis', RedirectedRedis],
    ['mysql2', { ...mysql, createPool, createConnection }],
    ['mysql2/promise', promised],
    // The simulation supplies this too, so a file of checks may use it without installing it.
    ['uuid', { v4: randomUUID }],
  ])
}
