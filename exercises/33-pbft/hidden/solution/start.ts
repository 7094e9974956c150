/** Practical Byzantine Fault Tolerance: the reference solution. */
import { type Context, defineNode } from 'splitbrain'
import {
  type Certificate,
  type Config,
  clients,
  enter,
  execute,
  faults,
  isProven,
  isSigned,
  leaveFor,
  type Message,
  type Proposal,
  primaryOf,
  type Report,
  type ServiceState,
  type SignedProposal,
  serviceStart,
  sign,
  startTimeout,
  textOf,
} from './service.ts'

interface State extends ServiceState {
  /** The proposals of this view, by sequence number. */
  proposals: Map<number, Proposal>
  /** For each proposal, the replicas that have prepared it, with their signatures, and that have committed it. */
  prepares: Map<string, Map<string, string>>
  commits: Map<string, Set<string>>
  /** The newest certificate for each sequence number. */
  certificates: Map<number, Certificate>
  /** The latest report of each replica. */
  reports: Map<string, Report>
  /** The latest view that a quorum has asked for while this replica was waiting for it. */
  timedView: number
}

/** Any two quorums share more than f replicas, and so at least one correct replica. */
const quorum = (ctx: Context) => Math.floor((ctx.peers.length + 1 + faults(ctx)) / 2) + 1

/** As the primary, gives each pending command the next sequence number. */
function propose(state: State, ctx: Context): void {
  if (state.isChanging || primaryOf(ctx, state.view) !== ctx.self) return
  for (const command of state.wanted.keys()) {
    if ([...state.proposals.values()].some((one) => one.command === command)) continue
    const proposal = sign(ctx, { view: state.view, seq: state.proposals.size + 1, command })
    ctx.broadcast({ type: 'prePrepare', ...proposal })
    accept(state, ctx, proposal)
  }
}

/** Prepares a proposal unless its sequence number is taken. The proposal counts as the primary's prepare. */
function accept(state: State, ctx: Context, proposal: SignedProposal): void {
  if (state.proposals.has(proposal.seq)) return
  state.proposals.set(proposal.seq, proposal)
  const primary = primaryOf(ctx, proposal.view)
  addPrepare(state, primary, proposal)
  if (primary !== ctx.self) {
    const own = sign(ctx, proposal)
    ctx.broadcast({ type: 'prepare', ...own })
    addPrepare(state, ctx.self, own)
  }
  advance(state, ctx, proposal.seq)
}

function addPrepare(state: State, by: string, proposal: SignedProposal): void {
  const text = textOf(proposal)
  state.prepares.set(text, new Map(state.prepares.get(text)).set(by, proposal.signature))
}

function addCommit(state: State, by: string, proposal: Proposal): void {
  const text = textOf(proposal)
  state.commits.set(text, new Set(state.commits.get(text)).add(by))
}

/** Commits a proposal that a quorum has prepared, and executes what a quorum has committed, in order. */
function advance(state: State, ctx: Context, seq: number): void {
  const proposal = state.proposals.get(seq)
  if (proposal === undefined) return
  const { view, command } = proposal
  const prepares = [...(state.prepares.get(textOf(proposal)) ?? [])]
  if (prepares.length >= quorum(ctx) && !state.commits.get(textOf(proposal))?.has(ctx.self)) {
    const signatures = prepares.map(([by, signature]) => ({ by, signature }))
    state.certificates.set(seq, { view, seq, command, signatures })
    ctx.broadcast({ type: 'commit', view, seq, command })
    addCommit(state, ctx.self, proposal)
  }
  for (let next = state.executed.size + 1; ; next++) {
    const one = state.proposals.get(next)
    if (one === undefined || (state.commits.get(textOf(one))?.size ?? 0) < quorum(ctx)) return
    execute(state, ctx, next, one.command)
  }
}

/** Asks for a later view, or for the current one again. */
function requestView(state: State, ctx: Context, view: number): void {
  state.proposals = new Map()
  const report = leaveFor(state, ctx, view, [...state.certificates.values()])
  ctx.broadcast({ type: 'viewChange', ...report })
  addReport(state, ctx, report)
}

