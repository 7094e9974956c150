/** Two-phase commit with presumed abort: a transaction that the coordinator has no record of is aborted. */
import { type Context, defineNode, type Message, type OperationId } from 'splitbrain'

type Decision = 'commit' | 'abort'

type ToCoordinator =
  | { type: 'begin'; tx: string }
  | { type: 'vote'; tx: string; yes: boolean }
  | { type: 'inquire'; tx: string }

type ToParticipant = { type: 'prepare'; tx: string } | { type: 'decision'; tx: string; decision: Decision }

interface Collecting {
  yes: string[]
  from: string
  op: OperationId | null
}

interface CoordinatorState {
  collecting: Map<string, Collecting>
}

const decisionOf = (ctx: Context, tx: string) => ctx.disk.read<Decision>(`decision ${tx}`)

/** The sync is the commit point. Nothing is revealed before it, and nothing can be undone after it. */
function decide(state: CoordinatorState, ctx: Context, tx: string, decision: Decision): void {
  const request = state.collecting.get(tx)
  state.collecting.delete(tx)
  ctx.disarm('votes', tx)
  ctx.disk.write(`decision ${tx}`, decision)
  ctx.disk.sync()
  ctx.output({ type: 'decide', tx, decision })
  ctx.broadcast({ type: 'decision', tx, decision })
  if (request) ctx.reply(request, { type: 'begin_ok', tx, decision })
}

function sendDecision(state: CoordinatorState, ctx: Context, from: string, tx: string): void {
  const decision = decisionOf(ctx, tx)
  if (decision !== null) ctx.send(from, { type: 'decision', tx, decision })
  else if (!state.collecting.has(tx)) decide(state, ctx, tx, 'abort')
}

export const coordinator = defineNode<CoordinatorState, ToCoordinator>({
  start: () => ({ collecting: new Map() }),
  on: {
    begin(state, message, ctx) {
      const { tx } = message.body
      state.collecting.set(tx, { yes: [], from: message.from, op: message.op })
      ctx.broadcast({ type: 'prepare', tx })
      ctx.arm('votes', 300, tx)
    },
    vote(state, { from, body: { tx, yes } }: Message<{ type: 'vote'; tx: string; yes: boolean }>, ctx) {
      const pending = state.collecting.get(tx)
      if (pending === undefined) return sendDecision(state, ctx, from, tx)
      if (!yes) return decide(state, ctx, tx, 'abort')
      if (!pending.yes.includes(from)) pending.yes.push(from)
      if (ctx.peers.every((name) => pending.yes.includes(name))) decide(state, ctx, tx, 'commit')
    },
    inquire(state, { from, body: { tx } }, ctx) {
      sendDecision(state, ctx, from, tx)
    },
  },
  timers: {
    votes(state, ctx, tx) {
      decide(state, ctx, String(tx), 'abort')
    },
  },
})

type Phase = 'prepared' | Decision

interface ParticipantState {
  phases: Map<string, Phase>
}

/** The type of a participant's `ctx.config`. The coordinator has no configuration. */
type ParticipantConfig = {
  /** The name of the coordinator. */
  coordinator: string
  /** How to vote. For 'any', use ctx.pick([true, false]). */
  votes: 'yes' | 'no' | 'any'
}

const INQUIRE_MS: readonly [number, number] = [200, 400]

function savePhase(state: ParticipantState, ctx: Context, tx: string, phase: Phase): void {
  state.phases.set(tx, phase)
  ctx.disk.write(`phase ${tx}`, phase)
  ctx.disk.sync()
}

export const participant = defineNode<ParticipantState, ToParticipant, ParticipantConfig>({
  start(ctx) {
    const phases = new Map<string, Phase>()
    for (const key of ctx.disk.keys()) {
      const tx = key.slice('phase '.length)
      const phase = ctx.disk.read<Phase>(key)!
      phases.set(tx, phase)
      if (phase === 'prepared') ctx.arm('inquire', INQUIRE_MS, tx)
    }
    return { phases }
  },
  on: {
    prepare(state, { from, body: { tx } }, ctx) {
      const phase = state.phases.get(tx)
      if (phase === 'prepared') return ctx.send(from, { type: 'vote', tx, yes: true })
      if (phase !== undefined) return
      const yes = ctx.config.votes === 'any' ? ctx.pick([true, false]) : ctx.config.votes === 'yes'
      savePhase(state, ctx, tx, yes ? 'prepared' : 'abort')
      ctx.output({ type: 'vote', tx, yes })
      ctx.send(from, { type: 'vote', tx, yes })
      if (yes) ctx.arm('inquire', INQUIRE_MS, tx)
      else ctx.output({ type: 'decide', tx, decision: 'abort' })
    },
    decision(state, { body: { tx, decision } }, ctx) {
      const phase = state.phases.get(tx)
      if (phase === 'commit' || phase === 'abort') return
      savePhase(state, ctx, tx, decision)
      ctx.disarm('inquire', tx)
      ctx.output({ type: 'decide', tx, decision })
    },
  },
  timers: {
    /** Only the coordinator can resolve an in-doubt transaction, so retry until it replies. */
    inquire(_state, ctx, tx) {
      ctx.send(ctx.config.coordinator, { type: 'inquire', tx: String(tx) })
      ctx.arm('inquire', INQUIRE_MS, tx)
    },
  },
})
