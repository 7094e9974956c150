/** Has an append-only log, in which a second record marks a database as done. Each database has its own timer. */
import { defineNode } from 'splitbrain'

type ToManager =
  | { type: 'begin'; order: string }
  | { type: 'prepared'; tx: string; yes: boolean }
  | { type: 'branches'; list: string[] }
  | { type: 'settled'; tx: string; call: 'commit' | 'rollback' | 'forget'; outcome: string }

interface LogRecord {
  tx: string
  /** Null for the commit itself, and otherwise the database that is done. */
  done: string | null
}

interface State {
  inProgress: { tx: string; yes: string[] }[]
  log: LogRecord[]
}

const hasCommit = ({ log }: State, tx: string) => log.some((one) => one.tx === tx && one.done === null)
const isDone = ({ log }: State, tx: string, name: string) =>
  log.some((one) => one.tx === tx && one.done === name)

export const manager = defineNode<State, ToManager>({
  start(ctx) {
    for (const name of ctx.peers) ctx.arm('look', 500, name)
    // A crash can tear the last record. It was not synced, so nobody has acted on it.
    if (ctx.disk.torn('log')) ctx.disk.truncate('log', ctx.disk.records('log').length - 1)
    return { inProgress: [], log: [...ctx.disk.records<LogRecord>('log')] }
  },
  on: {
    begin(state, { body: { order } }, ctx) {
      const tx = `${ctx.self}/${order}`
      state.inProgress.push({ tx, yes: [] })
      ctx.arm('tooLate', 30_000, tx)
      ctx.broadcast({ type: 'prepare', tx })
    },
    prepared(state, { from, body: { tx, yes } }, ctx) {
      const own = state.inProgress.find((one) => one.tx === tx)
      if (own === undefined) return
      if (yes) own.yes = [...new Set([...own.yes, from])]
      if (yes && own.yes.length < ctx.peers.length) return
      state.inProgress = state.inProgress.filter((one) => one !== own)
      ctx.disarm('tooLate', tx)
      if (yes) {
        state.log.push({ tx, done: null })
        ctx.disk.append('log', { tx, done: null })
        ctx.disk.sync()
        ctx.output({ type: 'decide', tx, decision: 'commit' })
      }
      ctx.broadcast({ type: yes ? 'commit' : 'rollback', tx })
    },
    branches(state, { from, body: { list } }, ctx) {
      for (const tx of list) {
        if (!tx.startsWith(`${ctx.self}/`)) continue
        if (state.inProgress.some((one) => one.tx === tx)) continue
        ctx.send(from, { type: hasCommit(state, tx) ? 'commit' : 'rollback', tx })
      }
    },
    settled(state, { from, body: { tx, call, outcome } }, ctx) {
      const byHand = { 'committed by hand': true, 'rolled back by hand': false }[outcome]
      if (byHand !== undefined) {
        if (byHand !== hasCommit(state, tx)) ctx.output({ type: 'damage', tx, database: from })
        ctx.send(from, { type: 'forget', tx })
      } else if (call !== 'rollback' && hasCommit(state, tx) && !isDone(state, tx, from)) {
        state.log.push({ tx, done: from })
        ctx.disk.append('log', { tx, done: from })
      }
    },
  },
  timers: {
    tooLate(state, ctx, tx) {
      state.inProgress = state.inProgress.filter((one) => one.tx !== tx)
      ctx.broadcast({ type: 'rollback', tx })
    },
    look(state, ctx, arg) {
      const name = String(arg)
      for (const { tx, done } of state.log)
        if (done === null && !isDone(state, tx, name)) ctx.send(name, { type: 'commit', tx })
      ctx.send(name, { type: 'recover' })
      ctx.arm('look', 3000, name)
    },
  },
})
