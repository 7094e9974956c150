/**
 * TCC: try, confirm, cancel. It is two-phase commit whose participants are written by the business. An account does not lock its row until the
 * decision. It reserves an amount, and commits that at once (Apache Seata, TCC mode; its source, SpringFenceHandler).
 */
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { atomicCommit, commitLabel, someCommit } from '../commit/atomicCommit.ts'
import { waitsForEverything } from '../commit/blockedRows.ts'
import { noneVisible } from '../commit/noneVisible.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { noHangingTry, resourceConservation } from './tccProperties.ts'

/** What an account has written about a transaction. Null: it has never heard of it. */
type Note = 'tried' | 'confirmed' | 'cancelled' | null

/** The row of a transaction in the database of an account. */
interface Entry {
  readonly note: Note
  readonly reserved: number
  readonly spent: number
}

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface TccRules {
  onTry(note: Note): 'reserve' | 'answer' | 'refuse' | 'refuse and forget'
  onConfirm(note: Note): 'spend' | 'answer' | 'refuse'
  onCancel(note: Note): 'give back' | 'note' | 'answer'
  /** Writes the row of a transaction. The money and the note change in the same local transaction. */
  save(write: (entry: Entry) => void, before: Entry, after: Entry): void
  /** Forces to disk that a transaction has begun, before the first Try. */
  forceBegin(ctx: Context): void
  /** Forces the decision to disk, before the first Confirm. */
  forceDecision(ctx: Context): void
  /** True if the coordinator repeats its decision until every account has answered. */
  repeats(): boolean
}

const rules: TccRules = {
  onTry: (note) => (note === null ? 'reserve' : note === 'cancelled' ? 'refuse' : 'answer'),
  onConfirm: (note) => (note === 'tried' ? 'spend' : note === 'confirmed' ? 'answer' : 'refuse'),
  // The Try may still be on its way, so a Cancel that finds nothing leaves a note.
  onCancel: (note) => (note === 'tried' ? 'give back' : note === null ? 'note' : 'answer'),
  save: (write, _before, after) => write(after),
  forceBegin: (ctx) => ctx.disk.sync(),
  forceDecision: (ctx) => ctx.disk.sync(),
  repeats: () => true,
}

const NOTHING: Entry = { note: null, reserved: 0, spent: 0 }

/** Both fields come from list parameters, where a value such as `+1` is parsed as a string. */
type AccountConfig = { readonly has: number | string; readonly takes: number | string }

type ToAccount =
  | { readonly type: 'try'; readonly tx: string }
  | { readonly type: 'confirm'; readonly tx: string }
  | { readonly type: 'cancel'; readonly tx: string }
  | { readonly type: 'read' }
  | { readonly type: 'buy'; readonly amount: number }

function account(rule: TccRules) {
  function save(ctx: Context<AccountConfig>, tx: string, after: Partial<Entry>): void {
    const before = entryOf(ctx, tx)
    const write = (entry: Entry) => {
      ctx.disk.write(`tx ${tx}`, entry)
      ctx.disk.sync()
    }
    rule.save(write, before, { ...before, ...after })
    announce(ctx, tx)
    showAccount(ctx)
  }

  return defineNode<object, ToAccount, AccountConfig>({
    start(ctx) {
      for (const tx of transactions(ctx)) announce(ctx, tx)
      if (ctx.boot === 'restart') showAccount(ctx)
      return {}
    },
    on: {
      try(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved } = entryOf(ctx, tx)
        const move = rule.onTry(note)
        const yes = move === 'answer' || (move === 'reserve' && available(ctx) >= takes)
        if (move === 'reserve' && yes) save(ctx, tx, { note: 'tried', reserved: reserved + takes })
        if (move === 'refuse and forget') save(ctx, tx, { note: null })
        if (!yes) ctx.output({ type: 'vote', tx, yes })
        ctx.send(from, { type: yes ? 'reserved' : 'refused', tx })
      },
      confirm(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved, spent } = entryOf(ctx, tx)
        const move = rule.onConfirm(note)
        if (move === 'refuse') return ctx.refuse()
        if (move === 'spend')
          save(ctx, tx, { note: 'confirmed', reserved: reserved - takes, spent: spent + takes })
        ctx.send(from, { type: 'done', tx })
      },
      cancel(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved } = entryOf(ctx, tx)
        const move = rule.onCancel(note)
        if (move === 'give back') save(ctx, tx, { note: 'cancelled', reserved: reserved - takes })
        if (move === 'note') save(ctx, tx, { note: 'cancelled' })
        ctx.send(from, { type: 'done', tx })
      },
      /** The answer names a transaction that has reserved a part of the account, if there is one. */
      read(_state, message, ctx) {
        const tx = transactions(ctx).find((one) => entryOf(ctx, one).reserved !== 0) ?? null
        ctx.reply(message, { type: 'read_ok', available: available(ctx), tx })
      },
      /** A purchase without a coordinator. */
      buy(_state, message, ctx) {
        const { amount } = message.body
        const paid = available(ctx) >= amount
        if (paid) {
          ctx.disk.write('sold', (ctx.disk.read<number>('sold') ?? 0) + amount)
          ctx.disk.sync()
          showAccount(ctx)
        }
        ctx.reply(message, { type: 'buy_ok', paid })
      },
    },
    view: () => ({}),
  })
}

