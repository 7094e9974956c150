/** A PBFT replica, which trusts only quorums and signed messages. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'

/** The primary's assignment of a sequence number to a command in a given view. */
export type Proposal = { readonly view: number; readonly seq: number; readonly command: string }
type Client = { readonly from: string; readonly op: OperationId | null }
type SignedProposal = Proposal & { readonly signature: string }
type Signed = { readonly by: string; readonly signature: string }
/**
 * A prepared certificate, which proves that a quorum prepared a proposal. Two different commands cannot both
 * be certified for the same view and sequence number.
 */
export type Certificate = Proposal & { readonly signatures: readonly Signed[] }
/** The contents of a view-change message. */
type ViewChange = Signed & { readonly view: number; readonly certificates: readonly Certificate[] }

type Message =
  | { readonly type: 'submit'; readonly command: string }
  | { readonly type: 'request'; readonly command: string }
  | ({ readonly type: 'prePrepare' } & SignedProposal)
  | ({ readonly type: 'prepare' } & SignedProposal)
  | ({ readonly type: 'commit' } & Proposal)
  | { readonly type: 'history'; readonly commands: readonly string[] }
  | ({ readonly type: 'viewChange' } & ViewChange)
  | {
      readonly type: 'newView'
      readonly view: number
      readonly changes: readonly ViewChange[]
      readonly proposals: readonly SignedProposal[]
    }

export type PbftRules = {
  /**
   * Returns the quorum size for `n` replicas, of which up to `f` are faulty. Any two quorums must have a
   * correct replica in common.
   */
  quorum(n: number, f: number): number
  /** Returns the number of view-change messages needed to start a new view. */
  changeQuorum(n: number, f: number): number
  /** Whether a replica waits for a quorum of commits before it executes a prepared command. */
  waitsForCommit(): boolean
  /** Whether a replica may prepare a second command for the same view and sequence number. */
  preparesTwo(): boolean
  /**
   * Returns the command that a new view re-proposes for a sequence number, given the prepared certificates
   * for that number. Returns null if there are none.
   */
  repeated(certificates: readonly Certificate[]): string | null
  /** Checks a signature. */
  believes(verify: Context['verify'], by: string, value: Json, signature: string): boolean
  /** Whether backups validate a new-view message against the view-change messages that it carries. */
  checksNewView(): boolean
  /**
   * Returns how long a replica waits for progress before it starts a view change. `view` is the current view
   * number.
   */
  timeout(baseMs: number, view: number): number
}

type Config = { timeoutMs: Millis; views: number }

interface PbftState {
  view: number
  /** Whether the replica has requested a change to `view` and is waiting for that view to start. */
  isChanging: boolean
  /** The commands pre-prepared in this view, by sequence number. */
  accepted: Map<number, string>
  /** Pre-prepares for this view that arrived before its new-view message. */
  early: readonly SignedProposal[]
  /** The prepare signatures collected for each proposal. */
  prepares: Map<string, readonly Signed[]>
  /** The replicas that have sent a commit for each proposal. */
  commits: Map<string, readonly string[]>
  /** The latest prepared certificate for each sequence number. */
  certificates: Map<number, Certificate>
  /** The committed commands, by sequence number. */
  committed: Map<number, string>
  /** The number of commands executed so far. */
  executed: number
  /** The valid view-change messages collected so far. */
  changes: readonly ViewChange[]
  /** The commands that each peer claims to have executed. */
  histories: Map<string, readonly string[]>
  /** The pending commands, each with the clients that submitted it to this replica. */
  wanted: Map<string, readonly Client[]>
}

/** The part of the state that survives a crash. */
type DurableState = {
  readonly view: number
  readonly isChanging: boolean
  readonly accepted: readonly [number, string][]
  readonly certificates: readonly [number, Certificate][]
  readonly committed: readonly [number, string][]
}

const proposalOf = ({ view, seq, command }: Proposal): Proposal => ({ view, seq, command })
const keyOf = (proposal: Proposal) => canonicalText(proposalOf(proposal))
const contentOf = ({ view, certificates }: Pick<ViewChange, 'view' | 'certificates'>) => ({
  view,
  certificates,
})

