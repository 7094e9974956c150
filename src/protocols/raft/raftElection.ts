/** Raft's leader election: one leader a term, by majority vote (Ongaro & Ousterhout 2014, section 5.2; Ongaro's thesis, section 3.4). */
import { type Context, defineNode, type NodeDisk, type StateView } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { type CheckQuorumRules, checkQuorum, checkQuorumRules } from './raftCheckQuorum.ts'
import type {
  Election,
  ElectionConfig,
  ElectionMessage,
  ElectionState,
  LastEntry,
  Received,
} from './raftElectionState.ts'
import { type PreVoteRules, preVote, preVoteRules } from './raftPreVote.ts'
import { leaderElected } from './raftProgress.ts'
import { electionSafety } from './raftProperties.ts'
import { electionSituations } from './raftSituations.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
export interface RaftElectionRules extends PreVoteRules, CheckQuorumRules {
  /** Forces currentTerm and votedFor to disk before any message about them leaves. */
  forceVote(disk: NodeDisk): void
  /** True if the server has not voted in this term, or has voted for this candidate. */
  isFree(votedFor: string | null, candidate: string): boolean
  /** True if the log of the candidate is at least as up to date. The last term counts first, then the length (5.4.1). */
  mayVote(candidate: LastEntry, own: LastEntry): boolean
  isMajority(votes: number, servers: number): boolean
  /** True if a vote counts. Votes of another term must not. */
  mayCount(voteTerm: number, currentTerm: number): boolean
  /** True if a message comes from the leader of an earlier term. Nobody must follow it (5.1). */
  isStale(term: number, currentTerm: number): boolean
  /** True if a server answers messages of earlier terms. The answer tells an old leader that its term is over (5.1). */
  answersPast(): boolean
  /** The range from which each election timeout is chosen at random, so that votes are not split for ever (5.2). */
  timeoutMs(electionMs: number, rangeMs: number): readonly [number, number]
  /** True if a message of the leader restarts the election timeout. */
  heedsLeader(): boolean
}

export const raftElectionRules: RaftElectionRules = {
  ...preVoteRules,
  ...checkQuorumRules,
  forceVote: (disk) => disk.sync(),
  isFree: (votedFor, candidate) => votedFor === null || votedFor === candidate,
  mayVote: (candidate, own) =>
    candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index),
  isMajority: (votes, servers) => 2 * votes > servers,
  mayCount: (voteTerm, currentTerm) => voteTerm === currentTerm,
  isStale: (term, currentTerm) => term < currentTerm,
  answersPast: () => true,
  timeoutMs: (electionMs, rangeMs) => [electionMs, electionMs + rangeMs],
  heedsLeader: () => true,
}

/** The node that holds an election: with a log, or without one. */
interface ElectionHost<State, Config> {
  last(state: State): LastEntry
  /** Called when the node has won the election. */
  lead(state: State, ctx: Context<Config>): void
  /** A decision needs a majority in each of these groups. Default: one group of all servers. */
  groups?(state: State, ctx: Context<Config>): readonly (readonly string[])[]
}

