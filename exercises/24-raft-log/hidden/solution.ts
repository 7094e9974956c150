/** Raft's log: a leader replicates entries and commits those of its own term, and all apply them in order. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

type Entry = { term: number; command: string }

type Message =
  | { type: 'submit'; command: string }
  | { type: 'RequestVote'; term: number; lastLogTerm: number; lastLogIndex: number }
  | { type: 'RequestVoteResult'; term: number; voteGranted: boolean }
  | {
      type: 'AppendEntries'
      term: number
      prevLogIndex: number
      prevLogTerm: number
      entries: readonly Entry[]
      leaderCommit: number
    }
  | { type: 'AppendEntriesResult'; term: number; success: boolean; index: number }

/** The type of `ctx.config`. */
type Config = {
  /** The minimum election timeout. The maximum is twice as long. */
  electionMs: number
  /** The interval between a leader's heartbeats. */
  heartbeatMs: number
}

/** The state that must survive a crash, besides the log. */
interface Vote {
  currentTerm: number
  votedFor: string | null
}

interface State extends Vote {
  role: 'follower' | 'candidate' | 'leader'
  votes: Set<string>
  log: Entry[]
  commitIndex: number
  lastApplied: number
  /** On a leader, per follower: the next index to send, and the last index known to be replicated. */
  nextIndex: Map<string, number>
  matchIndex: Map<string, number>
  /** On a leader: the waiting clients, by the index of their entry. */
  clients: Map<number, { from: string; op: OperationId | null }>
}

const termAt = (log: readonly Entry[], index: number) => log[index - 1]?.term ?? 0

// The election from the previous exercise.

function persist({ currentTerm, votedFor }: Vote, ctx: Context): void {
  ctx.disk.write('vote', { currentTerm, votedFor })
  ctx.disk.sync()
}

function resetElectionTimer(ctx: Context<Config>): void {
  const { electionMs } = ctx.config
  ctx.arm('election', [electionMs, 2 * electionMs])
}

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

function isUpToDate(state: State, lastLogTerm: number, lastLogIndex: number): boolean {
  const ownTerm = termAt(state.log, state.log.length)
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= state.log.length)
}

function countVotes(state: State, ctx: Context<Config>): void {
  if (2 * state.votes.size <= ctx.peers.length + 1) return
  state.role = 'leader'
  state.nextIndex = new Map(ctx.peers.map((peer) => [peer, state.log.length + 1]))
  state.matchIndex = new Map(ctx.peers.map((peer) => [peer, 0]))
  state.clients = new Map()
  ctx.disarm('election')
  ctx.output({ type: 'elected', term: state.currentTerm, log: state.log.map(({ term }) => term) })
  sendHeartbeat(state, ctx)
}

// The log.

function sendHeartbeat(state: State, ctx: Context<Config>): void {
  for (const peer of ctx.peers) replicate(state, ctx, peer)
  ctx.arm('heartbeat', ctx.config.heartbeatMs)
}

/** Sends everything that a follower may lack, so the next heartbeat also retries lost entries. */
function replicate({ currentTerm, log, nextIndex, commitIndex }: State, ctx: Context, peer: string): void {
  const prevLogIndex = nextIndex.get(peer)! - 1
  ctx.send(peer, {
    type: 'AppendEntries',
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex),
    entries: log.slice(prevLogIndex),
    leaderCommit: commitIndex,
  })
}

/** Stores entries after `prev`. Only a conflict deletes entries, because the request may be an old one. */
function storeEntries(state: State, ctx: Context, prev: number, entries: readonly Entry[]): void {
  const first = entries.findIndex(({ term }, i) => termAt(state.log, prev + i + 1) !== term)
  if (first < 0) return
  state.log.length = prev + first
  ctx.disk.truncate('log', prev + first)
  for (const entry of entries.slice(first)) {
    state.log.push(entry)
    ctx.disk.append('log', entry)
  }
  ctx.disk.sync()
}

