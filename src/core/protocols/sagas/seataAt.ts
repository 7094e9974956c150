/**
 * Seata's AT mode on a single row. A branch commits locally together with an undo log, and a global lock keeps
 * other global transactions off the row until a rollback is no longer possible.
 *
 * For brevity, the coordinator takes the global lock before it calls the branch, and rejects a conflicting
 * transaction at once. In Seata, the branch requests the lock just before its local commit, and retries.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { labelByTransaction } from '../commit/commitLabels.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { branchesFinish, noDirtyWrite } from './seataAtProperties.ts'

/** The rules that the faulty variants in `seataAtVariants.ts` override. */
const rules = {
  /** Returns true if a transaction may change the row, given the transactions that hold its global lock. */
  mayWrite: (holders: readonly string[]): boolean => holders.length === 0,
  /** Returns true if a rollback may restore the before image. */
  mayRestore: (balance: number, afterImage: number): boolean => balance === afterImage,
}
type Rules = typeof rules

interface Database {
  readonly balance: number
  readonly undoLog: readonly { readonly tx: string; readonly before: number; readonly after: number }[]
  /** The branches that have completed phase two. A late update for one of them is ignored. */
  readonly finished: readonly string[]
  /** The balance implied by the debits that have not been rolled back. Only `NoDirtyWrite` uses it. */
  readonly expected: number
}

const OPENING: Database = { balance: 100, undoLog: [], finished: [], expected: 100 }

type ToBranch =
  | { readonly type: 'update'; readonly tx: string; readonly amount: number }
  | { readonly type: 'commit'; readonly tx: string }
  | { readonly type: 'rollback'; readonly tx: string }
  | { readonly type: 'withdraw'; readonly amount: number }
  | { readonly type: 'read' }

const load = (ctx: Context): Database => ctx.disk.read<Database>('database') ?? OPENING

function emitRow(ctx: Context): void {
  const { balance, expected, undoLog } = load(ctx)
  ctx.output({ type: 'row', balance, expected, open: undoLog.map(({ tx }) => tx) })
}

/** Commits one local transaction, modeled as a single durable write. */
function commitLocally(ctx: Context, database: Database): void {
  ctx.disk.write('database', database)
  ctx.disk.sync()
  emitRow(ctx)
}

function debited(database: Database, amount: number): Database {
  return { ...database, balance: database.balance - amount, expected: database.expected - amount }
}

/** Deletes a branch's undo log, and acknowledges phase two. */
function finish(ctx: Context, database: Database, tx: string, coordinator: string): void {
  const undoLog = database.undoLog.filter((undo) => undo.tx !== tx)
  const finished = [...new Set([...database.finished, tx])].sort()
  commitLocally(ctx, { ...database, undoLog, finished })
  ctx.send(coordinator, { type: 'done', tx })
}

function branch(rule: Rules) {
  return defineNode<object, ToBranch>({
    start(ctx) {
      if (ctx.boot === 'restart') emitRow(ctx)
      return {}
    },
    on: {
      /** Phase one: commits the change, with its before and after images, in one local transaction. */
      update(_state, { from, body: { tx, amount } }, ctx) {
        const old = load(ctx)
        if (old.finished.includes(tx) || old.undoLog.some((undo) => undo.tx === tx)) return
        const next = debited(old, amount)
        const undo = { tx, before: old.balance, after: next.balance }
        commitLocally(ctx, { ...next, undoLog: [...old.undoLog, undo] })
        ctx.send(from, { type: 'updated', tx })
      },
      /** Deletes the undo log, since the change itself is already committed. */
      commit: (_state, { from, body: { tx } }, ctx) => finish(ctx, load(ctx), tx, from),
      /** Restores the before image, unless the row no longer matches the after image. */
      rollback(_state, { from, body: { tx } }, ctx) {
        const old = load(ctx)
        const undo = old.undoLog.find((entry) => entry.tx === tx)
        if (undo === undefined) return finish(ctx, old, tx, from)
        if (!rule.mayRestore(old.balance, undo.after)) return ctx.refuse()
        const expected = old.expected + undo.before - undo.after
        finish(ctx, { ...old, balance: undo.before, expected }, tx, from)
      },
      /** Debits the row in a plain local transaction, which bypasses the global lock. */
      withdraw(_state, message, ctx) {
        commitLocally(ctx, debited(load(ctx), message.body.amount))
        ctx.reply(message, { type: 'withdraw_ok' })
      },
      /** Reads the row without checking the global lock. */
      read: (_state, message, ctx) => ctx.reply(message, { type: 'read_ok', balance: load(ctx).balance }),
    },
    picture(_state, disk) {
      const { balance, undoLog } = { ...OPENING, ...(disk.keys['database'] as Partial<Database>) }
      const images = undoLog.map(({ tx, before, after }) => `${tx}: ${before} to ${after}`)
      return { values: { balance, 'undo log': listCell(images) } }
    },
  })
}

