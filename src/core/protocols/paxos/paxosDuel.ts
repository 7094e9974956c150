/**
 * A reduced model of Paxos for checking termination, in which all proposers propose the same value and only
 * the relative order of ballots matters (Lamport, Paxos Made Simple, 2001, section 2.4).
 */
import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { agreement, termination } from '../shared/consensus.ts'
import { paxosLabel } from './paxosLabels.ts'

/** The rules of the protocol. See `paxosVariants.ts` for the faulty variant. */
interface PaxosDuelRules {
  /** Whether a proposer retries after being preempted by a higher ballot. */
  mayRetry(): boolean
}

/**
 * Ballots wrap around at this value so that an endless duel has a finite state space. The model stays exact
 * as long as the ballots being compared are close together, which `isHigher` checks.
 */
const BALLOT_MODULUS = 8

const VALUE = 'A'

/** Returns true if ballot `a` is higher than ballot `b`. Every ballot is higher than null. */
function isHigher(a: number, b: number | null): boolean {
  if (b === null) return true
  const ahead = (a - b + BALLOT_MODULUS) % BALLOT_MODULUS
  const behind = (BALLOT_MODULUS - ahead) % BALLOT_MODULUS
  if (Math.min(ahead, behind) > BALLOT_MODULUS / 4)
    throw new RangeError(`ballots ${a} and ${b} are too far apart to be compared modulo ${BALLOT_MODULUS}`)
  return ahead > 0 && ahead < behind
}

/** Returns this proposer's lowest ballot above `highestSeen`. */
function nextBallot(highestSeen: number | null, rank: number, proposers: number): number {
  const above = highestSeen === null ? 0 : highestSeen + 1
  return (above + ((rank - (above % proposers) + proposers) % proposers)) % BALLOT_MODULUS
}

type BallotRequest = { readonly type: 'prepare' | 'accept'; readonly ballot: number }

/** An acceptor. It doesn't need to store its vote, because all proposers propose the same value. */
const acceptor = defineNode<{ promised: number | null }, BallotRequest>({
  start: () => ({ promised: null }),
  on: {
    prepare: (state, { from, body: { ballot } }, ctx) => respond(state, ctx, from, ballot, 'promise'),
    accept: (state, { from, body: { ballot } }, ctx) => respond(state, ctx, from, ballot, 'accepted'),
  },
  view: ({ promised }) => ({ promised: promised === null ? EMPTY_TEXT : `ballot ${promised}` }),
  picture: ({ promised }) => ({ status: 'acceptor', values: { promised } }),
})

/** Grants a prepare or accept request, or rejects it after promising a higher ballot. */
function respond(state: { promised: number | null }, ctx: Context, to: string, ballot: number, yes: string) {
  if (state.promised !== null && isHigher(state.promised, ballot))
    return ctx.send(to, { type: 'beaten', ballot: state.promised })
  state.promised = ballot
  ctx.send(to, { type: yes, ballot })
}

type ProposerConfig = { rank: number; proposers: number; tries: Json }

interface Proposer {
  /** The current or most recent ballot, or null if there has been none. */
  ballot: number | null
  phase: 'idle' | 'preparing' | 'accepting' | 'done'
  /** The number of positive responses in this phase. */
  yes: number
  /** The higher ballot that preempted this proposer. */
  beatenBy: number | null
  /** The number of attempts left, or null if there is no limit. */
  tries: number | null
}

type BallotResponse = { readonly type: 'promise' | 'accepted' | 'beaten'; readonly ballot: number }

/**
 * Defines a proposer that contacts the acceptors one at a time, so it has at most one message in flight. It
 * abandons a ballot as soon as an acceptor reports a higher one.
 */
