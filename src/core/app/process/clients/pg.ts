/** Simulates the package `pg`. */
import { nameReplacement } from '../../../base/app/names.ts'
import { data, sentence } from '../../../base/localizableText.ts'
import type { QueryResult } from '../../postgres/workingCopy.ts'
import { refuse } from '../../refusal.ts'
import { requireOptions, requireValid } from '../../requireOptions.ts'
import { declareServer, findOnlyServer, getDeclarations, refuseMore } from '../declarations.ts'
import { getLoop, type Job } from '../eventLoop.ts'
import { SyncPromise } from '../syncPromise.ts'
import { clearTimer, startTimer } from '../timers.ts'
import { readSettlement } from '../values.ts'
import { DISCONNECTED, makeStrict, sendCall } from './sendCall.ts'

interface Query {
  readonly text: string
  readonly values?: readonly unknown[] | undefined
  readonly rowMode?: string | undefined
}

interface PoolOptions {
  readonly max?: number
  readonly connectionTimeoutMillis?: number
}

/** Only the first two have an effect. The others are ignored, since the check decides whether calls may time out. */
const OPTIONS =
  `max connectionTimeoutMillis connectionString host port user password database ssl application_name min
  keepAlive idleTimeoutMillis allowExitOnIdle query_timeout statement_timeout`.split(/\s+/)
const MAX_CONNECTIONS = 20
/** Matches the statements that make sense only if later ones use the same connection. */
const NEEDS_SESSION = /^\s*(?:BEGIN|START|COMMIT|ROLLBACK)\b|\bpg_(?:try_)?advisory_(?:un)?lock\b/i

/** The server of each pool that `createPostgres` has returned. */
const servers = new WeakMap<object, number>()

/** Declares a server, and returns a pool for it. `schema` is the SQL that creates and fills its tables. */
export function createPostgres(
  schema = '',
  options: { max?: number; isolation?: string } = {},
  ...more: unknown[]
): object {
  refuseMore(more)
  getLoop().guard(() => requireOptions(options, ['max', 'isolation']))
  const { isolation, ...poolOptions } = options
  const pool = new Pool(poolOptions)
  return declareServer('postgres', { schema, isolation }, (server) => {
    servers.set(pool, server)
    return pool
  })
}

/** One checkout of a connection, which the application never sees. Once it is `lost`, every query on it fails. */
class Connection {
  status: 'open' | 'lost' | 'released' = 'open'

  constructor(
    private readonly owner: object,
    readonly name: string,
  ) {}

  private get server(): number {
    return servers.get(this.owner) ?? findOnlyServer('postgres', 'createPostgres')
  }

  send({ text, values, rowMode }: Query): SyncPromise {
    const loop = getLoop()
    if (this.status === 'released') loop.refuse(sentence`this client has been released; is an await missing?`)
    if (this.status === 'lost') return SyncPromise.reject(readSettlement(DISCONNECTED))
    const isRead = /^\s*SELECT\b/i.test(text) && !/\b(?:FOR\b|nextval|pg_)/i.test(text)
    const onReply = (isLost: boolean): void => {
      if (isLost && this.status === 'open') this.status = 'lost'
    }
    const shape: ((row: object) => object) | null =
      rowMode === 'array' ? Object.values : loop.role === 'invariant' ? makeStrict : null
    return sendCall(this.server, ['query', text, values], { connection: this.name, isRead, onReply }).then(
      (result: QueryResult) => {
        const shaped = shape === null ? result : { ...result, rows: result.rows.map((row) => shape(row)) }
        return loop.role === 'invariant' && rowMode === undefined ? makeStrict(shaped) : shaped
      },
    )
  }

  /** Returns the name for the connection's next user: a new one, if a call may still arrive under the old name. */
  release({ destroy }: { destroy: boolean }): string {
    if (this.status === 'released') getLoop().refuse(sentence`this client has already been released`)
    const isReusable = this.status === 'open' && (!destroy || getLoop().close(this.server, this.name))
    this.status = 'released'
    return isReusable ? this.name : nameReplacement(this.name)
  }
}

export class Pool {
  /** The names of the free connections, as a stack. */
  readonly #idle: string[]
  readonly #waiters = new Set<(name: string) => void>()
  readonly #timeoutMs: number

