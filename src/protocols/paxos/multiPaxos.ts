/** Multi-Paxos: a log of decisions. The leader runs phase 1 once for all slots, and then only phase 2 for each (Lamport, Paxos Made Simple, 2001, section 3). */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { leaderElected } from '../raft/raftProgress.ts'
import { stateMachineSafety } from '../raft/raftProperties.ts'
import { answered } from '../shared/clients.ts'
import { appliedByAll } from '../shared/consensus.ts'
import { loadOf } from '../shared/load.ts'
import type { Millis } from '../shared/millis.ts'
import { oneRoundTrip, sameOrder } from './multiPaxosProperties.ts'
import { type PaxosRules, paxosRules } from './paxos.ts'

/** The rules of Paxos that apply to a log, and those of the log. */
type MultiPaxosRules = Pick<PaxosRules, 'quorum' | 'ballot' | 'mayPromise' | 'mayAccept' | 'chooseValue'> & {
  /** True if the promises that a leader has got hold for all later slots. */
  coversLaterSlots(): boolean
  /** The slot that is applied next, if it is chosen. */
  nextToApply(applied: number, chosen: readonly number[]): number
}

const { quorum, ballot, mayPromise, mayAccept, chooseValue } = paxosRules
const rules: MultiPaxosRules = {
  quorum,
  ballot,
  mayPromise,
  mayAccept,
  chooseValue,
  coversLaterSlots: () => true,
  nextToApply: (applied) => applied + 1,
}

/** The answer to clients whose leader has heard of a newer one. */
const DEPOSED = { type: 'error', code: 13, text: 'no longer leads: the command may still be chosen' }

/** The command for an empty slot below a slot with a vote. */
const NO_OP = 'no-op'

/** A vote for a command in a slot, and the ballot in which it was cast. */
type SlotVote = {
  readonly slot: number
  readonly vballot: number
  readonly vval: string
}

type Message =
  | { readonly type: 'submit'; readonly command: string }
  | { readonly type: 'prepare'; readonly ballot: number; readonly from: number }
  | { readonly type: 'promise'; readonly ballot: number; readonly votes: readonly SlotVote[] }
  | { readonly type: 'accept'; readonly ballot: number; readonly slot: number; readonly value: string }
  | { readonly type: 'accepted'; readonly ballot: number; readonly slot: number }
  | { readonly type: 'refused'; readonly ballot: number }
  | { readonly type: 'heartbeat'; readonly ballot: number; readonly applied: number }
  | { readonly type: 'ask'; readonly from: number }
  | { readonly type: 'chosen'; readonly slot: number; readonly value: string }

type Config = { rank: number; ballots: number; electionMs: Millis; heartbeatMs: Millis }

interface State {
  role: 'follower' | 'preparing' | 'leader'
  /** The highest ballot promised, which is on disk; -1 before the first. A server first promises its own ballots to itself. */
  promised: number
  /** The highest ballot that it has heard of. Its next own ballot is above that. */
  highest: number
  /** The last vote of this acceptor in each slot, which is on disk. */
  votes: Map<number, SlotVote>
  /** While preparing: the votes that each acceptor has reported. */
  promises: Map<string, readonly SlotVote[]>
  /** At the leader: the acceptors that have voted for its proposal in each slot. */
  accepted: Map<number, readonly string[]>
  chosen: Map<number, string>
  /** The last slot whose command was applied. Slots count from 1. */
  applied: number
  /** The client that waits for the command in each slot. */
  clients: Map<number, { readonly from: string; readonly op: OperationId | null; readonly command: string }>
}

