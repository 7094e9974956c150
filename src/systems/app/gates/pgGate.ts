/** Gates the package `pg`, and its pool. */
import type { EventEmitter } from 'node:events'
import process from 'node:process'
import type { QueryResult } from '../../../core/app/postgres/workingCopy.ts'
import { Holdings } from '../../../core/app/process/clients/holdings.ts'
import { describeFailure, describeQueryResult } from '../../../core/app/replay/describeCall.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { trySignal } from '../../../host/processes/processes.ts'
import { type Activity, submit } from '../runtime/activity.ts'
import { type Settled, settle } from '../runtime/call.ts'
import { getCaller, runAsChecker } from '../runtime/caller.ts'
import type { Method } from '../runtime/patches.ts'
import { isCalledByOwnCode } from '../runtime/stack.ts'
import { holdHandshake, noteInstantConnect, orderHandshake } from './handshake.ts'
import { gatePool, SessionTable } from './sessionTable.ts'
import { findServer } from './socketGuard.ts'
import { type Field, makeSqlCall, nameColumns, type SqlSession } from './sqlCall.ts'
import type { SqlServer } from './sqlServer.ts'

/** The members of a `pg.Client` that the gate needs. */
interface Client extends EventEmitter {
  readonly host: string
  readonly port: number
  readonly processID: number
  readonly connection: EventEmitter & { readonly stream: object }
  readonly _ending: boolean
  readonly connectionParameters: { readonly [option: string]: unknown }
  query(...args: unknown[]): Promise<unknown>
  end(): Promise<void>
}

/** The members of a `pg.Pool` that the gate needs. */
interface Pool {
  readonly totalCount: number
  readonly idleCount: number
  readonly waitingCount: number
  readonly options: { readonly max: number }
}

interface QueryConfig {
  readonly query_timeout?: number
  readonly text?: string
  readonly name?: string
  readonly values?: unknown[]
  readonly submit?: unknown
  readonly callback?: Method | undefined
}

const DEADLOCK = { code: '40P01', message: 'deadlock detected' }
const QUERY_CANCELED = '57014'
/** SQLSTATE class 42 means that a statement is wrong, except for duplicate objects, which a race can cause. */
const MISTAKE = /^42(?!P0[467]|7[12][03]|701)/
const WAIT_LIMITS = ['lock_timeout', 'query_timeout']

/** The session state that the application's own statements have left on each client. */
const holdings = new WeakMap<Client, Holdings>()

class PgSession implements SqlSession {
  user: string | null = null
  isTainted = false
  /** Whether it may hold an advisory lock, which outlasts a transaction. */
  hasLocks = false
  private isInTransaction = false
  /** Set by `cancel`, so that `run` reports the cancellation as the deadlock error that PostgreSQL would send. */
  private isVictim = false
  private onReady: (() => void)[] = []

  constructor(
    readonly client: Client,
    readonly server: SqlServer,
    { patches }: Activity,
  ) {
    const listener = ({ status }: { status: string }): void => {
      this.isInTransaction = status !== 'I'
      for (const resume of this.onReady.splice(0)) resume()
    }
    const { connection } = client
    connection.on('readyForQuery', listener)
    // A check opens thousands of connections, which this must not keep in memory.
    const [source, handler] = [new WeakRef(connection), new WeakRef(listener)]
    patches.onRestore(forgetListener.bind(null, source, handler))
  }

  get id(): number {
    return this.client.processID
  }

  get isAutocommit(): boolean {
    return !this.isInTransaction
  }

  get mayHoldLocks(): boolean {
    return this.isInTransaction || this.hasLocks
  }

  get isClosed(): boolean {
    return this.client._ending
  }

  run(...args: unknown[]): Promise<Settled> {
    return runAsChecker(() => {
      const { promise, resolve } = Promise.withResolvers<Settled>()
      const callback = (
        error: (Error & { severity?: string; code?: string }) | null,
        value: unknown,
      ): void => {
        if (!error) return resolve({ value })
        if (this.isVictim && error.code === QUERY_CANCELED) Object.assign(error, DEADLOCK)
        this.isVictim = false
        // The server's error comes before the message that tells the transaction's status.
        if (error.severity === 'ERROR') this.onReady.push(() => resolve({ error }))
        else resolve({ error })
      }
      this.client.query(args[0], args[1], callback)
      return promise
    })
  }

