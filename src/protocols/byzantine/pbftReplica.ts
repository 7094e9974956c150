/** pbftReplica: one replica of Practical Byzantine Fault Tolerance. It believes what a quorum says, or what is signed. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'

/** A command at a place of the history, as the primary of this view proposed it. */
export type Proposal = { readonly view: number; readonly seq: number; readonly command: string }
type Client = { readonly from: string; readonly op: OperationId | null }
type SignedProposal = Proposal & { readonly signature: string }
type Signed = { readonly by: string; readonly signature: string }
/** The proof that a quorum has prepared a proposal. Nobody can make one for another command in the same view. */
export type Certificate = Proposal & { readonly signatures: readonly Signed[] }
/** What a replica reports when it wants another view. */
type Change = Signed & { readonly view: number; readonly certificates: readonly Certificate[] }

type Message =
  | { readonly type: 'submit'; readonly command: string }
  | { readonly type: 'request'; readonly command: string }
  | ({ readonly type: 'prePrepare' } & SignedProposal)
  | ({ readonly type: 'prepare' } & SignedProposal)
  | ({ readonly type: 'commit' } & Proposal)
  | { readonly type: 'history'; readonly commands: readonly string[] }
  | ({ readonly type: 'viewChange' } & Change)
  | {
      readonly type: 'newView'
      readonly view: number
      readonly changes: readonly Change[]
      readonly proposals: readonly SignedProposal[]
    }

export type PbftRules = {
  /** How many of `n` replicas are enough if `f` may lie. Any two such groups have a loyal replica in common. */
  quorum(n: number, f: number): number
  /** How many replicas must ask for a view before it begins. */
  changeQuorum(n: number, f: number): number
  /** True if a replica executes what a quorum has prepared only when a quorum has also committed it. */
  waitsForCommit(): boolean
  /** True if a replica may prepare a proposal, though it has another one for this place in the same view. */
  preparesTwo(): boolean
  /** The command that a new view repeats at a place; null if nothing was prepared there. */
  repeated(certificates: readonly Certificate[]): string | null
  /** True if a signature fits. */
  believes(verify: Context['verify'], by: string, value: Json, signature: string): boolean
  /** True if replicas compare the proposals of a new primary with the reports that it shows. */
  checksNewView(): boolean
  /** How long a replica waits in this view before it asks for the next one. */
  timeout(usualMs: number, view: number): number
}

type Config = { timeoutMs: Millis; views: number }

