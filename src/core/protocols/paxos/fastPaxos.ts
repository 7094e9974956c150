/**
 * Single-decree Fast Paxos, in which proposers send their values directly to the acceptors (Lamport, Fast
 * Paxos, 2006).
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { consensus, termination } from '../shared/consensus.ts'
import { backoffMs } from './backoff.ts'
import { fastPaxosPictures } from './ballotPicture.ts'
import { conflictFallsBack, firstBallotDecides } from './fastPaxosProperties.ts'
import { DEFAULT_BALLOTS, type Acceptor as PaxosAcceptor, type ProposerConfig, type Vote } from './paxos.ts'
import { paxosLabel } from './paxosLabels.ts'
import { acceptorPicture, proposerPicture } from './paxosPicture.ts'

/** The counts needed to interpret the votes that acceptors report for a fast ballot. */
interface Sample {
  readonly acceptors: number
  /** The number of acceptors that responded, including those that have not voted. */
  readonly answers: number
  /** The number of votes needed to choose a value in a fast ballot. */
  readonly fastQuorum: number
}

/** The rules of the protocol. See `fastPaxosVariants.ts` for faulty variants. */
interface FastPaxosRules {
  /** Returns the quorum size. Any two fast quorums and any classic quorum must share an acceptor. */
  quorum(acceptors: number, kind: 'classic' | 'fast'): number
  /** Whether `ballot` is fast, meaning that acceptors may vote for a value from any proposer. */
  isFast(ballot: number): boolean
  /** Whether an acceptor that last voted in `vballot` may vote for a proposed value in `ballot`. */
  mayVote(ballot: number, vballot: number): boolean
  /** Whether a proposer runs phase 1 before it opens a fast ballot. */
  asksFirst(): boolean
  /**
   * Returns the value that a fast ballot may have chosen, or null if the reported votes rule out every value.
   */
  chooseValue(votes: readonly string[], sample: Sample): string | null
}

export const fastPaxosRules: FastPaxosRules = {
  quorum: (acceptors, kind) => (kind === 'fast' ? Math.ceil((3 * acceptors) / 4) : majority(acceptors)),
  isFast: (ballot) => ballot % 2 === 0,
  mayVote: (ballot, vballot) => ballot > vballot,
  asksFirst: () => true,
  chooseValue(votes, { acceptors, answers, fastQuorum }) {
    // If all reported votes agree, keep their value. A proposer may have been forced to propose it because an
    // earlier ballot chose it.
    if (new Set(votes).size === 1) return votes[0]!
    // The acceptors that did not respond may all have voted for the same value.
    const missing = acceptors - answers
    return votes.find((value) => countOf(votes, value) + missing >= fastQuorum) ?? null
  },
}

function majority(acceptors: number): number {
  return Math.floor(acceptors / 2) + 1
}

export function countOf(votes: readonly string[], value: string): number {
  return votes.filter((vote) => vote === value).length
}

interface Acceptor extends PaxosAcceptor {
  /** The latest fast ballot in which this acceptor may vote for any proposed value. */
  open: number
}

type ToAcceptor =
  | { readonly type: 'propose'; readonly value: string }
  | { readonly type: 'prepare'; readonly ballot: number }
  | { readonly type: 'any'; readonly ballot: number }
  | { readonly type: 'accept'; readonly ballot: number; readonly value: string }

/**
 * Defines an acceptor. Ballot 0 is a fast ballot and is open from the start. It needs no phase 1, because no
 * vote can precede it.
 */
function acceptor(rule: FastPaxosRules) {
  /** Makes the acceptor's state durable with an fsync. */
  function persist(state: Acceptor, ctx: Context): void {
    ctx.disk.write('acceptor', state)
    ctx.disk.sync()
  }

  /** Casts a durable vote and notifies the learners. */
  function vote(state: Acceptor, ctx: Context, ballot: number, value: string): void {
    state.promised = ballot
    state.vballot = ballot
    state.vval = value
    persist(state, ctx)
    ctx.broadcast({ type: 'accepted', ballot, value })
  }

  return defineNode<Acceptor, ToAcceptor>({
    start: (ctx) => ctx.disk.read<Acceptor>('acceptor') ?? { promised: 0, open: 0, vballot: -1, vval: null },
    on: {
      /** Votes for the first value that arrives while a fast ballot is open. */
      propose(state, { body: { value } }, ctx) {
        if (state.open < state.promised || !rule.mayVote(state.open, state.vballot)) return ctx.refuse()
        vote(state, ctx, state.open, value)
      },
      /** Phase 1b: durably promises not to vote in a lower ballot, and reports the latest vote. */
      prepare(state, { from, body: { ballot } }, ctx) {
        if (ballot < state.promised || ballot <= state.vballot) return ctx.refuse()
        state.promised = ballot
        persist(state, ctx)
        ctx.send(from, { type: 'promise', ballot, vballot: state.vballot, vval: state.vval })
      },
      /** Opens a fast ballot, in which the acceptor may vote for any proposer's value. */
      any(state, { body: { ballot } }, ctx) {
        if (ballot < state.promised || ballot <= state.open) return ctx.refuse()
        state.promised = ballot
        state.open = ballot
        persist(state, ctx)
      },
      /** Phase 2b: votes for the coordinator's value, unless a higher ballot has been promised. */
      accept(state, { body: { ballot, value } }, ctx) {
        if (ballot < state.promised || ballot <= state.vballot) return ctx.refuse()
        vote(state, ctx, ballot, value)
      },
    },
    view: ({ promised, open, vballot, vval }) => ({
      promised: `ballot ${promised}`,
      'votes for any value': open === promised && vballot < open,
      voted: vval === null ? 'for nothing' : `for ${vval} in ballot ${vballot}`,
    }),
    picture: (state) => ({
      ...acceptorPicture(state),
      ...(state.open === state.promised && state.vballot < state.open && { status: 'accepts any' }),
    }),
  })
}

