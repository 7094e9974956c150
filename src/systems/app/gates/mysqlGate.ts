/** Gates the package `mysql2`. Queries, prepared statements and pools all reach a connection through `addCommand`. */
import { EventEmitter } from 'node:events'
import process from 'node:process'
import { describeFailure, describeRows } from '../../../core/app/replay/describeCall.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { type Activity, submit } from '../runtime/activity.ts'
import { type Settled, settle } from '../runtime/call.ts'
import { getCaller, runAsChecker } from '../runtime/caller.ts'
import type { Method } from '../runtime/patches.ts'
import { noteInstantConnect, orderHandshake } from './handshake.ts'
import { SessionTable } from './sessionTable.ts'
import { type Field, makeSqlCall, nameColumns, type SqlSession } from './sqlCall.ts'
import type { SqlServer } from './sqlServer.ts'

/** The members of a connection that the gate needs. */
interface Connection extends EventEmitter {
  readonly config: { readonly host: string; readonly port: number; readonly socketPath?: string }
  readonly stream: EventEmitter
  readonly threadId: number | null
  readonly _closing?: boolean
  query(sql: string, callback: Method): unknown
  destroy(): void
}

interface Command extends EventEmitter {
  readonly sql?: string
  /** Only a statement has this method. A `Prepare` has a `query`, and an `Execute` its `statement`. */
  readonly resultsetHeader?: unknown
  readonly query?: string
  readonly statement?: { readonly query: string }
  readonly parameters?: readonly unknown[]
  onResult?: Method
}

interface ResultHeader {
  readonly affectedRows?: number
  readonly serverStatus?: number
}

/** This and `AUTOCOMMIT` are bits of the status that the server sends with a result. */
const IN_TRANSACTION = 1
const AUTOCOMMIT = 2
const ER_LOCK_DEADLOCK = 1213
/** These SQLSTATE codes mean a syntax error, or an unknown table or column. */
const MISTAKE = /^42(?:000|S02|S22)$/

class MysqlSession implements SqlSession {
  user: string | null = null
  isTainted = false
  hasLocks = false
  /** Set after LOCK TABLES. A write then can't be wrapped in a transaction, because BEGIN would release the locks. */
  hasLockedTables = false
  private status = AUTOCOMMIT

  constructor(
    private readonly connection: Connection,
    readonly server: SqlServer,
  ) {}

  get id(): number {
    return this.connection.threadId!
  }

  get isAutocommit(): boolean {
    return this.status === AUTOCOMMIT && !this.hasLockedTables
  }

  get mayHoldLocks(): boolean {
    return !this.isAutocommit || this.hasLocks
  }

  get isClosed(): boolean {
    return this.connection._closing === true
  }

  run(sql: string): Promise<Settled> {
    return this.exchange((callback) => this.connection.query(sql, callback))
  }

  /** Calls `send` as the checker, and tracks the transaction's status. The value is a result and its fields. */
  exchange(send: (callback: Method) => void): Promise<Settled> {
    return new Promise((resolve) =>
      runAsChecker(() =>
        send((error: { errno?: number } | null, result: unknown, fields: unknown) => {
          if (error?.errno === ER_LOCK_DEADLOCK) this.status &= ~IN_TRANSACTION
          const status = [result].flat().findLast(isHeader)?.serverStatus
          if (status !== undefined) this.status = status & (IN_TRANSACTION | AUTOCOMMIT)
          resolve(error ? { error } : { value: [result, fields] })
        }),
      ),
    )
  }

  async release(): Promise<boolean> {
    if (this.isClosed) return false
    const hasTransaction = this.status !== AUTOCOMMIT
    if (hasTransaction) await this.run('ROLLBACK')
    if (this.hasLockedTables) await this.run('UNLOCK TABLES')
    if (this.hasLocks) await this.run('DO RELEASE_ALL_LOCKS()')
    this.hasLocks = this.hasLockedTables = false
    return hasTransaction
  }

  close(): void {
    if (!this.isClosed) this.connection.on('error', () => {}).destroy()
  }

  cancel(): Promise<void> {
    return this.server.cancel(this.id)
  }
}