interface PbftState {
  view: number
  /** True from the wish for this view until it begins. */
  isChanging: boolean
  /** The proposals of this view, by place. */
  accepted: Map<number, string>
  /** Proposals for this view that have overtaken the message with which it begins. */
  early: readonly SignedProposal[]
  /** Signatures of prepares, and names of those who have committed, by proposal. */
  prepares: Map<string, readonly Signed[]>
  commits: Map<string, readonly string[]>
  /** The newest certificate for each place. */
  certificates: Map<number, Certificate>
  /** What is committed, by place, and how much of it was executed. */
  committed: Map<number, string>
  executed: number
  /** The reports of those who want a later view. */
  changes: readonly Change[]
  /** What others say that they have executed. */
  histories: Map<string, readonly string[]>
  /** The commands that somebody waits for, each with the clients that asked here. */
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
const contentOf = ({ view, certificates }: Pick<Change, 'view' | 'certificates'>) => ({ view, certificates })

export function pbftReplica(rule: PbftRules) {
  const size = (ctx: Context<Config>) => ctx.peers.length + 1
  const faults = (ctx: Context<Config>) => Math.floor((size(ctx) - 1) / 3)
  const quorum = (ctx: Context<Config>) => rule.quorum(size(ctx), faults(ctx))
  const all = (ctx: Context<Config>) => [ctx.self, ...ctx.peers].sort()
  const primaryOf = (ctx: Context<Config>, view: number) => all(ctx)[view % size(ctx)]!

  function wait(state: PbftState, ctx: Context<Config>): void {
    const ms = rule.timeout(Number(ctx.config.timeoutMs), state.view)
    if (ms < Number.POSITIVE_INFINITY) ctx.arm('timeout', ms)
  }

  /** True if somebody waits for a command, or if a proposal is not committed yet. */
  const isWaiting = ({ wanted, accepted, committed }: PbftState) =>
    wanted.size > 0 || [...accepted.keys()].some((place) => !committed.has(place))

  /** After progress. A request that comes meanwhile does not move the deadline, or a busy client would keep a silent primary. */
  function waitAnew(state: PbftState, ctx: Context<Config>): void {
    if (isWaiting(state)) wait(state, ctx)
    else ctx.disarm('timeout')
  }

  /** Before a replica says anything that binds it. */
  function save(state: PbftState, ctx: Context<Config>): void {
    const { view, isChanging, accepted, certificates, committed } = state
    const maps = { accepted: [...accepted], certificates: [...certificates], committed: [...committed] }
    ctx.disk.write('said', { view, isChanging, ...maps })
    ctx.disk.sync()
  }

  function want(state: PbftState, ctx: Context<Config>, command: string, clients: readonly Client[]): void {
    if (!isWaiting(state)) wait(state, ctx)
    state.wanted.set(command, [...(state.wanted.get(command) ?? []), ...clients])
    const primary = primaryOf(ctx, state.view)
    if (primary === ctx.self) propose(state, ctx, command)
    else if (clients.length > 0) ctx.send(primary, { type: 'request', command })
  }

  /** The primary gives the command the next place. */
  function propose(state: PbftState, ctx: Context<Config>, command: string): void {
    const known = [...state.accepted.values(), ...state.committed.values()]
    if (state.isChanging || known.includes(command)) return
    const seq = Math.max(0, ...state.accepted.keys(), ...state.committed.keys()) + 1
    const proposal = { view: state.view, seq, command }
    const signature = ctx.sign(proposal)
    accept(state, ctx, proposal, { by: ctx.self, signature })
    ctx.broadcast({ type: 'prePrepare', ...proposal, signature })
  }

  /** The proposal of the primary counts as its prepare. */
  function accept(state: PbftState, ctx: Context<Config>, proposal: Proposal, primary: Signed): void {
    const before = state.accepted.get(proposal.seq)
    if (before !== undefined && before !== proposal.command && !rule.preparesTwo()) return
    if (!isWaiting(state)) wait(state, ctx)
    state.accepted.set(proposal.seq, proposal.command)
    save(state, ctx)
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
    save(state, ctx)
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

  /** In the order of the history. What a new view repeats is not executed again. */
  function execute(state: PbftState, ctx: Context<Config>, { seq, command }: Proposal): void {
    const before = state.executed
    if (!state.committed.has(seq)) state.committed.set(seq, command)
    save(state, ctx)
    for (let next = state.executed + 1; state.committed.has(next); next++) {
      const done = state.committed.get(next)!
      state.executed = next
      ctx.output({ type: 'execute', index: next, command: done })
      for (const client of state.wanted.get(done) ?? []) ctx.reply(client, { type: 'submit_ok', index: next })
      state.wanted.delete(done)
    }
    if (state.executed > before) waitAnew(state, ctx)
  }

  /** Gives up the primary, and reports what it has certificates for. */
  function ask(state: PbftState, ctx: Context<Config>, view: number): void {
    Object.assign(state, { view, isChanging: true, accepted: new Map(), early: [] })
    const certificates = [...state.certificates.values()].sort((a, b) => a.seq - b.seq)
    const signature = ctx.sign(contentOf({ view, certificates }))
    save(state, ctx)
    ctx.broadcast({ type: 'viewChange', by: ctx.self, view, certificates, signature })
    wait(state, ctx)
    addChange(state, ctx, { by: ctx.self, view, certificates, signature })
  }

  const historyOf = ({ executed, committed }: PbftState) =>
    Array.from({ length: executed }, (_, i) => committed.get(i + 1)!)

  function isTrue(ctx: Context<Config>, { by, view, certificates, signature }: Change): boolean {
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

  function addChange(state: PbftState, ctx: Context<Config>, change: Change): void {
    if (change.view < state.view || !isTrue(ctx, change)) return
    state.changes = [
      ...state.changes.filter((one) => one.by !== change.by || one.view !== change.view),
      change,
    ].sort((a, b) => a.view - b.view || (a.by < b.by ? -1 : 1))
    // One of f + 1 is loyal, so there is a reason. One traitor alone cannot end a view.
    const later = state.changes.filter(({ view }) => view > state.view)
    if (new Set(later.map(({ by }) => by)).size > faults(ctx)) return ask(state, ctx, later[0]!.view)
    const changes = state.changes.filter(({ view }) => view === state.view)
    const isEnough = changes.length >= rule.changeQuorum(size(ctx), faults(ctx))
    if (!state.isChanging || !isEnough || primaryOf(ctx, state.view) !== ctx.self) return
    const proposals = proposalsFrom(state.view, changes).map((one) => ({ ...one, signature: ctx.sign(one) }))
    ctx.broadcast({ type: 'newView', view: state.view, changes, proposals })
    begin(state, ctx, state.view, proposals)
  }

  /** What the reports demand of the new view: every command that may have been executed, at its place. */
  function proposalsFrom(view: number, changes: readonly Change[]): readonly Proposal[] {
    const certificates = changes.flatMap((change) => change.certificates)
    const last = Math.max(0, ...certificates.map(({ seq }) => seq))
    return Array.from({ length: last }, (_, i) => ({
      view,
      seq: i + 1,
      command: rule.repeated(certificates.filter(({ seq }) => seq === i + 1)) ?? 'no-op',
    }))
  }

  function begin(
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
    save(state, ctx)
    const waiting = [...state.wanted]
    state.wanted.clear()
    for (const [command, clients] of waiting) want(state, ctx, command, clients)
    waitAnew(state, ctx)
  }

  return defineNode<PbftState, Message, Config>({
    start(ctx) {
      const said = ctx.disk.read<DurableState>('said')
      const state: PbftState = {
        view: said?.view ?? 0,
        isChanging: said?.isChanging ?? false,
        accepted: new Map(said?.accepted),
        early: [],
        prepares: new Map(),
        commits: new Map(),
        certificates: new Map(said?.certificates),
        committed: new Map(said?.committed),
        executed: 0,
        changes: [],
        histories: new Map(),
        wanted: new Map(),
      }
      if (state.isChanging || state.accepted.size > 0) wait(state, ctx)
      return state
    },
    on: {
      submit(state, { from, op, body: { command } }, ctx) {
        const done = historyOf(state).indexOf(command)
        if (done >= 0) ctx.reply({ from, op }, { type: 'submit_ok', index: done + 1 })
        else want(state, ctx, command, [{ from, op }])
      },
      request(state, { from, body: { command } }, ctx) {
        const commands = historyOf(state)
        if (commands.includes(command)) ctx.send(from, { type: 'history', commands })
        else want(state, ctx, command, [])
      },
      /** One of f + 1 is loyal, so what they all say is true. */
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
        addChange(state, ctx, body)
      },
      newView(state, { from, body: { view, changes, proposals } }, ctx) {
        if (view < state.view || from !== primaryOf(ctx, view) || (view === state.view && !state.isChanging))
          return ctx.refuse()
        const isFair =
          new Set(changes.map(({ by }) => by)).size >= rule.changeQuorum(size(ctx), faults(ctx)) &&
          changes.every((change) => change.view === view && isTrue(ctx, change)) &&
          canonicalText(proposalsFrom(view, changes)) === canonicalText(proposals.map(proposalOf))
        const isSigned = proposals.every((one) =>
          rule.believes(ctx.verify, from, proposalOf(one), one.signature),
        )
        if (!isSigned || (rule.checksNewView() && !isFair)) return ctx.refuse()
        begin(state, ctx, view, proposals)
      },
    },
    timers: {
      /** Something was asked for, and is not done. */
      timeout(state, ctx) {
        if (state.view + 1 >= ctx.config.views) return ctx.refuse()
        for (const command of state.wanted.keys()) ctx.broadcast({ type: 'request', command })
        ask(state, ctx, state.view + 1)
      },
    },
    view({ view, isChanging, accepted, committed }) {
      const words = (map: Map<number, string>) =>
        [...map].map(([seq, command]) => `${seq}=${command}`).join(', ') || EMPTY_TEXT
      return {
        view: isChanging ? `wants ${view}` : view,
        proposed: words(accepted),
        committed: words(committed),
      }
    },
  })
}
