/**
 * Raft leader election, which elects at most one leader per term by majority vote (Ongaro & Ousterhout 2014,
 * section 5.2; Ongaro's thesis, section 3.4).
 */

import { type Context, defineNode, type NodeDisk, type StateView } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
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
import { raftLabel } from './raftLabels.ts'
import { raftPictures } from './raftPicture.ts'
import { type PreVoteRules, preVote, preVoteRules } from './raftPreVote.ts'
import { leaderElected } from './raftProgress.ts'
import { electionSafety } from './raftProperties.ts'
import { electionSituations } from './raftSituations.ts'
import { despiteMinority, raftTolerances } from './raftTolerances.ts'

/** The rules of leader election. See `raftVariants.ts` for faulty variants. */
export interface RaftElectionRules extends PreVoteRules, CheckQuorumRules {
  /** Syncs `currentTerm` and `votedFor` to disk before any message that depends on them is sent. */
  forceVote(disk: NodeDisk): void
  /** Returns true if the server has either not voted in this term or already voted for this candidate. */
  isFree(votedFor: string | null, candidate: string): boolean
  /**
   * Whether the candidate's log is at least as up to date as the voter's. Last terms are compared first, then
   * log lengths (5.4.1).
   */
  mayVote(candidate: LastEntry, own: LastEntry): boolean
  isMajority(votes: number, servers: number): boolean
  /** Whether a vote counts. Votes from other terms must be ignored. */
  mayCount(voteTerm: number, currentTerm: number): boolean
  /** Whether a message comes from the leader of an earlier term, and so must be rejected (5.1). */
  isStale(term: number, currentTerm: number): boolean
  /**
   * Whether a server replies to stale messages. A deposed leader learns the new term from such a reply (5.1).
   */
  answersPast(): boolean
  /** Returns the range of the randomized election timeout, which keeps split votes from repeating (5.2). */
  timeoutMs(electionMs: number, rangeMs: number): readonly [number, number]
  /** Whether a message from the leader resets the election timer. */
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

/** The hooks that connect leader election to the rest of the server, which may or may not have a log. */
interface ElectionHost<State, Config> {
  last(state: State): LastEntry
  /** Called when the server wins an election. */
  lead(state: State, ctx: Context<Config>): void
  /** Returns the groups that must each supply a majority. Defaults to a single group of all servers. */
  groups?(state: State, ctx: Context<Config>): readonly (readonly string[])[]
}

/** Creates the election's handlers and timers, along with the functions that the rest of the server calls. */
export function election<State extends ElectionState, Config extends ElectionConfig>(
  rule: RaftElectionRules,
  host: ElectionHost<State, Config>,
) {
  const core: Election<State, Config> = {
    /** Adopts a newer term and reverts to follower. Returns false if the term isn't newer. */
    observeTerm(state, ctx, term) {
      if (term <= state.currentTerm) return false
      state.currentTerm = term
      state.votedFor = null
      state.leader = null
      core.becomeFollower(state, ctx)
      return true
    },
    /** Makes `currentTerm` and `votedFor` durable with an fsync. */
    persist({ currentTerm, votedFor }, ctx) {
      ctx.disk.write('vote', { currentTerm, votedFor })
      rule.forceVote(ctx.disk)
    },
    becomeFollower(state, ctx) {
      if (state.role === 'leader') {
        ctx.disarm('heartbeat')
        quorum.stopLeading(state, ctx)
        core.resetElectionTimer(ctx)
      }
      state.role = 'follower'
      state.votes = []
    },
    campaign(state, ctx, isTransfer = false) {
      // 1. Become a candidate and increment `currentTerm`.
      state.role = 'candidate'
      state.currentTerm++
      // 2. Vote for self.
      state.votedFor = ctx.self
      state.leader = null
      state.votes = [ctx.self]
      // 3. Make the term and the vote durable.
      core.persist(state, ctx)
      const { term: lastLogTerm, index: lastLogIndex } = host.last(state)
      const request = { type: 'RequestVote', term: state.currentTerm, lastLogTerm, lastLogIndex }
      // 4. Send RequestVote to all other servers.
      ctx.broadcast(isTransfer ? { ...request, transfer: true } : request)
      // 5. Reset the election timer.
      core.resetElectionTimer(ctx)
      tallyVotes(state, ctx)
    },
    resetElectionTimer(ctx) {
      const electionMs = Number(ctx.config.electionMs)
      ctx.arm('election', rule.timeoutMs(electionMs, Number(ctx.config.rangeMs ?? electionMs)))
    },
    isMajority: (state, ctx, voters) =>
      (host.groups?.(state, ctx) ?? [[ctx.self, ...ctx.peers]]).every((group) =>
        rule.isMajority(group.filter((name) => voters.includes(name)).length, group.length),
      ),
    last: host.last,
  }
  const quorum = checkQuorum(rule, core)
  const preVoting = preVote(rule, core, quorum.listens)

  /** Becomes leader once a majority (a quorum) has granted its votes. */
  function tallyVotes(state: State, ctx: Context<Config>): void {
    if (!core.isMajority(state, ctx, state.votes)) return
    state.role = 'leader'
    state.leader = ctx.self
    state.votes = []
    ctx.disarm('election')
    quorum.startLeading(state, ctx)
    host.lead(state, ctx)
  }

  return {
    observeTerm: core.observeTerm,
    persist: core.persist,
    isMajority: core.isMajority,
    /** Starts an election immediately, without waiting for the timeout. */
    campaign: core.campaign,
    /** Reverts to follower and waits for another leader. */
    stepDown: core.becomeFollower,
    /** Records that a follower has responded to this leader. */
    recordResponse: quorum.recordResponse,
    /** Recognizes `leader` as the leader of the current term. A candidate reverts to follower. */
    follow(state: State, ctx: Context<Config>, leader: string): void {
      core.becomeFollower(state, ctx)
      state.leader = leader
      quorum.recordLeaderContact(state, ctx)
      if (rule.heedsLeader()) core.resetElectionTimer(ctx)
    },
    /** Returns the initial state, with the term and vote restored from disk. */
    start(ctx: Context<Config>): ElectionState {
      const vote = ctx.disk.read<{ currentTerm: number; votedFor: string | null }>('vote')
      core.resetElectionTimer(ctx)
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
      ...preVoting.on,
      RequestVote(state: State, { from, body }: Received<'RequestVote'>, ctx: Context<Config>) {
        const isSticky = ctx.config.checkQuorum === true && body.transfer !== true
        // 1. With CheckQuorum, ignore the request while there is a live leader.
        if (isSticky && !quorum.listens(state)) return ctx.refuse()
        if (body.term < state.currentTerm && !rule.answersPast()) return ctx.refuse()
        // 2. If the candidate's term is newer, adopt it and revert to follower.
        const isNew = core.observeTerm(state, ctx, body.term)
        const candidate = { term: body.lastLogTerm, index: body.lastLogIndex }
        // 3. Grant the vote if the term is current, `votedFor` is null or the candidate, and the candidate's
        // log is at least as up to date.
        const voteGranted =
          body.term === state.currentTerm &&
          rule.isFree(state.votedFor, from) &&
          rule.mayVote(candidate, host.last(state))
        if (voteGranted) {
          state.votedFor = from
          core.resetElectionTimer(ctx)
        }
        // 4. Make the term and the vote durable.
        if (isNew || voteGranted) core.persist(state, ctx)
        // 5. Reply with `currentTerm` and `voteGranted`.
        ctx.send(from, { type: 'RequestVoteResult', term: state.currentTerm, voteGranted })
      },
      RequestVoteResult(state: State, { from, body }: Received<'RequestVoteResult'>, ctx: Context<Config>) {
        // 1. If the voter's term is newer, adopt it and revert to follower.
        if (core.observeTerm(state, ctx, body.term)) return core.persist(state, ctx)
        // 2. Count each vote granted in this term once.
        const counts = state.role === 'candidate' && body.voteGranted
        if (!counts || !rule.mayCount(body.term, state.currentTerm) || state.votes.includes(from))
          return ctx.refuse()
        state.votes = [...state.votes, from].sort()
        // 3. Become leader on votes from a majority.
        tallyVotes(state, ctx)
      },
    },
    timers: {
      ...quorum.timers,
      /** Starts an election, or a Pre-Vote round if enabled, when the election timeout expires (5.2). */
      election(state: State, ctx: Context<Config>) {
        if (state.currentTerm >= ctx.config.terms) return ctx.refuse()
        if (ctx.config.preVote === true) return preVoting.requestPreVotes(state, ctx)
        core.campaign(state, ctx)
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

/** Defines a server without a log, whose leader sends only heartbeats. */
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
        const reply = () => ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm })
        // 1. Reject a stale term. The reply lets a deposed leader learn the new term.
        if (rule.isStale(term, state.currentTerm)) return rule.answersPast() ? reply() : ctx.refuse()
        // 2. If the leader's term is newer, adopt it durably.
        if (vote.observeTerm(state, ctx, term)) vote.persist(state, ctx)
        // 3. Follow the leader and reset the election timer.
        vote.follow(state, ctx, from)
        if (ctx.config.checkQuorum === true) reply()
      },
      /** Steps down on seeing a newer term. Otherwise, records the reply for CheckQuorum. */
      AppendEntriesResult(state, { from, body: { term } }, ctx) {
        if (vote.observeTerm(state, ctx, term)) return vote.persist(state, ctx)
        if (state.role !== 'leader' || term < state.currentTerm) return ctx.refuse()
        vote.recordResponse(state, from)
      },
    },
    timers: { ...vote.timers, heartbeat: sendHeartbeat },
    view: electionView,
    picture: electionPicture,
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
  terms: { default: 1_000_000, says: 'the last term that can begin (to bound a search)', isBound: true },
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
  tolerates: despiteMinority(raftTolerances(['LeaderElected'])),
  situations: electionSituations,
  label: raftLabel,
  pictures: raftPictures,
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

export function electionPicture({ role, currentTerm, votedFor }: ElectionState): NodePicture {
  return {
    status: `${role}, term ${currentTerm}`,
    leads: role === 'leader',
    term: currentTerm,
    values: { 'voted for': votedFor },
  }
}

/** A learner's edited copy of another protocol may import this. */
export { raftLabel }
