/**
 * percolatorClient: a program that reads rows and writes some of them in one transaction. It has no coordinator: it is one itself, and if it
 * dies, whoever finds one of its locks ends the transaction.
 */
import { type Context, defineNode } from '../../node/node.ts'
import type { Lock } from './percolatorRow.ts'

/** Values of rows, by their names. */
export type Values = { readonly [row: string]: number }

/** The rules of a client. Each file in `flawed/` replaces one of them at a time. */
export interface ClientRules {
  /** True if it may ask for the time of its commit. `unlocked` are the rows that it still has to lock. */
  mayTakeCommitTime(unlocked: readonly string[]): boolean
  /** The row that decides about a transaction whose lock was found in `row`. */
  decides(primary: string, row: string): string
  /** True if it may end a transaction whose lock is in its way. */
  mayEndOthers(): boolean
  /** What it still believes to have read when its transaction was refused and it begins again. */
  keepsReads(reads: Values): Values
}

export const clientRules: ClientRules = {
  mayTakeCommitTime: (unlocked) => unlocked.length === 0,
  decides: (primary) => primary,
  mayEndOthers: () => true,
  keepsReads: () => ({}),
}

/** What a transaction writes after it has read all rows. `client` is 0 for the first client. */
export type Job = (reads: Values, rows: readonly string[], client: number) => Values

type ToClient =
  | { readonly type: 'time'; readonly id: string; readonly time: number }
  | { readonly type: 'value'; readonly at: number; readonly value: number }
  | ({ readonly type: 'locked'; readonly at: number } & Lock)
  | { readonly type: 'prewritten' | 'refused'; readonly start: number }
  | { readonly type: 'outcome'; readonly start: number; readonly commit: number | null }

type Config = {
  readonly job: string
  readonly oracle: string
  readonly rows: readonly string[]
  readonly forUpdate: boolean
  readonly tries: number
  readonly retryMs: number
  readonly client: number
  readonly laterMs: number
}

interface Client {
  /** How many transactions it has begun. */
  begun: number
  /** The time of its snapshot; null before it has one. */
  start: number | null
  reads: Values
  /** What it writes; null before it has read everything. The first row is the primary. */
  writes: Values | null
  /** Rows that have its lock, and rows that have its commit. */
  locked: readonly string[]
  committed: readonly string[]
  commit: number | null
  /** A lock of another transaction in the row that it wants to read. */
  found: (Lock & { readonly row: string }) | null
  /** How other transactions have ended, by their start: the time of the commit, or null for a rollback. */
  outcomes: { readonly [start: number]: number | null }
}

const FRESH = { start: null, writes: null, locked: [], committed: [], commit: null, found: null }

/** What it asks the oracle for. Each question has its own name, so that a late answer is no answer to the next one. */
const questionOf = ({ begun, start }: Client) => `${start === null ? 'start' : 'commit'} ${begun}`

