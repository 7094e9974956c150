/**
 * Try-Confirm-Cancel (TCC), a form of two-phase commit implemented in application code. Instead of holding a
 * row lock until the decision, an account reserves an amount and commits the reservation immediately (Apache
 * Seata, TCC mode, and its `SpringFenceHandler`).
 */
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { mapCells, storedUnder } from '../basics/pictureCells.ts'
import { atomicCommit, someCommit } from '../commit/atomicCommit.ts'
import { waitsForEverything } from '../commit/blockedRows.ts'
import { noneVisible } from '../commit/noneVisible.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { tccLabel } from './sagaLabels.ts'
import { exactCharge, noHangingTry, outcomeHonored, resourceConservation } from './tccProperties.ts'

/** The status of a transaction in an account's fence log, or null if the account has no record of it. */
type FenceStatus = 'tried' | 'confirmed' | 'cancelled' | null

/** A transaction's row in an account's database. */
interface Entry {
  readonly note: FenceStatus
  readonly reserved: number
  readonly spent: number
}

/** The rules that the faulty variants in `tccVariants.ts` override. */
interface TccRules {
  onTry(note: FenceStatus): 'reserve' | 'answer' | 'refuse' | 'refuse and forget'
  onConfirm(note: FenceStatus): 'spend' | 'answer' | 'refuse'
  onCancel(note: FenceStatus): 'give back' | 'note' | 'answer'
  /** Writes a transaction's row. The amounts and the status must change in the same local transaction. */
  save(write: (entry: Entry) => void, before: Entry, after: Entry): void
  /** Forces the transaction's `begin` record to disk before the first Try is sent. */
  forceBegin(ctx: Context): void
  /** Forces the decision to disk before the first Confirm or Cancel is sent. */
  forceDecision(ctx: Context, phase: 'confirm' | 'cancel'): void
  /** Returns true if the coordinator resends its decision until every account has acknowledged it. */
  repeats(): boolean
}

