/** Linearizable reads at any server with the ReadIndex protocol, which bypasses the log. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

/** A waiting client. Respond with `ctx.reply(client, { type: 'get_ok', value })`. */
interface Client {
  from: string
  op: OperationId | null
}

type ReadMessage =
  | { type: 'get' }
  | { type: 'ReadIndex'; read: string }
  | { type: 'ReadIndexResult'; read: string; index: number }
  | { type: 'Confirm'; term: number; round: number }
  | { type: 'ConfirmResult'; term: number; round: number }

/** A ReadIndex request, which waits until a majority has confirmed the leader in `round` or later. */
interface IndexRequest {
  from: string
  read: string
  round: number
  confirmedBy: Set<string>
}

interface ReadState {
  /** The pending reads, by request ID. `index` is null until the leader has supplied it. */
  reads: Map<string, { client: Client; index: number | null }>
  /** On a leader: the requests that await confirmation. */
  requests: IndexRequest[]
  round: number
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

/** Requests a read index for each read that has none, and retries until the leader responds. */
function requestIndexes(state: State, ctx: Context<Config>): void {
  const open = [...state.reads].filter(([, { index }]) => index === null)
  if (open.length === 0) return
  for (const [read] of open) {
    if (state.role === 'leader') confirmLeadership(state, ctx, ctx.self, read)
    else if (state.leader !== null) ctx.send(state.leader, { type: 'ReadIndex', read })
  }
  ctx.arm('ask', ctx.config.heartbeatMs)
}

/** Asks the peers to confirm this leader. A request that is still pending keeps its round. */
function confirmLeadership(state: State, ctx: Context<Config>, from: string, read: string): void {
  if (!state.requests.some((other) => other.from === from && other.read === read)) {
    state.round++
    state.requests.push({ from, read, round: state.round, confirmedBy: new Set([ctx.self]) })
  }
  ctx.broadcast({ type: 'Confirm', term: state.currentTerm, round: state.round })
  answerReads(state, ctx)
}

function learnIndex(state: State, read: string, index: number): void {
  const waiting = state.reads.get(read)
  if (waiting !== undefined && waiting.index === null) waiting.index = index
}

/** Called whenever entries have been committed or applied. */
function answerReads(state: State, ctx: Context<Config>): void {
  if (state.role !== 'leader') state.requests = []
  const isConfirmed = ({ confirmedBy }: IndexRequest) => 2 * confirmedBy.size > ctx.peers.length + 1
  const hasCommittedInTerm = termAt(state.log, state.commitIndex) === state.currentTerm
  const due = hasCommittedInTerm ? state.requests.filter(isConfirmed) : []
  state.requests = state.requests.filter((each) => !due.includes(each))
  for (const { from, read } of due) {
    if (from === ctx.self) learnIndex(state, read, state.commitIndex)
    else ctx.send(from, { type: 'ReadIndexResult', read, index: state.commitIndex })
  }
  for (const [read, { client, index }] of [...state.reads]) {
    if (index === null || state.lastApplied < index) continue
    state.reads.delete(read)
    ctx.reply(client, { type: 'get_ok', value: state.value })
  }
}

export const server = defineNode<State, Message, Config>({
  start: (ctx) => ({ ...startLog(ctx), reads: new Map(), requests: [], round: 0 }),
  on: {
    ...logHandlers(),
    get(state, { from, op }, ctx) {
      state.reads.set(`${from} ${op?.n}`, { client: { from, op }, index: null })
      requestIndexes(state, ctx)
    },
    ReadIndex(state, { from, body }, ctx) {
      if (state.role === 'leader') confirmLeadership(state, ctx, from, body.read)
    },
    ReadIndexResult(state, { body }, ctx) {
      learnIndex(state, body.read, body.index)
      answerReads(state, ctx)
    },
    Confirm(state, { from, body: { term, round } }, ctx) {
      seeTerm(state, term, ctx)
      if (term === state.currentTerm) ctx.send(from, { type: 'ConfirmResult', term, round })
    },
    ConfirmResult(state, { from, body: { term, round } }, ctx) {
      if (state.role !== 'leader' || term !== state.currentTerm) return
      for (const each of state.requests) if (each.round <= round) each.confirmedBy.add(from)
      answerReads(state, ctx)
    },
  },
  timers: { ...logTimers(), ask: requestIndexes },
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