export function pbftReplica(rule: PbftRules) {
  const size = (ctx: Context<Config>) => ctx.peers.length + 1
  const faults = (ctx: Context<Config>) => Math.floor((size(ctx) - 1) / 3)
  const quorum = (ctx: Context<Config>) => rule.quorum(size(ctx), faults(ctx))
  const all = (ctx: Context<Config>) => [ctx.self, ...ctx.peers].sort()
  const primaryOf = (ctx: Context<Config>, view: number) => all(ctx)[view % size(ctx)]!

  function startTimer(state: PbftState, ctx: Context<Config>): void {
    const ms = rule.timeout(Number(ctx.config.timeoutMs), state.view)
    if (ms < Number.POSITIVE_INFINITY) ctx.arm('timeout', ms)
  }

  /** Returns true if a command is pending or a proposal has not committed yet. */
  const isWaiting = ({ wanted, accepted, committed }: PbftState) =>
    wanted.size > 0 || [...accepted.keys()].some((seq) => !committed.has(seq))

  /**
   * Called after the replica makes progress. Restarts the view-change timer if work is still pending, and
   * stops it otherwise. New requests must not restart the timer, because a busy client could then keep a
   * silent primary from being replaced.
   */
  function resetTimer(state: PbftState, ctx: Context<Config>): void {
    if (isWaiting(state)) startTimer(state, ctx)
    else ctx.disarm('timeout')
  }

  /**
   * Writes the state durably. Call this before sending any message that the replica must honor after a crash.
   */
  function persist(state: PbftState, ctx: Context<Config>): void {
    const { view, isChanging, accepted, certificates, committed } = state
    const maps = { accepted: [...accepted], certificates: [...certificates], committed: [...committed] }
    ctx.disk.write('said', { view, isChanging, ...maps })
    ctx.disk.sync()
  }

  function awaitCommand(
    state: PbftState,
    ctx: Context<Config>,
    command: string,
    clients: readonly Client[],
  ): void {
    if (!isWaiting(state)) startTimer(state, ctx)
    state.wanted.set(command, [...(state.wanted.get(command) ?? []), ...clients])
    const primary = primaryOf(ctx, state.view)
    if (primary === ctx.self) propose(state, ctx, command)
    else if (clients.length > 0) ctx.send(primary, { type: 'request', command })
  }

  /** Assigns the next sequence number to a command and broadcasts the pre-prepare. Runs on the primary. */
  function propose(state: PbftState, ctx: Context<Config>, command: string): void {
    const known = [...state.accepted.values(), ...state.committed.values()]
    if (state.isChanging || known.includes(command)) return
    const seq = Math.max(0, ...state.accepted.keys(), ...state.committed.keys()) + 1
    const proposal = { view: state.view, seq, command }
    const signature = ctx.sign(proposal)
    accept(state, ctx, proposal, { by: ctx.self, signature })
    ctx.broadcast({ type: 'prePrepare', ...proposal, signature })
  }

  /** Accepts a pre-prepare, which also counts as the primary's prepare. */
  function accept(state: PbftState, ctx: Context<Config>, proposal: Proposal, primary: Signed): void {
    const before = state.accepted.get(proposal.seq)
    if (before !== undefined && before !== proposal.command && !rule.preparesTwo()) return
    if (!isWaiting(state)) startTimer(state, ctx)
    state.accepted.set(proposal.seq, proposal.command)
    persist(state, ctx)
    addPrepare(state, ctx, proposal, primary)
    if (primary.by === ctx.self) return
    const signature = ctx.sign(proposalOf(proposal))
    ctx.broadcast({ type: 'prepare', ...proposalOf(proposal), signature })
    addPrepare(state, ctx, proposal, { by: ctx.self, signature })
  }

  function addPrepare(state: PbftState, ctx: Context<Config>, proposal: Proposal, signed: Signed): void {
    const key = keyOf(proposal)
    const before = state.prepares.get(key) ?? []
    if (before.some(({ by }) => by === signed.by)) return
    const signatures = [...before, signed].sort((a, b) => (a.by < b.by ? -1 : 1))
    state.prepares.set(key, signatures)
    if (signatures.length < quorum(ctx) || state.accepted.get(proposal.seq) !== proposal.command) return
    if (before.length >= quorum(ctx)) return
    state.certificates.set(proposal.seq, { ...proposalOf(proposal), signatures })
    persist(state, ctx)
    ctx.broadcast({ type: 'commit', ...proposalOf(proposal) })
    if (!rule.waitsForCommit()) execute(state, ctx, proposal)
    addCommit(state, ctx, proposal, ctx.self)
  }

  function addCommit(state: PbftState, ctx: Context<Config>, proposal: Proposal, by: string): void {
    const key = keyOf(proposal)
    const before = state.commits.get(key) ?? []
    if (before.includes(by)) return
    const names = [...before, by].sort()
    state.commits.set(key, names)
    const isPrepared = (state.prepares.get(key)?.length ?? 0) >= quorum(ctx)
    if (names.length >= quorum(ctx) && isPrepared) execute(state, ctx, proposal)
  }

  /**
   * Marks a proposal as committed, then executes the committed commands in sequence order up to the first
   * gap. A command that has already been executed is not executed again when a new view re-proposes it.
   */
  function execute(state: PbftState, ctx: Context<Config>, { seq, command }: Proposal): void {
    const before = state.executed
    if (!state.committed.has(seq)) state.committed.set(seq, command)
    persist(state, ctx)
    for (let next = state.executed + 1; state.committed.has(next); next++) {
      const done = state.committed.get(next)!
      state.executed = next
      ctx.output({ type: 'execute', index: next, command: done })
      for (const client of state.wanted.get(done) ?? []) ctx.reply(client, { type: 'submit_ok', index: next })
      state.wanted.delete(done)
    }
    if (state.executed > before) resetTimer(state, ctx)
  }

  /** Abandons the current primary and broadcasts a view-change message with this replica's certificates. */
  function startViewChange(state: PbftState, ctx: Context<Config>, view: number): void {
    Object.assign(state, { view, isChanging: true, accepted: new Map(), early: [] })
    const certificates = [...state.certificates.values()].sort((a, b) => a.seq - b.seq)
    const signature = ctx.sign(contentOf({ view, certificates }))
    persist(state, ctx)
    ctx.broadcast({ type: 'viewChange', by: ctx.self, view, certificates, signature })
    startTimer(state, ctx)
    addViewChange(state, ctx, { by: ctx.self, view, certificates, signature })
  }

  const historyOf = ({ executed, committed }: PbftState) =>
    Array.from({ length: executed }, (_, i) => committed.get(i + 1)!)

  function isValid(ctx: Context<Config>, { by, view, certificates, signature }: ViewChange): boolean {
    const content = contentOf({ view, certificates })
    return (
      rule.believes(ctx.verify, by, content, signature) &&
      certificates.every(
        (one) =>
          one.view < view &&
          new Set(one.signatures.map((signed) => signed.by)).size >= quorum(ctx) &&
          one.signatures.every((signed) =>
            rule.believes(ctx.verify, signed.by, proposalOf(one), signed.signature),
          ),
      )
    )
  }

  function addViewChange(state: PbftState, ctx: Context<Config>, change: ViewChange): void {
    if (change.view < state.view || !isValid(ctx, change)) return
    state.changes = [
      ...state.changes.filter((one) => one.by !== change.by || one.view !== change.view),
      change,
    ].sort((a, b) => a.view - b.view || (a.by < b.by ? -1 : 1))
    // Join a view change once f + 1 replicas have requested one. At least one of them is correct, so
    // Byzantine replicas cannot force a view change on their own.
    const later = state.changes.filter(({ view }) => view > state.view)
    if (new Set(later.map(({ by }) => by)).size > faults(ctx))
      return startViewChange(state, ctx, later[0]!.view)
    const changes = state.changes.filter(({ view }) => view === state.view)
    const hasQuorum = changes.length >= rule.changeQuorum(size(ctx), faults(ctx))
    if (!state.isChanging || !hasQuorum || primaryOf(ctx, state.view) !== ctx.self) return
    const proposals = proposalsFrom(state.view, changes).map((one) => ({ ...one, signature: ctx.sign(one) }))
    ctx.broadcast({ type: 'newView', view: state.view, changes, proposals })
    enterView(state, ctx, state.view, proposals)
  }

  /**
   * Computes the new view's proposals from the view-change messages. Every command that may have been
   * executed keeps its sequence number.
   */
  function proposalsFrom(view: number, changes: readonly ViewChange[]): readonly Proposal[] {
    const certificates = changes.flatMap((change) => change.certificates)
    const last = Math.max(0, ...certificates.map(({ seq }) => seq))
    return Array.from({ length: last }, (_, i) => ({
      view,
      seq: i + 1,
      command: rule.repeated(certificates.filter(({ seq }) => seq === i + 1)) ?? 'no-op',
    }))
  }

  function enterView(
    state: PbftState,
    ctx: Context<Config>,
    view: number,
    proposals: readonly SignedProposal[],
  ): void {
    const early = state.early.filter((one) => one.view === view)
    Object.assign(state, { view, isChanging: false, accepted: new Map(), early: [] })
    const primary = primaryOf(ctx, view)
    for (const proposal of [...proposals, ...early])
      accept(state, ctx, proposal, { by: primary, signature: proposal.signature })
    persist(state, ctx)
    const waiting = [...state.wanted]
    state.wanted.clear()
    for (const [command, clients] of waiting) awaitCommand(state, ctx, command, clients)
    resetTimer(state, ctx)
  }

  return defineNode<PbftState, Message, Config>({
    start(ctx) {
      const saved = ctx.disk.read<DurableState>('said')
      const state: PbftState = {
        view: saved?.view ?? 0,
        isChanging: saved?.isChanging ?? false,
        accepted: new Map(saved?.accepted),
        early: [],
        prepares: new Map(),
        commits: new Map(),
        certificates: new Map(saved?.certificates),
        committed: new Map(saved?.committed),
        executed: 0,
        changes: [],
        histories: new Map(),
        wanted: new Map(),
      }
      if (state.isChanging || state.accepted.size > 0) startTimer(state, ctx)
      return state
    },
    on: {
      submit(state, { from, op, body: { command } }, ctx) {
        const done = historyOf(state).indexOf(command)
        if (done >= 0) ctx.reply({ from, op }, { type: 'submit_ok', index: done + 1 })
        else awaitCommand(state, ctx, command, [{ from, op }])
      },
      request(state, { from, body: { command } }, ctx) {
        const commands = historyOf(state)
        if (commands.includes(command)) ctx.send(from, { type: 'history', commands })
        else awaitCommand(state, ctx, command, [])
      },
      /**
       * Catches up on commands that f + 1 replicas report as executed. At least one of those replicas is
       * correct.
       */
      history(state, { from, body: { commands } }, ctx) {
        state.histories.set(from, commands)
        const known = [...state.histories.values()]
        for (let seq = state.executed + 1; ; seq++) {
          const command = commands[seq - 1]
          const votes = known.filter((one) => one[seq - 1] === command).length
          if (command === undefined || votes <= faults(ctx)) return
          execute(state, ctx, { view: state.view, seq, command })
        }
      },
      prePrepare(state, { from, body }, ctx) {
        const { view, signature } = body
        if (view !== state.view || from !== primaryOf(ctx, view)) return ctx.refuse()
        if (!rule.believes(ctx.verify, from, proposalOf(body), signature)) return ctx.refuse()
        if (state.isChanging) state.early = [...state.early, { ...proposalOf(body), signature }]
        else accept(state, ctx, body, { by: from, signature })
      },
      prepare(state, { from, body }, ctx) {
        const { view, signature } = body
        if (view !== state.view || !rule.believes(ctx.verify, from, proposalOf(body), signature))
          return ctx.refuse()
        addPrepare(state, ctx, body, { by: from, signature })
      },
      commit(state, { from, body }, ctx) {
        if (body.view !== state.view) return ctx.refuse()
        addCommit(state, ctx, body, from)
      },
      viewChange(state, { from, body }, ctx) {
        if (body.by !== from) return ctx.refuse()
        addViewChange(state, ctx, body)
      },
      newView(state, { from, body: { view, changes, proposals } }, ctx) {
        if (view < state.view || from !== primaryOf(ctx, view) || (view === state.view && !state.isChanging))
          return ctx.refuse()
        const isJustified =
          new Set(changes.map(({ by }) => by)).size >= rule.changeQuorum(size(ctx), faults(ctx)) &&
          changes.every((change) => change.view === view && isValid(ctx, change)) &&
          canonicalText(proposalsFrom(view, changes)) === canonicalText(proposals.map(proposalOf))
        const isSigned = proposals.every((one) =>
          rule.believes(ctx.verify, from, proposalOf(one), one.signature),
        )
        if (!isSigned || (rule.checksNewView() && !isJustified)) return ctx.refuse()
        enterView(state, ctx, view, proposals)
      },
    },
    timers: {
      /** Starts a view change because a pending request has not completed in time. */
      timeout(state, ctx) {
        if (state.view + 1 >= ctx.config.views) return ctx.refuse()
        for (const command of state.wanted.keys()) ctx.broadcast({ type: 'request', command })
        startViewChange(state, ctx, state.view + 1)
      },
    },
    view({ view, isChanging, accepted, committed }) {
      const format = (map: Map<number, string>) =>
        [...map].map(([seq, command]) => `${seq}=${command}`).join(', ') || EMPTY_TEXT
      return {
        view: isChanging ? `wants ${view}` : view,
        proposed: format(accepted),
        committed: format(committed),
      }
    },
  })
}