const rules: TccRules = {
  onTry: (note) => (note === null ? 'reserve' : note === 'cancelled' ? 'refuse' : 'answer'),
  onConfirm: (note) => (note === 'tried' ? 'spend' : note === 'confirmed' ? 'answer' : 'refuse'),
  // Record a Cancel even if there is nothing to release, because the Try may still be in flight.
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
  /** Writes the amounts and the fence log status in one durable local transaction. */
  function save(ctx: Context<AccountConfig>, tx: string, after: Partial<Entry>): void {
    const before = entryOf(ctx, tx)
    const write = (entry: Entry) => {
      ctx.disk.write(`tx ${tx}`, entry)
      ctx.disk.sync()
    }
    rule.save(write, before, { ...before, ...after })
    emitStatus(ctx, tx)
    emitAccount(ctx)
  }

  return defineNode<object, ToAccount, AccountConfig>({
    start(ctx) {
      for (const tx of transactions(ctx)) emitStatus(ctx, tx)
      if (ctx.boot === 'restart') emitAccount(ctx)
      return {}
    },
    on: {
      try(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved } = entryOf(ctx, tx)
        // 1. Check the fence log. A duplicate succeeds again, and a Try after its Cancel is rejected.
        const action = rule.onTry(note)
        const yes = action === 'answer' || (action === 'reserve' && available(ctx) >= takes)
        // 2. Reserve the amount if it is available, and commit the reservation.
        if (action === 'reserve' && yes) save(ctx, tx, { note: 'tried', reserved: reserved + takes })
        if (action === 'refuse and forget') save(ctx, tx, { note: null })
        if (!yes) ctx.output({ type: 'vote', tx, yes })
        // 3. Report the result to the coordinator.
        ctx.send(from, { type: yes ? 'reserved' : 'refused', tx })
      },
      /** Confirm: spends the reserved amount. It is idempotent, so a duplicate is only acknowledged. */
      confirm(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved, spent } = entryOf(ctx, tx)
        const action = rule.onConfirm(note)
        if (action === 'refuse') return ctx.refuse()
        if (action === 'spend')
          save(ctx, tx, { note: 'confirmed', reserved: reserved - takes, spent: spent + takes })
        ctx.send(from, { type: 'done', tx })
      },
      /** Cancel: releases the reservation. An empty rollback is recorded, to reject a late Try. */
      cancel(_state, { from, body: { tx } }, ctx) {
        const takes = Number(ctx.config.takes)
        const { note, reserved } = entryOf(ctx, tx)
        const action = rule.onCancel(note)
        if (action === 'give back') save(ctx, tx, { note: 'cancelled', reserved: reserved - takes })
        if (action === 'note') save(ctx, tx, { note: 'cancelled' })
        ctx.send(from, { type: 'done', tx })
      },
      /**
       * Replies with the available amount and the id of a transaction that holds a reservation, if there is
       * one.
       */
      read(_state, message, ctx) {
        const tx = transactions(ctx).find((id) => entryOf(ctx, id).reserved !== 0) ?? null
        ctx.reply(message, { type: 'read_ok', available: available(ctx), tx })
      },
      /** Makes a local purchase that doesn't involve the coordinator. It is not idempotent. */
      buy(_state, message, ctx) {
        const { amount } = message.body
        const paid = amount >= 0 && available(ctx) >= amount
        if (paid) {
          ctx.disk.write('sold', (ctx.disk.read<number>('sold') ?? 0) + amount)
          ctx.disk.sync()
          emitAccount(ctx)
        }
        ctx.reply(message, { type: 'buy_ok', paid })
      },
    },
    view: () => ({}),
    picture(_state, disk, { config }) {
      const entries = storedUnder<Entry>(disk, 'tx ')
      const total = (field: 'reserved' | 'spent') => entries.reduce((sum, [, entry]) => sum + entry[field], 0)
      const spent = total('spent') + Number(disk.keys['sold'] ?? 0)
      return {
        values: { ...mapCells(entries, ({ note }) => note), reserved: total('reserved'), spent },
        details: { available: String(Number(config.has) - total('reserved') - spent) },
      }
    },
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

/** Returns the amount that is neither reserved nor spent. */
function available(ctx: Context<AccountConfig>): number {
  const entries = transactions(ctx).map((tx) => entryOf(ctx, tx))
  const sold = ctx.disk.read<number>('sold') ?? 0
  return entries.reduce((left, { reserved, spent }) => left - reserved - spent, Number(ctx.config.has) - sold)
}

/** Emits a transaction's stored status as the equivalent two-phase commit outputs. */
function emitStatus(ctx: Context<AccountConfig>, tx: string): void {
  const { note, spent } = entryOf(ctx, tx)
  if (note === 'tried') ctx.output({ type: 'vote', tx, yes: true })
  if (note === 'confirmed') ctx.output({ type: 'decide', tx, decision: 'commit' })
  if (note === 'cancelled') ctx.output({ type: 'decide', tx, decision: 'abort' })
  if (spent > 0) ctx.output({ type: 'effect', id: tx, times: spent / Number(ctx.config.takes) })
}

function emitAccount(ctx: Context<AccountConfig>): void {
  const open = transactions(ctx).map((tx) => [tx, entryOf(ctx, tx).reserved] as const)
  ctx.output({
    type: 'account',
    available: available(ctx),
    has: ctx.config.has,
    takes: Number(ctx.config.takes),
    sold: ctx.disk.read<number>('sold') ?? 0,
    reserved: open.filter(([, amount]) => amount !== 0).map(([tx, amount]) => ({ tx, amount })),
  })
}

type CoordinatorConfig = { readonly patienceMs: number }

interface Coordinator {
  /** For each undecided transaction, the client's request and the accounts whose Try has succeeded. */
  trying: Map<
    string,
    { readonly client: string; readonly op: OperationId | null; reserved: readonly string[] }
  >
  /** For each decided transaction, the accounts that have not acknowledged the decision. */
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
    // 1. Log the decision and make it durable with an fsync.
    ctx.disk.write(tx, phase)
    rule.forceDecision(ctx, phase)
    // 2. Send Confirm or Cancel to every account.
    broadcastDecision(state, ctx, tx, phase)
    const pending = state.trying.get(tx)
    state.trying.delete(tx)
    // 3. Reply to the client.
    if (pending !== undefined)
      ctx.reply({ from: pending.client, op: pending.op }, { type: 'begin_ok', tx, phase })
  }

  /** Sends Confirm or Cancel to every account, and schedules a retry. */
  function broadcastDecision(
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
    /** Cancels the transactions that a crash left undecided, and resends the logged decisions. */
    start(ctx) {
      const state: Coordinator = { trying: new Map(), missing: new Map() }
      for (const tx of ctx.disk.keys()) {
        const phase = phaseOf(ctx, tx)!
        if (phase === 'trying') decide(state, ctx, tx, 'cancel')
        else broadcastDecision(state, ctx, tx, phase)
      }
      return state
    },
    on: {
      begin(state, { from, op, body: { tx } }, ctx) {
        const phase = phaseOf(ctx, tx)
        // 1. Don't start a transaction twice. If it is decided, repeat the outcome.
        if (phase === 'trying') return
        if (phase !== null) return ctx.reply({ from, op }, { type: 'begin_ok', tx, phase })
        // 2. Log the transaction durably, so that recovery can cancel its reservations.
        ctx.disk.write(tx, 'trying')
        rule.forceBegin(ctx)
        state.trying.set(tx, { client: from, op, reserved: [] })
        // 3. Send Try to every account, and start the timeout.
        ctx.broadcast({ type: 'try', tx })
        ctx.arm('silence', ctx.config.patienceMs, tx)
      },
      /** Confirms once every account's Try has succeeded. */
      reserved(state, { from, body: { tx } }, ctx) {
        const pending = state.trying.get(tx)
        if (pending === undefined) return
        pending.reserved = [...new Set([...pending.reserved, from])].sort()
        if (pending.reserved.length === ctx.peers.length) decide(state, ctx, tx, 'confirm')
      },
      /** Cancels if any Try fails. */
      refused(state, { body: { tx } }, ctx) {
        if (state.trying.has(tx)) decide(state, ctx, tx, 'cancel')
      },
      /** Records an acknowledgment, and stops retrying after the last one. */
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
      /** Cancels if the Try phase times out. After the decision, resends it until it is acknowledged. */
      silence(state, ctx, arg) {
        const tx = String(arg)
        const phase = phaseOf(ctx, tx)!
        if (phase === 'trying') return decide(state, ctx, tx, 'cancel')
        for (const name of state.missing.get(tx) ?? []) ctx.send(name, { type: phase, tx })
        ctx.arm('silence', ctx.config.patienceMs, tx)
      },
    },
    picture(_state, disk) {
      const phases = storedUnder<Phase>(disk, '')
      const undecided = phases.flatMap(([tx, phase]) => (phase === 'trying' ? tx : []))
      return {
        status: 'coordinator',
        leads: true,
        values: mapCells(phases, String),
        details: { undecided: undecided.join(' ') },
      }
    },
  })
}