/** Makes the handlers and timers of an election, and the functions that the rest of the node calls. */
export function election<State extends ElectionState, Config extends ElectionConfig>(
  rule: RaftElectionRules,
  host: ElectionHost<State, Config>,
) {
  const own: Election<State, Config> = {
    seeTerm(state, ctx, term) {
      if (term <= state.currentTerm) return false
      state.currentTerm = term
      state.votedFor = null
      state.leader = null
      own.becomeFollower(state, ctx)
      return true
    },
    remember({ currentTerm, votedFor }, ctx) {
      ctx.disk.write('vote', { currentTerm, votedFor })
      rule.forceVote(ctx.disk)
    },
    becomeFollower(state, ctx) {
      if (state.role === 'leader') {
        ctx.disarm('heartbeat')
        quorum.stopLeading(state, ctx)
        own.waitForLeader(ctx)
      }
      state.role = 'follower'
      state.votes = []
    },
    campaign(state, ctx) {
      state.role = 'candidate'
      state.currentTerm++
      state.votedFor = ctx.self
      state.leader = null
      state.votes = [ctx.self]
      own.remember(state, ctx)
      const { term: lastLogTerm, index: lastLogIndex } = host.last(state)
      ctx.broadcast({ type: 'RequestVote', term: state.currentTerm, lastLogTerm, lastLogIndex })
      own.waitForLeader(ctx)
      count(state, ctx)
    },
    waitForLeader(ctx) {
      const electionMs = Number(ctx.config.electionMs)
      ctx.arm('election', rule.timeoutMs(electionMs, Number(ctx.config.rangeMs ?? electionMs)))
    },
    isMajority: (state, ctx, who) =>
      (host.groups?.(state, ctx) ?? [[ctx.self, ...ctx.peers]]).every((group) =>
        rule.isMajority(group.filter((name) => who.includes(name)).length, group.length),
      ),
    last: host.last,
  }
  const quorum = checkQuorum(rule, own)
  const asking = preVote(rule, own, quorum.listens)

  function count(state: State, ctx: Context<Config>): void {
    if (!own.isMajority(state, ctx, state.votes)) return
    state.role = 'leader'
    state.leader = ctx.self
    state.votes = []
    ctx.disarm('election')
    quorum.startLeading(state, ctx)
    host.lead(state, ctx)
  }

  return {
    seeTerm: own.seeTerm,
    remember: own.remember,
    isMajority: own.isMajority,
    /** Asks for votes at once, without waiting for the timer. */
    campaign: own.campaign,
    /** Stops leading, and waits for another leader. */
    stepDown: own.becomeFollower,
    /** Notes that a follower has answered this leader. */
    hear: quorum.hear,
    /** Follows the leader of the current term. A candidate has then lost. */
    follow(state: State, ctx: Context<Config>, leader: string): void {
      own.becomeFollower(state, ctx)
      state.leader = leader
      quorum.hearLeader(state, ctx)
      if (rule.heedsLeader()) own.waitForLeader(ctx)
    },
    /** The first state: term and vote come from the disk. */
    start(ctx: Context<Config>): ElectionState {
      const vote = ctx.disk.read<{ currentTerm: number; votedFor: string | null }>('vote')
      own.waitForLeader(ctx)
      return {
        role: 'follower',
        currentTerm: vote?.currentTerm ?? 0,
        votedFor: vote?.votedFor ?? null,
        leader: null,
        votes: [],
        hearsLeader: false,
        heard: [],
      }
    },
    on: {
      ...asking.on,
      RequestVote(state: State, { from, body }: Received<'RequestVote'>, ctx: Context<Config>) {
        if (ctx.config.checkQuorum === true && !quorum.listens(state)) return ctx.refuse()
        if (body.term < state.currentTerm && !rule.answersPast()) return ctx.refuse()
        const isNew = own.seeTerm(state, ctx, body.term)
        const candidate = { term: body.lastLogTerm, index: body.lastLogIndex }
        const voteGranted =
          body.term === state.currentTerm &&
          rule.isFree(state.votedFor, from) &&
          rule.mayVote(candidate, host.last(state))
        if (voteGranted) {
          state.votedFor = from
          own.waitForLeader(ctx)
        }
        if (isNew || voteGranted) own.remember(state, ctx)
        ctx.send(from, { type: 'RequestVoteResult', term: state.currentTerm, voteGranted })
      },
      RequestVoteResult(state: State, { from, body }: Received<'RequestVoteResult'>, ctx: Context<Config>) {
        if (own.seeTerm(state, ctx, body.term)) return own.remember(state, ctx)
        const counts = state.role === 'candidate' && body.voteGranted
        if (!counts || !rule.mayCount(body.term, state.currentTerm) || state.votes.includes(from))
          return ctx.refuse()
        state.votes = [...state.votes, from].sort()
        count(state, ctx)
      },
    },
    timers: {
      ...quorum.timers,
      /** The server has heard no leader for a while. It begins a new term, votes for itself, and asks all others (5.2). */
      election(state: State, ctx: Context<Config>) {
        if (state.currentTerm >= ctx.config.terms) return ctx.refuse()
        if (ctx.config.preVote === true) return asking.ask(state, ctx)
        own.campaign(state, ctx)
      },
    },
  }
}