/** Every server is a proposer, an acceptor and a learner. */
function server(rule: MultiPaxosRules) {
  const servers = (ctx: Context<Config>) => ctx.peers.length + 1
  const lastOf = (slots: Iterable<number>) => Math.max(0, ...slots)

  function remember(state: State, ctx: Context<Config>): void {
    ctx.disk.write('acceptor', { promised: state.promised, votes: votesFrom(state, 1) })
    ctx.disk.sync()
  }

  function waitForLeader(ctx: Context<Config>): void {
    const electionMs = Number(ctx.config.electionMs)
    ctx.arm('election', [electionMs, 2 * electionMs])
  }

  /** A leader that hears of a higher ballot becomes a follower. */
  function observeBallot(state: State, ctx: Context<Config>, heard: number): void {
    if (heard <= state.highest) return
    state.highest = heard
    if (state.role === 'leader') {
      ctx.disarm('heartbeat')
      waitForLeader(ctx)
      for (const client of state.clients.values()) ctx.reply(client, DEPOSED)
      state.clients = new Map()
    }
    state.role = 'follower'
    state.promises = new Map()
  }

  /** Asks for promises in a higher ballot, for all slots after the last one that it has applied. False if there is no ballot left. */
  function beginBallot(state: State, ctx: Context<Config>): boolean {
    const { rank } = ctx.config
    let attempt = 0
    while (rule.ballot(attempt, rank, servers(ctx)) <= state.highest) attempt++
    const own = rule.ballot(attempt, rank, servers(ctx))
    if (own >= ctx.config.ballots) return false
    state.role = 'preparing'
    state.promised = own
    state.highest = own
    remember(state, ctx)
    state.promises = new Map([[ctx.self, votesFrom(state, state.applied + 1)]])
    ctx.broadcast({ type: 'prepare', ballot: own, from: state.applied + 1 })
    waitForLeader(ctx)
    becomeLeader(state, ctx)
    return true
  }

  /** With a majority of promises the server leads. It proposes again in every slot that may have been decided. */
  function becomeLeader(state: State, ctx: Context<Config>): void {
    if (state.promises.size < rule.quorum(servers(ctx), 1)) return
    const votes = [...state.promises.values()].flat()
    state.role = 'leader'
    state.promises = new Map()
    state.accepted = new Map()
    state.clients = new Map()
    ctx.disarm('election')
    ctx.output({
      type: 'elected',
      ballot: state.promised,
      slots: [...state.chosen.keys()].sort((a, b) => a - b),
    })
    sendHeartbeat(state, ctx)
    for (let slot = state.applied + 1; slot <= lastOf(votes.map((vote) => vote.slot)); slot++) {
      const voted = votes.filter((vote) => vote.slot === slot)
      if (!state.chosen.has(slot)) propose(state, ctx, slot, rule.chooseValue(voted, NO_OP))
    }
  }

  function propose(state: State, ctx: Context<Config>, slot: number, value: string): void {
    state.votes.set(slot, { slot, vballot: state.promised, vval: value })
    remember(state, ctx)
    state.accepted.set(slot, [ctx.self])
    ctx.broadcast({ type: 'accept', ballot: state.promised, slot, value })
    count(state, ctx, slot)
  }

  function count(state: State, ctx: Context<Config>, slot: number): void {
    if (state.accepted.get(slot)!.length < rule.quorum(servers(ctx), 2)) return
    const { vval: value } = state.votes.get(slot)!
    state.accepted.delete(slot)
    ctx.broadcast({ type: 'chosen', slot, value })
    learn(state, ctx, slot, value)
    if (!rule.coversLaterSlots() && beginBallot(state, ctx)) ctx.disarm('heartbeat')
  }

  /** Stores a chosen command, and applies chosen commands in the order of their slots. */
  function learn(state: State, ctx: Context<Config>, slot: number, value: string): void {
    state.chosen.set(slot, value)
    const findNext = () => rule.nextToApply(state.applied, [...state.chosen.keys()])
    for (let next = findNext(); state.chosen.has(next); next = findNext()) {
      const command = state.chosen.get(next)!
      state.applied = next
      ctx.output({ type: 'apply', index: next, command })
      const client = state.clients.get(next)
      state.clients.delete(next)
      if (client?.command === command) ctx.reply(client, { type: 'submit_ok', index: next })
    }
  }

  /** The leader sends a heartbeat, and repeats its proposals that are not decided yet. */
  function sendHeartbeat(state: State, ctx: Context<Config>): void {
    ctx.broadcast({ type: 'heartbeat', ballot: state.promised, applied: state.applied })
    for (const slot of [...state.accepted.keys()].sort((a, b) => a - b))
      ctx.broadcast({ type: 'accept', ballot: state.promised, slot, value: state.votes.get(slot)!.vval })
    ctx.arm('heartbeat', Number(ctx.config.heartbeatMs))
  }

  return defineNode<State, Message, Config>({
    start(ctx) {
      const kept = ctx.disk.read<{ promised: number; votes: readonly SlotVote[] }>('acceptor')
      waitForLeader(ctx)
      return {
        role: 'follower',
        promised: kept?.promised ?? -1,
        highest: kept?.promised ?? -1,
        votes: new Map(kept?.votes.map((vote) => [vote.slot, vote])),
        promises: new Map(),
        accepted: new Map(),
        chosen: new Map(),
        applied: 0,
        clients: new Map(),
      }
    },
    on: {
      submit(state, { from, op, body: { command } }, ctx) {
        if (state.role !== 'leader')
          return ctx.reply({ from, op }, { type: 'error', code: 11, text: 'this server does not lead' })
        const slot = lastOf([...state.votes.keys(), ...state.chosen.keys()]) + 1
        state.clients.set(slot, { from, op, command })
        propose(state, ctx, slot, command)
      },
      prepare(state, { from, body }, ctx) {
        observeBallot(state, ctx, body.ballot)
        if (!rule.mayPromise(body.ballot, state.promised))
          return ctx.send(from, { type: 'refused', ballot: state.promised })
        state.promised = body.ballot
        remember(state, ctx)
        waitForLeader(ctx)
        ctx.send(from, { type: 'promise', ballot: body.ballot, votes: votesFrom(state, body.from) })
      },
      promise(state, { from, body }, ctx) {
        if (state.role !== 'preparing' || body.ballot !== state.promised) return ctx.refuse()
        state.promises.set(from, body.votes)
        becomeLeader(state, ctx)
      },
      accept(state, { from, body: { ballot, slot, value } }, ctx) {
        observeBallot(state, ctx, ballot)
        if (!rule.mayAccept(ballot, state.promised))
          return ctx.send(from, { type: 'refused', ballot: state.promised })
        state.promised = Math.max(state.promised, ballot)
        state.votes.set(slot, { slot, vballot: ballot, vval: value })
        remember(state, ctx)
        waitForLeader(ctx)
        ctx.send(from, { type: 'accepted', ballot, slot })
      },
      accepted(state, { from, body: { ballot, slot } }, ctx) {
        const before = state.accepted.get(slot)
        if (state.role !== 'leader' || ballot !== state.promised || !before || before.includes(from))
          return ctx.refuse()
        state.accepted.set(slot, [...before, from].sort())
        count(state, ctx, slot)
      },
      refused(state, { body: { ballot } }, ctx) {
        observeBallot(state, ctx, ballot)
      },
      heartbeat(state, { from, body: { ballot, applied } }, ctx) {
        observeBallot(state, ctx, ballot)
        if (ballot < state.promised) return ctx.send(from, { type: 'refused', ballot: state.promised })
        waitForLeader(ctx)
        if (applied > state.applied) ctx.send(from, { type: 'ask', from: state.applied + 1 })
      },
      ask(state, { from, body }, ctx) {
        for (let slot = body.from; slot <= state.applied; slot++) {
          const value = state.chosen.get(slot)
          if (value !== undefined) ctx.send(from, { type: 'chosen', slot, value })
        }
      },
      chosen(state, { body: { slot, value } }, ctx) {
        if (state.chosen.has(slot)) return ctx.refuse()
        learn(state, ctx, slot, value)
      },
    },
    timers: {
      /** The server has heard no leader for a while. */
      election(state, ctx) {
        if (!beginBallot(state, ctx)) return ctx.refuse()
      },
      heartbeat: sendHeartbeat,
    },
    view(state) {
      const { role, promised, chosen, applied } = state
      const words = votesFrom(state, 1).map(
        ({ slot, vballot, vval }) => `${slot}: ${vval} in ballot ${vballot}`,
      )
      const decided = [...chosen].sort(([a], [b]) => a - b).map(([slot, value]) => `${slot}: ${value}`)
      return {
        role,
        promised: promised < 0 ? EMPTY_TEXT : `ballot ${promised}`,
        votes: words.join(', ') || 'none',
        chosen: decided.join(', ') || EMPTY_TEXT,
        applied,
      }
    },
  })
}

