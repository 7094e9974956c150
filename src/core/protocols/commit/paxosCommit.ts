/**
 * Paxos Commit, which runs one instance of Paxos on each participant's vote (Gray & Lamport, Consensus on
 * Transaction Commit, 2006; tlaplus/Examples, transaction_commit/PaxosCommit.tla).
 *
 * Each coordinator is both an acceptor and a potential leader. The model has a single transaction, `t1`.
 */

import { type Context, defineNode, type NodeDisk } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { backoffMs } from '../paxos/backoff.ts'
import { paxosRules } from '../paxos/paxos.ts'
import { labelBy } from '../shared/labels.ts'
import { atomicCommit, type Decision, someCommit } from './atomicCommit.ts'
import { oneCommitLabel } from './commitLabels.ts'
import { paxosCommitPictures } from './paxosCommitPicture.ts'
import { type StoredVotes, votingParticipant } from './votingParticipant.ts'

/** Violated once all participants have decided, so a counterexample shows how the transaction can finish. */
const staysOpen = property<readonly string[]>({
  name: 'StaysOpen',
  says: 'Stays open: not all participants are told a decision',
  byName: 'always',
  first: [],
  see(decided, seen, { roleOf }) {
    if (seen.kind !== 'output' || seen.body.type !== 'decide' || roleOf[seen.node] !== 'participant')
      return decided
    return decided.includes(seen.node) ? decided : [...decided, seen.node].sort()
  },
  judge: {
    kind: 'always',
    broken: (decided, { names, roleOf }) =>
      names.every((name) => roleOf[name] !== 'participant' || decided.includes(name))
        ? `${decided.join(' and ')} have decided`
        : null,
  },
})

/** A participant's vote and the ballot in which a coordinator accepted it. */
export type StoredVote = { readonly ballot: number; readonly yes: boolean }

/** The rules that the faulty variants in `paxosCommitVariants.ts` override. */
interface PaxosCommitRules {
  /** Returns the number of coordinators that form a quorum, in both phases. */
  quorum(coordinators: number): number
  /** Returns true if a coordinator may accept votes in `ballot`. */
  mayStore(ballot: number, promised: number): boolean
  /** Returns the vote that a new leader proposes for a participant, given the votes reported in phase 1. */
  findVote(reported: readonly StoredVote[]): boolean
  /** Returns true if Yes votes from the participants in `yes` are enough to commit. */
  mayCommit(yes: readonly string[], participants: readonly string[]): boolean
  /** Forces a promise or the accepted votes to disk before they are reported. */
  force(disk: NodeDisk, record: 'promise' | 'votes'): void
}

const rules: PaxosCommitRules = {
  quorum: (coordinators) => Math.floor(coordinators / 2) + 1,
  mayStore: (ballot, promised) => ballot >= promised,
  // If no coordinator in the quorum reports a vote, then no vote can have been chosen, and the leader is free
  // to propose No.
  findVote: (reported) => [...reported].sort((a, b) => b.ballot - a.ballot)[0]?.yes ?? false,
  mayCommit: (yes, participants) => participants.every((name) => yes.includes(name)),
  force: (disk) => disk.sync(),
}

type Store = { readonly [participant: string]: StoredVote }

type Config = {
  readonly order: readonly string[]
  readonly participants: readonly string[]
  readonly patienceMs: number
  readonly ballots: number
}

interface Coordinator {
  /** The highest ballot promised. Persisted to disk. */
  promised: number
  /** The accepted votes. Persisted to disk before they are reported. */
  votes: Store
  /** The ballot that this coordinator is leading, or null. The first coordinator leads ballot 0. */
  leads: number | null
  /** The phase 1 responses for the current ballot, or null once the leader has proposed. */
  promises: { readonly [coordinator: string]: Store } | null
  /** The coordinators that have accepted every participant's vote in the current ballot. */
  stored: readonly string[]
  decision: Decision | null
}

type ToCoordinator =
  | { readonly type: 'vote'; readonly yes: boolean }
  | { readonly type: 'ballot'; readonly ballot: number }
  | { readonly type: 'promise'; readonly ballot: number; readonly votes: Store }
  | { readonly type: 'store'; readonly ballot: number; readonly votes: StoredVotes }
  | { readonly type: 'stored'; readonly ballot: number; readonly votes: StoredVotes }
  | { readonly type: 'decision'; readonly decision: Decision }

