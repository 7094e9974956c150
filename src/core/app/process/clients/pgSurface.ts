/** Classifies the options and members of `pg`, and reads its configuration. `surface.ts` has the rule. */
import {
  completePrototype,
  type MissingMembers,
  type OptionNames,
  parseUrl,
  requireClientOptions,
  splitWords,
  warnOfOptions,
} from './surface.ts'

export const PG_OPTIONS: OptionNames = {
  accepted: splitWords(`max poolSize connectionTimeoutMillis query_timeout statement_timeout lock_timeout
    idle_in_transaction_session_timeout onConnect options connectionString host port database
    user password ssl sslnegotiation enableChannelBinding scramMaxIterations application_name fallback_application_name
    client_encoding keepAlive keepAliveInitialDelayMillis min idleTimeoutMillis maxUses maxLifetimeSeconds allowExitOnIdle log`),
  unsimulated: splitWords('types binary pipeline replication verify stream connection Client Promise'),
}

/** The keys of a query's configuration that have an effect which we don't simulate. */
export const UNSIMULATED_QUERY_KEYS = splitWords('types binary rows portal callback')

export const POOL_MEMBERS: MissingMembers = {
  properties: ['Client', 'Promise'],
  methods: ['newClient', 'log'],
}

export const CLIENT_MEMBERS: MissingMembers = {
  properties:
    splitWords(`connectionParameters connection processID secretKey activeQuery queryQueue password ssl
    sslNegotiation replication enableChannelBinding scramMaxIterations pipeline binary`),
  methods: splitWords('cancel getStartupConf getTransactionStatus getTypeParser setTypeParser'),
}

/** The options that the simulation reads. A time is in milliseconds, and may be text if it comes from a URL. */
export interface PgConfig {
  readonly max?: number
  readonly poolSize?: number
  readonly min?: number
  readonly idleTimeoutMillis?: number | null
  readonly connectionTimeoutMillis?: number
  readonly query_timeout?: number | string
  readonly statement_timeout?: number | string
  readonly lock_timeout?: number | string
  readonly idle_in_transaction_session_timeout?: number | string
  readonly onConnect?: (client: object) => unknown
  /** Settings for the server, as in `-c statement_timeout=5s`. */
  readonly options?: string
  readonly connectionString?: string
  readonly host?: string | undefined
  readonly port?: number | string | undefined
  readonly database?: string | undefined
  readonly user?: string | undefined
}

/** Validates the options of a pool or a client. As in `pg`, the connection string overrides the others. */
export function readConfig(options: PgConfig): PgConfig {
  requireClientOptions(options, PG_OPTIONS)
  if (!options.connectionString) return { ...options }
  const { user, host, port, path, query } = parseUrl(String(options.connectionString))
  warnOfOptions(query, PG_OPTIONS.unsimulated)
  const { max: _, ...ofClient } = query
  return { ...options, user, host, port, database: path, ...ofClient }
}

/** The prototype of a query's result. */
export class Result {
  get oid(): number | null {
    return Reflect.get(this, 'command') === 'INSERT' ? 0 : null
  }
}

completePrototype('result', Result.prototype, {
  properties: ['fields', 'RowCtor', 'rowAsArray'],
  methods: splitWords('addCommandComplete addFields addRow parseRow'),
})

/** It doesn't extend the real `Error`, through which the application could read the host's stack. */
export function DatabaseError(): void {}

Object.assign(DatabaseError.prototype, { name: 'error', severity: 'ERROR' })
Object.setPrototypeOf(DatabaseError.prototype, Error.prototype)
completePrototype('error', DatabaseError.prototype, { properties: splitWords('routine file line length') })

export function escapeIdentifier(text: string): string {
  return `"${text.replaceAll('"', '""')}"`
}

export function escapeLiteral(text: string): string {
  return `${text.includes('\\') ? ' E' : ''}'${text.replace(/['\\]/g, '$&$&')}'`
}
