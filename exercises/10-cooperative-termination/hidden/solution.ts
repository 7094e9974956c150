/** Stores the phase of each transaction, and asks everyone periodically until it learns the decision. */
import { type Context, defineNode } from 'splitbrain'

type Decision = 'commit' | 'abort'
type Phase = 'prepared' | Decision

type ToParticipant =
  | { type: 'prepare'; tx: string }
  | { type: 'decision'; tx: string; decision: Decision }
  | { type: 'inquire'; tx: string }
  | { type: 'uncertain'; tx: string }

interface State {
  phases: Map<string, Phase>
}

/** The type of `ctx.config`. */
interface Config {
  /** The coordinator's name. It is not one of `ctx.peers`. */
  coordinator: string
  /** How to vote. For `any`, choose with `ctx.pick([true, false])`. */
  votes: 'yes' | 'no' | 'any'
}

const INQUIRY_MS = 300

function logPhase(state: State, ctx: Context<Config>, tx: string, phase: Phase): void {
  state.phases.set(tx, phase)
  ctx.disk.write(`phase ${tx}`, phase)
  ctx.disk.sync()
}

function decide(state: State, ctx: Context<Config>, tx: string, decision: Decision): void {
  logPhase(state, ctx, tx, decision)
  ctx.disarm('ask', tx)
  ctx.output({ type: 'decide', tx, decision })
}

export const participant = defineNode<State, ToParticipant, Config>({
  start(ctx) {
    const phases = new Map<string, Phase>()
    for (const key of ctx.disk.keys()) {
      const tx = key.slice('phase '.length)
      const phase = ctx.disk.read<Phase>(key)!
      phases.set(tx, phase)
      if (phase === 'prepared') ctx.arm('ask', INQUIRY_MS, tx)
      else ctx.output({ type: 'decide', tx, decision: phase })
    }
    return { phases }
  },
  on: {
    prepare(state, { from, body: { tx } }, ctx) {
      const phase = state.phases.get(tx)
      if (phase !== undefined) return ctx.send(from, { type: 'vote', tx, yes: phase !== 'abort' })
      const yes = ctx.config.votes === 'any' ? ctx.pick([true, false]) : ctx.config.votes === 'yes'
      logPhase(state, ctx, tx, yes ? 'prepared' : 'abort')
      ctx.output({ type: 'vote', tx, yes })
      if (yes) ctx.arm('ask', INQUIRY_MS, tx)
      else ctx.output({ type: 'decide', tx, decision: 'abort' })
      ctx.send(from, { type: 'vote', tx, yes })
    },
    decision(state, { body: { tx, decision } }, ctx) {
      const phase = state.phases.get(tx)
      if (phase === undefined || phase === 'prepared') decide(state, ctx, tx, decision)
    },
    inquire(state, { from, body: { tx } }, ctx) {
      // The abort is synced before the reply, so that a late prepare gets a no even after a crash.
      if (!state.phases.has(tx)) decide(state, ctx, tx, 'abort')
      const phase = state.phases.get(tx)!
      ctx.send(
        from,
        phase === 'prepared' ? { type: 'uncertain', tx } : { type: 'decision', tx, decision: phase },
      )
    },
    // Two participants in doubt know no more than one does.
    uncertain() {},
  },
  timers: {
    ask(_state, ctx, arg) {
      const tx = String(arg)
      ctx.send(ctx.config.coordinator, { type: 'inquire', tx })
      ctx.broadcast({ type: 'inquire', tx })
      ctx.arm('ask', INQUIRY_MS, tx)
    },
  },
})
