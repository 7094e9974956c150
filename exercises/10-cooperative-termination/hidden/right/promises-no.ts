/** If it hasn't voted, promises to vote no, and decides only on `prepare`. All transactions share one timer. */
import { type Context, defineNode } from 'splitbrain'

type Phase = 'refused' | 'yes' | 'commit' | 'abort'

interface Row {
  tx: string
  phase: Phase
}

interface State {
  rows: Row[]
  /** Arming the timer while it runs would postpone the inquiries of the other transactions. */
  isArmed: boolean
}

type ToParticipant =
  | { type: 'prepare'; tx: string }
  | { type: 'decision'; tx: string; decision: 'commit' | 'abort' }
  | { type: 'inquire'; tx: string }
  | { type: 'uncertain'; tx: string }

function phaseOf({ rows }: State, tx: string): Phase | null {
  return rows.findLast((row) => row.tx === tx)?.phase ?? null
}

function log(state: State, ctx: Context, row: Row): void {
  state.rows = [...state.rows, row]
  ctx.disk.append('rows', row)
  ctx.disk.sync()
}

export const participant = defineNode<State, ToParticipant>({
  start(ctx) {
    const rows = ctx.disk.records<Row>('rows').filter(({ tx }) => tx !== undefined)
    for (const { tx, phase } of rows)
      if (phase === 'commit' || phase === 'abort') ctx.output({ type: 'decide', tx, decision: phase })
    if (rows.length > 0) ctx.arm('round', 400)
    return { rows, isArmed: rows.length > 0 }
  },
  on: {
    prepare(state, { from, body: { tx } }, ctx) {
      if (phaseOf(state, tx) === null) {
        const votes = ctx.config['votes']
        const yes = votes === 'yes' || (votes === 'any' && ctx.pick([true, false]))
        log(state, ctx, { tx, phase: yes ? 'yes' : 'refused' })
      }
      if (!state.isArmed) ctx.arm('round', 400)
      state.isArmed = true
      const phase = phaseOf(state, tx)
      const yes = phase === 'yes' || phase === 'commit'
      ctx.output({ type: 'vote', tx, yes })
      ctx.send(from, { type: 'vote', tx, yes })
    },
    decision(state, { body: { tx, decision } }, ctx) {
      const phase = phaseOf(state, tx)
      if (phase === 'commit' || phase === 'abort') return
      log(state, ctx, { tx, phase: decision })
      ctx.output({ type: 'decide', tx, decision })
    },
    inquire(state, { from, body: { tx } }, ctx) {
      if (phaseOf(state, tx) === null) log(state, ctx, { tx, phase: 'refused' })
      const phase = phaseOf(state, tx)
      if (phase === 'yes') ctx.send(from, { type: 'uncertain', tx })
      else ctx.send(from, { type: 'decision', tx, decision: phase === 'commit' ? 'commit' : 'abort' })
    },
    uncertain() {},
  },
  timers: {
    round(state, ctx) {
      const open = [...new Set(state.rows.map(({ tx }) => tx))].filter((tx) => {
        const phase = phaseOf(state, tx)
        return phase === 'yes' || phase === 'refused'
      })
      for (const tx of open) {
        ctx.send(String(ctx.config['coordinator']), { type: 'inquire', tx })
        ctx.broadcast({ type: 'inquire', tx })
      }
      state.isArmed = open.length > 0
      if (state.isArmed) ctx.arm('round', 400)
    },
  },
})
