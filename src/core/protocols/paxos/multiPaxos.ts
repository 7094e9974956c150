/**
 * Multi-Paxos, a replicated log whose leader runs phase 1 once for all slots and then only phase 2 for each
 * slot (Lamport, Paxos Made Simple, 2001, section 3).
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { leaderElected } from '../raft/raftProgress.ts'
import { stateMachineSafety } from '../raft/raftProperties.ts'
import { answered } from '../shared/clients.ts'
import { appliedByAll } from '../shared/consensus.ts'
import { loadOf } from '../shared/load.ts'
import type { Millis } from '../shared/millis.ts'
import { multiPaxosPictures } from './ballotPicture.ts'
import { acknowledgedInLog, NO_OP, oneRoundTrip, onlySubmitted, sameOrder } from './multiPaxosProperties.ts'
import { DEFAULT_BALLOTS, type PaxosRules, paxosRules } from './paxos.ts'
import { multiPaxosLabel } from './paxosLabels.ts'

/** The Paxos rules that carry over to a log, plus the rules specific to Multi-Paxos. */
type MultiPaxosRules = Pick<PaxosRules, 'quorum' | 'ballot' | 'mayPromise' | 'mayAccept' | 'chooseValue'> & {
  /** Whether the promises that a leader has collected also cover all later slots. */
  coversLaterSlots(): boolean
  /** Returns the next slot to apply. That slot is applied as soon as its value is chosen. */
  nextToApply(applied: number, chosen: readonly number[]): number
  /**
   * Whether to acknowledge a waiting client when another leader reports the command chosen for its slot.
   * Commands carry no request id, so an equal command may belong to a different client.
   */
  mayAcknowledge(submitted: string, chosen: string): boolean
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
  mayAcknowledge: () => false,
}

/** The reply to waiting clients when the leader learns of a higher ballot. */
const DEPOSED = { type: 'error', code: 13, text: 'no longer leads: the command may still be chosen' }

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
  /**
   * The highest ballot promised, initially -1. Persisted. A server that starts a ballot makes the first
   * promise for that ballot itself.
   */
  promised: number
  /** The highest ballot seen. The next ballot that this server starts will be higher. */
  highest: number
  /** This acceptor's latest vote in each slot. Persisted. */
  votes: Map<number, SlotVote>
  /** The votes reported by each acceptor during phase 1. */
  promises: Map<string, readonly SlotVote[]>
  /** The acceptors that have accepted the proposal in each slot. Leader only. */
  accepted: Map<number, readonly string[]>
  chosen: Map<number, string>
  /** The last slot applied. Slots are numbered from 1. */
  applied: number
  /** The client waiting on each slot. */
  clients: Map<number, { readonly from: string; readonly op: OperationId | null; readonly command: string }>
}