export const tcc = defineProtocol({
  name: 'tcc',
  source:
    'Apache Seata documentation, TCC mode, and its source, SpringFenceHandler; Alibaba Cloud, TCC anti-suspension and idempotence',
  says: 'each account commits a reservation, and a coordinator then confirms or cancels all of them',
  cluster: ['app', 'shop', 'bank'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: account(rule) }),
  params: {
    has: {
      default: [10, 100],
      says: 'the opening balance of each account; the last value applies to any further accounts',
    },
    takes: { default: [1, 30], says: 'how much a transaction takes from each account' },
    patienceMs: {
      default: 100,
      says: 'how long the coordinator waits for responses before it cancels or resends its decision',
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
      says: 'charges every account or none',
    },
    read: { to: 'participant', fields: {}, says: 'asks how much of the account is available' },
    buy: { to: 'participant', fields: { amount: 10 }, says: 'pays from this account outside TCC' },
  },
  properties: [
    resourceConservation,
    noHangingTry,
    effectOnce,
    ...atomicCommit(),
    someCommit,
    // TCC violates these two properties by design. They show how it differs from two-phase commit.
    { ...noneVisible, byName: 'always' },
    { ...waitsForEverything, byName: 'always' },
    exactCharge,
    outcomeHonored,
  ],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      names: ['app', 'shop', 'bank', 'club'],
      params: { has: [2, 100], patienceMs: 250 },
      requests: spacedRequests(100, [
        ['app', { type: 'begin', tx: 't1' }],
        ['app', { type: 'begin', tx: 't2' }],
        ['bank', { type: 'buy', amount: 30 }],
        ['app', { type: 'begin', tx: 't3' }],
      ]),
    },
  ],
  label: tccLabel,
})
