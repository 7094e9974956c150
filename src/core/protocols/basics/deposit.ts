/** An idempotent payment: the shop retries until the bank replies, and the bank deduplicates by id. */
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS, type Tolerance } from '../../world/tolerance.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { attributed, booked, confirmedIsKept } from './depositProperties.ts'
import { listCell } from './pictureCells.ts'

type ToShop = { readonly type: 'pay'; readonly id: string } | { readonly type: 'added'; readonly id: string }
type ToBank = { readonly type: 'add'; readonly id: string }

const rules = {
  /** Returns true if the bank has not recorded this payment yet. */
  isNew: (booked: readonly string[], id: string): boolean => !booked.includes(id),
  /** Makes the payment durable before the bank replies. */
  force: (ctx: Context): void => ctx.disk.sync(),
  /** Returns the reference under which the ledger records a payment. */
  reference: (id: string): string => id,
  /** Returns true if the shop retries when it gets no reply. */
  again: (): boolean => true,
}
type Rules = typeof rules

type ShopConfig = { readonly patienceMs: number }

interface Shop {
  /** The payments that the bank has not confirmed yet, each with its pending client request. */
  open: Map<string, { client: string; op: OperationId | null }>
}

/** Creates the shop, which forwards each payment to the bank and retries until the bank confirms it. */
const shop = (rule: Rules) =>
  defineNode<Shop, ToShop, ShopConfig>({
    start: () => ({ open: new Map() }),
    on: {
      /** Forwards a client's payment to the bank. */
      pay(state, { from, op, body: { id } }, ctx) {
        state.open.set(id, { client: from, op })
        sendPayment(rule, ctx, id)
      },
      /** Stops retrying and replies to the client, now that the bank has confirmed the payment. */
      added(state, { body: { id } }, ctx) {
        const request = state.open.get(id)
        if (request === undefined) return
        state.open.delete(id)
        ctx.disarm('retry', id)
        ctx.reply({ from: request.client, op: request.op }, { type: 'pay_ok', id })
      },
    },
    timers: {
      retry: (_state, ctx, id) => sendPayment(rule, ctx, String(id)),
    },
    view: ({ open }) => ({ open: [...open.keys()] }),
    picture: ({ open }) => ({ values: { unconfirmed: listCell(open.keys()) } }),
  })

/** Sends the payment with its idempotency key, and schedules a retry. */
function sendPayment(rule: Rules, ctx: Context<ShopConfig>, id: string): void {
  ctx.send(ctx.peers[0]!, { type: 'add', id })
  if (rule.again()) ctx.arm('retry', ctx.config.patienceMs, id)
}

/** Creates the bank, which applies each payment once and acknowledges every duplicate. */
const bank = (rule: Rules) =>
  defineNode<{ balance: number }, ToBank>({
    start(ctx) {
      // A torn record was never synced, so its payment was never confirmed.
      if (ctx.disk.torn('booked')) ctx.disk.truncate('booked', ctx.disk.records('booked').length - 1)
      const booked = ctx.disk.records<string>('booked')
      // After a process crash, the last entry may still be only in the buffer, and a retry would be confirmed from it.
      if (booked.length > 0) rule.force(ctx)
      if (ctx.boot === 'restart') ctx.output({ type: 'opens', booked: [...booked] })
      return { balance: 10 * booked.length }
    },
    on: {
      add(state, { from, body: { id } }, ctx) {
        // 1. Deduplicate: apply the payment only if its id is not in the ledger.
        if (rule.isNew(ctx.disk.records<string>('booked'), id)) {
          state.balance += 10
          // 2. Append it to the ledger, and make it durable with an fsync.
          ctx.disk.append('booked', rule.reference(id))
          rule.force(ctx)
          const booked = ctx.disk.records<string>('booked')
          const reference = rule.reference(id)
          ctx.output({
            type: 'effect',
            id: reference,
            times: booked.filter((other) => other === reference).length,
          })
        }
        // 3. Acknowledge the payment, even if it was a duplicate.
        ctx.send(from, { type: 'added', id })
      },
    },
    picture: ({ balance }, disk) => ({
      values: { balance, ledger: listCell((disk.logs['booked'] ?? []).map(String)) },
    }),
  })

const PAYMENTS: Tolerance['requests'] = ['o1', 'o2', 'o3'].map((id, i) => ({
  atMs: 300 * i,
  client: `c${i}`,
  to: 'shop',
  body: { type: 'pay', id },
}))

export const deposit = defineProtocol({
  name: 'deposit',
  source: 'retries with idempotency keys, as in payment APIs; on lost messages, see Gray 1978, section 5.8.3',
  says: 'a shop asks a bank to book a payment',
  cluster: ['shop', 'bank'],
  rules,
  roles: (rule) => ({ shop: shop(rule), bank: bank(rule) }),
  params: { patienceMs: { default: 100, says: "the shop's timeout before it retries" } },
  assign(names, params) {
    const [shopName, bankName, ...more] = names
    if (shopName === undefined || bankName === undefined || more.length > 0)
      throw new RangeError('deposit needs two nodes, such as: shop bank')
    return {
      [shopName]: { role: 'shop', peers: [bankName], config: { patienceMs: params['patienceMs'] ?? 100 } },
      [bankName]: { role: 'bank', peers: [shopName], config: {} },
    }
  },
  requests: { pay: { to: 'shop', fields: { id: 'o1' }, says: 'pays 10 for an order' } },
  properties: [effectOnce, confirmedIsKept, attributed, booked],
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { mayCrash: ['bank'], sparesClients: true }, requests: PAYMENTS },
    {
      faults: BENIGN_FAULTS,
      params: { patienceMs: 25 },
      except: { Booked: "the shop holds open payments only in memory, and clients don't retry" },
      requests: PAYMENTS,
    },
  ],
  label: labelBy({
    pay: ({ id }) => ['pay', formatValue(id)],
    add: ({ id }) => ['add', formatValue(id)],
    added: ({ id }) => ['added', formatValue(id)],
    pay_ok: ({ id }) => ['paid', formatValue(id)],
    opens: ({ booked }) => `ledger: ${(booked as string[]).join(' ') || 'empty'}`,
    effect: ({ id, times }) => (Number(times) > 1 ? `booked ${times} times` : `booked ${id}`),
  }),
})