export function percolatorClient(rule: ClientRules, jobs: { readonly [job: string]: Job }) {
  function begin(state: Client, ctx: Context<Config>): void {
    Object.assign(state, FRESH, { begun: state.begun + 1, reads: rule.keepsReads(state.reads) })
    goOn(state, ctx)
  }

  function refused(state: Client, ctx: Context<Config>): void {
    const isLast = state.begun === ctx.config.tries
    ctx.output({ type: 'ended', how: isLast ? 'refused' : 'begins again' })
    if (!isLast) return begin(state, ctx)
    state.start = null
    ctx.disarm('retry')
  }

  /** Sends the next question, or the same one again. */
  function goOn(state: Client, ctx: Context<Config>): void {
    const { rows, oracle } = ctx.config
    const { start, found, reads, commit } = state
    ctx.arm('retry', ctx.config.retryMs)
    if (found !== null) return endOther(found, state.outcomes[found.start], ctx)
    if (start === null) return ctx.send(oracle, { type: 'time', id: questionOf(state) })
    const unread = rows.find((row) => reads[row] === undefined)
    if (unread !== undefined) return ctx.send(unread, { type: 'get', at: start })

    state.writes ??= decide(state, ctx)
    const [primary, ...others] = Object.keys(state.writes)
    if (primary === undefined) return ctx.disarm('retry')
    const [unlocked, ...rest] = [primary, ...others].filter((row) => !state.locked.includes(row))
    if (commit === null && rule.mayTakeCommitTime(unlocked === undefined ? [] : [unlocked, ...rest]))
      return ctx.send(oracle, { type: 'time', id: questionOf(state) })
    if (unlocked !== undefined)
      return ctx.send(unlocked, { type: 'prewrite', start, primary, value: state.writes[unlocked]! })
    const next = [primary, ...others].find((row) => !state.committed.includes(row))
    if (next === undefined) ctx.disarm('retry')
    else ctx.send(next, { type: 'commit', start, commit })
  }

  /** All is read. Without anything to write, this is the end. */
  function decide({ start, reads }: Client, ctx: Context<Config>): Values {
    const { job, rows, client, forUpdate } = ctx.config
    const writes = jobs[job]!(reads, rows, client)
    ctx.output({ type: 'transaction', tx: `t${start}`, reads, writes })
    if (Object.keys(writes).length === 0) ctx.output({ type: 'ended', how: 'done' })
    // A row that is read for update gets a lock and a record, and keeps its value.
    else if (forUpdate) return { ...reads, ...writes }
    return writes
  }

  /** Asks the primary how the other transaction has ended, and then tells the row. A primary that is still locked is rolled back. */
  function endOther(
    { row, start, primary }: Lock & { row: string },
    commit: number | null | undefined,
    ctx: Context<Config>,
  ) {
    if (commit === undefined) ctx.send(rule.decides(primary, row), { type: 'rollback', start })
    else if (commit === null) ctx.send(row, { type: 'rollback', start })
    else ctx.send(row, { type: 'commit', start, commit })
  }

  return defineNode<Client, ToClient, Config>({
    start(ctx) {
      const state: Client = { ...FRESH, begun: 0, reads: {}, outcomes: {} }
      // A client that has crashed does not know its transaction any more.
      if (ctx.boot === 'restart') ctx.output({ type: 'ended', how: 'gave up' })
      else if (ctx.config.laterMs === 0) begin(state, ctx)
      else ctx.arm('begin', ctx.config.laterMs)
      return state
    },
    on: {
      time(state, { body: { id, time } }, ctx) {
        if (id !== questionOf(state) || state.commit !== null) return
        if (state.start === null) state.start = time
        else state.commit = time
        goOn(state, ctx)
      },
      value(state, { from, body: { at, value } }, ctx) {
        if (at !== state.start || state.reads[from] !== undefined) return
        state.reads = { ...state.reads, [from]: value }
        state.found = null
        goOn(state, ctx)
      },
      locked(state, { from, body: { at, start, primary } }, ctx) {
        if (at !== state.start || state.reads[from] !== undefined || state.found !== null) return
        if (!rule.mayEndOthers()) return
        state.found = { row: from, start, primary }
        // The owner may still be at work. It has until the timer fires.
        if (state.outcomes[start] !== undefined) goOn(state, ctx)
      },
      prewritten(state, { from, body: { start } }, ctx) {
        if (start !== state.start || state.locked.includes(from)) return
        state.locked = [...state.locked, from]
        goOn(state, ctx)
      },
      refused(state, { from, body: { start } }, ctx) {
        if (start === state.start && !state.locked.includes(from)) refused(state, ctx)
      },
      outcome(state, { from, body: { start, commit } }, ctx) {
        const { found, committed } = state
        if (start === found?.start) {
          state.outcomes = { ...state.outcomes, [start]: commit }
          if (from === found.row) state.found = null
          return goOn(state, ctx)
        }
        if (start !== state.start || state.commit === null || committed.includes(from)) return
        if (committed.length === 0 && commit === null) return refused(state, ctx)
        state.committed = [...committed, from]
        // The transaction is committed as soon as its primary is.
        if (committed.length === 0) ctx.output({ type: 'ended', how: 'done' })
        goOn(state, ctx)
      },
    },
    timers: { begin, retry: goOn },
  })
}
