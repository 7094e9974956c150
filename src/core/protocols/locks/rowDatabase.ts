/** A database with row locks and row versions, and an asynchronous read replica. */
import { type Context, defineNode, type Message } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import { listCell, mapCells } from '../basics/pictureCells.ts'

/** A row's value and version. The version is incremented on every write. */
export type Row = { readonly value: number; readonly version: number }
export type Rows = { readonly [row: string]: Row }

/**
 * A request to lock a row. Each app numbers its transactions in increasing order, and a transaction begins
 * with its first lock request. The reply carries a connection number, which the app includes in later
 * requests. The number becomes invalid when the database restarts.
 */
export type Lock = {
  readonly type: 'lock'
  readonly tx: number
  readonly row: string
  /** The connection number, or null in a transaction's first lock request. */
  readonly connection: number | null
}
export type Read = { readonly type: 'read'; readonly tx: number; readonly row: string }
export type Commit = {
  readonly type: 'commit'
  readonly tx: number
  /** The connection number, or null if the transaction holds no locks. */
  readonly connection: number | null
  /**
   * The row versions that the app read. The transaction aborts if any of these rows has changed since then.
   */
  readonly versions: { readonly [row: string]: number }
  /**
   * The row to write, its new `value` and the value that the app `read` from it earlier. Null for a read-only
   * transaction.
   */
  readonly write: { readonly row: string; readonly value: number; readonly read: number } | null
}

type DatabaseConfig = { readonly rows: Rows; readonly replicas: readonly string[] }

interface Database {
  /** The current connection number, which is the boot count. */
  connection: number
  /** Each app's open transaction and the rows that it has locked. Lost on restart. */
  open: { [app: string]: { readonly tx: number; readonly locked: readonly string[] } }
  /** Lock requests that are blocked by another app, oldest first. */
  waiting: Message<Lock>[]
}

/** The durable state: the rows and each app's last committed transaction. */
interface Stored {
  readonly rows: Rows
  readonly committed: { readonly [app: string]: number }
}

const readStored = (ctx: Context<DatabaseConfig>): Stored =>
  ctx.disk.read<Stored>('stored') ?? { rows: ctx.config.rows, committed: {} }

function sendRow(
  { from, body: { tx, row } }: Message<Lock | Read>,
  rows: Rows,
  ctx: Context,
  connection: number | null = null,
): void {
  ctx.send(from, { type: 'row', tx, row, connection, ...rows[row]! })
}

/**
 * Locks a row for the app's open transaction, or queues the request if another transaction holds the lock.
 */
function lock(state: Database, message: Message<Lock>, ctx: Context<DatabaseConfig>): void {
  const { from, body } = message
  const holder = Object.keys(state.open).find((app) => state.open[app]!.locked.includes(body.row))
  // 1. If another transaction holds the row lock, queue the request.
  if (holder !== undefined && holder !== from) {
    state.waiting = [...state.waiting.filter((other) => other.from !== from), message]
    return ctx.output({ type: 'waits', app: from, for: holder })
  }
  const { tx, locked } = state.open[from]!
  // 2. Otherwise, lock the row and return its value.
  state.open[from] = { tx, locked: [...new Set([...locked, body.row])].sort() }
  sendRow(message, readStored(ctx).rows, ctx, state.connection)
}

/** Ends an app's transaction, releases its locks and retries the blocked requests. */
function end(state: Database, app: string, ctx: Context<DatabaseConfig>): void {
  delete state.open[app]
  const waiting = state.waiting.filter(({ from }) => from !== app)
  state.waiting = []
  for (const message of waiting) lock(state, message, ctx)
}

/** Returns one picture cell per row, with its value and version. */
export function rowCells(rows: Rows): NonNullable<NodePicture['values']> {
  return mapCells(Object.entries(rows), ({ value, version }) => `${value} (version ${version})`)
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
      // 1. Ignore a late duplicate.
      if (body.tx <= (committed[from] ?? 0)) return
      // 2. A first lock request begins a transaction, and aborts the app's previous one.
      if (body.connection === null && body.tx > (state.open[from]?.tx ?? 0)) {
        // Starting a new transaction aborts the app's previous one.
        end(state, from, ctx)
        state.open[from] = { tx: body.tx, locked: [] }
      }
      const isOpen = state.open[from]?.tx === body.tx && [null, state.connection].includes(body.connection)
      // 3. Lock the row if the transaction is still open, and abort otherwise.
      if (isOpen) lock(state, message, ctx)
      else ctx.send(from, { type: 'aborted', tx: body.tx })
    },
    read: (_state, message, ctx) => sendRow(message, readStored(ctx).rows, ctx),
    commit(state, { from, body: { tx, connection, versions, write } }, ctx) {
      const { rows, committed } = readStored(ctx)
      // 1. If the transaction has already committed, acknowledge it again.
      if (committed[from] === tx) return ctx.send(from, { type: 'committed', tx })
      const isOpen = state.open[from]?.tx === tx
      // 2. Validate the versions that it read (optimistic concurrency control).
      const isStale = Object.keys(versions).some((row) => rows[row]!.version !== versions[row])
      // 3. Check that it still holds its locks, which a restart discards.
      const hasLocks = connection === null || (isOpen && connection === state.connection)
      // 4. Abort if either check fails. Otherwise, make the write durable and replicate it.
      if (!hasLocks || isStale) ctx.send(from, { type: 'aborted', tx })
      else {
        const after = write === null ? rows : writeRow(rows, write)
        ctx.disk.write('stored', { rows: after, committed: { ...committed, [from]: tx } })
        ctx.disk.sync()
        if (write !== null) publishWrite(write, rows, after, ctx)
        ctx.send(from, { type: 'committed', tx })
      }
      // 5. Release its locks.
      if (isOpen) end(state, from, ctx)
    },
  },
  picture: ({ open, waiting }, disk) => ({
    values: {
      ...rowCells((disk.keys['stored'] as Stored | undefined)?.rows ?? {}),
      locks: listCell(
        Object.entries(open).flatMap(([app, { locked }]) => locked.map((row) => `${row}:${app}`)),
      ),
      waiting: listCell(waiting.map(({ from }) => from)),
    },
  }),
})

type Write = NonNullable<Commit['write']>

function writeRow(rows: Rows, { row, value }: Write): Rows {
  return { ...rows, [row]: { value, version: rows[row]!.version + 1 } }
}

function publishWrite(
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

/** A replica that serves reads from its local, possibly stale, rows. */
export const rowReplica = defineNode<{ rows: Rows }, Read | Copy, { readonly rows: Rows }>({
  start: (ctx) => ({ rows: ctx.config.rows }),
  on: {
    read: ({ rows }, message, ctx) => sendRow(message, rows, ctx),
    /** Applies a replicated write, unless the replica already has a newer version. */
    copy(state, { body: { row, value, version } }) {
      if (version > state.rows[row]!.version) state.rows = { ...state.rows, [row]: { value, version } }
    },
  },
  picture: ({ rows }) => ({ values: rowCells(rows) }),
})
