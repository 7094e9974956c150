/** Raft's leader election. The term and the vote are durable before any message reveals them. */
import { type Context, defineNode } from 'splitbrain'

type Message =
  | { type: 'RequestVote'; term: number; lastLogTerm: number; lastLogIndex: number }
  | { type: 'RequestVoteResult'; term: number; voteGranted: boolean }
  | { type: 'AppendEntries'; term: number }
  | { type: 'AppendEntriesResult'; term: number }

/** The type of `ctx.config`. */
type Config = {
  /** The minimum election timeout. The maximum is twice as long. */
  electionMs: number
  /** The interval between a leader's heartbeats. */
  heartbeatMs: number
  /** The term of the last entry in this server's log. */
  lastLogTerm: number
  /** The index of that entry. */
  lastLogIndex: number
}

/** The state that must survive a crash. */
interface Vote {
  currentTerm: number
  votedFor: string | null
}

interface State extends Vote {
  role: 'follower' | 'candidate' | 'leader'
  /** The servers that have voted for this candidate. */
  votes: Set<string>
}

function persist({ currentTerm, votedFor }: Vote, ctx: Context): void {
  ctx.disk.write('vote', { currentTerm, votedFor })
  ctx.disk.sync()
}

/** Draws a new delay each time, so that a split vote is unlikely to repeat. */
function resetElectionTimer(ctx: Context<Config>): void {
  const { electionMs } = ctx.config
  ctx.arm('election', [electionMs, 2 * electionMs])
}

/** Adopts a later term, in which this server is a follower and hasn't voted yet. */
function seeTerm(state: State, term: number, ctx: Context<Config>): void {
  if (term <= state.currentTerm) return
  if (state.role === 'leader') {
    ctx.disarm('heartbeat')
    resetElectionTimer(ctx)
  }
  state.role = 'follower'
  state.currentTerm = term
  state.votedFor = null
  persist(state, ctx)
}

/** Whether the candidate's log is at least as up to date: compares last terms, then lengths. */
function isUpToDate(
  { lastLogTerm, lastLogIndex }: Message & { type: 'RequestVote' },
  ctx: Context<Config>,
): boolean {
  const ownTerm = ctx.config.lastLogTerm
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= ctx.config.lastLogIndex)
}

function countVotes(state: State, ctx: Context<Config>): void {
  if (2 * state.votes.size <= ctx.peers.length + 1) return
  state.role = 'leader'
  ctx.disarm('election')
  ctx.output({ type: 'elected', term: state.currentTerm })
  sendHeartbeat(state, ctx)
}

function sendHeartbeat(state: State, ctx: Context<Config>): void {
  ctx.broadcast({ type: 'AppendEntries', term: state.currentTerm })
  ctx.arm('heartbeat', ctx.config.heartbeatMs)
}

export const server = defineNode<State, Message, Config>({
  start(ctx) {
    const vote = ctx.disk.read<Vote>('vote') ?? { currentTerm: 0, votedFor: null }
    resetElectionTimer(ctx)
    return { ...vote, role: 'follower', votes: new Set() }
  },

  on: {
    RequestVote(state, { from, body }, ctx) {
      seeTerm(state, body.term, ctx)
      const canVote = state.votedFor === null || state.votedFor === from
      const voteGranted = body.term === state.currentTerm && canVote && isUpToDate(body, ctx)
      if (voteGranted) {
        state.votedFor = from
        persist(state, ctx)
        resetElectionTimer(ctx)
      }
      ctx.send(from, { type: 'RequestVoteResult', term: state.currentTerm, voteGranted })
    },

    RequestVoteResult(state, { from, body }, ctx) {
      seeTerm(state, body.term, ctx)
      if (state.role !== 'candidate' || body.term !== state.currentTerm || !body.voteGranted) return
      state.votes.add(from)
      countVotes(state, ctx)
    },

    AppendEntries(state, { from, body }, ctx) {
      seeTerm(state, body.term, ctx)
      if (body.term === state.currentTerm) {
        state.role = 'follower'
        resetElectionTimer(ctx)
      }
      ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm })
    },

    AppendEntriesResult(state, { body }, ctx) {
      seeTerm(state, body.term, ctx)
    },
  },

  timers: {
    election(state, ctx) {
      state.role = 'candidate'
      state.currentTerm += 1
      state.votedFor = ctx.self
      state.votes = new Set([ctx.self])
      persist(state, ctx)
      ctx.broadcast({
        type: 'RequestVote',
        term: state.currentTerm,
        lastLogTerm: ctx.config.lastLogTerm,
        lastLogIndex: ctx.config.lastLogIndex,
      })
      resetElectionTimer(ctx)
      countVotes(state, ctx)
    },
    heartbeat: sendHeartbeat,
  },
})
