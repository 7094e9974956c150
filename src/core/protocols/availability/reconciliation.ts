/**
 * A payment service that asks a stock service to ship each paid order. The message can be lost without
 * causing an error, so a nightly reconciliation job compares the paid orders with the shipped ones.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { type Observation, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { mapCells, storedUnder } from '../basics/pictureCells.ts'
import { answered } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'

const rules = {
  /** Returns the orders for which the job raises an alarm. */
  finds: (
    paid: readonly string[],
    shipped: readonly string[],
    _errors: readonly string[],
  ): readonly string[] => paid.filter((order) => !shipped.includes(order)),
}

const payments = defineNode<
  object,
  { readonly type: 'pay'; readonly order: string } | { readonly type: 'list' }
>({
  start: () => ({}),
  on: {
    /** Records the payment durably, and then requests shipping once, without a retry. */
    pay(_state, message, ctx) {
      const { order } = message.body
      if (ctx.disk.read(order) !== null) return ctx.reply(message, { type: 'pay_ok' })
      ctx.disk.write(order, 'paid')
      ctx.disk.sync()
      ctx.output({ type: 'paid', order })
      ctx.reply(message, { type: 'pay_ok' })
      ctx.send(ctx.peers[0]!, { type: 'ship', order })
    },
    list: (_state, { from }, ctx) => ctx.send(from, { type: 'all paid', orders: ctx.disk.keys() }),
  },
  picture: (_state, disk) => ({ values: mapCells(storedUnder(disk, ''), String) }),
})

type Config = { readonly nightMs: number }

type ToStock =
  | { readonly type: 'ship'; readonly order: string }
  | { readonly type: 'all paid'; readonly orders: readonly string[] }

function stock(rule: typeof rules) {
  const scheduleJob = (ctx: Context<Config>) => ctx.arm('night', ctx.config.nightMs)
  return defineNode<{ errors: string[] }, ToStock, Config>({
    start(ctx) {
      // Report all shipped orders again, because the node may have crashed after recording an order but
      // before emitting the output.
      for (const order of ctx.disk.keys()) ctx.output({ type: 'shipped', order })
      scheduleJob(ctx)
      return { errors: [] }
    },
    on: {
      /** Ships an order and records that durably. A duplicate has no effect. */
      ship(_state, { body: { order } }, ctx) {
        if (ctx.disk.read(order) !== null) return
        ctx.disk.write(order, 'shipped')
        ctx.disk.sync()
        ctx.output({ type: 'shipped', order })
      },
      /** Compares the paid orders with the shipped ones, and raises an alarm for each that is missing. */
      'all paid'({ errors }, { body: { orders } }, ctx) {
        for (const order of rule.finds(orders, ctx.disk.keys(), errors)) ctx.output({ type: 'alarm', order })
      },
    },
    timers: {
      /** Starts the reconciliation job by requesting the list of paid orders. */
      night(_state, ctx) {
        ctx.send(ctx.peers[0]!, { type: 'list' })
        scheduleJob(ctx)
      },
    },
    picture: (_state, disk) => ({ values: mapCells(storedUnder(disk, ''), String) }),
  })
}

/** The orders that have been paid, shipped or flagged by an alarm. */
type Orders = {
  readonly paid: readonly string[]
  readonly shipped: readonly string[]
  readonly alarm: readonly string[]
  readonly falseAlarm: string | null
}

const NONE: Orders = { paid: [], shipped: [], alarm: [], falseAlarm: null }

function trackOrders(orders: Orders, seen: Observation): Orders {
  if (seen.kind !== 'output') return orders
  const { type } = seen.body
  const order = String(seen.body['order'])
  if (type !== 'paid' && type !== 'shipped' && type !== 'alarm') return orders
  const falseAlarm = type === 'alarm' && orders.shipped.includes(order) ? order : orders.falseAlarm
  return { ...orders, [type]: [...new Set([...orders[type], order])].sort(), falseAlarm }
}

const noticed = property<Orders>({
  name: 'Noticed',
  says: 'Noticed: a paid order either ships or raises an alarm',
  first: NONE,
  see: trackOrders,
  judge: {
    kind: 'afterRepair',
    open: ({ paid, shipped, alarm }, { names }) =>
      paid
        .filter((order) => !shipped.includes(order) && !alarm.includes(order))
        .map((order) => ({
          node: names[1]!,
          what: `${order} is noticed`,
          why: `${order} was paid for, but is never shipped or reported`,
          state: `${order} is missing`,
        })),
  },
})

const noFalseAlarm = property<Orders>({
  name: 'NoFalseAlarm',
  says: 'No false alarm: an alarm names an order that has not been shipped',
  first: NONE,
  see: trackOrders,
  judge: {
    kind: 'always',
    broken: ({ falseAlarm }) =>
      falseAlarm === null ? null : `there was an alarm for ${falseAlarm}, which had been shipped`,
  },
})

export const reconciliation = defineProtocol({
  name: 'reconciliation',
  source: 'Beyer et al., Site Reliability Engineering, 2016, chapter 26: out-of-band checks and balances',
  says: 'a job that compares the records of two services',
  cluster: ['payments', 'stock'],
  rules,
  roles: (rule) => ({ payments, stock: stock(rule) }),
  params: { nightMs: { default: 1000, says: 'how often the job runs' } },
  assign([first, second, ...more], config) {
    if (first === undefined || second === undefined || more.length > 0)
      throw new RangeError('reconciliation needs two nodes, such as: payments stock')
    return {
      [first]: { role: 'payments', peers: [second], config: {} },
      [second]: { role: 'stock', peers: [first], config },
    }
  },
  requests: { pay: { to: 'payments', fields: { order: 'o1' }, says: 'pays for an order' } },
  properties: [noticed, noFalseAlarm, answered],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      params: { nightMs: 200 },
      requests: spacedRequests(
        300,
        ['o1', 'o2', 'o3'].map((order) => ['payments', { type: 'pay', order }]),
      ),
    },
  ],
  label: labelBy({
    pay: ({ order }) => ['pay', `${order}`],
    ship: ({ order }) => ['ship', `${order}`],
    list: ['list paid orders'],
    'all paid': ({ orders }) => ['paid orders', formatValue(orders)],
    paid: ({ order }) => `paid ${order}`,
    shipped: ({ order }) => `shipped ${order}`,
    alarm: ({ order }) => `alarm for ${order}`,
  }),
})