/** Defines a server, which acts as proposer, acceptor and learner. */
function server(rule: MultiPaxosRules) {
  const servers = (ctx: Context<Config>) => ctx.peers.length + 1
  const lastOf = (slots: Iterable<number>) => Math.max(0, ...slots)

  /** Makes the promise and the votes durable with an fsync. */
  function persist(state: State, ctx: Context<Config>): void {
    ctx.disk.write('acceptor', { promised: state.promised, votes: votesFrom(state, 1) })
    ctx.disk.sync()
  }

  function resetElectionTimer(ctx: Context<Config>): void {
    const electionMs = Number(ctx.config.electionMs)
    ctx.arm('election', [electionMs, 2 * electionMs])
  }

  /** Reverts to follower on seeing a higher ballot. */
  function observeBallot(state: State, ctx: Context<Config>, seenBallot: number): void {
    if (seenBallot <= state.highest) return
    state.highest = seenBallot
    if (state.role === 'leader') {
      ctx.disarm('heartbeat')
      resetElectionTimer(ctx)
      for (const client of state.clients.values()) ctx.reply(client, DEPOSED)
      state.clients = new Map()
    }
    state.role = 'follower'
    state.promises = new Map()
  }

  /** Starts phase 1 with a higher ballot for all unapplied slots. Returns false if no ballot is left. */
  function beginBallot(state: State, ctx: Context<Config>): boolean {
    const { rank } = ctx.config
    // 1. Choose a ballot above every ballot seen so far.
    let attempt = 0
    while (rule.ballot(attempt, rank, servers(ctx)) <= state.highest) attempt++
    const own = rule.ballot(attempt, rank, servers(ctx))
    if (own >= ctx.config.ballots) return false
    // 2. Make this server's own promise durable.
    state.role = 'preparing'
    state.promised = own
    state.highest = own
    persist(state, ctx)
    state.promises = new Map([[ctx.self, votesFrom(state, state.applied + 1)]])
    // 3. Send one prepare request that covers all unapplied slots.
    ctx.broadcast({ type: 'prepare', ballot: own, from: state.applied + 1 })
    resetElectionTimer(ctx)
    becomeLeader(state, ctx)
    return true
  }

  /**
   * Becomes leader once a majority has promised, and re-proposes a value for every slot that may have been
   * decided.
   */
  function becomeLeader(state: State, ctx: Context<Config>): void {
    // 1. Wait for promises from a quorum.
    if (state.promises.size < rule.quorum(servers(ctx), 1)) return
    const votes = [...state.promises.values()].flat()
    // 2. Become leader and start sending heartbeats.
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
    // 3. In each undecided slot, propose the highest-ballot vote, or a no-op to fill a gap.
    for (let slot = state.applied + 1; slot <= lastOf(votes.map((vote) => vote.slot)); slot++) {
      const voted = votes.filter((vote) => vote.slot === slot)
      if (!state.chosen.has(slot)) propose(state, ctx, slot, rule.chooseValue(voted, NO_OP))
    }
  }

  /** Phase 2a: durably votes for a command in a slot, and asks the other acceptors to do so. */
  function propose(state: State, ctx: Context<Config>, slot: number, value: string): void {
    state.votes.set(slot, { slot, vballot: state.promised, vval: value })
    persist(state, ctx)
    state.accepted.set(slot, [ctx.self])
    ctx.broadcast({ type: 'accept', ballot: state.promised, slot, value })
    chooseIfQuorum(state, ctx, slot)
  }

  /** Announces that a slot's command is chosen once a quorum has accepted it. */
  function chooseIfQuorum(state: State, ctx: Context<Config>, slot: number): void {
    if (state.accepted.get(slot)!.length < rule.quorum(servers(ctx), 2)) return
    const { vval: value } = state.votes.get(slot)!
    state.accepted.delete(slot)
    ctx.broadcast({ type: 'chosen', slot, value })
    learn(state, ctx, slot, value)
    if (!rule.coversLaterSlots() && beginBallot(state, ctx)) ctx.disarm('heartbeat')
  }

  /** Records a chosen command and applies chosen commands in slot order. */
  function learn(state: State, ctx: Context<Config>, slot: number, value: string): void {
    // 1. Record the chosen command.
    state.chosen.set(slot, value)
    const findNext = () => rule.nextToApply(state.applied, [...state.chosen.keys()])
    // 2. Apply commands in slot order, up to the first gap.
    for (let next = findNext(); state.chosen.has(next); next = findNext()) {
      const command = state.chosen.get(next)!
      state.applied = next
      ctx.output({ type: 'apply', index: next, command })
      const client = state.clients.get(next)
      state.clients.delete(next)
      // 3. Reply to the client that is waiting for the command.
      if (client?.command === command) ctx.reply(client, { type: 'submit_ok', index: next })
    }
  }

  /** Sends a heartbeat and retransmits the proposals that are still undecided. */
  function sendHeartbeat(state: State, ctx: Context<Config>): void {
    ctx.broadcast({ type: 'heartbeat', ballot: state.promised, applied: state.applied })
    for (const slot of [...state.accepted.keys()].sort((a, b) => a - b))
      ctx.broadcast({ type: 'accept', ballot: state.promised, slot, value: state.votes.get(slot)!.vval })
    ctx.arm('heartbeat', Number(ctx.config.heartbeatMs))
  }

  return defineNode<State, Message, Config>({
    start(ctx) {
      const saved = ctx.disk.read<{ promised: number; votes: readonly SlotVote[] }>('acceptor')
      resetElectionTimer(ctx)
      return {
        role: 'follower',
        promised: saved?.promised ?? -1,
        highest: saved?.promised ?? -1,
        votes: new Map(saved?.votes.map((vote) => [vote.slot, vote])),
        promises: new Map(),
        accepted: new Map(),
        chosen: new Map(),
        applied: 0,
        clients: new Map(),
      }
    },
    on: {
      /** Proposes a client's command in the next free slot, if this server is the leader. */
      submit(state, { from, op, body: { command } }, ctx) {
        if (state.role !== 'leader')
          return ctx.reply({ from, op }, { type: 'error', code: 11, text: 'this server does not lead' })
        const slot = lastOf([...state.votes.keys(), ...state.chosen.keys()]) + 1
        state.clients.set(slot, { from, op, command })
        propose(state, ctx, slot, command)
      },
      prepare(state, { from, body }, ctx) {
        observeBallot(state, ctx, body.ballot)
        // 1. Reject the request after promising a higher ballot.
        if (!rule.mayPromise(body.ballot, state.promised))
          return ctx.send(from, { type: 'refused', ballot: state.promised })
        // 2. Make the promise durable.
        state.promised = body.ballot
        persist(state, ctx)
        resetElectionTimer(ctx)
        // 3. Reply with the votes in all the requested slots.
        ctx.send(from, { type: 'promise', ballot: body.ballot, votes: votesFrom(state, body.from) })
      },
      /** Counts a promise toward the phase 1 quorum. */
      promise(state, { from, body }, ctx) {
        if (state.role !== 'preparing' || body.ballot !== state.promised) return ctx.refuse()
        state.promises.set(from, body.votes)
        becomeLeader(state, ctx)
      },
      accept(state, { from, body: { ballot, slot, value } }, ctx) {
        observeBallot(state, ctx, ballot)
        // 1. Reject the request after promising a higher ballot.
        if (!rule.mayAccept(ballot, state.promised))
          return ctx.send(from, { type: 'refused', ballot: state.promised })
        state.promised = Math.max(state.promised, ballot)
        // 2. Accept the proposal, and make the vote durable.
        state.votes.set(slot, { slot, vballot: ballot, vval: value })
        persist(state, ctx)
        resetElectionTimer(ctx)
        // 3. Notify the leader.
        ctx.send(from, { type: 'accepted', ballot, slot })
      },
      /** Counts a vote toward the slot's phase 2 quorum. */
      accepted(state, { from, body: { ballot, slot } }, ctx) {
        const before = state.accepted.get(slot)
        if (state.role !== 'leader' || ballot !== state.promised || !before || before.includes(from))
          return ctx.refuse()
        state.accepted.set(slot, [...before, from].sort())
        chooseIfQuorum(state, ctx, slot)
      },
      /** Steps down if an acceptor has promised a higher ballot. */
      refused(state, { body: { ballot } }, ctx) {
        observeBallot(state, ctx, ballot)
      },
      /** Rejects a stale leader. Otherwise, resets the election timer and requests missed commands. */
      heartbeat(state, { from, body: { ballot, applied } }, ctx) {
        observeBallot(state, ctx, ballot)
        if (ballot < state.promised) return ctx.send(from, { type: 'refused', ballot: state.promised })
        resetElectionTimer(ctx)
        if (applied > state.applied) ctx.send(from, { type: 'ask', from: state.applied + 1 })
      },
      /** Sends chosen commands to a server that is catching up. */
      ask(state, { from, body }, ctx) {
        for (let slot = body.from; slot <= state.applied; slot++) {
          const value = state.chosen.get(slot)
          if (value !== undefined) ctx.send(from, { type: 'chosen', slot, value })
        }
      },
      chosen(state, { body: { slot, value } }, ctx) {
        if (state.chosen.has(slot)) return ctx.refuse()
        const client = state.clients.get(slot)
        // 1. If a client is waiting for this slot, report that its outcome is unknown.
        if (client !== undefined && !rule.mayAcknowledge(client.command, value)) {
          state.clients.delete(slot)
          ctx.reply(client, DEPOSED)
        }
        // 2. Learn the command, and apply it in slot order.
        learn(state, ctx, slot, value)
      },
    },
    timers: {
      /** Starts a new ballot when the server times out waiting to hear from a leader. */
      election(state, ctx) {
        if (!beginBallot(state, ctx)) return ctx.refuse()
      },
      heartbeat: sendHeartbeat,
    },
    view(state) {
      const { role, promised, chosen, applied } = state
      const voteTexts = votesFrom(state, 1).map(
        ({ slot, vballot, vval }) => `${slot}: ${vval} in ballot ${vballot}`,
      )
      const decided = [...chosen].sort(([a], [b]) => a - b).map(([slot, value]) => `${slot}: ${value}`)
      return {
        role,
        promised: promised < 0 ? EMPTY_TEXT : `ballot ${promised}`,
        votes: voteTexts.join(', ') || 'none',
        chosen: decided.join(', ') || EMPTY_TEXT,
        applied,
      }
    },
    picture: ({ role, promised, votes, chosen }) => ({
      status: promised < 0 ? role : `${role}, ballot ${promised}`,
      leads: role === 'leader',
      ...(promised >= 0 && { term: promised }),
      log: Array.from({ length: lastOf([...votes.keys(), ...chosen.keys()]) }, (_, i) => {
        const vote = votes.get(i + 1)
        const text = chosen.get(i + 1) ?? vote?.vval
        if (text === undefined) return null
        return { text, committed: chosen.has(i + 1), ...(vote?.vval === text && { term: vote.vballot }) }
      }),
    }),
  })
}

