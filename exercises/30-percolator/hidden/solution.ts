/**
 * Caches a copy of each row that it uses, and derives its next step from the copies. Every reply brings the
 * row's current state, so a failed write needs no special handling.
 */
import { type Context, defineNode, type Message } from 'splitbrain'

type Lock = { start: number; primary: string }

type Content = {
  /** The whole list, by the start timestamp of the transaction that wrote it. */
  data: { [start: number]: string[] }
  lock: Lock | null
  /** The finished transactions, each with its commit timestamp, or null for a rollback. */
  writes: { start: number; commit: number | null }[]
}

type Request = { type: 'show'; rows: string[] } | { type: 'add'; item: string; rows: string[] }

type ToProgram =
  | Request
  | { type: 'time_ok'; id: string; time: number }
  | { type: 'row'; id: string; version: number; content: Content | null }

/** The fields of ctx.config. */
type Config = {
  /** The name of the timestamp oracle. */
  oracle: string
  /** How long after its start a transaction may be rolled back by another program. */
  patienceMs: number
}

interface Transaction {
  id: string
  request: Message<Request>
  start: number | null
  commit: number | null
  copies: { [row: string]: { version: number; content: Content } }
  /** The start timestamps of the lock that is in the way, and of one whose timeout has expired. */
  waitsFor: number | null
  expired: number | null
}

interface State {
  /** The number of boots, and of requests since the last one. Together they make unique IDs. */
  boots: number
  requests: number
  transaction: Transaction | null
}

const outcomeOf = ({ writes }: Content, start: number) => writes.find((write) => write.start === start)

/** Returns the content after a transaction has committed at `commit`, or rolled back. */
function finish(content: Content, start: number, commit: number | null): Content {
  const lock = content.lock?.start === start ? null : content.lock
  return { ...content, lock, writes: [...content.writes, { start, commit }] }
}

/** Returns the list of the newest commit up to `time`. */
function itemsAt({ data, writes }: Content, time: number): string[] {
  let newest = { start: 0, commit: 0 }
  for (const { start, commit } of writes)
    if (commit !== null && commit <= time && commit > newest.commit) newest = { start, commit }
  return data[newest.start] ?? []
}

function read({ id }: Transaction, row: string, ctx: Context<Config>): void {
  ctx.send(row, { type: 'read', id })
}

function write({ id, copies }: Transaction, row: string, content: Content, ctx: Context<Config>): void {
  ctx.send(row, { type: 'write', id, version: copies[row]!.version, content })
}

function begin(state: State, request: Message<Request>, ctx: Context<Config>): void {
  state.requests++
  const id = `${state.boots}.${state.requests}`
  state.transaction = { id, request, start: null, commit: null, copies: {}, waitsFor: null, expired: null }
  advance(state.transaction, state, ctx)
}

/** Sends the next message, or replies to the client. */
function advance(tx: Transaction, state: State, ctx: Context<Config>): void {
  const { id, start, commit } = tx
  const { body } = tx.request
  const { oracle } = ctx.config
  ctx.arm('retry', ctx.config.patienceMs)
  if (start === null) return ctx.send(oracle, { type: 'time', id: `start ${id}` })
  const values = readSnapshot(tx, start, ctx)
  if (values === null) return
  if (body.type === 'show') return reply(state, ctx, { type: 'show_ok', values })

  const locked = prewrite(tx, start, body.item, values, ctx)
  if (locked === 'refused') return reply(state, ctx, { type: 'refused' })
  if (locked === 'pending') return
  if (commit === null) return ctx.send(oracle, { type: 'time', id: `commit ${id}` })
  for (const row of body.rows) {
    const { content } = tx.copies[row]!
    if (outcomeOf(content, start) === undefined) return write(tx, row, finish(content, start, commit), ctx)
  }
  reply(state, ctx, { type: 'add_ok' })
}

function reply(
  state: State,
  ctx: Context<Config>,
  body: { type: 'show_ok'; values: { [row: string]: string[] } } | { type: 'add_ok' | 'refused' },
): void {
  ctx.reply(state.transaction!.request, body)
  state.transaction = null
  ctx.disarm('retry')
}

/** Returns the snapshot at `start`, or null if it has to read or wait first. */
function readSnapshot(
  tx: Transaction,
  start: number,
  ctx: Context<Config>,
): { [row: string]: string[] } | null {
  const values: { [row: string]: string[] } = {}
  for (const row of tx.request.body.rows) {
    const copy = tx.copies[row]
    if (copy === undefined) {
      read(tx, row, ctx)
      return null
    }
    const { lock } = copy.content
    if (lock !== null && lock.start < start) {
      resolve(tx, row, lock, ctx)
      return null
    }
    values[row] = itemsAt(copy.content, start)
  }
  return values
}

/** Resolves a lock as its primary dictates, but first waits in case its owner is still running. */
function resolve(tx: Transaction, row: string, { start, primary }: Lock, ctx: Context<Config>): void {
  tx.waitsFor = start
  if (tx.expired !== start) return
  const copy = tx.copies[primary]
  if (copy === undefined) return read(tx, primary, ctx)
  const outcome = outcomeOf(copy.content, start)
  if (outcome === undefined) write(tx, primary, finish(copy.content, start, null), ctx)
  else write(tx, row, finish(tx.copies[row]!.content, start, outcome.commit), ctx)
}

/** Prewrites the rows in turn. The first one is the primary. */
function prewrite(
  tx: Transaction,
  start: number,
  item: string,
  values: { [row: string]: string[] },
  ctx: Context<Config>,
): 'locked' | 'refused' | 'pending' {
  const { rows } = tx.request.body
  for (const row of rows) {
    const { content } = tx.copies[row]!
    const outcome = outcomeOf(content, start)
    if (content.lock?.start === start || (outcome !== undefined && outcome.commit !== null)) continue
    // Every row was locked before the commit timestamp was requested, so this copy is a stale reply.
    if (tx.commit !== null && outcome === undefined) return 'pending'
    const isNewer = content.writes.some(({ commit }) => commit !== null && commit > start)
    if (outcome !== undefined || content.lock !== null || isNewer) return 'refused'
    const data = { ...content.data, [start]: [...values[row]!, item] }
    write(tx, row, { ...content, data, lock: { start, primary: rows[0]! } }, ctx)
    return 'pending'
  }
  return 'locked'
}

export const program = defineNode<State, ToProgram, Config>({
  start(ctx) {
    const boots = (ctx.disk.read<number>('boots') ?? 0) + 1
    ctx.disk.write('boots', boots)
    ctx.disk.sync()
    return { boots, requests: 0, transaction: null }
  },
  on: {
    show: begin,
    add: begin,
    time_ok(state, { body: { id, time } }, ctx) {
      const tx = state.transaction
      if (tx === null) return
      if (id === `start ${tx.id}`) tx.start ??= time
      else if (id === `commit ${tx.id}`) tx.commit ??= time
      else return
      advance(tx, state, ctx)
    },
    row(state, { from, body: { id, version, content } }, ctx) {
      const tx = state.transaction
      if (tx === null || id !== tx.id || version <= (tx.copies[from]?.version ?? -1)) return
      tx.copies[from] = { version, content: content ?? { data: {}, lock: null, writes: [] } }
      advance(tx, state, ctx)
    },
  },
  timers: {
    retry(state, ctx) {
      const tx = state.transaction
      if (tx === null) return
      // A message was lost, or a lock is in the way, so read all rows again.
      Object.assign(tx, { copies: {}, expired: tx.waitsFor })
      advance(tx, state, ctx)
    },
  },
})