  constructor(options: PoolOptions = {}) {
    const loop = getLoop()
    loop.guard(() => requireOptions(options, OPTIONS))
    const { max = 10, connectionTimeoutMillis = 0 } = options
    loop.guard(() => requireValid(Number.isInteger(max) && max > 0, 'max', '10'))
    if (max < 10) getDeclarations().limitedPoolAt = loop.site
    const name = loop.nameConnection()
    this.#idle = Array.from({ length: Math.min(max, MAX_CONNECTIONS) }, (_, i) => `${name}.${i}`).reverse()
    this.#timeoutMs = Number(connectionTimeoutMillis)
    loop.heap.revealClient(this, () => [this.#idle.join(), ...this.#waiters])
  }

  connect(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    return this.#acquire((connection) => {
      const client = {
        query: (...args: unknown[]) => connection.send(readQuery(args)),
        release: (error?: unknown) => this.#release(connection, { destroy: Boolean(error) }),
        on: () => client,
      }
      getLoop().heap.revealClient(client, () => [this, connection.name, connection.status])
      return client
    })
  }

  query(...args: unknown[]): SyncPromise {
    const loop = getLoop()
    const query = readQuery(args)
    const [word] = NEEDS_SESSION.exec(query.text) ?? []
    // A request that has a pool to itself would always get the same connection, and so pass.
    if (word !== undefined && !loop.isShared)
      loop.refuse(
        sentence`${data(word.trim())} is sent to a pool, where each query may get another connection; use a client from connect()`,
      )
    return this.#acquire((connection) =>
      connection.send(query).then(
        (result) => {
          this.#release(connection, { destroy: false })
          return result
        },
        (error) => {
          this.#release(connection, { destroy: loop.isShared })
          throw error
        },
      ),
    )
  }

  on(): this {
    return this
  }

  end(): SyncPromise {
    return SyncPromise.resolve()
  }

  /** Calls `use` with a connection, once one is free. An invariant always gets a new one, so it never waits. */
  #acquire(use: (connection: Connection) => unknown): SyncPromise {
    const loop = getLoop()
    const free = loop.role === 'invariant' ? loop.nameConnection() : this.#idle.pop()
    if (free !== undefined) return SyncPromise.resolve(use(new Connection(this, free)))
    loop.annotate('poolWait')
    const granted = new SyncPromise((resolve, reject) => {
      const giveUp: Job['run'] = () => {
        this.#waiters.delete(grant)
        reject(new Error('timeout exceeded when trying to connect'))
      }
      const timer = this.#timeoutMs > 0 && startTimer('timeout', giveUp, this.#timeoutMs)
      const grant = (name: string): void => {
        clearTimer(timer)
        resolve(name)
      }
      this.#waiters.add(grant)
    })
    return granted.then((name: string) => use(new Connection(this, name)))
  }

  #release(connection: Connection, options: { destroy: boolean }): void {
    const name = connection.release(options)
    const [grant] = this.#waiters
    if (grant === undefined || getLoop().role === 'invariant') return void this.#idle.push(name)
    this.#waiters.delete(grant)
    grant(name)
  }
}

export class Client {
  readonly #connection = new Connection(this, getLoop().nameConnection())

  constructor(options: object | string = {}) {
    const loop = getLoop()
    if (typeof options !== 'string') loop.guard(() => requireOptions(options, OPTIONS))
    loop.heap.revealClient(this, () => [this.#connection.name, this.#connection.status])
  }

  connect(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    return SyncPromise.resolve()
  }

  query(...args: unknown[]): SyncPromise {
    return this.#connection.send(readQuery(args))
  }

  end(): SyncPromise {
    getLoop().connections.delete(this.#connection.release({ destroy: true }))
    return SyncPromise.resolve()
  }

  on(): this {
    return this
  }
}

/** Also moves the current site to the line with the SQL text, so that reports don't point at a helper that sends it. */
function readQuery(args: readonly unknown[]): Query {
  const loop = getLoop()
  refuseCallback(args)
  refuseMore(args.slice(2))
  const query = (typeof args[0] === 'string' ? { text: args[0] } : (args[0] ?? {})) as Query
  const { text, rowMode } = query
  const values = args[1] ?? query.values ?? []
  loop.guard(() => {
    requireValid(typeof text === 'string', 'text', "'SELECT 1'")
    requireValid(Array.isArray(values), 'values', '[id]')
  })
  const hasText = (site: number): boolean => loop.program.sites[site]?.strings.includes(text) === true
  if (!hasText(loop.site)) loop.site = [...loop.effects.sites].findLast(hasText) ?? loop.site
  return { text, values: values as unknown[], rowMode }
}

export function refuseCallback(args: readonly unknown[]): void {
  if (args.some((arg) => typeof arg === 'function'))
    getLoop().guard(() => refuse(sentence`callbacks; use await`))
}
