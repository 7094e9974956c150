/** Rolls a branch back only if two passes have found it. Also caches the log in memory. */
import { type Context, defineNode } from 'splitbrain'

type ToManager =
  | { type: 'begin'; order: string }
  | { type: 'prepared'; tx: string; yes: boolean }
  | { type: 'branches'; list: string[]; tx?: string }
  | { type: 'settled'; tx: string; call: 'commit' | 'rollback' | 'forget'; outcome: string }

interface State {
  votes: Map<string, string[]>
  /** The commits of the log, and who has not confirmed them. */
  open: Map<string, string[]>
  /** The branches in each database's last list that had to be rolled back. */
  suspects: Map<string, string[]>
}

const PASS_MS = 2000

function saveLog(state: State, ctx: Context): void {
  ctx.disk.write('log', [...state.open])
  ctx.disk.sync()
}

function end(state: State, ctx: Context, tx: string, call: 'commit' | 'rollback'): void {
  state.votes.delete(tx)
  ctx.disarm('votes', tx)
  if (call === 'commit') {
    state.open.set(tx, [...ctx.peers])
    saveLog(state, ctx)
    ctx.output({ type: 'decide', tx, decision: 'commit' })
  }
  ctx.broadcast({ type: call, tx })
}

function confirm(state: State, ctx: Context, tx: string, from: string): void {
  const left = state.open.get(tx)?.filter((name) => name !== from)
  if (!left) return
  if (left.length === 0) state.open.delete(tx)
  else state.open.set(tx, left)
  saveLog(state, ctx)
}

export const manager = defineNode<State, ToManager>({
  start(ctx) {
    ctx.arm('pass', PASS_MS)
    const open = new Map(ctx.disk.read<[string, string[]][]>('log') ?? [])
    return { votes: new Map(), open, suspects: new Map() }
  },
  on: {
    begin(state, { body: { order } }, ctx) {
      const tx = `${ctx.self}/${order}`
      state.votes.set(tx, [])
      ctx.arm('votes', 30_000, tx)
      ctx.broadcast({ type: 'prepare', tx })
    },
    prepared(state, { from, body: { tx, yes } }, ctx) {
      const votes = state.votes.get(tx)
      if (!votes) return
      if (!yes) return end(state, ctx, tx, 'rollback')
      if (!votes.includes(from)) votes.push(from)
      if (votes.length === ctx.peers.length) end(state, ctx, tx, 'commit')
    },
    branches(state, { from, body: { list, tx: checked } }, ctx) {
      if (checked !== undefined && !list.includes(checked)) confirm(state, ctx, checked, from)
      const own = list.filter((tx) => tx.slice(0, tx.indexOf('/')) === ctx.self && !state.votes.has(tx))
      const before = state.suspects.get(from) ?? []
      const suspects = own.filter((tx) => !state.open.has(tx))
      for (const tx of suspects) if (before.includes(tx)) ctx.send(from, { type: 'rollback', tx })
      state.suspects.set(from, suspects)
    },
    settled(state, { from, body: { tx, call, outcome } }, ctx) {
      if (outcome === 'committed by hand' || outcome === 'rolled back by hand') {
        if ((outcome === 'committed by hand') !== (call === 'commit'))
          ctx.output({ type: 'damage', tx, database: from })
        ctx.send(from, { type: 'forget', tx })
        return
      }
      if (call === 'rollback') return
      if (outcome === 'ok') confirm(state, ctx, tx, from)
      else ctx.send(from, { type: 'recover', tx })
    },
  },
  timers: {
    votes: (state, ctx, tx) => end(state, ctx, String(tx), 'rollback'),
    pass(state, ctx) {
      for (const [tx, names] of state.open) for (const name of names) ctx.send(name, { type: 'commit', tx })
      ctx.broadcast({ type: 'recover' })
      ctx.arm('pass', PASS_MS)
    },
  },
})
