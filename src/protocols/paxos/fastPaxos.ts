/** Fast Paxos for one decision: proposers send their values directly to the acceptors (Lamport, Fast Paxos, 2006). */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { consensus, termination } from '../shared/consensus.ts'
import { conflictFallsBack, firstBallotDecides } from './fastPaxosProperties.ts'
import type { Acceptor as PaxosAcceptor, ProposerConfig, Vote } from './paxos.ts'

/** What the votes of a fast ballot came from. */
interface Sample {
  readonly acceptors: number
  /** How many acceptors have answered, also those that have not voted. */
  readonly answers: number
  /** How many votes decide in a fast ballot. */
  readonly fastQuorum: number
}

/** The rules of the protocol. `flawed/fastPaxos.ts` replaces one of them at a time. */
interface FastPaxosRules {
  /** How many acceptors a ballot needs. Any two fast quorums and a classic one must have an acceptor in common. */
  quorum(acceptors: number, kind: 'classic' | 'fast'): number
  /** In a fast ballot, acceptors may vote for what any proposer sends them. */
  isFast(ballot: number): boolean
  /** True if an acceptor may vote for the value of a proposer in this ballot. `vballot` is the ballot of its last vote. */
  mayVote(ballot: number, vballot: number): boolean
  /** True if a proposer asks for promises before it opens a fast ballot. */
  asksFirst(): boolean
  /** The value that a fast ballot may have chosen, from the votes of those who answered; null if it has chosen none. */
  chooseValue(votes: readonly string[], sample: Sample): string | null
}

