/** Broadcasts each decision as soon as it learns it, and falls back on inquiries if that is lost. */
import { type Context, defineNode } from 'splitbrain'

type Decision = 'commit' | 'abort'

interface Transactions {
  inDoubt: Set<string>
  decided: Map<string, Decision>
}

type ToParticipant =
  | { type: 'prepare'; tx: string }
  | { type: 'decision'; tx: string; decision: Decision }
  | { type: 'inquire'; tx: string }
  | { type: 'uncertain'; tx: string }

function learn(state: Transactions, ctx: Context, tx: string, decision: Decision): void {
  if (state.decided.has(tx)) return
  ctx.disk.write(`${decision}:${tx}`, true)
  ctx.disk.sync()
  state.inDoubt.delete(tx)
  state.decided.set(tx, decision)
  ctx.output({ type: 'decide', tx, decision })
  ctx.broadcast({ type: 'decision', tx, decision })
}

export const participant = defineNode<Transactions, ToParticipant>({
  start(ctx) {
    const named = (kind: string) => ctx.disk.keys().filter((key) => key.startsWith(`${kind}:`))
    const names = (kind: string) => named(kind).map((key) => key.slice(kind.length + 1))
    const decided = new Map<string, Decision>()
    for (const decision of ['commit', 'abort'] as const) {
      for (const tx of names(decision)) {
        decided.set(tx, decision)
        ctx.output({ type: 'decide', tx, decision })
      }
    }
    const inDoubt = new Set(names('yes').filter((tx) => !decided.has(tx)))
    for (const tx of inDoubt) ctx.arm('help', 0, tx)
    return { inDoubt, decided }
  },
  on: {
    prepare(state, { from, body: { tx } }, ctx) {
      if (!state.inDoubt.has(tx) && !state.decided.has(tx)) {
        const votes = String(ctx.config['votes'])
        if (votes === 'yes' || (votes === 'any' && ctx.pick([true, false]))) {
          ctx.disk.write(`yes:${tx}`, true)
          ctx.disk.sync()
          state.inDoubt.add(tx)
          ctx.arm('help', 1000, tx)
        } else learn(state, ctx, tx, 'abort')
      }
      const yes = state.decided.get(tx) !== 'abort'
      ctx.send(from, { type: 'vote', tx, yes })
      ctx.output({ type: 'vote', tx, yes })
    },
    decision: (state, { body: { tx, decision } }, ctx) => learn(state, ctx, tx, decision),
    inquire(state, { from, body: { tx } }, ctx) {
      if (state.inDoubt.has(tx)) return ctx.send(from, { type: 'uncertain', tx })
      learn(state, ctx, tx, 'abort')
      ctx.send(from, { type: 'decision', tx, decision: state.decided.get(tx)! })
    },
    uncertain() {},
  },
  timers: {
    help(state, ctx, tx) {
      if (!state.inDoubt.has(String(tx))) return
      for (const other of [...ctx.peers, String(ctx.config['coordinator'])])
        ctx.send(other, { type: 'inquire', tx })
      ctx.arm('help', 1000, tx)
    },
  },
})
