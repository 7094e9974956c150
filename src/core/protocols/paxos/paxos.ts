/**
 * Single-decree Paxos with separate proposers, acceptors and learners (Lamport, Paxos Made Simple, 2001,
 * section 2).
 */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type NodeDisk, type OperationId } from '../../node/node.ts'
import type { Assignment } from '../../world/model.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { consensus, termination } from '../shared/consensus.ts'
import type { Millis } from '../shared/millis.ts'
import { backoffMs } from './backoff.ts'
import { paxosPictures } from './ballotPicture.ts'
import { paxosLabel } from './paxosLabels.ts'
import { acceptorPicture, proposerPicture } from './paxosPicture.ts'
import { replyIsChosen } from './paxosProperties.ts'
import { duellingProposers, halfAcceptedValue } from './paxosSituations.ts'

/** An acceptor's state: the highest ballot it has promised, and the ballot and value of its latest vote. */
export interface Acceptor {
  /** The highest ballot promised, or -1 if there is none. */
  promised: number
  /** The ballot of the latest vote, or -1 if there is none. */
  vballot: number
  vval: string | null
}

/** The vote that a promise reports. */
export interface Vote {
  readonly vballot: number
  readonly vval: string
}

/**
 * The limit on ballots exists only to bound a search. A proposer uses up a ballot with every timeout, so the
 * default must outlast a long network partition.
 */
export const DEFAULT_BALLOTS = 1_000_000

/** The rules of the protocol. See `paxosVariants.ts` for faulty variants. */
export interface PaxosRules {
  /** Returns the quorum size for a phase. Every phase 1 quorum must intersect every phase 2 quorum. */
  quorum(acceptors: number, phase: 1 | 2): number
  /**
   * Returns the ballot for a proposer's attempt `n`. Both `n` and `rank` start at 0. Two proposers must never
   * use the same ballot.
   */
  ballot(n: number, rank: number, proposers: number): number
  /** Syncs a ballot, promise or vote to disk before any message that depends on it is sent. */
  force(disk: NodeDisk, what: 'ballot' | 'promise' | 'vote'): void
  /**
   * Whether an acceptor responds to a prepare request, thereby promising never to vote in a lower ballot. A
   * request for the ballot already promised is a duplicate and gets the same response, which is safe because
   * each ballot belongs to a single proposer.
   */
  mayPromise(ballot: number, promised: number): boolean
  /**
   * Returns the vote to report in a promise. `vballot` is the ballot of the vote, not the promised ballot.
   */
  report(acceptor: Readonly<Acceptor>): { readonly vballot: number; readonly vval: string | null }
  /** Returns the value of the highest-ballot vote, or the proposer's own value if there are no votes. */
  chooseValue(votes: readonly Vote[], own: string): string
  /**
   * Returns the key under which a vote is counted. Only votes for the same ballot and value may share a key.
   */
  tally(ballot: number, value: string): string
  /**
   * Whether an acceptor votes for an accept request. The acceptor need not have received the matching prepare
   * request.
   */
  mayAccept(ballot: number, promised: number): boolean
}

export const paxosRules: PaxosRules = {
  quorum: (acceptors) => Math.floor(acceptors / 2) + 1,
  ballot: (n, rank, proposers) => n * proposers + rank,
  force: (disk) => disk.sync(),
  mayPromise: (ballot, promised) => ballot >= promised,
  report: ({ vballot, vval }) => ({ vballot, vval }),
  chooseValue: (votes, own) =>
    votes.reduce((best, vote) => (vote.vballot > best.vballot ? vote : best), { vballot: -1, vval: own })
      .vval,
  tally: (ballot, value) => `${ballot} ${value}`,
  mayAccept: (ballot, promised) => ballot >= promised,
}

type ToAcceptor =
  | { readonly type: 'prepare'; readonly ballot: number }
  | { readonly type: 'accept'; readonly ballot: number; readonly value: string }

/** Defines an acceptor, which persists its state before it responds. */
function acceptor(rule: PaxosRules) {
  /** Makes the promise or vote durable with an fsync. */
  function persist(state: Acceptor, ctx: Context, what: 'promise' | 'vote'): void {
    ctx.disk.write('acceptor', state)
    rule.force(ctx.disk, what)
  }

  return defineNode<Acceptor, ToAcceptor>({
    start: (ctx) => ctx.disk.read<Acceptor>('acceptor') ?? { promised: -1, vballot: -1, vval: null },
    on: {
      /** Phase 1b: promises not to vote in any lower ballot. */
      prepare(state, { from, body: { ballot } }, ctx) {
        // 1. Ignore the request after promising a higher ballot or voting in this one.
        if (state.vballot >= ballot || !rule.mayPromise(ballot, state.promised)) return ctx.refuse()
        const vote = rule.report(state)
        // 2. Make the promise durable.
        state.promised = ballot
        persist(state, ctx, 'promise')
        // 3. Reply with the promise and the latest vote.
        ctx.send(from, { type: 'promise', ballot, ...vote })
      },
      /** Phase 2b: votes for a proposal. */
      accept(state, { body: { ballot, value } }, ctx) {
        // 1. Ignore the request after promising a higher ballot.
        if (!rule.mayAccept(ballot, state.promised)) return ctx.refuse()
        // 2. Accept the proposal, and make the vote durable.
        state.promised = ballot
        state.vballot = ballot
        state.vval = value
        persist(state, ctx, 'vote')
        // 3. Notify the learners.
        ctx.broadcast({ type: 'accepted', ballot, value })
      },
    },
    view: ({ promised, vballot, vval }) => ({
      promised: promised < 0 ? EMPTY_TEXT : `ballot ${promised}`,
      voted: vval === null ? 'for nothing' : `for ${vval} in ballot ${vballot}`,
    }),
    picture: acceptorPicture,
  })
}