type ToProposer =
  | { readonly type: 'accepted'; readonly ballot: number; readonly value: string }
  | {
      readonly type: 'promise'
      readonly ballot: number
      readonly vballot: number
      readonly vval: string | null
    }

interface Proposer {
  /**
   * The value to propose when any value is safe. This is the proposer's own value or, if it has none, the
   * value of the first vote that it received.
   */
  value: string | null
  decided: string | null
  /** The votes received, by ballot and then by acceptor. */
  votes: Map<number, Map<string, string>>
  /** The number of ballots this proposer has started. Persisted so that no ballot is reused after a crash. */
  attempts: number
  /** This proposer's latest ballot, or -1 if it has started none since it booted. */
  ballot: number
  /** The promises received, each with the vote that it reports. Null outside phase 1. */
  promises: Map<string, Vote | null> | null
}

/** Defines a proposer, which also acts as a learner and a coordinator. The first proposer owns ballot 0. */
function proposer(rule: FastPaxosRules) {
  const quorumOf = (ctx: Context<ProposerConfig>, ballot: number) =>
    rule.quorum(ctx.peers.length, rule.isFast(ballot) ? 'fast' : 'classic')

  /** Returns the value that a later ballot must propose, or null if any value is safe. */
  function findValue(ctx: Context<ProposerConfig>, answers: readonly (Vote | null)[]): string | null {
    const votes = answers.filter((vote) => vote !== null)
    // 1. Consider only the votes in the highest reported ballot.
    const last = Math.max(...votes.map(({ vballot }) => vballot))
    const values = votes.filter(({ vballot }) => vballot === last).map(({ vval }) => vval)
    // 2. If that ballot was classic, it has only one value.
    if (values.length === 0 || !rule.isFast(last)) return values[0] ?? null
    const acceptors = ctx.peers.length
    const fastQuorum = rule.quorum(acceptors, 'fast')
    // 3. If it was fast, pick the value that a fast quorum may have chosen.
    return rule.chooseValue(values, { acceptors, answers: answers.length, fastQuorum })
  }

  /**
   * Starts this proposer's next ballot, or returns false if no ballots are left. Proposers own ballots in
   * pairs: a fast ballot and the classic ballot that follows it.
   */
  function beginBallot(state: Proposer, ctx: Context<ProposerConfig>): boolean {
    const { rank, proposers, ballots } = ctx.config
    const pair = Math.floor(state.attempts / 2) * proposers + rank
    const ballot = 2 * pair + (state.attempts % 2)
    if (ballot >= ballots) return false
    state.attempts++
    state.ballot = ballot
    ctx.disk.write('attempts', state.attempts)
    ctx.disk.sync()
    return true
  }

  /** Phase 2a: proposes one value, or opens a fast ballot if any value is safe. */
  function startPhase2(state: Proposer, ctx: Context<ProposerConfig>, found: string | null): void {
    const { ballot, value } = state
    state.promises = null
    if (found !== null || !rule.isFast(ballot))
      return ctx.broadcast({ type: 'accept', ballot, value: found ?? value! })
    ctx.broadcast({ type: 'any', ballot })
    ctx.broadcast({ type: 'propose', value: value! })
  }

  /**
   * Performs coordinated recovery. Votes in this proposer's fast ballot double as promises for the next
   * ballot, because an acceptor that has voted can no longer vote in that ballot or an earlier one.
   */
  function recoverFromCollision(state: Proposer, ctx: Context<ProposerConfig>): void {
    const answers = [...state.votes.get(state.ballot)!.values()]
    const votes = answers.map((vval) => ({ vballot: state.ballot, vval }))
    const isCollision =
      answers.length >= rule.quorum(ctx.peers.length, 'classic') && findValue(ctx, votes) === null
    if (isCollision && beginBallot(state, ctx)) startPhase2(state, ctx, null)
  }

  function waitForDecision({ attempts }: Proposer, ctx: Context<ProposerConfig>): void {
    const timeoutMs = backoffMs(Number(ctx.config.patienceMs), attempts)
    // A randomized timeout lets one of two competing proposers finish.
    ctx.arm('attempt', [timeoutMs, 3 * timeoutMs])
  }

  return defineNode<Proposer, ToProposer, ProposerConfig>({
    start(ctx) {
      const { rank, value } = ctx.config
      const attempts = ctx.disk.read<number>('attempts') ?? (rank === 0 ? 1 : 0)
      if (typeof value === 'string') {
        ctx.output({ type: 'propose', value })
        ctx.arm('propose', 0)
      }
      return {
        value: typeof value === 'string' ? value : null,
        decided: null,
        votes: new Map(),
        attempts,
        ballot: rank === 0 && attempts === 1 ? 0 : -1,
        promises: null,
      }
    },
    on: {
      accepted(state, { from, body: { ballot, value } }, ctx) {
        const votes = state.votes.get(ballot) ?? new Map<string, string>()
        if (state.decided !== null || votes.get(from) === value) return ctx.refuse()
        // 1. Record the vote.
        state.votes.set(ballot, votes.set(from, value))
        if (state.value === null) waitForDecision(state, ctx)
        state.value ??= value
        // 2. Decide if the value has a quorum, fast or classic. Otherwise, if votes collide in this
        // proposer's fast ballot, recover in a classic one.
        if (countOf([...votes.values()], value) >= quorumOf(ctx, ballot)) {
          state.decided = value
          state.votes = new Map()
          state.promises = null
          ctx.disarm('attempt')
          ctx.output({ type: 'decide', value, ballot })
        } else if (ballot === state.ballot && rule.isFast(ballot)) recoverFromCollision(state, ctx)
      },
      /** Starts phase 2 once a classic quorum has promised. */
      promise(state, { from, body: { ballot, vballot, vval } }, ctx) {
        if (ballot !== state.ballot || state.promises === null) return ctx.refuse()
        state.promises.set(from, vval === null ? null : { vballot, vval })
        if (state.promises.size < rule.quorum(ctx.peers.length, 'classic')) return
        startPhase2(state, ctx, findValue(ctx, [...state.promises.values()]))
      },
    },
    timers: {
      /** Sends the value directly to the acceptors, bypassing the coordinator. */
      propose(state, ctx) {
        ctx.broadcast({ type: 'propose', value: state.value! })
        // Only a decision cancels the timeout, so arming it after one would start new ballots forever.
        if (state.decided === null) waitForDecision(state, ctx)
      },
      /** Starts this proposer's next ballot because nothing was decided before the timeout. */
      attempt(state, ctx) {
        if (!beginBallot(state, ctx)) return ctx.refuse()
        waitForDecision(state, ctx)
        if (rule.isFast(state.ballot) && !rule.asksFirst()) return startPhase2(state, ctx, null)
        state.promises = new Map()
        ctx.broadcast({ type: 'prepare', ballot: state.ballot })
      },
    },
    view: ({ decided, value, ballot }) => ({
      wants: value ?? EMPTY_TEXT,
      ...(ballot >= 0 && { ballot }),
      decided: decided ?? EMPTY_TEXT,
    }),
    picture: proposerPicture,
  })
}

