/** transactionApp: a program that reads rows in a transaction, decides, and writes its own row. */
import { type Context, defineNode } from '../../node/node.ts'
import type { Lock, Read, Row, Rows } from './rowDatabase.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
export interface RowLocksRules {
  /** Pessimistic: the rows that a transaction locks, in this order. It reads `rows`, sorted by name, and writes `own`. */
  locked(rows: readonly string[], own: string): readonly string[]
  /** Optimistic: the rows that must have the same version at the end as when they were read. */
  compared(rows: readonly string[], own: string): readonly string[]
  /** True if a transaction reads at the replica. It locks and writes at the database in any case. */
  readsReplica(): boolean
}

type Answer =
  | ({
      readonly type: 'row'
      readonly tx: number
      readonly row: string
      readonly connection: number | null
    } & Row)
  | { readonly type: 'committed' | 'aborted'; readonly tx: number }

type Config = {
  readonly database: string
  readonly replica: string | null
  readonly job: string
  readonly way: string
  readonly reads: readonly string[]
  readonly own: string
  readonly times: number
  readonly retryMs: number
}

interface App {
  /** The number of the transaction. No number is used twice. */
  tx: number
  /** The connection on which it has locked rows, or null. */
  connection: number | null
  read: Rows
  /** The statements that it still has to send before it commits. Null after an abort: it begins again when its timer fires. */
  plan: (Lock | Read)[] | null
  /** How many transactions it still has to make. */
  left: number
}

/** Returns what to write into the own row, after all rows were read, or null for nothing. */
export type Decide = (read: Rows, own: string) => number | null

export function transactionApp(rule: RowLocksRules, jobs: { readonly [job: string]: Decide }) {
  function begin(state: App, ctx: Context<Config>): void {
    const tx = (ctx.disk.read<number>('tx') ?? 0) + 1
    ctx.disk.write('tx', tx)
    ctx.disk.sync()
    const { reads: rows, own } = ctx.config
    const locked = ctx.config.way === 'pessimistic' ? rule.locked(rows, own) : []
    const reads = rows.filter((row) => rule.readsReplica() || !locked.includes(row))
    const plan = [
      ...locked.map((row): Lock => ({ type: 'lock', tx, row, connection: null })),
      ...reads.map((row): Read => ({ type: 'read', tx, row })),
    ]
    Object.assign(state, { tx, connection: null, read: {}, plan })
    goOn(state, ctx)
  }

  /** Sends the next statement, or the same one again. */
  function goOn(state: App, ctx: Context<Config>): void {
    if (state.plan === null) return begin(state, ctx)
    const { tx, connection, read, plan } = state
    const { database, replica, retryMs } = ctx.config
    const [next] = plan
    ctx.arm('retry', retryMs)
    if (next?.type === 'lock') return ctx.send(database, { ...next, connection })
    if (next?.type === 'read') return ctx.send(String(rule.readsReplica() ? replica : database), next)
    const { reads: rows, own } = ctx.config
    const compared = ctx.config.way === 'pessimistic' ? [] : rule.compared(rows, own)
    const value = jobs[ctx.config.job]!(read, own)
    ctx.send(database, {
      type: 'commit',
      tx,
      connection,
      versions: Object.fromEntries(compared.map((row) => [row, read[row]!.version])),
      write: value === null ? null : { row: own, value, read: read[own]!.value },
    })
  }

  return defineNode<App, Answer, Config>({
    start(ctx) {
      const state: App = { tx: 0, connection: null, read: {}, plan: [], left: ctx.config.times }
      // It does not know any more what it has done, so it begins again.
      if (ctx.boot === 'restart') ctx.output({ type: 'worked', left: state.left })
      begin(state, ctx)
      return state
    },
    on: {
      row(state, { body: { tx, row, connection, value, version } }, ctx) {
        const [next, ...plan] = state.plan ?? []
        if (tx !== state.tx || next?.row !== row) return
        state.read = { ...state.read, [row]: { value, version } }
        state.plan = plan
        state.connection ??= connection
        goOn(state, ctx)
      },
      committed(state, { body: { tx } }, ctx) {
        if (tx !== state.tx || state.left === 0) return
        state.left--
        ctx.output({ type: 'worked', left: state.left })
        if (state.left === 0) ctx.disarm('retry')
        else begin(state, ctx)
      },
      aborted(state, { body: { tx } }) {
        if (tx === state.tx && state.left > 0) state.plan = null
      },
    },
    timers: { retry: goOn },
  })
}