type ToLearner = { readonly type: 'accepted'; readonly ballot: number; readonly value: string }

interface Learner {
  decided: string | null
  /** The acceptors that have voted, keyed by ballot and value (for example, `0 A`). */
  votes: Map<string, readonly string[]>
}

type Accepted = { readonly from: string; readonly body: ToLearner }

/** Counts a vote. A value is chosen once a quorum has voted for it in the same ballot. */
function learn(rule: PaxosRules, state: Learner, ctx: Context, accepted: Accepted, quorum: number) {
  const {
    from,
    body: { ballot, value },
  } = accepted
  if (state.decided !== null) return ctx.refuse()
  // 1. Count each acceptor once per ballot and value.
  const key = rule.tally(ballot, value)
  const votes = state.votes.get(key) ?? []
  if (votes.includes(from)) return ctx.refuse()
  state.votes.set(key, [...votes, from].sort())
  // 2. Wait for a quorum of matching votes.
  if (votes.length + 1 < quorum) return
  // 3. Decide on the value, which is now chosen.
  state.decided = value
  state.votes = new Map()
  ctx.output({ type: 'decide', value })
}

function learner(rule: PaxosRules) {
  return defineNode<Learner, ToLearner, { acceptors: number }>({
    start: () => ({ decided: null, votes: new Map() }),
    on: {
      accepted: (state, message, ctx) =>
        learn(rule, state, ctx, message, rule.quorum(ctx.config.acceptors, 2)),
    },
    view: ({ decided }) => ({ decided: decided ?? EMPTY_TEXT }),
    picture: ({ decided }) => ({ status: 'learner', values: { decided } }),
  })
}

type ToProposer =
  | ToLearner
  | { readonly type: 'propose'; readonly value: string }
  | {
      readonly type: 'promise'
      readonly ballot: number
      readonly vballot: number
      readonly vval: string | null
    }

export type ProposerConfig = {
  /** The value to propose at startup. If this is not a string, the proposer waits for a client's value. */
  value: Json
  rank: number
  proposers: number
  ballots: number
  patienceMs: Millis
}

interface Proposer extends Learner {
  value: string | null
  /** The number of attempts so far. Persisted so that no ballot is reused after a crash. */
  attempts: number
  /** The ballot in progress. */
  ballot: number
  /** The promises received, each with the vote that it reports. Null outside phase 1. */
  promises: Map<string, Vote | null> | null
  clients: { from: string; op: OperationId | null }[]
}