export const fastPaxos = defineProtocol({
  name: 'fast-paxos',
  source: 'Lamport, Fast Paxos, Distributed Computing 19(2), 2006',
  says: 'proposers send their values directly to the acceptors, and only a collision needs another ballot',
  cluster: ['p1', 'p2', 'a1', 'a2', 'a3', 'a4'],
  rules: fastPaxosRules,
  roles: (rule) => ({ proposer: proposer(rule), acceptor: acceptor(rule) }),
  params: {
    ballots: {
      default: DEFAULT_BALLOTS,
      says: 'the number of ballots available; even ballots are fast and odd ones are classic',
    },
    patienceMs: { default: 50, says: 'the minimum timeout before a proposer starts another ballot' },
  },
  assign(names, { ballots = DEFAULT_BALLOTS, patienceMs = 50 }) {
    const proposers = names.filter((name) => name.startsWith('p'))
    const acceptors = names.filter((name) => name.startsWith('a'))
    if (
      proposers.length === 0 ||
      acceptors.length === 0 ||
      proposers.length + acceptors.length < names.length
    )
      throw new RangeError('fast-paxos needs proposers p1 p2 .., acceptors a1 a2 a3 .., and nobody else')
    const settings = { proposers: proposers.length, ballots, patienceMs }
    return Object.fromEntries(
      names.map((name) => {
        const rank = proposers.indexOf(name)
        return rank < 0
          ? [name, { role: 'acceptor', peers: proposers, config: {} }]
          : [
              name,
              {
                role: 'proposer',
                peers: acceptors,
                config: { value: String.fromCharCode(65 + rank), rank, ...settings },
              },
            ]
      }),
    )
  },
  properties: [...consensus(), termination, firstBallotDecides, conflictFallsBack],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1 } },
    { faults: BENIGN_FAULTS, names: ['p1', 'p2', 'a1', 'a2', 'a3'], staysDown: { count: 1 } },
    {
      faults: BENIGN_FAULTS,
      names: ['p1', 'p2', 'p3', 'a1', 'a2', 'a3', 'a4', 'a5'],
      params: { patienceMs: 100 },
      staysDown: { count: 2 },
    },
  ],
  label: paxosLabel,
  pictures: fastPaxosPictures,
})