/** The votes of an acceptor from this slot on, in the order of the slots. */
function votesFrom({ votes }: State, first: number): readonly SlotVote[] {
  return [...votes.values()].filter(({ slot }) => slot >= first).sort((a, b) => a.slot - b.slot)
}

export const multiPaxos = defineProtocol({
  name: 'multi-paxos',
  source: 'Lamport, Paxos Made Simple, 2001, section 3',
  says: 'a log of Paxos decisions: a leader asks for promises once, for all slots, and then only for votes',
  cluster: ['n1', 'n2', 'n3'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    electionMs: { default: 150, says: 'a server without a leader waits this long, or up to twice as long' },
    heartbeatMs: { default: 50, says: 'how often a leader sends a heartbeat' },
    ballots: { default: 1_000_000, says: 'ballots are 0 .. ballots - 1 (to bound a search)' },
  },
  assign: (names, params) =>
    Object.fromEntries(
      names.map((name, rank) => [
        name,
        { role: 'server', peers: names.filter((other) => other !== name), config: { ...params, rank } },
      ]),
    ),
  requests: {
    submit: { to: 'server', fields: { command: 'x' }, says: 'asks the leader to have a command chosen' },
  },
  properties: [stateMachineSafety, leaderElected, appliedByAll, sameOrder, oneRoundTrip, answered],
  load: loadOf(12, (_dice, i) => ({ type: 'submit', command: `x${i}` })),
  label: labelOf,
})

/** The text of messages and outputs in a picture. */
function labelOf(body: { readonly type: string; readonly [field: string]: unknown }): string {
  const { type } = body
  const [ballot, slot, value] = [body['ballot'], body['slot'], body['value']].map(String)
  switch (type) {
    case 'promise': {
      const votes = body['votes'] as readonly SlotVote[]
      const words = votes.map((vote) => `${vote.slot}=${vote.vval}@${vote.vballot}`)
      return `promise ${words.join(' ') || ballot}`
    }
    case 'accept':
      return `accept ${ballot} ${slot}=${value}`
    case 'accepted':
      return `accepted ${ballot} ${slot}`
    case 'chosen':
      return `chosen ${slot}=${value}`
    case 'apply':
      return `apply ${String(body['index'])}: ${String(body['command'])}`
    case 'submit':
      return `submit ${String(body['command'])}`
    case 'submit_ok':
      return `ok, at ${String(body['index'])}`
    case 'elected':
      return `leader of ${ballot}`
    case 'error':
      return String(body['text'])
    case 'ask':
      return `ask from ${String(body['from'])}`
    default:
      return `${type} ${ballot}`
  }
}