/** A global transaction's record at the coordinator. `fails` stands in for another branch that fails. */
interface Global {
  readonly phase: 'running' | 'commit' | 'rollback' | 'done'
  readonly fails: boolean
}

type ToCoordinator =
  | { readonly type: 'begin'; readonly tx: string; readonly amount: number; readonly fails: boolean }
  | { readonly type: 'updated'; readonly tx: string }
  | { readonly type: 'done'; readonly tx: string }

const TIMEOUT_MS = 100

const recordOf = (ctx: Context, tx: string): Global | null => ctx.disk.read<Global>(tx)

/** A commit releases the global lock at once, but a rollback holds it until the branch has been restored. */
const holdsLock = ({ phase }: Global): boolean => phase === 'running' || phase === 'rollback'

function log(ctx: Context, tx: string, record: Global): void {
  ctx.disk.write(tx, record)
  ctx.disk.sync()
}

/** Rolls back a transaction that is still undecided, and sends the decision until it is acknowledged. */
function runPhaseTwo(ctx: Context, tx: string): void {
  const record = recordOf(ctx, tx)!
  if (record.phase === 'done') return
  if (record.phase === 'running') log(ctx, tx, { ...record, phase: 'rollback' })
  ctx.broadcast({ type: record.phase === 'commit' ? 'commit' : 'rollback', tx })
  ctx.arm('timeout', TIMEOUT_MS, tx)
}

function coordinator(rule: Rules) {
  return defineNode<object, ToCoordinator>({
    start(ctx) {
      for (const tx of ctx.disk.keys()) runPhaseTwo(ctx, tx)
      return {}
    },
    on: {
      /** Takes the global lock and starts the branch. The reply says only whether the transaction started. */
      begin(_state, message, ctx) {
        const { tx, amount, fails } = message.body
        const holders = ctx.disk.keys().filter((other) => holdsLock(recordOf(ctx, other)!))
        if (recordOf(ctx, tx) === null && rule.mayWrite(holders)) {
          log(ctx, tx, { phase: 'running', fails })
          ctx.broadcast({ type: 'update', tx, amount })
          ctx.arm('timeout', TIMEOUT_MS, tx)
        }
        ctx.reply(message, { type: 'begin_ok', started: recordOf(ctx, tx) !== null })
      },
      /** Decides the transaction, now that its branch has committed locally. */
      updated(_state, { body: { tx } }, ctx) {
        const record = recordOf(ctx, tx)
        if (record?.phase !== 'running') return
        log(ctx, tx, { ...record, phase: record.fails ? 'rollback' : 'commit' })
        runPhaseTwo(ctx, tx)
      },
      /** Ends the transaction. After a rollback, this releases the global lock. */
      done(_state, { body: { tx } }, ctx) {
        ctx.disk.write(tx, { phase: 'done', fails: false })
        ctx.disk.sync()
        ctx.disarm('timeout', tx)
      },
    },
    timers: { timeout: (_state, ctx, tx) => runPhaseTwo(ctx, String(tx)) },
    picture(_state, disk) {
      const holders = Object.keys(disk.keys).filter((tx) => holdsLock(disk.keys[tx] as unknown as Global))
      return { status: 'coordinator', leads: true, values: { 'global lock': listCell(holders) } }
    },
  })
}

export const seataAt = defineProtocol({
  name: 'seata-at',
  source: 'Apache Seata documentation, AT Mode',
  says: 'a branch commits locally with an undo log, and a global lock protects its row until phase two',
  cluster: ['tc', 'bank'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), branch: branch(rule) }),
  assign([tc, bank, ...more]) {
    if (tc === undefined || bank === undefined || more.length > 0)
      throw new RangeError('seata-at needs a coordinator and one database, such as: tc bank')
    return {
      [tc]: { role: 'coordinator', peers: [bank], config: {} },
      [bank]: { role: 'branch', peers: [tc], config: {} },
    }
  },
  requests: {
    begin: {
      to: 'coordinator',
      fields: { tx: 't1', amount: 30, fails: false },
      says: 'debits the account in a global transaction, which rolls back if fails=true',
    },
    withdraw: { to: 'branch', fields: { amount: 10 }, says: 'debits the account, bypassing the global lock' },
    read: { to: 'branch', fields: {}, says: 'reads the balance with a plain SELECT' },
  },
  properties: [noDirtyWrite, branchesFinish],
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      requests: spacedRequests(
        20,
        ['t1', 't2', 't3', 't4'].map((tx, i) => ['tc', { type: 'begin', tx, amount: 2 ** i, fails: i < 3 }]),
      ),
    },
  ],
  label: labelBy(
    {
      update: ({ tx, amount }) => ['update', `${tx}`, `amount ${amount}`],
      begin_ok: ({ started }) => [started ? 'transaction started' : 'row is locked'],
      read_ok: ({ balance }) => ['returns', `balance ${balance}`],
      withdraw: ({ amount }) => ['withdraw', `amount ${amount}`],
      withdraw_ok: ['withdraw ok'],
      row: ({ balance }) => `balance ${balance}`,
    },
    labelByTransaction,
  ),
})
