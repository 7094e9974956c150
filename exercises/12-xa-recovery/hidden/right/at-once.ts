/** Runs recovery as soon as it starts. Resends a commit only to a database that still lists it or hasn't responded. */
import { type Context, defineNode } from 'splitbrain'

type ToManager =
  | { type: 'begin'; order: string }
  | { type: 'prepared'; tx: string; yes: boolean }
  | { type: 'branches'; list: string[] }
  | { type: 'settled'; tx: string; call: 'commit' | 'rollback' | 'forget'; outcome: string }

type State = { undecided: Map<string, Set<string>> }

const keyOf = (tx: string, database: string) => JSON.stringify([tx, database])

/** One key for each database. Its value says whether the commit still has to be confirmed. */
function isOpen(ctx: Context, tx: string, database: string): boolean {
  return ctx.disk.read(keyOf(tx, database)) === 'open'
}

function isCommitted(ctx: Context, tx: string): boolean {
  return ctx.peers.some((name) => ctx.disk.read(keyOf(tx, name)) !== null)
}

export const manager = defineNode<State, ToManager>({
  start(ctx) {
    ctx.broadcast({ type: 'recover' })
    ctx.arm('again', 4000)
    return { undecided: new Map() }
  },
  on: {
    begin({ undecided }, { body: { order } }, ctx) {
      const tx = `${ctx.self}/${order}`
      undecided.set(tx, new Set())
      ctx.broadcast({ type: 'prepare', tx })
      ctx.arm('patience', 30_000, tx)
    },
    prepared({ undecided }, { from, body: { tx, yes } }, ctx) {
      const votes = undecided.get(tx)
      if (votes === undefined) return
      if (yes && votes.add(from).size < ctx.peers.length) return
      undecided.delete(tx)
      if (!yes) return ctx.broadcast({ type: 'rollback', tx })
      for (const name of ctx.peers) ctx.disk.write(keyOf(tx, name), 'open')
      ctx.disk.sync()
      ctx.output({ type: 'decide', tx, decision: 'commit' })
      ctx.broadcast({ type: 'commit', tx })
    },
    branches({ undecided }, { from, body: { list } }, ctx) {
      const own = list.filter((tx) => tx.startsWith(`${ctx.self}/`) && !undecided.has(tx))
      const open = ctx.disk
        .keys()
        .map((key) => JSON.parse(key) as [string, string])
        .filter(([tx, database]) => database === from && isOpen(ctx, tx, database))
      for (const tx of new Set([...own, ...open.map(([one]) => one)]))
        ctx.send(from, { type: isCommitted(ctx, tx) ? 'commit' : 'rollback', tx })
    },
    settled(_state, { from, body: { tx, outcome } }, ctx) {
      if (outcome.endsWith('by hand')) {
        const wasCommitted = outcome.startsWith('committed')
        if (wasCommitted !== isCommitted(ctx, tx)) ctx.output({ type: 'damage', tx, database: from })
        ctx.send(from, { type: 'forget', tx })
      } else if (isOpen(ctx, tx, from)) ctx.disk.write(keyOf(tx, from), 'done')
    },
  },
  timers: {
    patience({ undecided }, ctx, arg) {
      if (undecided.delete(String(arg))) ctx.broadcast({ type: 'rollback', tx: arg })
    },
    again(_state, ctx) {
      ctx.broadcast({ type: 'recover' })
      ctx.arm('again', 4000)
    },
  },
})
