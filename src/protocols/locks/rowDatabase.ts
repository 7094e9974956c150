/** rowDatabase: a database with locks and versions for its rows, and a replica that gets its writes later. */
import { type Context, defineNode, type Message } from '../../node/node.ts'

/** A row, and how often it was written. */
export type Row = { readonly value: number; readonly version: number }
export type Rows = { readonly [row: string]: Row }

/**
 * The transactions of an app have growing numbers. The first lock begins one. Its answer has the number of the connection, which breaks when
 * the database restarts.
 */
export type Lock = {
  readonly type: 'lock'
  readonly tx: number
  readonly row: string
  /** Null for the first lock. */
  readonly connection: number | null
}
export type Read = { readonly type: 'read'; readonly tx: number; readonly row: string }
export type Commit = {
  readonly type: 'commit'
  readonly tx: number
  /** Null if the transaction has locked nothing. */
  readonly connection: number | null
  /** The rows that must still have these versions. */
  readonly versions: { readonly [row: string]: number }
  /** What to write, and what the app has read in this row; null for nothing. */
  readonly write: { readonly row: string; readonly value: number; readonly read: number } | null
}

type DatabaseConfig = { readonly rows: Rows; readonly replicas: readonly string[] }

interface Database {
  /** The number of starts. */
  connection: number
  /** The open transaction of each app, with the rows that it has locked. It is gone after a restart. */
  open: { [app: string]: { readonly tx: number; readonly locked: readonly string[] } }
  /** Requests for a row that another app has locked, oldest first. */
  waiting: Message<Lock>[]
}

/** What is on the disk: the rows, and the last transaction of each app that has committed. */
interface Stored {
  readonly rows: Rows
  readonly committed: { readonly [app: string]: number }
}

const readStored = (ctx: Context<DatabaseConfig>): Stored =>
  ctx.disk.read<Stored>('stored') ?? { rows: ctx.config.rows, committed: {} }

function answer(
  { from, body: { tx, row } }: Message<Lock | Read>,
  rows: Rows,
  ctx: Context,
  connection: number | null = null,
): void {
  ctx.send(from, { type: 'row', tx, row, connection, ...rows[row]! })
}

/** Locks the row for the open transaction of the app, at once or when the other one ends. */
function lock(state: Database, message: Message<Lock>, ctx: Context<DatabaseConfig>): void {
  const { from, body } = message
  const holder = Object.keys(state.open).find((app) => state.open[app]!.locked.includes(body.row))
  if (holder !== undefined && holder !== from) {
    state.waiting = [...state.waiting.filter((other) => other.from !== from), message]
    return ctx.output({ type: 'waits', app: from, for: holder })
  }
  const { tx, locked } = state.open[from]!
  state.open[from] = { tx, locked: [...new Set([...locked, body.row])].sort() }
  answer(message, readStored(ctx).rows, ctx, state.connection)
}

/** Ends the transaction of an app, so that others get its rows. */
function end(state: Database, app: string, ctx: Context<DatabaseConfig>): void {
  delete state.open[app]
  const waiting = state.waiting.filter(({ from }) => from !== app)
  state.waiting = []
  for (const message of waiting) lock(state, message, ctx)
}

export const rowDatabase = defineNode<Database, Lock | Read | Commit, DatabaseConfig>({
  start(ctx) {
    const connection = (ctx.disk.read<number>('starts') ?? 0) + 1
    ctx.disk.write('starts', connection)
    ctx.disk.sync()
    return { connection, open: {}, waiting: [] }
  },
  on: {
    lock(state, message, ctx) {
      const { from, body } = message
      const { committed } = readStored(ctx)
      // A late copy.
      if (body.tx <= (committed[from] ?? 0)) return
      if (body.connection === null && body.tx > (state.open[from]?.tx ?? 0)) {
        // An app that begins a transaction has given up the one before.
        end(state, from, ctx)
        state.open[from] = { tx: body.tx, locked: [] }
      }
      const isOpen = state.open[from]?.tx === body.tx && [null, state.connection].includes(body.connection)
      if (isOpen) lock(state, message, ctx)
      else ctx.send(from, { type: 'aborted', tx: body.tx })
    },
    read: (_state, message, ctx) => answer(message, readStored(ctx).rows, ctx),
    commit(state, { from, body: { tx, connection, versions, write } }, ctx) {
      const { rows, committed } = readStored(ctx)
      if (committed[from] === tx) return ctx.send(from, { type: 'committed', tx })
      const isOpen = state.open[from]?.tx === tx
      const isStale = Object.keys(versions).some((row) => rows[row]!.version !== versions[row])
      // A database that has restarted has lost the locks together with the transaction. So nobody writes without them.
      const hasLocks = connection === null || (isOpen && connection === state.connection)
      if (!hasLocks || isStale) ctx.send(from, { type: 'aborted', tx })
      else {
        const after = write === null ? rows : writeRow(rows, write)
        ctx.disk.write('stored', { rows: after, committed: { ...committed, [from]: tx } })
        ctx.disk.sync()
        if (write !== null) announce(write, rows, after, ctx)
        ctx.send(from, { type: 'committed', tx })
      }
      if (isOpen) end(state, from, ctx)
    },
  },
})

type Write = NonNullable<Commit['write']>

function writeRow(rows: Rows, { row, value }: Write): Rows {
  return { ...rows, [row]: { value, version: rows[row]!.version + 1 } }
}

function announce(
  { row, value, read }: Write,
  before: Rows,
  after: Rows,
  ctx: Context<DatabaseConfig>,
): void {
  const notZero = Object.keys(after).filter((one) => after[one]!.value !== 0).length
  ctx.output({ type: 'wrote', row, value, read, before: before[row]!.value, notZero })
  for (const replica of ctx.config.replicas) ctx.send(replica, { type: 'copy', row, ...after[row]! })
}

type Copy = { readonly type: 'copy'; readonly row: string } & Row

/** Answers reads with what it has. It never asks the database. */
export const rowReplica = defineNode<{ rows: Rows }, Read | Copy, { readonly rows: Rows }>({
  start: (ctx) => ({ rows: ctx.config.rows }),
  on: {
    read: ({ rows }, message, ctx) => answer(message, rows, ctx),
    copy(state, { body: { row, value, version } }) {
      if (version > state.rows[row]!.version) state.rows = { ...state.rows, [row]: { value, version } }
    },
  },
})
