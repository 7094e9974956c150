/** Linearizable reads in Raft: your answer. See task.md, and run `splitbrain check raft-reads`. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

/** A waiting client. Respond with `ctx.reply(client, { type: 'get_ok', value })`. */
interface Client {
  from: string
  op: OperationId | null
}

/** `get` comes from clients. Add your own messages, whose fields arrive in `message.body`. */
type ReadMessage = { type: 'get' }

/** Your own in-memory state, besides that of the log. */
interface ReadState {
  waiting: Client[]
}

/** The type of `ctx.config`. */
type Config = {
  /** The minimum election timeout. The maximum is twice as long. */
  electionMs: number
  /** The interval between a leader's heartbeats. */
  heartbeatMs: number
}

type State = LogState & ReadState
type Message = LogMessage | ReadMessage
type Received<Type> = Client & { body: Extract<Message, { type: Type }> }

/** Called whenever entries have been committed or applied. Answer the reads that are now safe. */
function answerReads(_state: State, _ctx: Context<Config>): void {
  // ctx.reply(client, { type: 'get_ok', value: state.value })
}

export const server = defineNode<State, Message, Config>({
  start: (ctx) => ({ ...startLog(ctx), waiting: [] }),
  on: {
    ...logHandlers(),
    get(_state, { from: _from, op: _op }, _ctx) {
      // `state.value` may be stale. Find out which index this server must have applied before it replies.
    },
  },
  timers: { ...logTimers() },
})

// The log: a register whose writes are entries. Leave this part as it is, because the checks use its
// messages and timers.

const APPLY_MS = 5

type Entry = {
  term: number
  /** Identifies the request, so that duplicates take effect once. Empty for a leader's no-op. */
  id: string
  value: string | null
}

type LogMessage =
  | { type: 'put'; value: string }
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

interface LogState {
  role: 'follower' | 'candidate' | 'leader'
  currentTerm: number
  votedFor: string | null
  /** The leader of the current term, or null if this server hasn't heard from it. */
  leader: string | null
  votes: Set<string>
  log: Entry[]
  commitIndex: number
  /** The last entry reflected in `value`. It trails `commitIndex` by a few milliseconds. */
  lastApplied: number
  value: string | null
  written: Set<string>
  nextIndex: Map<string, number>
  matchIndex: Map<string, number>
  clients: Map<number, Client>
}

/** The term of an entry; 0 for index 0. */
function termAt(log: readonly Entry[], index: number): number {
  return log[index - 1]?.term ?? 0
}

function startLog(ctx: Context<Config>): LogState {
  const vote = ctx.disk.read<{ currentTerm: number; votedFor: string | null }>('vote')
  resetElectionTimer(ctx)
  return {
    role: 'follower',
    currentTerm: vote?.currentTerm ?? 0,
    votedFor: vote?.votedFor ?? null,
    leader: null,
    votes: new Set(),
    log: [...ctx.disk.records<Entry>('log')],
    commitIndex: 0,
    lastApplied: 0,
    value: null,
    written: new Set(),
    nextIndex: new Map(),
    matchIndex: new Map(),
    clients: new Map(),
  }
}

function persist({ currentTerm, votedFor }: State, ctx: Context<Config>): void {
  ctx.disk.write('vote', { currentTerm, votedFor })
  ctx.disk.sync()
}

function resetElectionTimer(ctx: Context<Config>): void {
  const { electionMs } = ctx.config
  ctx.arm('election', [electionMs, 2 * electionMs])
}

/** Adopts `term` if it is later than the current one. A leader then steps down. */
function seeTerm(state: State, term: number, ctx: Context<Config>): void {
  if (term <= state.currentTerm) return
  if (state.role === 'leader') {
    ctx.disarm('heartbeat')
    resetElectionTimer(ctx)
  }
  state.role = 'follower'
  state.leader = null
  state.currentTerm = term
  state.votedFor = null
  persist(state, ctx)
}

function countVotes(state: State, ctx: Context<Config>): void {
  if (2 * state.votes.size <= ctx.peers.length + 1) return
  state.role = 'leader'
  state.leader = ctx.self
  state.nextIndex = new Map(ctx.peers.map((peer) => [peer, state.log.length + 1]))
  state.matchIndex = new Map(ctx.peers.map((peer) => [peer, 0]))
  state.clients = new Map()
  ctx.disarm('election')
  ctx.output({ type: 'elected', term: state.currentTerm })
  append(state, ctx, { term: state.currentTerm, id: '', value: null })
  sendHeartbeat(state, ctx)
}

function append(state: State, ctx: Context<Config>, entry: Entry): void {
  state.log.push(entry)
  ctx.disk.append('log', entry)
  ctx.disk.sync()
  commitMajority(state, ctx)
}

function sendHeartbeat(state: State, ctx: Context<Config>): void {
  for (const peer of ctx.peers) replicate(state, ctx, peer)
  ctx.arm('heartbeat', ctx.config.heartbeatMs)
}

