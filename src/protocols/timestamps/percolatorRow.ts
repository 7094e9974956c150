/**
 * percolatorRow: a row of Percolator, and the oracle that gives out times. A row does one thing at a time, keeps it on its disk, and knows
 * nothing of other rows. Each version of a value belongs to the transaction that began at this time.
 */
import { type Context, defineNode } from '../../node/node.ts'

export interface Lock {
  /** The time at which its transaction began. It is the name of the transaction too. */
  readonly start: number
  /** The row whose lock decides about the whole transaction. */
  readonly primary: string
}

/** The three columns of a row. */
interface Row {
  /** The values, by the start of the transaction that wrote them. */
  readonly data: { readonly [start: number]: number }
  readonly locks: readonly Lock[]
  /** Which transaction has committed at which time. Null is the record of a transaction that was rolled back. */
  readonly writes: readonly { readonly start: number; readonly commit: number | null }[]
}

/** The rules of a row. Each file in `flawed/` replaces one of them at a time. */
export interface RowRules {
  /** The lock that a reader at this time has to wait for. */
  blocks(row: Row, at: number): Lock | undefined
  /** True if a transaction may lock the row. */
  mayLock(row: Row, start: number): boolean
  /** True if a transaction may turn its lock into a commit. */
  mayCommit(row: Row, start: number): boolean
  /** True if the row remembers whom it has rolled back. */
  remembersRollback(): boolean
}

export const rowRules: RowRules = {
  // What commits after this reader has begun gets a later time, unless it is locked already.
  blocks: ({ locks }, at) => locks.find(({ start }) => start <= at),
  mayLock: ({ locks, writes }, start) =>
    locks.length === 0 && !writes.some(({ commit }) => commit !== null && commit > start),
  mayCommit: ({ locks }, start) => locks.some((lock) => lock.start === start),
  remembersRollback: () => true,
}

type Config = { readonly value: number }

type ToRow =
  | { readonly type: 'get'; readonly at: number }
  | ({ readonly type: 'prewrite'; readonly value: number } & Lock)
  | { readonly type: 'commit'; readonly start: number; readonly commit: number }
  | { readonly type: 'rollback'; readonly start: number }

const FIRST: Row['writes'][number] = { start: 5, commit: 6 }

/** Changes the row in one step: all of it is on the disk, or nothing. */
function save(row: Row, change: Partial<Row>, ctx: Context): void {
  Object.assign(row, change)
  ctx.disk.write('row', row)
  ctx.disk.sync()
}

const outcomeOf = (row: Row, start: number) => row.writes.find((write) => write.start === start)

/** Replaces the lock of a transaction by its outcome: the time of its commit, or null if it is rolled back. */
function end(row: Row, start: number, commit: number | null, ctx: Context, hasRecord = true): void {
  const locks = row.locks.filter((lock) => lock.start !== start)
  save(row, { locks, writes: hasRecord ? [...row.writes, { start, commit }] : row.writes }, ctx)
  announce(row, { start, commit }, ctx)
}

function announce({ data }: Row, { start, commit }: Row['writes'][number], ctx: Context): void {
  const decision = commit === null ? 'abort' : 'commit'
  ctx.output({ type: 'decide', tx: `t${start}`, decision, value: commit && data[start]! })
}

function tellOutcome(row: Row, start: number, ctx: Context, to: string): void {
  ctx.send(to, { type: 'outcome', start, commit: outcomeOf(row, start)?.commit ?? null })
}

export const percolatorRow = (rule: RowRules) =>
  defineNode<Row, ToRow, Config>({
    start(ctx) {
      const { value } = ctx.config
      const row = ctx.disk.read<Row>('row') ?? { data: { [FIRST.start]: value }, locks: [], writes: [FIRST] }
      if (ctx.boot === 'first') ctx.output({ type: 'holds', value })
      // The power may have failed between the record and its announcement.
      else for (const write of row.writes) if (write.start !== FIRST.start) announce(row, write, ctx)
      return row
    },
    on: {
      get(row, { from, body: { at } }, ctx) {
        const lock = rule.blocks(row, at)
        if (lock !== undefined) return ctx.send(from, { type: 'locked', at, ...lock })
        const old = row.writes.filter(({ commit }) => commit !== null && commit <= at)
        const newest = old.reduce((a, b) => (b.commit! > a.commit! ? b : a))
        ctx.send(from, { type: 'value', at, value: row.data[newest.start]! })
      },
      prewrite(row, { from, body: { start, primary, value } }, ctx) {
        const isLocked = row.locks.some((lock) => lock.start === start)
        const mayLock = outcomeOf(row, start) === undefined && rule.mayLock(row, start)
        if (!isLocked && !mayLock) return ctx.send(from, { type: 'refused', start })
        const locks = [...row.locks, { start, primary }]
        if (!isLocked) save(row, { data: { ...row.data, [start]: value }, locks }, ctx)
        ctx.send(from, { type: 'prewritten', start })
      },
      commit(row, { from, body: { start, commit } }, ctx) {
        if (rule.mayCommit(row, start)) end(row, start, commit, ctx)
        tellOutcome(row, start, ctx, from)
      },
      rollback(row, { from, body: { start } }, ctx) {
        if (outcomeOf(row, start) === undefined) end(row, start, null, ctx, rule.remembersRollback())
        tellOutcome(row, start, ctx, from)
      },
    },
  })