function entryOf(ctx: Context, tx: string): Entry {
  return ctx.disk.read<Entry>(`tx ${tx}`) ?? NOTHING
}

function transactions(ctx: Context): readonly string[] {
  return ctx.disk
    .keys()
    .filter((key) => key.startsWith('tx '))
    .map((key) => key.slice('tx '.length))
}

/** What is neither reserved nor spent. */
function available(ctx: Context<AccountConfig>): number {
  const entries = transactions(ctx).map((tx) => entryOf(ctx, tx))
  const sold = ctx.disk.read<number>('sold') ?? 0
  return entries.reduce((left, { reserved, spent }) => left - reserved - spent, Number(ctx.config.has) - sold)
}

/** Announces what is on disk about a transaction, in the words of two-phase commit. */
function announce(ctx: Context<AccountConfig>, tx: string): void {
  const { note, spent } = entryOf(ctx, tx)
  if (note === 'tried') ctx.output({ type: 'vote', tx, yes: true })
  if (note === 'confirmed') ctx.output({ type: 'decide', tx, decision: 'commit' })
  if (note === 'cancelled') ctx.output({ type: 'decide', tx, decision: 'abort' })
  if (spent > 0) ctx.output({ type: 'effect', id: tx, times: spent / Number(ctx.config.takes) })
}

function showAccount(ctx: Context<AccountConfig>): void {
  const open = transactions(ctx).map((tx) => [tx, entryOf(ctx, tx).reserved] as const)
  ctx.output({
    type: 'account',
    available: available(ctx),
    has: ctx.config.has,
    reserved: open.filter(([, amount]) => amount !== 0).map(([tx, amount]) => ({ tx, amount })),
  })
}

type CoordinatorConfig = { readonly patienceMs: number }

interface Coordinator {
  /** Who has asked for a transaction that is not decided, and the accounts that have reserved. */
  trying: Map<
    string,
    { readonly client: string; readonly op: OperationId | null; reserved: readonly string[] }
  >
  /** For each decided transaction: the accounts that have not answered. */
  missing: Map<string, readonly string[]>
}

type ToCoordinator =
  | { readonly type: 'begin'; readonly tx: string }
  | { readonly type: 'reserved'; readonly tx: string }
  | { readonly type: 'refused'; readonly tx: string }
  | { readonly type: 'done'; readonly tx: string }

type Phase = 'trying' | 'confirm' | 'cancel'