function coordinator(rule: PaxosCommitRules) {
  const quorumOf = (ctx: Context<Config>) => rule.quorum(ctx.peers.length + 1)

  /** Makes the promise and the accepted votes durable with a forced write (fsync). */
  function persist(
    { promised, votes }: Coordinator,
    ctx: Context<Config>,
    record: 'promise' | 'votes',
  ): void {
    ctx.disk.write('store', { promised, votes })
    rule.force(ctx.disk, record)
  }

  function armTimeout(ctx: Context<Config>, attempts: number): void {
    const timeoutMs = backoffMs(ctx.config.patienceMs, attempts)
    ctx.arm('patience', [timeoutMs, 2 * timeoutMs])
  }

  /**
   * Accepts votes, and notifies the ballot's leader once every participant's vote has been accepted (phase
   * 2b). The votes are reported in one message, so a single forced write covers them all.
   */
  function store(state: Coordinator, ctx: Context<Config>, ballot: number, votes: StoredVotes): void {
    // 1. Ignore the votes after promising a higher ballot.
    if (!rule.mayStore(ballot, state.promised)) return
    state.promised = Math.max(state.promised, ballot)
    // 2. Accept the votes.
    const added = Object.entries(votes).map(([name, yes]) => [name, { ballot, yes }])
    state.votes = { ...state.votes, ...Object.fromEntries(added) }
    const all = ctx.config.participants
    // 3. Wait until this ballot has a vote for every participant.
    if (!all.every((name) => state.votes[name]?.ballot === ballot)) return
    // 4. Make the votes durable.
    persist(state, ctx, 'votes')
    const allVotes = Object.fromEntries(all.map((name) => [name, state.votes[name]!.yes]))
    const { order } = ctx.config
    const leader = order[ballot % order.length]!
    // 5. Report them to the ballot's leader.
    if (leader === ctx.self) countAccepted(state, ctx, leader, ballot, allVotes)
    else ctx.send(leader, { type: 'stored', ballot, votes: allVotes })
  }

  /**
   * Counts a phase 2b message. Once a quorum has accepted the votes, they are chosen and the decision is
   * final.
   */
  function countAccepted(
    state: Coordinator,
    ctx: Context<Config>,
    from: string,
    ballot: number,
    votes: StoredVotes,
  ): void {
    if (ballot !== state.leads || state.decision !== null) return
    state.stored = [...new Set([...state.stored, from])].sort()
    // 1. Wait until a quorum has accepted the votes.
    if (state.stored.length < quorumOf(ctx)) return
    const all = ctx.config.participants
    const yes = all.filter((name) => votes[name])
    // 2. Commit if every participant voted Yes, and abort otherwise.
    const decision = rule.mayCommit(yes, all) ? 'commit' : 'abort'
    decide(state, ctx, decision)
    // 3. Notify the participants first, because a coordinator that knows the decision won't take over after a
    // crash.
    for (const name of all) ctx.send(name, { type: 'decision', decision })
    ctx.broadcast({ type: 'decision', decision })
  }

  function decide(state: Coordinator, ctx: Context<Config>, decision: Decision): void {
    state.decision = decision
    ctx.disarm('patience')
    ctx.output({ type: 'decide', tx: 't1', decision })
  }

  /** Proposes a vote for each participant once a quorum has promised (phase 2a). */
  function propose(state: Coordinator, ctx: Context<Config>): void {
    const reports = Object.values(state.promises ?? {})
    // 1. Wait for promises from a quorum.
    if (state.leads === null || reports.length < quorumOf(ctx)) return
    state.promises = null
    // 2. For each participant, pick the highest-ballot vote, or No if none was reported.
    const votes = Object.fromEntries(
      ctx.config.participants.map((name) => [
        name,
        rule.findVote(reports.flatMap((report) => report[name] ?? [])),
      ]),
    )
    // 3. Ask all coordinators to accept these votes.
    ctx.broadcast({ type: 'store', ballot: state.leads, votes })
    store(state, ctx, state.leads, votes)
  }

  return defineNode<Coordinator, ToCoordinator, Config>({
    start(ctx) {
      const saved = ctx.disk.read<{ promised: number; votes: Store }>('store')
      const isFirst = ctx.boot === 'first' && ctx.config.order[0] === ctx.self
      if (isFirst) for (const name of ctx.config.participants) ctx.send(name, { type: 'prepare' })
      armTimeout(ctx, 0)
      return {
        promised: saved?.promised ?? 0,
        votes: saved?.votes ?? {},
        leads: isFirst ? 0 : null,
        promises: null,
        stored: [],
        decision: null,
      }
    },
    on: {
      /** A participant proposes its own vote in ballot 0, and resends it while it is in doubt. */
      vote(state, { from, body: { yes } }, ctx) {
        if (state.decision !== null) ctx.send(from, { type: 'decision', decision: state.decision })
        else if (state.votes[from] === undefined) store(state, ctx, 0, { [from]: yes })
      },
      /** Phase 1b: durably promises to ignore lower ballots, and reports the accepted votes. */
      ballot(state, { from, body: { ballot } }, ctx) {
        if (state.decision !== null) return ctx.send(from, { type: 'decision', decision: state.decision })
        if (ballot <= state.promised) return
        state.promised = ballot
        state.leads = null
        persist(state, ctx, 'promise')
        ctx.send(from, { type: 'promise', ballot, votes: state.votes })
      },
      /** Counts a promise toward the phase 1 quorum. */
      promise(state, { from, body: { ballot, votes } }, ctx) {
        if (ballot !== state.leads || state.promises === null) return
        state.promises = { ...state.promises, [from]: votes }
        propose(state, ctx)
      },
      store: (state, { body: { ballot, votes } }, ctx) => store(state, ctx, ballot, votes),
      stored: (state, { from, body: { ballot, votes } }, ctx) =>
        countAccepted(state, ctx, from, ballot, votes),
      decision(state, { body: { decision } }, ctx) {
        if (state.decision === null) decide(state, ctx, decision)
      },
    },
    timers: {
      /** Starts a new ballot led by this coordinator, because no decision arrived in time. */
      patience(state, ctx) {
        const { order } = ctx.config
        // 1. Choose a ballot above every ballot promised so far.
        let attempt = 0
        const ballotOf = () => paxosRules.ballot(attempt, order.indexOf(ctx.self), order.length)
        while (ballotOf() <= state.promised) attempt++
        const ballot = ballotOf()
        if (ballot >= ctx.config.ballots) return ctx.refuse()
        state.promised = ballot
        state.leads = ballot
        state.stored = []
        state.promises = { [ctx.self]: state.votes }
        // 2. Make this coordinator's own promise durable.
        persist(state, ctx, 'promise')
        // 3. Request promises from the other coordinators (phase 1a).
        ctx.broadcast({ type: 'ballot', ballot })
        armTimeout(ctx, attempt)
        propose(state, ctx)
      },
    },
    picture({ promised, votes, leads, promises, decision }) {
      const accepted = (yes: boolean) =>
        listCell(
          Object.entries(votes)
            .flatMap(([name, vote]) => (vote.yes === yes ? `${name} (ballot ${vote.ballot})` : []))
            .sort(),
        )
      const phase = decision ?? (leads === null ? null : promises === null ? 'collecting' : 'recovering')
      return {
        status: leads === null ? 'acceptor' : 'leader',
        leads: leads !== null,
        values: { phase, promised, 'Yes votes': accepted(true), 'No votes': accepted(false) },
      }
    },
  })
}