/** Returns the acceptor's votes from slot `first` onward, in slot order. */
function votesFrom({ votes }: State, first: number): readonly SlotVote[] {
  return [...votes.values()].filter(({ slot }) => slot >= first).sort((a, b) => a.slot - b.slot)
}

export const multiPaxos = defineProtocol({
  name: 'multi-paxos',
  source: 'Lamport, Paxos Made Simple, 2001, section 3',
  says: 'a replicated log whose leader runs phase 1 once for all slots, and then only phase 2 for each command',
  cluster: ['n1', 'n2', 'n3'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    electionMs: { default: 150, says: 'the minimum election timeout; the maximum is twice as long' },
    heartbeatMs: { default: 50, says: 'how often a leader sends a heartbeat' },
    ballots: { default: DEFAULT_BALLOTS, says: 'the number of ballots available, to bound a search' },
  },
  assign: (names, params) =>
    Object.fromEntries(
      names.map((name, rank) => [
        name,
        { role: 'server', peers: names.filter((other) => other !== name), config: { ...params, rank } },
      ]),
    ),
  requests: {
    submit: { to: 'server', fields: { command: 'x' }, says: 'submits a command to the leader' },
  },
  properties: [
    stateMachineSafety,
    leaderElected,
    appliedByAll,
    sameOrder,
    oneRoundTrip,
    answered,
    acknowledgedInLog,
    onlySubmitted,
  ],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } } },
    {
      faults: BENIGN_FAULTS,
      names: ['n1', 'n2', 'n3', 'n4', 'n5'],
      staysDown: { count: 2, probe: { type: 'submit', command: 'probe' } },
    },
    // A leader stays in office only if its messages are faster than the election timeout.
    {
      faults: BENIGN_FAULTS,
      params: { electionMs: 50, heartbeatMs: 20 },
      limits: { delayMs: 20 },
      staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } },
    },
  ],
  load: loadOf(12, (_rng, i) => ({ type: 'submit', command: `x${i}` })),
  label: multiPaxosLabel,
  pictures: multiPaxosPictures,
})