  async release(): Promise<boolean> {
    const { isInTransaction, hasLocks } = this
    this.isInTransaction = this.hasLocks = false
    holdings.delete(this.client)
    if (this.isClosed) return false
    if (isInTransaction || hasLocks) await this.run('ROLLBACK; SELECT pg_advisory_unlock_all()')
    return isInTransaction
  }

  close(): void {
    if (!this.isClosed) runAsChecker(() => void this.client.on('error', () => {}).end())
  }

  cancel(isDeadlockVictim: boolean): Promise<void> {
    this.isVictim = isDeadlockVictim
    return this.server.cancel(this.id)
  }

  suspend(): () => void {
    trySignal(this.id, 'SIGSTOP')
    return () => void trySignal(this.id, 'SIGCONT')
  }
}

function forgetListener(source: WeakRef<EventEmitter>, handler: WeakRef<Method>): void {
  const listener = handler.deref()
  if (listener !== undefined) source.deref()?.off('readyForQuery', listener)
}

/**
 * Patches `pg.Client` so that `query` submits a call instead of sending it, and so that a move waits for `connect` and
 * `end`. The driver's own `query` runs later, when `PgSession.run` calls it again as the checker.
 */
export function gatePgClient(activity: Activity, prototype: object): void {
  const { patches, jobs } = activity
  const sessions = new SessionTable<Client, PgSession>(
    activity,
    ({ host, port }) => ({ host, port }),
    (client, server) => new PgSession(client, server as SqlServer, activity),
  )
  patches.replace<Method<Client>>(
    prototype,
    'connect',
    (connect) =>
      function gatedConnect(callback) {
        if (getCaller()?.process?.state === 'dead') return answer(new Promise(() => {}), callback)
        activity.gatedSockets.add(this.connection.stream)
        sessions.adopt(this)
        const handshake = jobs.track(connect.call(this))
        const connected = orderHandshake(activity)?.then(() => handshake) ?? handshake
        // A library's pool may connect in one run and not in the next, so that can't be a step.
        const isOwn = isCalledByOwnCode(activity.sources, gatedConnect)
        if (!isOwn && !getCaller()?.borrowing) noteInstantConnect(activity)
        return answer(isOwn ? holdHandshake(connected, sessions.find(this)?.server) : connected, callback)
      },
  )
  patches.replace<Method<Client>>(
    prototype,
    'end',
    (end) =>
      function (callback) {
        // The server must have freed the connection's locks before the next step.
        const session = getCaller()?.role === 'actor' ? sessions.find(this) : undefined
        const ended = session?.mayHoldLocks ? session.release().then(() => end.call(this)) : end.call(this)
        return answer(jobs.track(ended), callback)
      },
  )
  patches.replace<Method<Client>>(
    prototype,
    'query',
    (query) =>
      function (...args) {
        const route = sessions.route(this)
        if (!(route instanceof Error)) activity.gatedSockets.add(this.connection.stream)
        if (route === 'direct' || !args[0]) return query.apply(this, args)
        const config: QueryConfig = typeof args[0] === 'string' ? { text: args[0] } : args[0]
        if (config.submit !== undefined)
          throw route instanceof Error
            ? route
            : activity.stop('unsupported', sentence`cursors, streams and COPY can't be scheduled`)
        const callback = args.find((arg) => typeof arg === 'function') ?? config.callback
        if (route instanceof Error) return answer(Promise.reject(route), callback)
        const values = typeof args[1] === 'function' ? undefined : args[1]
        const { statement_timeout: limit, options } = this.connectionParameters
        if (limit || /statement_timeout/i.test(`${options} ${config.text}`))
          activity.assume(sentence`no statement outlasts statement_timeout`)
        return answer(submitQuery(route, config, values), callback)
      },
  )
}

