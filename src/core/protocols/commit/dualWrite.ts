/**
 * A dual write, in which a local transaction wraps a remote call, commits if the call returns and rolls back
 * otherwise. The pattern is often mistaken for two-phase commit, but there is no vote, and no decision is
 * logged before the nodes act on it.
 */
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { mapCells, storedUnder } from '../basics/pictureCells.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { agreement, stability } from './atomicCommit.ts'
import { labelOutcome, twoPhaseLabel } from './commitLabels.ts'

type ToOrders =
  { readonly type: 'place'; readonly tx: string } | { readonly type: 'deducted'; readonly tx: string }
type ToInventory = { readonly type: 'deduct'; readonly tx: string }

type OrdersConfig = { readonly patienceMs: number }
type InventoryConfig = { readonly stock: number }

interface Orders {
  /** The local transactions that are waiting for the remote call to return. */
  open: Map<string, { client: string; op: OperationId | null }>
}

/** The caller, which commits its local transaction on a reply and rolls it back on a timeout. */
const orders = defineNode<Orders, ToOrders, OrdersConfig>({
  start(ctx) {
    // Recovery rolls back the transactions that were open at the time of the crash.
    for (const key of ctx.disk.keys()) {
      const tx = key.slice('order '.length)
      const committed = ctx.disk.read(key) === 'committed'
      ctx.output({ type: 'decide', tx, decision: committed ? 'commit' : 'abort' })
    }
    return { open: new Map() }
  },
  on: {
    /** Opens a local transaction and calls the inventory service from inside it. */
    place(state, { from, op, body: { tx } }, ctx) {
      state.open.set(tx, { client: from, op })
      ctx.disk.write(`order ${tx}`, 'open')
      ctx.disk.sync()
      ctx.send(ctx.peers[0]!, { type: 'deduct', tx })
      ctx.arm('deadline', ctx.config.patienceMs, tx)
    },
    deducted: (state, { body: { tx } }, ctx) => end(state, ctx, tx, 'commit'),
  },
  timers: {
    /** Rolls back on a timeout, although the remote call may have committed. */
    deadline: (state, ctx, tx) => end(state, ctx, String(tx), 'abort'),
  },
  picture: ({ open }, disk) => ({
    values: mapCells(storedUnder<string>(disk, 'order '), String),
    status: open.size > 0 ? 'waiting' : '',
    waits: open.size > 0,
  }),
})

function end(state: Orders, ctx: Context, tx: string, decision: 'commit' | 'abort'): void {
  const request = state.open.get(tx)
  // 1. Ignore the event if the transaction has already ended.
  if (request === undefined) return
  state.open.delete(tx)
  ctx.disarm('deadline', tx)
  // 2. Commit or roll back locally, and make the outcome durable.
  ctx.disk.write(`order ${tx}`, decision === 'commit' ? 'committed' : 'rolled back')
  ctx.disk.sync()
  ctx.output({ type: 'decide', tx, decision })
  // 3. Report the outcome to the client.
  if (request.op) ctx.reply({ from: request.client, op: request.op }, { type: 'place_ok', tx, decision })
}

/** The callee, which commits immediately and then replies. */
const inventory = defineNode<{ stock: number }, ToInventory, InventoryConfig>({
  start(ctx) {
    for (const key of ctx.disk.keys().filter((k) => k.startsWith('deducted ')))
      emitCommit(ctx, key.slice('deducted '.length))
    return { stock: ctx.disk.read<number>('stock') ?? ctx.config.stock }
  },
  on: {
    /** Deducts one item and commits durably before replying, so the caller can't roll it back. */
    deduct(state, { from, body: { tx } }, ctx) {
      state.stock -= 1
      ctx.disk.write('stock', state.stock)
      ctx.disk.write(`deducted ${tx}`, (ctx.disk.read<number>(`deducted ${tx}`) ?? 0) + 1)
      ctx.disk.sync()
      emitCommit(ctx, tx)
      ctx.send(from, { type: 'deducted', tx })
    },
  },
  picture: ({ stock }, disk) => ({
    values: { ...mapCells(storedUnder(disk, 'deducted '), () => 'committed'), stock },
  }),
})

function emitCommit(ctx: Context, tx: string): void {
  ctx.output({ type: 'decide', tx, decision: 'commit' })
  ctx.output({ type: 'effect', id: tx, times: ctx.disk.read<number>(`deducted ${tx}`) ?? 0 })
}

export const dualWrite = defineProtocol({
  name: 'dual-write',
  source:
    'a common pattern without an author; see Bernstein, Hadzilacos & Goodman 1987, section 7.3, for what it lacks',
  says: 'a local transaction around a remote call',
  cluster: ['orders', 'inventory'],
  rules: {},
  roles: () => ({ orders, inventory }),
  params: {
    stock: { default: 10, says: 'the initial stock' },
    patienceMs: { default: 100, says: 'how long the caller waits for the response' },
  },
  assign(names, params) {
    const [caller, callee, ...more] = names
    if (caller === undefined || callee === undefined || more.length > 0)
      throw new RangeError('dual-write needs two nodes, such as: orders inventory')
    return {
      [caller]: { role: 'orders', peers: [callee], config: { patienceMs: params['patienceMs'] ?? 100 } },
      [callee]: { role: 'inventory', peers: [caller], config: { stock: params['stock'] ?? 10 } },
    }
  },
  requests: {
    place: {
      to: 'orders',
      fields: { tx: 't1' },
      says: 'places an order, which deducts one item from the stock',
    },
  },
  // Any crash can separate the two writes, which is what this protocol demonstrates. It doesn't deduplicate orders either.
  tolerates: [
    {
      faults: [],
      requests: spacedRequests(
        100,
        ['t1', 't2'].map((tx) => ['orders', { type: 'place', tx }]),
      ),
    },
  ],
  properties: [agreement, stability, effectOnce],
  label: labelBy({ place_ok: labelOutcome }, twoPhaseLabel),
})