/** Returns the last index that may match: just before the conflicting term, or the end of the log. */
function conflictHint(log: readonly Entry[], prevLogIndex: number): number {
  const conflictTerm = termAt(log, prevLogIndex)
  return conflictTerm === 0 ? log.length : log.findIndex(({ term }) => term === conflictTerm)
}

/** Commits the highest index that a majority has, provided that its entry is from this term. */
function advanceCommit(state: State, ctx: Context): void {
  const matches = [state.log.length, ...state.matchIndex.values()].sort((a, b) => b - a)
  const index = matches[Math.floor(matches.length / 2)]!
  const term = termAt(state.log, index)
  if (index <= state.commitIndex || term !== state.currentTerm) return
  state.commitIndex = index
  ctx.output({ type: 'commit', index, term, by: term })
  apply(state, ctx)
}

function apply(state: State, ctx: Context): void {
  while (state.lastApplied < state.commitIndex) {
    const index = ++state.lastApplied
    ctx.output({ type: 'apply', index, ...state.log[index - 1]! })
    const client = state.clients.get(index)
    if (client !== undefined && state.role === 'leader') ctx.reply(client, { type: 'submit_ok', index })
  }
}

export const server = defineNode<State, Message, Config>({
  start(ctx) {
    const vote = ctx.disk.read<Vote>('vote') ?? { currentTerm: 0, votedFor: null }
    resetElectionTimer(ctx)
    return {
      ...vote,
      role: 'follower',
      votes: new Set(),
      log: [...ctx.disk.records<Entry>('log')],
      commitIndex: 0,
      lastApplied: 0,
      nextIndex: new Map(),
      matchIndex: new Map(),
      clients: new Map(),
    }
  },

  on: {
    submit(state, { from, op, body: { command } }, ctx) {
      if (state.role !== 'leader')
        return ctx.reply({ from, op }, { type: 'error', code: 11, text: 'this server is not the leader' })
      storeEntries(state, ctx, state.log.length, [{ term: state.currentTerm, command }])
      state.clients.set(state.log.length, { from, op })
      for (const peer of ctx.peers) replicate(state, ctx, peer)
      advanceCommit(state, ctx)
    },

    RequestVote(state, { from, body }, ctx) {
      seeTerm(state, body.term, ctx)
      const canVote = state.votedFor === null || state.votedFor === from
      const isLogOk = isUpToDate(state, body.lastLogTerm, body.lastLogIndex)
      const voteGranted = body.term === state.currentTerm && canVote && isLogOk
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
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = body
      seeTerm(state, term, ctx)
      const reply = (success: boolean, index: number) =>
        ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm, success, index })
      if (term < state.currentTerm) return reply(false, 0)
      state.role = 'follower'
      resetElectionTimer(ctx)
      if (termAt(state.log, prevLogIndex) !== prevLogTerm)
        return reply(false, conflictHint(state.log, prevLogIndex))
      storeEntries(state, ctx, prevLogIndex, entries)
      const index = prevLogIndex + entries.length
      state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, index))
      apply(state, ctx)
      reply(true, index)
    },

    AppendEntriesResult(state, { from, body: { term, success, index } }, ctx) {
      seeTerm(state, term, ctx)
      if (state.role !== 'leader' || term !== state.currentTerm) return
      const matched = state.matchIndex.get(from) ?? 0
      if (success) {
        state.matchIndex.set(from, Math.max(matched, index))
        state.nextIndex.set(from, Math.max(matched, index) + 1)
        return advanceCommit(state, ctx)
      }
      state.nextIndex.set(from, Math.max(matched, index) + 1)
      replicate(state, ctx, from)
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
        lastLogTerm: termAt(state.log, state.log.length),
        lastLogIndex: state.log.length,
      })
      resetElectionTimer(ctx)
      countVotes(state, ctx)
    },
    heartbeat: sendHeartbeat,
  },
})