/** Patches `addCommand` so that a statement is submitted as a call. Other commands go straight to the driver. */
export function gateMysqlConnection(activity: Activity, prototype: object): void {
  const sessions = new SessionTable<Connection, MysqlSession>(
    activity,
    ({ config: { host, port, socketPath } }) => ({ host, port, path: socketPath }),
    (connection, server) => new MysqlSession(connection, server as SqlServer),
  )
  activity.patches.replace<Method<Connection>>(
    prototype,
    'addCommand',
    (addCommand) =>
      function (command: Command) {
        if (getCaller()?.process?.state === 'dead') return command
        // The constructor adds the handshake.
        const isHandshake = this.threadId === null && 'handshake' in command
        if (isHandshake) {
          sessions.adopt(this)
          noteInstantConnect(activity)
          holdConnectEvent(this, orderHandshake(activity))
        }
        const route = isHandshake ? 'direct' : sessions.route(this)
        if (route instanceof Error) return fail(command, route)
        activity.gatedSockets.add(this.stream)
        if (route !== 'direct' && command.resultsetHeader !== undefined)
          return submitStatement(activity, route, command, () => addCommand.call(this, command))
        if (getCaller()?.role === 'actor') trackOther(activity, this, command)
        return addCommand.call(this, command)
      },
  )
}

/** The event `connect` is how a pool or the application learns that the handshake has ended. */
function holdConnectEvent(connection: Connection, turn: Promise<void> | null): void {
  if (turn === null) return
  const emit = connection.emit.bind(connection)
  connection.emit = (event: string, ...args: unknown[]): boolean => {
    if (event !== 'connect') return emit(event, ...args)
    void turn.then(() => emit(event, ...args))
    return true
  }
}

/** A handshake, a ping or the preparation of a statement needs no step, but the next step must wait for it. */
function trackOther(activity: Activity, { stream }: Connection, command: Command): void {
  const { promise, resolve } = Promise.withResolvers<void>()
  const { onResult } = command
  const place = command.query === undefined ? null : activity.findLine()
  if (onResult !== undefined)
    command.onResult = (error: Error | null, ...results) => {
      if (error && isMistake(error)) activity.stop('invalid', data(error.message), place)
      return onResult(error, ...results)
    }
  command.once('end', resolve)
  stream.once('close', resolve)
  activity.jobs.track(promise.then(() => stream.off('close', resolve)))
}

function submitStatement(
  activity: Activity,
  session: MysqlSession,
  command: Command,
  send: () => void,
): Command {
  const { onResult } = command
  if (onResult === undefined)
    return fail(command, activity.stop('unsupported', sentence`cursors, streams and COPY can't be scheduled`))
  const sql = command.sql ?? command.statement!.query
  let number = 0
  const text =
    command.parameters === undefined
      ? sql
      : sql.replace(/'[^']*'|\?/g, (token) => (token === '?' ? `$${++number}` : token))
  session.isTainted ||= /^\s*(?:SET (?!TRANS)|USE|PREPARE|CREATE TEMP)/i.test(sql)
  const run = (): Promise<Settled> => {
    if (!/^\s*SELECT\b[^(]*$/i.test(sql)) session.server.noteWrite?.(sql)
    session.hasLocks ||= /\bget_lock\b/i.test(sql)
    if (/^\s*(?:UN)?LOCK TABLE/i.test(sql)) session.hasLockedTables = /^\s*LOCK/i.test(sql)
    return session.exchange((callback) => {
      // A pool takes its connection back at the event `end`, which must wait for the reply.
      Object.assign(command, { onResult: callback, emit: () => false })
      if ('parameters' in command && !command.statement) callback(new Error("the statement wasn't prepared"))
      else send()
    })
  }
  const statement = {
    text,
    values: command.parameters ?? [],
    writers: session.server.writers,
    run,
    describe,
    isMistake,
  }
  void settle(submit(makeSqlCall(session, statement))).then((settled) =>
    process.nextTick(() => {
      if ('error' in settled) onResult(settled.error)
      else onResult(null, ...(settled.value as unknown[]))
      EventEmitter.prototype.emit.call(command, 'end')
    }),
  )
  return command
}

function fail(command: Command, error: Error): Command {
  process.nextTick(() => {
    if (command.onResult !== undefined) command.onResult(error)
    else if (command.listenerCount('error') > 0) command.emit('error', error)
    command.emit('end')
  })
  return command
}

function isMistake(error: unknown): boolean {
  return MISTAKE.test(String((error as { sqlState?: string }).sqlState))
}

function isHeader(result: unknown): result is ResultHeader {
  return typeof result === 'object' && result !== null && 'serverStatus' in result && 'affectedRows' in result
}

function describe(settled: Settled): CallResult {
  if ('error' in settled) return describeFailure(settled.error)
  const [result, fields] = settled.value as [object[] | ResultHeader, Field[]]
  if (Array.isArray(result)) return describeRows(nameColumns(result, fields))
  return { kind: 'count', count: result.affectedRows ?? 0 }
}