function proposer(rule: PaxosDuelRules) {
  /** Sends a request to the next acceptor. Each proposer starts with a different acceptor. */
  function sendRequest(state: Proposer, ctx: Context<ProposerConfig>, type: 'prepare' | 'accept'): void {
    const next = ctx.peers[(ctx.config.rank + state.yes) % ctx.peers.length]!
    ctx.send(next, { type, ballot: state.ballot })
  }

  function countYes(state: Proposer, ctx: Context<ProposerConfig>) {
    if (state.phase === 'idle') return ctx.refuse()
    state.yes++
    const isMajority = state.yes > ctx.peers.length / 2
    // 1. Decide once a majority has accepted.
    if (isMajority && state.phase === 'accepting') {
      state.phase = 'done'
      return ctx.output({ type: 'decide', value: VALUE })
    }
    // 2. Start phase 2 once a majority has promised.
    if (isMajority) Object.assign(state, { phase: 'accepting', yes: 0 })
    // 3. Contact the next acceptor.
    sendRequest(state, ctx, state.phase === 'accepting' ? 'accept' : 'prepare')
  }

  return defineNode<Proposer, BallotResponse, ProposerConfig>({
    start(ctx) {
      // This model doesn't persist ballots, so a restarted proposer stays idle to avoid reusing a ballot.
      if (ctx.boot === 'first') ctx.arm('attempt', 0)
      return { ballot: null, phase: 'idle', yes: 0, beatenBy: null, tries: triesOf(ctx.config.tries) }
    },
    on: {
      promise: (state, _message, ctx) => countYes(state, ctx),
      accepted: (state, _message, ctx) => countYes(state, ctx),
      /** Abandons a ballot that a higher one has preempted, and schedules a retry. */
      beaten(state, { body: { ballot } }, ctx) {
        if (state.phase === 'idle') return ctx.refuse()
        Object.assign(state, { phase: 'idle', yes: 0, beatenBy: ballot })
        if (rule.mayRetry() && state.tries !== 0) ctx.arm('attempt', 1)
      },
    },
    timers: {
      /** Starts phase 1 with a ballot above the one that preempted this proposer. */
      attempt(state, ctx) {
        const { rank, proposers } = ctx.config
        if (state.tries !== null) state.tries--
        state.ballot = nextBallot(state.beatenBy, rank, proposers)
        Object.assign(state, { phase: 'preparing', yes: 0, beatenBy: null })
        sendRequest(state, ctx, 'prepare')
      },
    },
    view: ({ ballot, phase, yes }) => (ballot === null ? { ballot: 'none yet' } : { ballot, phase, yes }),
    picture: ({ phase, ballot, yes, beatenBy }) => ({
      status: phase,
      values: { ballot, granted: yes, 'preempted by': beatenBy },
    }),
  })
}

function triesOf(tries: unknown): number | null {
  if (tries === 'any') return null
  if (Number.isInteger(tries) && Number(tries) > 0) return Number(tries)
  throw new RangeError(`tries is "any" or a whole number, 1 or more, not ${String(tries)}`)
}

export const paxosDuel = defineProtocol({
  name: 'paxos-duel',
  source: 'Lamport, Paxos Made Simple, 2001, section 2.4: dueling proposers',
  says: 'a reduced model of Paxos for checking termination, with one value and only the relative order of ballots',
  cluster: ['p1', 'p2', 'a1', 'a2', 'a3'],
  rules: { mayRetry: () => true } as PaxosDuelRules,
  roles: (rule) => ({ proposer: proposer(rule), acceptor }),
  params: {
    tries: { default: 'any', says: 'the maximum number of ballots that a proposer starts' },
  },
  assign(names, { tries = 'any' }) {
    const proposers = names.filter((name) => name.startsWith('p'))
    const acceptors = names.filter((name) => name.startsWith('a'))
    const others = names.length - proposers.length - acceptors.length
    if (others > 0 || acceptors.length === 0 || proposers.length === 0 || proposers.length > 2)
      throw new RangeError(
        'paxos-duel needs one or two proposers p1 p2, acceptors a1 a2 a3 .., and nobody else',
      )
    triesOf(tries)
    return Object.fromEntries(
      names.map((name) => {
        const rank = proposers.indexOf(name)
        return rank < 0
          ? [name, { role: 'acceptor', peers: proposers, config: {} }]
          : [
              name,
              { role: 'proposer', peers: acceptors, config: { rank, proposers: proposers.length, tries } },
            ]
      }),
    )
  },
  properties: [agreement, termination],
  // Nothing is retransmitted, deduplicated or persisted. A duel is certain to end only if one proposer stops.
  tolerates: [
    { faults: ['pause', 'drift', 'delay'], except: { Termination: 'two proposers can duel forever' } },
    { faults: ['pause', 'drift', 'delay'], names: ['p1', 'a1', 'a2', 'a3'] },
  ],
  label: paxosLabel,
})
