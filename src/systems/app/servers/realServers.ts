/** Starts the real servers of a check, and gives them their initial data. */
import {
  buildSetupCommands,
  type RedisOptions,
  requireRedisArguments,
} from '../../../core/app/process/clients/ioredis.ts'
import { reject, requireKnown } from '../../../core/app/refusal.ts'
import { requireOptions, requireValid } from '../../../core/app/requireOptions.ts'
import { adaptDump, findLine, quoteSql } from '../../../core/app/sql/schema/script.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Loan } from '../runtime/connections.ts'
import { lendMysqlPool, lendPgPool, lendRedis } from './clients.ts'
import { loadMysql, MysqlServer } from './mysqlServer.ts'
import { loadPg, PostgresServer } from './postgresServer.ts'
import { loadIoredis, RedisServer } from './redisServer.ts'

export interface SqlOptions {
  readonly max?: number
  readonly isolation?: string
}

export type RealDeclaration =
  | { readonly kind: 'postgres' | 'mysql'; readonly schema: string; readonly options: SqlOptions }
  | { readonly kind: 'redis'; readonly keys: object; readonly options: RedisOptions }

export interface StartedServer {
  readonly server: PostgresServer | MysqlServer | RedisServer
  /** Creates a pool or a client with the declared options. */
  lend(): Loan<object>
}

interface SqlClient {
  query(sql: string): Promise<unknown>
}

const ADDRESS = /^\s*(?:[\w+]+:\/\/|(?:host|hostaddr|dbname)=)/
const ADDRESS_OPTIONS = ['connectionString', 'uri', 'url', 'host', 'port', 'socketPath', 'path']
const ISOLATION_LEVELS = ['read committed', 'repeatable read', 'serializable']

/** Throws a `Refusal` if the arguments are invalid. */
export function requireDeclaration(declaration: RealDeclaration): void {
  const first: unknown = declaration.kind === 'redis' ? declaration.keys : declaration.schema
  const hasAddress = (value: unknown): boolean =>
    value instanceof URL ||
    (typeof value === 'string' && ADDRESS.test(value)) ||
    (value !== first && ADDRESS_OPTIONS.some((name) => name in Object(value)))
  const isConfiguration =
    declaration.kind !== 'redis' && ADDRESS_OPTIONS.some((name) => name in Object(first))
  if (hasAddress(first) || hasAddress(declaration.options) || isConfiguration)
    reject(
      sentence`a check never uses an existing database, because it erases the data; it starts a server of its own`,
    )
  if (declaration.kind === 'redis') return requireRedisArguments(declaration.keys, declaration.options)
  const { schema, options } = declaration
  requireValid(typeof schema === 'string', 'schema', "'CREATE TABLE seats (id int)'")
  requireOptions(options, ['max', 'isolation'])
  const { max = 10, isolation } = options
  requireValid(Number.isInteger(max) && max > 0, 'max', '10')
  if (isolation !== undefined) requireKnown(isolation, ISOLATION_LEVELS)
}

/** Rejects with the driver's error if the schema has a mistake. */
export async function startServer(name: string, declaration: RealDeclaration): Promise<StartedServer> {
  if (declaration.kind === 'redis') {
    const [Redis, server] = await Promise.all([loadIoredis(), RedisServer.start(name)])
    for (const [command, ...args] of buildSetupCommands(declaration.keys))
      await server.client.call(command, args as string[])
    return { server, lend: () => lendRedis(Redis, server.address, declaration.options) }
  }
  const { kind, schema, options } = declaration
  const { max = 10, isolation } = options
  if (kind === 'postgres') {
    const [pg, server] = await Promise.all([loadPg(), PostgresServer.start(name, isolation)])
    await runSchema(lendPgPool(pg, server.address, {}), adaptDump(schema), loadIntoPostgres)
    return { server, lend: () => lendPgPool(pg, server.address, { max }) }
  }
  const [mysql, server] = await Promise.all([loadMysql(), MysqlServer.start(name, isolation)])
  await runSchema(lendMysqlPool(mysql, server.address, { multipleStatements: true }), schema)
  return { server, lend: () => lendMysqlPool(mysql, server.address, { connectionLimit: max }) }
}

async function runSchema(
  loan: Loan<object>,
  schema: string,
  load = (client: SqlClient, sql: string): Promise<unknown> => client.query(sql),
): Promise<void> {
  try {
    if (schema.trim() !== '') await load(loan.client as SqlClient, schema)
  } finally {
    loan.end()
  }
}

/** A dump names its owners, but doesn't create them. A failed attempt leaves nothing, because it is one transaction. */
async function loadIntoPostgres(client: SqlClient, schema: string): Promise<unknown> {
  try {
    return await client.query(schema)
  } catch (thrown) {
    const error = thrown as Error & { position?: string }
    const role = /^role "([^"]+)" does not exist$/.exec(error.message)?.[1]
    if (role !== undefined) {
      await client.query(`CREATE ROLE "${role}"`)
      return loadIntoPostgres(client, schema)
    }
    if (error.position) error.message += `, in: ${quoteSql(findLine(schema, Number(error.position) - 1))}`
    throw error
  }
}
