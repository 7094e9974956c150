/** Three-phase commit with Skeen's termination protocol: the coordinator proceeds in rounds of requests and replies. */
import { type Context, defineNode } from 'splitbrain'

type Decision = 'commit' | 'abort'
type Phase = 'working' | 'wait' | 'preCommitted' | Decision

type Messages =
  | { type: 'begin' }
  | { type: 'canCommit' }
  | { type: 'vote'; yes: boolean }
  | { type: 'preCommit' }
  | { type: 'ack' }
  | { type: 'decision'; decision: Decision }
  | { type: 'down'; who: string }
  | { type: 'stateRequest' }
  | { type: 'state'; phase: Phase }

interface State {
  phase: Phase
  down: string[]
  /** The coordinator's current round, and the replies so far. */
  round: 'votes' | 'states' | 'acks' | null
  replies: Map<string, Phase>
}

/** The type of `ctx.config`. */
interface Config {
  /** Every site, in the order in which they become coordinator. */
  order: readonly string[]
  /** How to vote. For `any`, choose with `ctx.pick([true, false])`. */
  votes: 'yes' | 'no' | 'any'
}

const coordinatorOf = (state: State, ctx: Context<Config>) =>
  ctx.config.order.find((name) => !state.down.includes(name))
const livePeers = (state: State, ctx: Context<Config>) =>
  ctx.peers.filter((name) => !state.down.includes(name))
const isDecided = ({ phase }: State) => phase === 'commit' || phase === 'abort'

function decide(state: State, ctx: Context<Config>, decision: Decision): void {
  state.phase = decision
  state.round = null
  state.replies.clear()
  ctx.output({ type: 'decide', tx: 't1', decision })
  if (coordinatorOf(state, ctx) === ctx.self) sendDecision(state, ctx, decision)
}

function sendDecision(state: State, ctx: Context<Config>, decision: Decision): void {
  for (const name of livePeers(state, ctx)) ctx.send(name, { type: 'decision', decision })
}

function startRound(
  state: State,
  ctx: Context<Config>,
  round: 'votes' | 'states' | 'acks',
  type: string,
): void {
  state.round = round
  state.replies.clear()
  for (const name of livePeers(state, ctx)) ctx.send(name, { type })
  advance(state, ctx)
}

function preCommit(state: State, ctx: Context<Config>): void {
  state.phase = 'preCommitted'
  startRound(state, ctx, 'acks', 'preCommit')
}

/** Finishes the round once every running site has replied. */
function advance(state: State, ctx: Context<Config>): void {
  if (state.round === null || livePeers(state, ctx).some((name) => !state.replies.has(name))) return
  if (state.round === 'acks') return decide(state, ctx, 'commit')
  if (state.round === 'votes') return preCommit(state, ctx)
  const phases = [state.phase, ...state.replies.values()]
  if (phases.includes('commit')) decide(state, ctx, 'commit')
  else if (phases.includes('abort') || !phases.includes('preCommitted')) decide(state, ctx, 'abort')
  else preCommit(state, ctx)
}

function recordReply(
  state: State,
  ctx: Context<Config>,
  round: State['round'],
  from: string,
  phase: Phase,
): void {
  if (state.round !== round) return
  state.replies.set(from, phase)
  advance(state, ctx)
}

/** Late messages from a stopped site are ignored, because its successor has proceeded without them. */
const isDown = (state: State, from: string) => state.down.includes(from)

export const site = defineNode<State, Messages, Config>({
  start: () => ({ phase: 'working', down: [], round: null, replies: new Map() }),
  on: {
    begin(state, _message, ctx) {
      // A vote that can't arrive counts as a no, even if the site stopped before the transaction began.
      if (state.down.length > 0) decide(state, ctx, 'abort')
      else startRound(state, ctx, 'votes', 'canCommit')
    },
    canCommit(state, { from }, ctx) {
      if (isDown(state, from) || state.phase !== 'working') return
      const yes = ctx.config.votes === 'any' ? ctx.pick([true, false]) : ctx.config.votes === 'yes'
      ctx.output({ type: 'vote', tx: 't1', yes })
      ctx.send(from, { type: 'vote', yes })
      if (yes) state.phase = 'wait'
      else decide(state, ctx, 'abort')
    },
    vote(state, { from, body }, ctx) {
      if (isDown(state, from) || state.round !== 'votes') return
      if (body.yes) recordReply(state, ctx, 'votes', from, 'wait')
      else decide(state, ctx, 'abort')
    },
    preCommit(state, { from }, ctx) {
      if (isDown(state, from) || isDecided(state)) return
      state.phase = 'preCommitted'
      ctx.send(from, { type: 'ack' })
    },
    ack(state, { from }, ctx) {
      if (!isDown(state, from)) recordReply(state, ctx, 'acks', from, 'preCommitted')
    },
    decision(state, { from, body }, ctx) {
      if (!isDown(state, from) && !isDecided(state)) decide(state, ctx, body.decision)
    },
    down(state, { body: { who } }, ctx) {
      if (state.down.includes(who)) return
      const wasCoordinator = coordinatorOf(state, ctx) === who
      state.down.push(who)
      if (state.round === 'votes' && !state.replies.has(who)) return decide(state, ctx, 'abort')
      if (coordinatorOf(state, ctx) !== ctx.self) return
      if (!wasCoordinator) return advance(state, ctx)
      if (isDecided(state)) sendDecision(state, ctx, state.phase as Decision)
      else startRound(state, ctx, 'states', 'stateRequest')
    },
    /** The sender is the coordinator, so every site before it has stopped, even if `down` hasn't arrived yet. */
    stateRequest(state, { from }, ctx) {
      if (isDown(state, from)) return
      const before = ctx.config.order.slice(0, ctx.config.order.indexOf(from))
      state.down.push(...before.filter((name) => !state.down.includes(name)))
      ctx.send(from, { type: 'state', phase: state.phase })
    },
    state(state, { from, body }, ctx) {
      if (!isDown(state, from)) recordReply(state, ctx, 'states', from, body.phase)
    },
  },
})
