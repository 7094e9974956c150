/** Paxos duel: a small model of Paxos that shows whether it ends. All proposers want the same value, and ballots only have an order (Lamport, Paxos Made Simple, 2001, section 2.4). */
import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { agreement, termination } from '../shared/consensus.ts'

/** The rule that `flawed/paxos.ts` replaces. */
interface PaxosDuelRules {
  /** True if a proposer that has lost against a higher ballot tries again. */
  mayRetry(): boolean
}

/**
 * Ballots are numbers modulo this, so that an endless duel has a finite number of worlds. This is exact as long as two ballots that
 * are compared are close to each other, which `isHigher` checks.
 */
const CIRCLE = 8

const VALUE = 'A'

/** True if ballot a is higher than ballot b. Every ballot is higher than null. */
function isHigher(a: number, b: number | null): boolean {
  if (b === null) return true
  const ahead = (a - b + CIRCLE) % CIRCLE
  const behind = (CIRCLE - ahead) % CIRCLE
  if (Math.min(ahead, behind) > CIRCLE / 4)
    throw new RangeError(`ballots ${a} and ${b} are too far apart to be compared modulo ${CIRCLE}`)
  return ahead > 0 && ahead < behind
}

/** The lowest ballot of this proposer above the ballot `heard`. */
function nextBallot(heard: number | null, rank: number, proposers: number): number {
  const above = heard === null ? 0 : heard + 1
  return (above + ((rank - (above % proposers) + proposers) % proposers)) % CIRCLE
}

type BallotRequest = { readonly type: 'prepare' | 'accept'; readonly ballot: number }

/** All proposers want the same value, so an acceptor does not have to remember its vote. */
const acceptor = defineNode<{ promised: number | null }, BallotRequest>({
  start: () => ({ promised: null }),
  on: {
    prepare: (state, { from, body: { ballot } }, ctx) => answer(state, ctx, from, ballot, 'promise'),
    accept: (state, { from, body: { ballot } }, ctx) => answer(state, ctx, from, ballot, 'accepted'),
  },
  view: ({ promised }) => ({ promised: promised === null ? EMPTY_TEXT : `ballot ${promised}` }),
})

function answer(state: { promised: number | null }, ctx: Context, to: string, ballot: number, yes: string) {
  if (state.promised !== null && isHigher(state.promised, ballot))
    return ctx.send(to, { type: 'beaten', ballot: state.promised })
  state.promised = ballot
  ctx.send(to, { type: yes, ballot })
}

type ProposerConfig = { rank: number; proposers: number; tries: Json }

interface Proposer {
  /** The current or last ballot; null before the first. */
  ballot: number | null
  phase: 'idle' | 'preparing' | 'accepting' | 'done'
  /** How many acceptors have said yes in this phase. */
  yes: number
  /** The higher ballot against which it has lost. */
  beatenBy: number | null
  /** How many more attempts it may make; null for any number. */
  tries: number | null
}

type Answer = { readonly type: 'promise' | 'accepted' | 'beaten'; readonly ballot: number }

/** Asks one acceptor after the other, so it never has more than one message in flight. Stops when an acceptor knows a higher ballot. */
function proposer(rule: PaxosDuelRules) {
  /** Each proposer begins with a different acceptor. */
  function ask(state: Proposer, ctx: Context<ProposerConfig>, type: 'prepare' | 'accept'): void {
    const next = ctx.peers[(ctx.config.rank + state.yes) % ctx.peers.length]!
    ctx.send(next, { type, ballot: state.ballot })
  }

  function countYes(state: Proposer, ctx: Context<ProposerConfig>) {
    if (state.phase === 'idle') return ctx.refuse()
    state.yes++
    const isMajority = state.yes > ctx.peers.length / 2
    if (isMajority && state.phase === 'accepting') {
      state.phase = 'done'
      return ctx.output({ type: 'decide', value: VALUE })
    }
    if (isMajority) Object.assign(state, { phase: 'accepting', yes: 0 })
    ask(state, ctx, state.phase === 'accepting' ? 'accept' : 'prepare')
  }

  return defineNode<Proposer, Answer, ProposerConfig>({
    start(ctx) {
      // Ballots are not on disk here, so a proposer that has restarted must not begin one again.
      if (ctx.boot === 'first') ctx.arm('attempt', 0)
      return { ballot: null, phase: 'idle', yes: 0, beatenBy: null, tries: triesOf(ctx.config.tries) }
    },
    on: {
      promise: (state, _message, ctx) => countYes(state, ctx),
      accepted: (state, _message, ctx) => countYes(state, ctx),
      beaten(state, { body: { ballot } }, ctx) {
        if (state.phase === 'idle') return ctx.refuse()
        Object.assign(state, { phase: 'idle', yes: 0, beatenBy: ballot })
        if (rule.mayRetry() && state.tries !== 0) ctx.arm('attempt', 1)
      },
    },
    timers: {
      attempt(state, ctx) {
        const { rank, proposers } = ctx.config
        if (state.tries !== null) state.tries--
        state.ballot = nextBallot(state.beatenBy, rank, proposers)
        Object.assign(state, { phase: 'preparing', yes: 0, beatenBy: null })
        ask(state, ctx, 'prepare')
      },
    },
    view: ({ ballot, phase, yes }) => (ballot === null ? { ballot: 'none yet' } : { ballot, phase, yes }),
  })
}

function triesOf(tries: unknown): number | null {
  if (tries === 'any') return null
  if (Number.isInteger(tries) && Number(tries) > 0) return Number(tries)
  throw new RangeError(`tries is "any" or a whole number, 1 or more, not ${String(tries)}`)
}

export const paxosDuel = defineProtocol({
  name: 'paxos-duel',
  source: 'Lamport, Paxos Made Simple, 2001, section 2.4: two proposers that keep on outbidding each other',
  says: 'a small model of Paxos that shows whether it ends: one value, no faults, and ballots that only have an order',
  cluster: ['p1', 'p2', 'a1', 'a2', 'a3'],
  rules: { mayRetry: () => true } as PaxosDuelRules,
  roles: (rule) => ({ proposer: proposer(rule), acceptor }),
  params: {
    tries: { default: 'any', says: 'the most ballots that a proposer begins' },
  },
  assign(names, { tries = 'any' }) {
    const proposers = names.filter((name) => name.startsWith('p'))
    const acceptors = names.filter((name) => name.startsWith('a'))
    const strangers = names.length - proposers.length - acceptors.length
    if (strangers > 0 || acceptors.length === 0 || proposers.length === 0 || proposers.length > 2)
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
  label: (body) =>
    body.type === 'decide' ? `decide ${String(body['value'])}` : `${body.type} ${String(body['ballot'])}`,
})