/** Patches `pg.Pool` so that a checkout is a step, unless it waits for another's client, and inspects each release. */
export function gatePgPool(activity: Activity, prototype: object): void {
  // The checkout of `pool.query` needs no step, because its statement is one.
  let isQuerying = false
  activity.patches.replace<Method<Pool>>(
    prototype,
    'query',
    (query) =>
      function (...args) {
        isQuerying = true
        try {
          return query.apply(this, args)
        } finally {
          isQuerying = false
        }
      },
  )
  activity.patches.replace<Method<Pool>>(prototype, 'connect', (original) => {
    const connect = gatePool(original as Method)
    return function (callback) {
      const isFull = this.totalCount - this.idleCount + this.waitingCount >= this.options.max
      if (typeof callback === 'function' && !isQuerying) noteInstantConnect(activity)
      const borrowed: Promise<Client> = connect.call(this, callback)
      if (isFull || typeof callback === 'function' || !getCaller()?.process?.isShared) return borrowed
      return borrowed.then((client) => holdHandshake(Promise.resolve(client), findServer(activity, client)))
    }
  })
  if (!Object.hasOwn(prototype, '_release')) return
  activity.patches.replace<Method<Pool>>(
    prototype,
    '_release',
    (release) =>
      function (client: Client, listener, error) {
        const isKept = !error && !client._ending && getCaller()?.role === 'actor'
        const leftover = isKept ? holdings.get(client)?.describeLeftover() : null
        if (leftover) activity.warn('leftover', leftover)
        return release.call(this, client, listener, error)
      },
  )
}

function submitQuery(
  session: PgSession,
  config: QueryConfig,
  values: unknown[] | undefined,
): Promise<unknown> {
  const text = config.text ?? `EXECUTE ${config.name}`
  session.isTainted ||= /^\s*(?:SET (?!LOCAL|TRANS|CONSTR)|PREPARE|LISTEN|CREATE TEMP)|set_config/i.test(text)
  const run = (): Promise<Settled> => {
    session.hasLocks ||= /advisory_lock/i.test(text) || session.server.writers?.test(text) === true
    // `pg` writes the callback into the configuration, which the application may use again.
    return session.run(Object.create(config), values)
  }
  const { writers } = session.server
  const statement = { text, values: values ?? config.values ?? [], writers, run, describe, isMistake }
  const { client } = session
  const limits = client.connectionParameters
  const noteRows = holdings
    .set(client, holdings.get(client) ?? new Holdings())
    .get(client)!
    .noteStatement(text)
  const reply = submit({
    ...makeSqlCall(session, statement),
    timeoutMessage: config.query_timeout || limits['query_timeout'] ? 'Query read timeout' : undefined,
    waitLimit: WAIT_LIMITS.find((name) => limits[name]),
  })
  return reply.then(
    (result) => {
      noteRows(([result].flat() as QueryResult[]).flatMap(({ rows }) => rows))
      return result
    },
    (error: unknown) => {
      noteRows(null)
      throw error
    },
  )
}

function isMistake(error: unknown): boolean {
  return MISTAKE.test(String((error as { code?: string }).code))
}

function describe(settled: Settled, isCommit: boolean): CallResult {
  if ('error' in settled) return describeFailure(settled.error)
  const results = [settled.value].flat() as (QueryResult & { readonly fields: Field[] })[]
  const result = results.findLast(({ rowCount }) => rowCount !== null) ?? results[0]!
  return describeQueryResult(
    { ...result, rows: nameColumns(result.rows, result.fields) as QueryResult['rows'] },
    isCommit,
  )
}

/** Returns the promise, or passes its outcome to the callback if there is one, as the methods of `pg` do. */
function answer(promise: Promise<unknown>, callback: Method | undefined): Promise<unknown> | undefined {
  if (typeof callback !== 'function') return promise
  void settle(promise).then((settled) =>
    process.nextTick(() => ('error' in settled ? callback(settled.error) : callback(null, settled.value))),
  )
  return undefined
}
