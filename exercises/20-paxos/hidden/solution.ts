/** Single-decree Paxos: collect promises from a majority, then propose the value that may already be chosen. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

type Vote = { vballot: number; vval: string }

interface Acceptor {
  promised: number | null
  vote: Vote | null
}

type ToAcceptor = { type: 'prepare'; ballot: number } | { type: 'accept'; ballot: number; value: string }

/** Promises and votes must survive a crash, so they are synced before any message reveals them. */
function persist(state: Acceptor, ctx: Context): void {
  ctx.disk.write('acceptor', state)
  ctx.disk.sync()
}

const isBelow = (ballot: number, promised: number | null) => promised !== null && ballot < promised

export const acceptor = defineNode<Acceptor, ToAcceptor>({
  start: (ctx) => ctx.disk.read<Acceptor>('acceptor') ?? { promised: null, vote: null },
  on: {
    prepare(state, { from, body: { ballot } }, ctx) {
      if (isBelow(ballot, state.promised)) return
      state.promised = ballot
      persist(state, ctx)
      const { vballot, vval } = state.vote ?? { vballot: null, vval: null }
      ctx.send(from, { type: 'promise', ballot, vballot, vval })
    },
    accept(state, { body: { ballot, value } }, ctx) {
      if (isBelow(ballot, state.promised)) return
      state.promised = ballot
      state.vote = { vballot: ballot, vval: value }
      persist(state, ctx)
      ctx.broadcast({ type: 'accepted', ballot, value })
    },
  },
})

interface Proposer {
  /** The first value that a client proposed, or null if there is none yet. */
  clientValue: string | null
  clients: { from: string; op: OperationId | null }[]
  ballot: number
  /** The promises for this ballot and the votes that they report, or null once accept has been sent. */
  promises: Map<string, Vote | null> | null
  /** The acceptors that have voted, by ballot. */
  votes: Map<number, string[]>
  decided: string | null
}

type ToProposer =
  | { type: 'propose'; value: string }
  | { type: 'promise'; ballot: number; vballot: number | null; vval: string | null }
  | { type: 'accepted'; ballot: number; value: string }

/** The type of a proposer's `ctx.config`. An acceptor has no configuration. */
type ProposerConfig = {
  /** The number of proposers, up to 12. */
  proposers: number
  /** This proposer's index among them, counted from 0. */
  rank: number
}

const isMajority = (count: number, ctx: Context) => 2 * count > ctx.peers.length

/** Begins a ballot that neither this proposer nor any other has used. */
function startBallot(state: Proposer, ctx: Context<ProposerConfig>): void {
  const attempts = ctx.disk.read<number>('attempts') ?? 0
  ctx.disk.write('attempts', attempts + 1)
  ctx.disk.sync()
  state.ballot = attempts * ctx.config.proposers + ctx.config.rank
  state.promises = new Map()
  ctx.broadcast({ type: 'prepare', ballot: state.ballot })
  // A random timeout lets one of two dueling proposers finish first.
  ctx.arm('retry', [200, 800])
}

/** Returns the value of the highest-ballot vote, because that value may already be chosen. */
function safeValue(promises: Map<string, Vote | null>, clientValue: string): string {
  let highest: Vote | null = null
  for (const vote of promises.values())
    if (vote !== null && (highest === null || vote.vballot > highest.vballot)) highest = vote
  return highest?.vval ?? clientValue
}

export const proposer = defineNode<Proposer, ToProposer, ProposerConfig>({
  start: () => ({
    clientValue: null,
    clients: [],
    ballot: -1,
    promises: null,
    votes: new Map(),
    decided: null,
  }),
  on: {
    propose(state, { from, op, body: { value } }, ctx) {
      if (state.decided !== null) return ctx.reply({ from, op }, { type: 'propose_ok', value: state.decided })
      state.clients.push({ from, op })
      if (state.clientValue !== null) return
      state.clientValue = value
      startBallot(state, ctx)
    },
    promise(state, { from, body: { ballot, vballot, vval } }, ctx) {
      if (ballot !== state.ballot || state.promises === null || state.clientValue === null) return
      state.promises.set(from, vballot === null || vval === null ? null : { vballot, vval })
      if (!isMajority(state.promises.size, ctx)) return
      const value = safeValue(state.promises, state.clientValue)
      state.promises = null
      ctx.broadcast({ type: 'accept', ballot, value })
    },
    accepted(state, { from, body: { ballot, value } }, ctx) {
      if (state.decided !== null) return
      const votes = state.votes.get(ballot) ?? []
      if (!votes.includes(from)) votes.push(from)
      state.votes.set(ballot, votes)
      if (!isMajority(votes.length, ctx)) return
      state.decided = value
      ctx.disarm('retry')
      ctx.output({ type: 'decide', value })
      for (const client of state.clients) ctx.reply(client, { type: 'propose_ok', value })
    },
  },
  timers: {
    retry: (state, ctx) => startBallot(state, ctx),
  },
})