function coordinator(rule: TccRules) {
  const phaseOf = (ctx: Context<CoordinatorConfig>, tx: string) => ctx.disk.read<Phase>(tx)

  function decide(
    state: Coordinator,
    ctx: Context<CoordinatorConfig>,
    tx: string,
    phase: 'confirm' | 'cancel',
  ): void {
    ctx.disk.write(tx, phase)
    rule.forceDecision(ctx)
    tell(state, ctx, tx, phase)
    const own = state.trying.get(tx)
    state.trying.delete(tx)
    if (own !== undefined) ctx.reply({ from: own.client, op: own.op }, { type: 'begin_ok', tx, phase })
  }

  function tell(
    state: Coordinator,
    ctx: Context<CoordinatorConfig>,
    tx: string,
    phase: 'confirm' | 'cancel',
  ): void {
    ctx.output({ type: 'decide', tx, decision: phase === 'confirm' ? 'commit' : 'abort' })
    state.missing.set(tx, ctx.peers)
    ctx.broadcast({ type: phase, tx })
    if (rule.repeats()) ctx.arm('silence', ctx.config.patienceMs, tx)
    else ctx.disarm('silence', tx)
  }

  return defineNode<Coordinator, ToCoordinator, CoordinatorConfig>({
    start(ctx) {
      const state: Coordinator = { trying: new Map(), missing: new Map() }
      for (const tx of ctx.disk.keys()) {
        const phase = phaseOf(ctx, tx)!
        if (phase === 'trying') decide(state, ctx, tx, 'cancel')
        else tell(state, ctx, tx, phase)
      }
      return state
    },
    on: {
      begin(state, { from, op, body: { tx } }, ctx) {
        const phase = phaseOf(ctx, tx)
        if (phase === 'trying') return
        if (phase !== null) return ctx.reply({ from, op }, { type: 'begin_ok', tx, phase })
        ctx.disk.write(tx, 'trying')
        rule.forceBegin(ctx)
        state.trying.set(tx, { client: from, op, reserved: [] })
        ctx.broadcast({ type: 'try', tx })
        ctx.arm('silence', ctx.config.patienceMs, tx)
      },
      reserved(state, { from, body: { tx } }, ctx) {
        const own = state.trying.get(tx)
        if (own === undefined) return
        own.reserved = [...new Set([...own.reserved, from])].sort()
        if (own.reserved.length === ctx.peers.length) decide(state, ctx, tx, 'confirm')
      },
      refused(state, { body: { tx } }, ctx) {
        if (state.trying.has(tx)) decide(state, ctx, tx, 'cancel')
      },
      done(state, { from, body: { tx } }, ctx) {
        const missing = state.missing.get(tx)?.filter((name) => name !== from)
        if (missing === undefined) return
        state.missing.set(tx, missing)
        if (missing.length > 0) return
        state.missing.delete(tx)
        ctx.disarm('silence', tx)
      },
    },
    timers: {
      silence(state, ctx, arg) {
        const tx = String(arg)
        const phase = phaseOf(ctx, tx)!
        if (phase === 'trying') return decide(state, ctx, tx, 'cancel')
        for (const name of state.missing.get(tx) ?? []) ctx.send(name, { type: phase, tx })
        ctx.arm('silence', ctx.config.patienceMs, tx)
      },
    },
  })
}

export const tcc = defineProtocol({
  name: 'tcc',
  source:
    'Apache Seata documentation, TCC mode, and its source, SpringFenceHandler; Alibaba Cloud, TCC anti-suspension and idempotence',
  says: 'each account reserves an amount and commits that; then a coordinator lets all of them spend it, or give it back',
  cluster: ['app', 'shop', 'bank'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: account(rule) }),
  params: {
    has: {
      default: [10, 100],
      says: 'how much each account has; the last value is for all further accounts',
    },
    takes: { default: [1, 30], says: 'how much a transaction takes from each account' },
    patienceMs: {
      default: 100,
      says: 'how long the coordinator waits for answers before it cancels, or repeats its decision',
    },
  },
  assign([first, ...accounts], { has, takes, patienceMs = 100 }) {
    if (first === undefined || accounts.length === 0)
      throw new RangeError('tcc needs a coordinator and at least one account, such as: app shop bank')
    const nth = (list: unknown, i: number) => {
      const values = [list].flat() as readonly number[]
      return values[Math.min(i, values.length - 1)] ?? 0
    }
    return {
      [first]: { role: 'coordinator', peers: accounts, config: { patienceMs } },
      ...Object.fromEntries(
        accounts.map((name, i) => [
          name,
          { role: 'participant', peers: [first], config: { has: nth(has, i), takes: nth(takes, i) } },
        ]),
      ),
    }
  },
  requests: {
    begin: {
      to: 'coordinator',
      fields: { tx: 't1' },
      says: 'takes something from every account, or nothing',
    },
    read: { to: 'participant', fields: {}, says: 'asks how much of the account is available' },
    buy: { to: 'participant', fields: { amount: 10 }, says: 'pays from this account alone' },
  },
  properties: [
    resourceConservation,
    noHangingTry,
    effectOnce,
    ...atomicCommit(),
    someCommit,
    // TCC breaks these two by design: they say what two-phase commit does and TCC does not.
    { ...noneVisible, byName: 'always' },
    { ...waitsForEverything, byName: 'always' },
  ],
  label(body) {
    switch (body.type) {
      case 'account':
        return `${String(body['available'])} of ${String(body['has'])}`
      case 'vote':
        return body['yes'] === true ? '' : 'refuses'
      case 'decide':
        return body['decision'] === 'commit' ? 'confirm' : 'cancel'
      case 'begin_ok':
        return String(body['phase'])
      case 'read_ok':
        return `${String(body['available'])} available`
      case 'buy':
        return `buy ${String(body['amount'])}`
      case 'buy_ok':
        return body['paid'] === true ? 'paid' : 'refused'
      default:
        return commitLabel(body) ?? body.type
    }
  },
})