export const paxosCommit = defineProtocol({
  name: 'paxos-commit',
  source:
    'Gray & Lamport, Consensus on Transaction Commit, 2006; tlaplus/Examples, transaction_commit/PaxosCommit.tla',
  says: 'atomic commit in which several coordinators use Paxos to agree on each vote',
  cluster: ['tm1', 'tm2', 'tm3', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: votingParticipant('all') }),
  params: {
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
    patienceMs: {
      default: 100,
      says: 'a coordinator waits this long for a decision at first, or up to twice as long',
    },
    inquireMs: { default: 200, says: 'how often a participant in doubt repeats its vote; 0 is never' },
    ballots: { default: 1_000_000, says: 'ballots are 0 .. ballots - 1 (to bound a search)', isBound: true },
  },
  assign(names, { votes = 'yes', patienceMs = 100, inquireMs = 200, ballots = 1_000_000 }) {
    const order = names.filter((name) => name.startsWith('tm'))
    const participants = names.filter((name) => !order.includes(name))
    if (order.length === 0 || participants.length === 0)
      throw new RangeError(
        'paxos-commit needs coordinators whose names begin with tm, and participants, such as: tm1 tm2 tm3 rm1 rm2',
      )
    const assignCoordinator = (name: string) => ({
      role: 'coordinator',
      peers: order.filter((other) => other !== name),
      config: { order, participants, patienceMs, ballots },
    })
    const participant = { role: 'participant', peers: order, config: { votes, inquireMs } }
    return Object.fromEntries(
      names.map((name) => [name, order.includes(name) ? assignCoordinator(name) : participant]),
    )
  },
  properties: [...atomicCommit(), someCommit, staysOpen],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, among: ['tm1', 'tm2', 'tm3'] } },
    {
      faults: BENIGN_FAULTS,
      params: { votes: 'any' },
      staysDown: { count: 1, among: ['tm1', 'tm2', 'tm3'] },
    },
    { faults: BENIGN_FAULTS, names: ['tm1', 'rm1', 'rm2'] },
    {
      faults: BENIGN_FAULTS,
      names: ['tm1', 'tm2', 'tm3', 'tm4', 'tm5', 'rm1', 'rm2', 'rm3'],
      params: { patienceMs: 300 },
      staysDown: { count: 2, among: ['tm1', 'tm2', 'tm3', 'tm4', 'tm5'] },
    },
  ],
  label: labelBy(
    {
      ballot: ({ ballot }) => ['phase 1a', `ballot ${ballot}`],
      promise: ({ ballot, votes }) => ['promise', `ballot ${ballot}, ${listVotes(votes) || 'no votes'}`],
      store: ({ ballot, votes }) => [
        'accept',
        [ballot !== undefined && `ballot ${ballot}`, listVotes(votes)].filter(Boolean).join(', '),
      ],
      stored: ({ ballot, votes }) => ['accepted', `ballot ${ballot}`, listVotes(votes)],
    },
    oneCommitLabel,
  ),
  pictures: paxosCommitPictures,
})

function listVotes(votes: unknown): string {
  return Object.entries(votes as { readonly [name: string]: boolean | StoredVote })
    .map(([name, vote]) => `${name}=${(typeof vote === 'boolean' ? vote : vote.yes) ? 'yes' : 'no'}`)
    .join(' ')
}
