/**
 * A write-once register built on Paxos and modeled on Stateright's `paxos` example. Every server is a
 * proposer, an acceptor and a learner.
 */

import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { answered, linearizableRegister } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { paxosRegisterPictures } from './ballotPicture.ts'
import { type PaxosRules, paxosRules } from './paxos.ts'
import { paxosLabel } from './paxosLabels.ts'
import { ballotCell, voteCell } from './paxosPicture.ts'

/** A proposed value and the client request that it came from. */
type Proposal = { readonly client: string; readonly n: number; readonly value: string }

/** A server's latest vote, or null if it has not voted. */
type Accepted = { readonly ballot: number; readonly proposal: Proposal } | null

type Message =
  | { readonly type: 'put'; readonly value: string }
  | { readonly type: 'get' }
  | { readonly type: 'prepare'; readonly ballot: number }
  | { readonly type: 'promise'; readonly ballot: number; readonly last: Accepted }
  | { readonly type: 'accept'; readonly ballot: number; readonly proposal: Proposal }
  | { readonly type: 'accepted'; readonly ballot: number }
  | { readonly type: 'decided'; readonly ballot: number; readonly proposal: Proposal }

interface State {
  /** The highest ballot promised, including ballots that this server started. */
  ballot: number
  accepted: Accepted
  decided: boolean
  proposal: Proposal | null
  promises: { readonly [server: string]: Accepted }
  votes: Set<string>
}

/** The Paxos rules, plus one for reads. */
interface PaxosRegisterRules extends PaxosRules {
  /**
   * Whether a server may serve a read. It must know the decision first, because a value may have been chosen
   * without this server learning of it.
   */
  mayRead(decided: boolean): boolean
}

const rules: PaxosRegisterRules = { ...paxosRules, mayRead: (decided) => decided }

