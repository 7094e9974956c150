/**
 * A Percolator row, which executes each operation atomically and durably, independently of other rows. Every
 * version of its value is keyed by the start timestamp of the transaction that wrote it.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { listCell } from '../basics/pictureCells.ts'

export interface Lock {
  /** The start timestamp of the transaction, which also serves as its id. */
  readonly start: number
  /** The row that holds the transaction's primary lock. */
  readonly primary: string
}

/** A row's `data`, `lock` and `write` columns, as described in the paper. */
export interface Row {
  /** The versions of the value, by start timestamp. */
  readonly data: { readonly [start: number]: number }
  readonly locks: readonly Lock[]
  /**
   * The write records, each of which maps a start timestamp to a commit timestamp. A null `commit` marks a
   * rollback.
   */
  readonly writes: readonly { readonly start: number; readonly commit: number | null }[]
}

/** The row rules that the faulty variants in `percolatorVariants.ts` override. */
export interface RowRules {
  /** Returns the lock that blocks a read at timestamp `at`, if any. */
  blocks(row: Row, at: number): Lock | undefined
  /** Returns true if the transaction may lock the row. */
  mayLock(row: Row, start: number): boolean
  /** Returns true if the transaction may commit on this row. */
  mayCommit(row: Row, start: number): boolean
  /** Returns true if a rollback leaves a record in the row. */
  remembersRollback(): boolean
  /** Makes a change to the row durable before the row responds. */
  forceRow(ctx: Context): void
}

export const rowRules: RowRules = {
  // Only a transaction that already holds a lock can still commit with a timestamp below the reader's.
  blocks: ({ locks }, at) => locks.find(({ start }) => start <= at),
  mayLock: ({ locks, writes }, start) =>
    locks.length === 0 && !writes.some(({ commit }) => commit !== null && commit > start),
  mayCommit: ({ locks }, start) => locks.some((lock) => lock.start === start),
  remembersRollback: () => true,
  forceRow: (ctx) => ctx.disk.sync(),
}

type Config = { readonly value: number }

type ToRow =
  | { readonly type: 'get'; readonly at: number }
  | ({ readonly type: 'prewrite'; readonly value: number } & Lock)
  | { readonly type: 'commit'; readonly start: number; readonly commit: number }
  | { readonly type: 'rollback'; readonly start: number }

const INITIAL_WRITE: Row['writes'][number] = { start: 5, commit: 6 }

/** Applies `change` to the row in a single atomic, durable write. */
function save(rule: RowRules, row: Row, change: Partial<Row>, ctx: Context): void {
  Object.assign(row, change)
  ctx.disk.write('row', row)
  rule.forceRow(ctx)
}

const outcomeOf = (row: Row, start: number) => row.writes.find((write) => write.start === start)

/** Releases a transaction's lock and records its outcome. `commit` is null for a rollback. */
function finalize(rule: RowRules, row: Row, start: number, commit: number | null, ctx: Context): void {
  const hasRecord = commit !== null || rule.remembersRollback()
  const locks = row.locks.filter((lock) => lock.start !== start)
  save(rule, row, { locks, writes: hasRecord ? [...row.writes, { start, commit }] : row.writes }, ctx)
  emitDecision(row, { start, commit }, ctx)
}

function emitDecision({ data }: Row, { start, commit }: Row['writes'][number], ctx: Context): void {
  const decision = commit === null ? 'abort' : 'commit'
  ctx.output({ type: 'decide', tx: `t${start}`, decision, value: commit && data[start]! })
}

function sendOutcome(row: Row, start: number, ctx: Context, to: string): void {
  ctx.send(to, { type: 'outcome', start, commit: outcomeOf(row, start)?.commit ?? null })
}

export const percolatorRow = (rule: RowRules) =>
  defineNode<Row, ToRow, Config>({
    /** Loads the row from disk, including any locks. */
    start(ctx) {
      const { value } = ctx.config
      const row = ctx.disk.read<Row>('row') ?? {
        data: { [INITIAL_WRITE.start]: value },
        locks: [],
        writes: [INITIAL_WRITE],
      }
      if (ctx.boot === 'first') ctx.output({ type: 'holds', value })
      // The node may have crashed after writing an outcome but before emitting it.
      else
        for (const write of row.writes) if (write.start !== INITIAL_WRITE.start) emitDecision(row, write, ctx)
      return row
    },
    on: {
      get(row, { from, body: { at } }, ctx) {
        // 1. Report a lock at or below the read timestamp, because its transaction may still commit.
        const lock = rule.blocks(row, at)
        if (lock !== undefined) return ctx.send(from, { type: 'locked', at, ...lock })
        // 2. Otherwise, return the latest version that was committed at or before the read timestamp.
        const visible = row.writes.filter(({ commit }) => commit !== null && commit <= at)
        const newest = visible.reduce((a, b) => (b.commit! > a.commit! ? b : a))
        ctx.send(from, { type: 'value', at, value: row.data[newest.start]! })
      },
      prewrite(row, { from, body: { start, primary, value } }, ctx) {
        const isLocked = row.locks.some((lock) => lock.start === start)
        const mayLock = outcomeOf(row, start) === undefined && rule.mayLock(row, start)
        // 1. Abort on a conflict: another lock, a commit after the start timestamp, or an earlier rollback.
        if (!isLocked && !mayLock) return ctx.send(from, { type: 'refused', start })
        const locks = [...row.locks, { start, primary }]
        // 2. Write the data and the lock durably, at the start timestamp.
        if (!isLocked) save(rule, row, { data: { ...row.data, [start]: value }, locks }, ctx)
        // 3. Acknowledge the prewrite.
        ctx.send(from, { type: 'prewritten', start })
      },
      /** Replaces the lock with a write record. The commit fails if the lock has been cleaned up. */
      commit(row, { from, body: { start, commit } }, ctx) {
        if (rule.mayCommit(row, start)) finalize(rule, row, start, commit, ctx)
        sendOutcome(row, start, ctx, from)
      },
      /** Rolls the transaction back unless it has committed, and reports the outcome. */
      rollback(row, { from, body: { start } }, ctx) {
        if (outcomeOf(row, start) === undefined) finalize(rule, row, start, null, ctx)
        sendOutcome(row, start, ctx, from)
      },
    },
    picture({ data, locks, writes }, _disk, { self }) {
      const latest = writes.findLast(({ commit }) => commit !== null)!
      const lock = locks.map(({ start, primary }) => `${data[start]} at ts ${start}, primary ${primary}`)
      const newest = writes.at(-1)!
      return {
        values: { value: `${data[latest.start]} since ts ${latest.commit}`, lock: listCell(lock) },
        details: {
          versions: Object.entries(data)
            .map(([start, value]) => `${value} at ts ${start}`)
            .join(', '),
          pointer: locks.map(({ primary }) => (primary === self ? 'primary' : `see ${primary}`)).join(' '),
          write: `commit_ts ${latest.commit}`,
          undone: newest.commit === null ? `t${newest.start}` : '',
          visible: String(data[latest.start]),
        },
      }
    },
  })