/** Defines a proposer. It also acts as a learner, because its clients wait for the decision (section 2.3). */
function proposer(rule: PaxosRules) {
  const quorum = (ctx: Context, phase: 1 | 2) => rule.quorum(ctx.peers.length, phase)

  function proposeValue(state: Proposer, ctx: Context, value: string): void {
    state.value = value
    ctx.output({ type: 'propose', value })
    ctx.arm('attempt', 0)
  }

  return defineNode<Proposer, ToProposer, ProposerConfig>({
    start(ctx) {
      const state: Proposer = {
        decided: null,
        votes: new Map(),
        value: null,
        attempts: ctx.disk.read<number>('attempts') ?? 0,
        ballot: -1,
        promises: null,
        clients: [],
      }
      const { value } = ctx.config
      if (typeof value === 'string') proposeValue(state, ctx, value)
      return state
    },
    on: {
      /** Proposes a client's value, or replies immediately if a value is already chosen. */
      propose(state, { from, op, body: { value } }, ctx) {
        if (state.decided !== null)
          return ctx.reply({ from, op }, { type: 'propose_ok', value: state.decided })
        state.clients.push({ from, op })
        if (state.value === null) proposeValue(state, ctx, value)
      },
      /** Phase 2a: proposes a value once a quorum has promised. */
      promise(state, { from, body: { ballot, vballot, vval } }, ctx) {
        // 1. Ignore the promise unless its ballot is in phase 1.
        if (ballot !== state.ballot || state.promises === null || state.value === null) return ctx.refuse()
        state.promises.set(from, vval === null ? null : { vballot, vval })
        // 2. Wait for promises from a quorum.
        if (state.promises.size < quorum(ctx, 1)) return
        const votes = [...state.promises.values()].filter((vote) => vote !== null)
        state.promises = null
        // 3. Propose the value of the highest-ballot vote, or this proposer's own if there are no votes.
        ctx.broadcast({ type: 'accept', ballot, value: rule.chooseValue(votes, state.value) })
      },
      /** Counts a vote, and replies to the waiting clients once a quorum has chosen a value. */
      accepted(state, message, ctx) {
        const refused = learn(rule, state, ctx, message, quorum(ctx, 2))
        if (refused !== undefined || state.decided === null) return refused
        ctx.disarm('attempt')
        for (const client of state.clients) ctx.reply(client, { type: 'propose_ok', value: state.decided })
        state.clients = []
      },
    },
    timers: {
      /**
       * Abandons the current ballot and starts a higher one. Two proposers can preempt each other forever.
       */
      attempt(state, ctx) {
        const { rank, proposers, ballots, patienceMs } = ctx.config
        // 1. Choose a higher ballot that no other proposer can use.
        const ballot = rule.ballot(state.attempts, rank, proposers)
        if (ballot >= ballots) return ctx.refuse()
        state.attempts++
        state.ballot = ballot
        state.promises = new Map()
        // 2. Make the attempt durable, so that the ballot isn't reused after a crash.
        ctx.disk.write('attempts', state.attempts)
        rule.force(ctx.disk, 'ballot')
        // 3. Send a prepare request to every acceptor (phase 1a).
        ctx.broadcast({ type: 'prepare', ballot })
        const timeoutMs = backoffMs(Number(patienceMs), state.attempts)
        // 4. Retry after a randomized timeout, which lets one of two competing proposers finish.
        ctx.arm('attempt', [timeoutMs, 3 * timeoutMs])
      },
    },
    view: ({ decided, ballot, promises, value }) => ({
      wants: value ?? EMPTY_TEXT,
      ...(ballot >= 0 && { ballot: promises === null ? `${ballot}, accepts sent` : `${ballot}, preparing` }),
      ...(promises !== null && promises.size > 0 && { promises: [...promises.keys()] }),
      ...(decided !== null && { decided }),
    }),
    picture: proposerPicture,
  })
}

export const paxos = defineProtocol({
  name: 'paxos',
  source: 'Lamport, The Part-Time Parliament, TOCS 1998; Paxos Made Simple, 2001, section 2',
  says: 'proposers collect promises and then votes; a value is chosen once a majority has voted for it in one ballot',
  cluster: ['p1', 'p2', 'a1', 'a2', 'a3'],
  rules: paxosRules,
  roles: (rule) => ({ proposer: proposer(rule), acceptor: acceptor(rule), learner: learner(rule) }),
  params: {
    ballots: {
      default: DEFAULT_BALLOTS,
      says: 'the number of ballots available; a proposer stops when it has used its share',
    },
    propose: { default: true, says: 'whether each proposer proposes its own value at startup' },
    patienceMs: { default: 50, says: 'the minimum timeout before a proposer retries with a higher ballot' },
  },
  assign(names, params) {
    const proposers = names.filter((name) => name.startsWith('p'))
    const acceptors = names.filter((name) => name.startsWith('a'))
    const learners = names.filter((name) => !proposers.includes(name) && !acceptors.includes(name))
    if (proposers.length === 0 || acceptors.length === 0)
      throw new RangeError(
        'paxos needs proposers p1 p2 .. and acceptors a1 a2 a3 ..; other names are learners',
      )
    const { ballots = DEFAULT_BALLOTS, propose = true, patienceMs = 50 } = params
    const assignment = (name: string): Assignment => {
      const rank = proposers.indexOf(name)
      const value = propose === true ? String.fromCharCode(65 + rank) : null
      if (rank >= 0)
        return {
          role: 'proposer',
          peers: acceptors,
          config: { value, rank, proposers: proposers.length, ballots, patienceMs },
        }
      return acceptors.includes(name)
        ? { role: 'acceptor', peers: [...proposers, ...learners], config: {} }
        : { role: 'learner', peers: [], config: { acceptors: acceptors.length } }
    }
    return Object.fromEntries(names.map((name) => [name, assignment(name)]))
  },
  requests: {
    propose: {
      to: 'proposer',
      fields: { value: 'A' },
      says: 'proposes a value; the response carries the chosen value',
    },
  },
  properties: [...consensus(), termination, replyIsChosen],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1 } },
    {
      faults: BENIGN_FAULTS,
      names: ['p1', 'p2', 'p3', 'a1', 'a2', 'a3', 'a4', 'a5', 'l1'],
      params: { patienceMs: 100 },
      staysDown: { count: 2 },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['p1', 'p2', 'a1', 'a2', 'a3', 'a4'],
      params: { propose: false },
      except: { Termination: 'clients send each proposal once, so a fault can leave nothing to decide' },
      requests: [
        { atMs: 100, client: 'ann', to: 'p1', body: { type: 'propose', value: 'A' } },
        { atMs: 100, client: 'bob', to: 'p2', body: { type: 'propose', value: 'B' } },
        { atMs: 900, client: 'carl', to: 'p1', body: { type: 'propose', value: 'C' } },
      ],
    },
  ],
  situations: [duellingProposers, halfAcceptedValue],
  label: paxosLabel,
  pictures: paxosPictures,
})