function server(rule: PaxosRegisterRules) {
  const all = (ctx: Context) => ctx.peers.length + 1
  const isQuorum = (n: number, ctx: Context, phase: 1 | 2) => n === rule.quorum(all(ctx), phase)

  function choose(state: State, own: Proposal): Proposal {
    const votes = Object.values(state.promises).filter((vote) => vote !== null)
    const value = rule.chooseValue(
      votes.map(({ ballot, proposal }) => ({ vballot: ballot, vval: proposal.value })),
      own.value,
    )
    return votes.find(({ proposal }) => proposal.value === value)?.proposal ?? own
  }

  return defineNode<State, Message, { rank: number }>({
    start: () => ({
      ballot: -1,
      accepted: null,
      decided: false,
      proposal: null,
      promises: {},
      votes: new Set(),
    }),
    on: {
      /** Phase 1a: starts a higher ballot for the client's value. */
      put(state, { from, op, body: { value } }, ctx) {
        if (state.decided || state.proposal !== null) return ctx.refuse()
        const round = Math.floor(state.ballot / all(ctx)) + 1
        state.proposal = { client: from, n: op?.n ?? 0, value }
        state.ballot = rule.ballot(round, ctx.config.rank, all(ctx))
        state.promises = { [ctx.self]: state.accepted }
        ctx.broadcast({ type: 'prepare', ballot: state.ballot })
      },
      /** Serves a read once this server knows the chosen value. */
      get(state, message, ctx) {
        if (!rule.mayRead(state.decided)) return ctx.refuse()
        const value = state.decided ? (state.accepted?.proposal.value ?? null) : null
        ctx.reply(message, { type: 'get_ok', value })
      },
      /** Phase 1b: promises not to vote in a lower ballot, and reports the latest vote. */
      prepare(state, { from, body: { ballot } }, ctx) {
        // If the server has voted in this ballot, phase 1 is over and a promise would be useless.
        const voted = state.accepted !== null && state.accepted.ballot >= ballot
        if (state.decided || voted || !rule.mayPromise(ballot, state.ballot)) return ctx.refuse()
        state.ballot = ballot
        ctx.send(from, { type: 'promise', ballot, last: state.accepted })
      },
      promise(state, { from, body: { ballot, last } }, ctx) {
        if (state.decided || ballot !== state.ballot || state.proposal === null) return ctx.refuse()
        state.promises = { ...state.promises, [from]: last }
        // 1. Wait for promises from a quorum.
        if (!isQuorum(Object.keys(state.promises).length, ctx, 1)) return
        // 2. Adopt the value of the highest-ballot vote, if there is one.
        const proposal = choose(state, state.proposal)
        state.proposal = proposal
        // 3. Vote for the proposal, and ask the other servers to accept it (phase 2a).
        state.accepted = { ballot, proposal }
        state.votes.add(ctx.self)
        ctx.broadcast({ type: 'accept', ballot, proposal })
      },
      /** Phase 2b: votes for a proposal, unless a higher ballot has been promised. */
      accept(state, { from, body: { ballot, proposal } }, ctx) {
        if (state.decided || !rule.mayAccept(ballot, state.ballot)) return ctx.refuse()
        state.ballot = ballot
        state.accepted = { ballot, proposal }
        ctx.send(from, { type: 'accepted', ballot })
      },
      accepted(state, { from, body: { ballot } }, ctx) {
        if (state.decided || ballot !== state.ballot || state.proposal === null) return ctx.refuse()
        state.votes.add(from)
        // 1. Wait for votes from a quorum.
        if (!isQuorum(state.votes.size, ctx, 2)) return
        // 2. Decide, and notify the other servers.
        state.decided = true
        const { client, n } = state.proposal
        ctx.broadcast({ type: 'decided', ballot, proposal: state.proposal })
        const op: OperationId = { client, n }
        // 3. Reply to the client whose value was chosen.
        ctx.reply({ from: client, op }, { type: 'put_ok' })
      },
      /** Learns the chosen value. */
      decided(state, { body: { ballot, proposal } }, ctx) {
        if (state.decided) return ctx.refuse()
        state.ballot = ballot
        state.accepted = { ballot, proposal }
        state.decided = true
      },
    },
    picture: ({ ballot, accepted, decided, proposal }) => ({
      status: decided ? 'decided' : proposal === null ? '' : `proposing ${proposal.value}`,
      values: {
        promised: ballotCell(ballot),
        vote: accepted && voteCell({ vballot: accepted.ballot, vval: accepted.proposal.value }),
      },
    }),
  })
}

export const paxosRegister = defineProtocol({
  name: 'paxos-register',
  source: 'the example paxos of Stateright, github.com/stateright/stateright',
  says: 'a register whose first value is chosen by Paxos; without disks, timers or retries',
  cluster: ['s1', 's2', 's3'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  assign: (names) =>
    Object.fromEntries(
      names.map((name, rank) => [
        name,
        { role: 'server', peers: names.filter((n) => n !== name), config: { rank } },
      ]),
    ),
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'proposes a value' },
    get: { to: 'server', fields: {}, says: 'reads the value, from a server that knows it' },
  },
  // The register is write-once, so a client that tries to write a second value never gets a reply.
  properties: [linearizableRegister, { ...answered, byName: 'always' }],
  // The servers have no disks.
  tolerates: [
    { faults: allFaultsExcept('crash') },
    {
      faults: allFaultsExcept('crash'),
      names: ['s1', 's2', 's3', 's4', 's5'],
      requests: [
        { atMs: 0, client: 'ann', to: 's1', body: { type: 'put', value: 'A' } },
        { atMs: 1, client: 'bob', to: 's2', body: { type: 'put', value: 'B' } },
        { atMs: 600, client: 'carl', to: 's1', body: { type: 'get' } },
        { atMs: 900, client: 'dora', to: 's2', body: { type: 'get' } },
      ],
    },
  ],
  refusals: 'stay',
  label: labelBy(
    {
      promise({ ballot, last }) {
        const vote = last as { ballot: number; proposal: Proposal } | null
        return paxosLabel({
          type: 'promise',
          ballot: ballot!,
          vval: vote?.proposal.value ?? null,
          vballot: vote?.ballot ?? null,
        })
      },
    },
    paxosLabel,
  ),
  pictures: paxosRegisterPictures,
})