export const fastPaxosRules: FastPaxosRules = {
  quorum: (acceptors, kind) => (kind === 'fast' ? Math.ceil((3 * acceptors) / 4) : majority(acceptors)),
  isFast: (ballot) => ballot % 2 === 0,
  mayVote: (ballot, vballot) => ballot > vballot,
  asksFirst: () => true,
  chooseValue(votes, { acceptors, answers, fastQuorum }) {
    // A proposer may have asked for this value, because an earlier ballot had chosen it.
    if (new Set(votes).size === 1) return votes[0]!
    // All who have not answered may have voted for the same value.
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
  /** The latest fast ballot in which it may vote for what a proposer sends. */
  open: number
}

type ToAcceptor =
  | { readonly type: 'propose'; readonly value: string }
  | { readonly type: 'prepare'; readonly ballot: number }
  | { readonly type: 'any'; readonly ballot: number }
  | { readonly type: 'accept'; readonly ballot: number; readonly value: string }

/** Ballot 0 is fast and open from the start: nobody can have voted before it, so nobody has to ask for promises. */
function acceptor(rule: FastPaxosRules) {
  function remember(state: Acceptor, ctx: Context): void {
    ctx.disk.write('acceptor', state)
    ctx.disk.sync()
  }

  function vote(state: Acceptor, ctx: Context, ballot: number, value: string): void {
    state.promised = ballot
    state.vballot = ballot
    state.vval = value
    remember(state, ctx)
    ctx.broadcast({ type: 'accepted', ballot, value })
  }

  return defineNode<Acceptor, ToAcceptor>({
    start: (ctx) => ctx.disk.read<Acceptor>('acceptor') ?? { promised: 0, open: 0, vballot: -1, vval: null },
    on: {
      propose(state, { body: { value } }, ctx) {
        if (state.open < state.promised || !rule.mayVote(state.open, state.vballot)) return ctx.refuse()
        vote(state, ctx, state.open, value)
      },
      prepare(state, { from, body: { ballot } }, ctx) {
        if (ballot < state.promised || ballot <= state.vballot) return ctx.refuse()
        state.promised = ballot
        remember(state, ctx)
        ctx.send(from, { type: 'promise', ballot, vballot: state.vballot, vval: state.vval })
      },
      any(state, { body: { ballot } }, ctx) {
        if (ballot < state.promised || ballot <= state.open) return ctx.refuse()
        state.promised = ballot
        state.open = ballot
        remember(state, ctx)
      },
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
  /** What it proposes if it is free to choose: its own value, or else the first one that it has seen a vote for. */
  value: string | null
  decided: string | null
  /** By ballot and acceptor. */
  votes: Map<number, Map<string, string>>
  /** How many ballots of its own have begun. It is also on disk, so that no ballot is used again after a crash. */
  attempts: number
  /** The latest of its own ballots; -1 before the first, and after a crash. */
  ballot: number
  /** The promises so far, with the votes that they report; null while it does not ask. */
  promises: Map<string, Vote | null> | null
}

/** Proposers also learn what is decided, and start new ballots. The first proposer owns ballot 0. */
function proposer(rule: FastPaxosRules) {
  const quorumOf = (ctx: Context<ProposerConfig>, ballot: number) =>
    rule.quorum(ctx.peers.length, rule.isFast(ballot) ? 'fast' : 'classic')

  /** The value that a later ballot must propose; null if it is free. */
  function findValue(ctx: Context<ProposerConfig>, answers: readonly (Vote | null)[]): string | null {
    const votes = answers.filter((vote) => vote !== null)
    const last = Math.max(...votes.map(({ vballot }) => vballot))
    const values = votes.filter(({ vballot }) => vballot === last).map(({ vval }) => vval)
    if (values.length === 0 || !rule.isFast(last)) return values[0] ?? null
    const acceptors = ctx.peers.length
    const fastQuorum = rule.quorum(acceptors, 'fast')
    return rule.chooseValue(values, { acceptors, answers: answers.length, fastQuorum })
  }

  /** Each proposer owns pairs of ballots: a fast one, and the classic one after it. False if there is none left. */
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

  function askForVotes(state: Proposer, ctx: Context<ProposerConfig>, found: string | null): void {
    const { ballot, value } = state
    state.promises = null
    if (found !== null || !rule.isFast(ballot))
      return ctx.broadcast({ type: 'accept', ballot, value: found ?? value! })
    ctx.broadcast({ type: 'any', ballot })
    ctx.broadcast({ type: 'propose', value: value! })
  }

  /** The votes of its own fast ballot serve as promises for the next ballot: whoever has voted has no earlier vote left to cast. */
  function recoverFromCollision(state: Proposer, ctx: Context<ProposerConfig>): void {
    const answers = [...state.votes.get(state.ballot)!.values()]
    const votes = answers.map((vval) => ({ vballot: state.ballot, vval }))
    const isCollision =
      answers.length >= rule.quorum(ctx.peers.length, 'classic') && findValue(ctx, votes) === null
    if (isCollision && beginBallot(state, ctx)) askForVotes(state, ctx, null)
  }

  function waitForDecision(ctx: Context<ProposerConfig>): void {
    const patienceMs = Number(ctx.config.patienceMs)
    // A random delay lets one of two competing proposers finish.
    ctx.arm('attempt', [patienceMs, 3 * patienceMs])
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
        state.votes.set(ballot, votes.set(from, value))
        if (state.value === null) waitForDecision(ctx)
        state.value ??= value
        if (countOf([...votes.values()], value) >= quorumOf(ctx, ballot)) {
          state.decided = value
          state.votes = new Map()
          state.promises = null
          ctx.disarm('attempt')
          ctx.output({ type: 'decide', value, ballot })
        } else if (ballot === state.ballot && rule.isFast(ballot)) recoverFromCollision(state, ctx)
      },
      promise(state, { from, body: { ballot, vballot, vval } }, ctx) {
        if (ballot !== state.ballot || state.promises === null) return ctx.refuse()
        state.promises.set(from, vval === null ? null : { vballot, vval })
        if (state.promises.size < rule.quorum(ctx.peers.length, 'classic')) return
        askForVotes(state, ctx, findValue(ctx, [...state.promises.values()]))
      },
    },
    timers: {
      propose(state, ctx) {
        ctx.broadcast({ type: 'propose', value: state.value! })
        waitForDecision(ctx)
      },
      /** Nothing was decided for a while: the proposer begins the next ballot of its own. */
      attempt(state, ctx) {
        if (!beginBallot(state, ctx)) return ctx.refuse()
        waitForDecision(ctx)
        if (rule.isFast(state.ballot) && !rule.asksFirst()) return askForVotes(state, ctx, null)
        state.promises = new Map()
        ctx.broadcast({ type: 'prepare', ballot: state.ballot })
      },
    },
    view: ({ decided, value, ballot }) => ({
      wants: value ?? EMPTY_TEXT,
      ...(ballot >= 0 && { ballot }),
      decided: decided ?? EMPTY_TEXT,
    }),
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
      default: 100,
      says: 'ballots are 0 .. ballots - 1: the even ones are fast, the odd ones classic',
    },
    patienceMs: { default: 50, says: 'the shortest time before a proposer starts another ballot' },
  },
  assign(names, { ballots = 100, patienceMs = 50 }) {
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
  label(body) {
    const { type, ballot, value } = body
    if (type === 'promise' && body['vval'] !== null)
      return `promise ${String(body['vval'])}@${String(body['vballot'])}`
    if (type === 'accepted') return `vote ${String(value)}@${String(ballot)}`
    if (type === 'propose' || type === 'decide') return `${type} ${String(value)}`
    return value === undefined ? `${type} ${String(ballot)}` : `${type} ${String(ballot)} ${String(value)}`
  },
})