export function heartbeat(ctx: Context<ElectionConfig>): void {
  ctx.arm('heartbeat', Number(ctx.config.heartbeatMs))
}

type Message =
  | ElectionMessage
  | { readonly type: 'AppendEntries'; readonly term: number }
  | { readonly type: 'AppendEntriesResult'; readonly term: number }

/** A server without a log. Its leader sends only heartbeats. */
function server(rule: RaftElectionRules) {
  const vote = election<ElectionState, ElectionConfig>(rule, {
    last: () => ({ term: 0, index: 0 }),
    lead(state, ctx) {
      ctx.output({ type: 'elected', term: state.currentTerm, log: [] })
      sendHeartbeat(state, ctx)
    },
  })

  function sendHeartbeat(state: ElectionState, ctx: Context<ElectionConfig>): void {
    ctx.broadcast({ type: 'AppendEntries', term: state.currentTerm })
    heartbeat(ctx)
  }

  return defineNode<ElectionState, Message, ElectionConfig>({
    start: vote.start,
    on: {
      ...vote.on,
      AppendEntries(state, { from, body: { term } }, ctx) {
        const answer = () => ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm })
        // The answer tells the leader of an earlier term that its term is over.
        if (rule.isStale(term, state.currentTerm)) return rule.answersPast() ? answer() : ctx.refuse()
        if (vote.seeTerm(state, ctx, term)) vote.remember(state, ctx)
        vote.follow(state, ctx, from)
        if (ctx.config.checkQuorum === true) answer()
      },
      AppendEntriesResult(state, { from, body: { term } }, ctx) {
        if (vote.seeTerm(state, ctx, term)) return vote.remember(state, ctx)
        if (state.role !== 'leader' || term < state.currentTerm) return ctx.refuse()
        vote.hear(state, from)
      },
    },
    timers: { ...vote.timers, heartbeat: sendHeartbeat },
    view: electionView,
  })
}

export const raftParams = {
  electionMs: {
    default: 150,
    says: 'an election timeout is chosen at random from this value to twice as much',
  },
  heartbeatMs: { default: 50, says: 'how often a leader sends a heartbeat' },
  preVote: { default: false, says: 'true if a server asks who would vote for it before it begins a term' },
  checkQuorum: {
    default: false,
    says: 'true if a leader resigns when a majority does not answer, and servers that hear a leader ignore candidates',
  },
  terms: { default: 1_000_000, says: 'the last term that can begin (to bound a search)' },
} as const

export const raftElection = defineProtocol({
  name: 'raft-election',
  source: 'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, section 5.2',
  says: 'servers elect a leader by majority, at most one in each term',
  cluster: ['n1', 'n2', 'n3'],
  rules: raftElectionRules,
  roles: (rule) => ({ server: server(rule) }),
  params: raftParams,
  assign: (names, params) => assignAlike('server', names, params),
  properties: [electionSafety, leaderElected],
  situations: electionSituations,
  label: raftLabel,
})

export function electionView({ role, currentTerm, votedFor, votes, leader }: ElectionState): StateView {
  const others = role === 'follower' || role === 'leader' ? [] : votes
  return {
    role: role === 'follower' && leader !== null ? `follows ${leader}` : role,
    term: currentTerm,
    ...(votedFor !== null && { votedFor }),
    ...(others.length > 0 && { votes: others }),
  }
}

/** The text of messages and outputs in a picture. */
export function raftLabel(body: { readonly type: string; readonly [field: string]: unknown }): string {
  const { type, term } = body
  if (type === 'RequestVoteResult') return `${body['voteGranted'] === true ? 'vote' : 'no vote'} T${term}`
  if (type === 'PreVoteResult') return `${body['voteGranted'] === true ? 'would vote' : 'would not'} T${term}`
  if (type === 'elected') return `leader of T${term}`
  if (type === 'resigned') return `resigns T${term}`
  return typeof term === 'number' ? `${type} T${term}` : type
}