function replicate(
  { currentTerm, log, nextIndex, commitIndex }: State,
  ctx: Context<Config>,
  peer: string,
): void {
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

function commitMajority(state: State, ctx: Context<Config>): void {
  const matches = [state.log.length, ...state.matchIndex.values()].sort((a, b) => b - a)
  const index = matches[Math.floor(matches.length / 2)]!
  if (termAt(state.log, index) === state.currentTerm) commit(state, ctx, index)
}

function commit(state: State, ctx: Context<Config>, index: number): void {
  if (index <= state.commitIndex) return
  if (state.lastApplied === state.commitIndex) ctx.arm('apply', APPLY_MS)
  state.commitIndex = index
  answerReads(state, ctx)
}

function apply(state: State, ctx: Context<Config>): void {
  for (const { id, value } of state.log.slice(state.lastApplied, state.commitIndex)) {
    state.lastApplied++
    if (id !== '' && !state.written.has(id)) {
      state.written.add(id)
      state.value = value
    }
    const client = state.clients.get(state.lastApplied)
    if (client !== undefined && state.role === 'leader') ctx.reply(client, { type: 'put_ok' })
  }
  answerReads(state, ctx)
}

function logHandlers() {
  return {
    put(state: State, { from, op, body }: Received<'put'>, ctx: Context<Config>) {
      // Code 0 leaves the outcome open, because a duplicate of this request may still reach a leader.
      if (state.role !== 'leader')
        return ctx.reply({ from, op }, { type: 'error', code: 0, text: 'this server is not the leader' })
      state.clients.set(state.log.length + 1, { from, op })
      append(state, ctx, { term: state.currentTerm, id: `${from} ${op?.n}`, value: body.value })
      for (const peer of ctx.peers) replicate(state, ctx, peer)
    },

    RequestVote(state: State, { from, body }: Received<'RequestVote'>, ctx: Context<Config>) {
      seeTerm(state, body.term, ctx)
      const last = termAt(state.log, state.log.length)
      const isUpToDate =
        body.lastLogTerm > last || (body.lastLogTerm === last && body.lastLogIndex >= state.log.length)
      const canVote = state.votedFor === null || state.votedFor === from
      const voteGranted = body.term === state.currentTerm && canVote && isUpToDate
      if (voteGranted) {
        state.votedFor = from
        persist(state, ctx)
        resetElectionTimer(ctx)
      }
      ctx.send(from, { type: 'RequestVoteResult', term: state.currentTerm, voteGranted })
    },

    RequestVoteResult(state: State, { from, body }: Received<'RequestVoteResult'>, ctx: Context<Config>) {
      seeTerm(state, body.term, ctx)
      if (state.role !== 'candidate' || body.term !== state.currentTerm || !body.voteGranted) return
      state.votes.add(from)
      countVotes(state, ctx)
    },

    AppendEntries(state: State, { from, body }: Received<'AppendEntries'>, ctx: Context<Config>) {
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = body
      seeTerm(state, term, ctx)
      const reply = (success: boolean, index: number) =>
        ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm, success, index })
      if (term < state.currentTerm) return reply(false, 0)
      state.role = 'follower'
      state.leader = from
      resetElectionTimer(ctx)
      if (termAt(state.log, prevLogIndex) !== prevLogTerm)
        return reply(false, Math.min(prevLogIndex - 1, state.log.length))
      const firstNew = entries.findIndex(({ term }, i) => termAt(state.log, prevLogIndex + i + 1) !== term)
      if (firstNew >= 0) {
        state.log.length = prevLogIndex + firstNew
        ctx.disk.truncate('log', state.log.length)
        for (const entry of entries.slice(firstNew)) {
          state.log.push(entry)
          ctx.disk.append('log', entry)
        }
        ctx.disk.sync()
      }
      const index = prevLogIndex + entries.length
      commit(state, ctx, Math.min(leaderCommit, index))
      reply(true, index)
    },

    AppendEntriesResult(state: State, { from, body }: Received<'AppendEntriesResult'>, ctx: Context<Config>) {
      const { term, success, index } = body
      seeTerm(state, term, ctx)
      if (state.role !== 'leader' || term !== state.currentTerm) return
      const matched = Math.max(state.matchIndex.get(from) ?? 0, success ? index : 0)
      state.matchIndex.set(from, matched)
      state.nextIndex.set(from, Math.max(matched, index) + 1)
      if (success) commitMajority(state, ctx)
      else replicate(state, ctx, from)
    },
  }
}

function logTimers() {
  return {
    election(state: State, ctx: Context<Config>) {
      state.role = 'candidate'
      state.leader = null
      state.currentTerm++
      state.votedFor = ctx.self
      state.votes = new Set([ctx.self])
      persist(state, ctx)
      const lastLogIndex = state.log.length
      const lastLogTerm = termAt(state.log, lastLogIndex)
      ctx.broadcast({ type: 'RequestVote', term: state.currentTerm, lastLogTerm, lastLogIndex })
      resetElectionTimer(ctx)
      countVotes(state, ctx)
    },
    heartbeat: sendHeartbeat,
    apply,
  }
}