/** Returns whether this replica is still waiting for a quorum to join its view change. */
const lacksQuorum = (state: State) => state.isChanging && state.timedView < state.view

function addReport(state: State, ctx: Context, report: Report): void {
  state.reports.set(report.by, report)
  // One of any f + 1 replicas is correct, so Byzantine replicas can't force a view change on their own.
  const later = [...state.reports.values()].filter(({ view }) => view > state.view)
  if (later.length > faults(ctx)) return requestView(state, ctx, Math.min(...later.map(({ view }) => view)))
  // A replica that is already further ahead counts too, because its report for this view may have been lost.
  const arrived = [...state.reports.values()].filter(({ view }) => view >= state.view)
  if (lacksQuorum(state) && arrived.length >= quorum(ctx)) {
    state.timedView = state.view
    startTimeout(state, ctx)
  }
  const changes = [...state.reports.values()].filter(({ view }) => view === state.view)
  if (!state.isChanging || primaryOf(ctx, state.view) !== ctx.self || changes.length < quorum(ctx)) return
  const proposals = newViewProposals(state.view, changes).map((one) => sign(ctx, one))
  ctx.broadcast({ type: 'newView', view: state.view, changes, proposals })
  startView(state, ctx, state.view, proposals)
}

/** Returns a new view's proposals: for each sequence number, the command of the newest certificate. */
function newViewProposals(view: number, changes: readonly Report[]): readonly Proposal[] {
  const certificates = changes.flatMap((change) => change.certificates).sort((a, b) => b.view - a.view)
  const length = Math.max(0, ...certificates.map(({ seq }) => seq))
  return Array.from({ length }, (_, i) => {
    const newest = certificates.find(({ seq }) => seq === i + 1)
    return { view, seq: i + 1, command: newest?.command ?? 'no-op' }
  })
}

function startView(state: State, ctx: Context, view: number, proposals: readonly SignedProposal[]): void {
  enter(state, ctx, view)
  state.proposals = new Map()
  for (const proposal of proposals) accept(state, ctx, proposal)
  propose(state, ctx)
}

export const replica = defineNode<State, Message, Config>({
  start: () => ({
    ...serviceStart(),
    proposals: new Map(),
    prepares: new Map(),
    commits: new Map(),
    certificates: new Map(),
    reports: new Map(),
    timedView: 0,
  }),

  on: {
    ...clients(propose),

    prePrepare(state, { from, body }, ctx) {
      if (body.view !== state.view || state.isChanging || from !== primaryOf(ctx, body.view)) return
      if (isSigned(ctx, from, body)) accept(state, ctx, body)
    },

    prepare(state, { from, body }, ctx) {
      if (!isSigned(ctx, from, body)) return
      addPrepare(state, from, body)
      advance(state, ctx, body.seq)
    },

    commit(state, { from, body }, ctx) {
      addCommit(state, from, body)
      advance(state, ctx, body.seq)
    },

    viewChange(state, { from, body }, ctx) {
      if (body.by === from && isProven(ctx, body, quorum(ctx))) addReport(state, ctx, body)
    },

    newView(state, { from, body: { view, changes, proposals } }, ctx) {
      if (from !== primaryOf(ctx, view) || view < state.view || (view === state.view && !state.isChanging))
        return
      const reporters = new Set(changes.map(({ by }) => by))
      const areReportsValid = changes.every((one) => one.view === view && isProven(ctx, one, quorum(ctx)))
      if (reporters.size < quorum(ctx) || !areReportsValid) return
      const expected = newViewProposals(view, changes)
      const isJustified =
        proposals.length === expected.length &&
        expected.every(
          (one, i) => textOf(one) === textOf(proposals[i]!) && isSigned(ctx, from, proposals[i]!),
        )
      if (isJustified) startView(state, ctx, view, proposals)
    },
  },

  timers: {
    /** Without a quorum, only retransmits, so that a replica that is cut off doesn't run ahead of the others. */
    timeout(state, ctx) {
      if (lacksQuorum(state)) return requestView(state, ctx, state.view)
      requestView(state, ctx, state.view + 1)
    },
  },
})
