/** Multi-Paxos: one round of promises for all slots, a vote in each slot, and commands applied in order. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

/** A vote for a command in a slot. The command null is a no-op. */
type Vote = { slot: number; ballot: number; command: string | null }

type Message =
  | { type: 'lead'; ballot: number }
  | { type: 'submit'; command: string }
  | { type: 'prepare'; ballot: number }
  | { type: 'promise'; ballot: number; votes: readonly Vote[] }
  | { type: 'accept'; ballot: number; slot: number; command: string | null }
  | { type: 'accepted'; ballot: number; slot: number }
  | { type: 'chosen'; slot: number; command: string | null }

interface State {
  role: 'follower' | 'preparing' | 'leader'
  /** The highest ballot that it has promised, including its own. Persistent. */
  promised: number
  /** Its last vote in each slot. Persistent. */
  votes: Map<number, Vote>
  /** While preparing, the servers that have promised and the votes that they reported. */
  promises: Map<string, readonly Vote[]>
  /** On a leader, the servers that have voted in each undecided slot. */
  voters: Map<number, string[]>
  /** On a leader, the client that is waiting for each slot. */
  clients: Map<number, { from: string; op: OperationId | null }>
  chosen: Map<number, string | null>
  /** The last slot that it has applied. */
  applied: number
}

const RETRANSMIT_MS = 80

const isMajority = (servers: number, ctx: Context) => 2 * servers > ctx.peers.length + 1

function persist({ promised, votes }: State, ctx: Context): void {
  ctx.disk.write('acceptor', { promised, votes: [...votes.values()] })
  ctx.disk.sync()
}

/** Promises a ballot and abandons any lower one of its own. Returns false if it has promised a higher one. */
function promise(state: State, ballot: number): boolean {
  if (ballot < state.promised) return false
  if (ballot > state.promised) {
    state.role = 'follower'
    state.clients = new Map()
  }
  state.promised = ballot
  return true
}

/** Starts leading once a majority has promised, and proposes again whatever may already be chosen. */
function countPromises(state: State, ctx: Context): void {
  if (!isMajority(state.promises.size, ctx)) return
  state.role = 'leader'
  state.voters = new Map()
  const votes = [...state.promises.values()].flat()
  const last = Math.max(0, ...votes.map(({ slot }) => slot))
  for (let slot = 1; slot <= last; slot++) {
    if (state.chosen.has(slot)) continue
    const latest = votes.filter((vote) => vote.slot === slot).sort((a, b) => b.ballot - a.ballot)[0]
    propose(state, ctx, slot, latest === undefined ? null : latest.command)
  }
}

function propose(state: State, ctx: Context, slot: number, command: string | null): void {
  state.votes.set(slot, { slot, ballot: state.promised, command })
  persist(state, ctx)
  state.voters.set(slot, [ctx.self])
  ctx.broadcast({ type: 'accept', ballot: state.promised, slot, command })
  countVotes(state, ctx, slot)
}

function countVotes(state: State, ctx: Context, slot: number): void {
  if (!isMajority(state.voters.get(slot)!.length, ctx)) return
  const { command } = state.votes.get(slot)!
  state.voters.delete(slot)
  ctx.broadcast({ type: 'chosen', slot, command })
  learn(state, ctx, slot, command)
}

/** Records a chosen command, and applies every slot that is now ready. */
function learn(state: State, ctx: Context, slot: number, command: string | null): void {
  state.chosen.set(slot, command)
  while (state.chosen.has(state.applied + 1)) {
    const index = ++state.applied
    ctx.output({ type: 'apply', index, command: state.chosen.get(index)! })
    const client = state.clients.get(index)
    state.clients.delete(index)
    if (client !== undefined) ctx.reply(client, { type: 'submit_ok', index })
  }
}

export const server = defineNode<State, Message>({
  start(ctx) {
    const stored = ctx.disk.read<{ promised: number; votes: readonly Vote[] }>('acceptor')
    return {
      role: 'follower',
      promised: stored?.promised ?? 0,
      votes: new Map(stored?.votes.map((vote) => [vote.slot, vote])),
      promises: new Map(),
      voters: new Map(),
      clients: new Map(),
      chosen: new Map(),
      applied: 0,
    }
  },

  on: {
    lead(state, { body: { ballot } }, ctx) {
      if (ballot <= state.promised) return
      promise(state, ballot)
      persist(state, ctx)
      state.role = 'preparing'
      state.promises = new Map([[ctx.self, [...state.votes.values()]]])
      ctx.broadcast({ type: 'prepare', ballot })
      ctx.arm('retransmit', RETRANSMIT_MS)
      countPromises(state, ctx)
    },

    submit(state, { from, op, body: { command } }, ctx) {
      if (state.role !== 'leader')
        return ctx.reply({ from, op }, { type: 'error', code: 11, text: 'this server does not lead' })
      const slot = Math.max(0, ...state.votes.keys(), ...state.chosen.keys()) + 1
      state.clients.set(slot, { from, op })
      propose(state, ctx, slot, command)
    },

    prepare(state, { from, body: { ballot } }, ctx) {
      if (!promise(state, ballot)) return
      persist(state, ctx)
      ctx.send(from, { type: 'promise', ballot, votes: [...state.votes.values()] })
    },

    promise(state, { from, body: { ballot, votes } }, ctx) {
      if (state.role !== 'preparing' || ballot !== state.promised) return
      state.promises.set(from, votes)
      countPromises(state, ctx)
    },

    accept(state, { from, body: { ballot, slot, command } }, ctx) {
      if (!promise(state, ballot)) return
      state.votes.set(slot, { slot, ballot, command })
      persist(state, ctx)
      ctx.send(from, { type: 'accepted', ballot, slot })
    },

    accepted(state, { from, body: { ballot, slot } }, ctx) {
      const voters = state.voters.get(slot)
      if (state.role !== 'leader' || ballot !== state.promised || !voters || voters.includes(from)) return
      voters.push(from)
      countVotes(state, ctx, slot)
    },

    chosen(state, { body: { slot, command } }, ctx) {
      if (state.chosen.has(slot)) return
      state.voters.delete(slot)
      state.clients.delete(slot)
      learn(state, ctx, slot, command)
    },
  },

  timers: {
    /** Resends the messages that a majority has not yet answered. */
    retransmit(state, ctx) {
      if (state.role === 'follower') return
      if (state.role === 'preparing') ctx.broadcast({ type: 'prepare', ballot: state.promised })
      else
        for (const slot of state.voters.keys())
          ctx.broadcast({
            type: 'accept',
            ballot: state.promised,
            slot,
            command: state.votes.get(slot)!.command,
          })
      ctx.arm('retransmit', RETRANSMIT_MS)
    },
  },
})
