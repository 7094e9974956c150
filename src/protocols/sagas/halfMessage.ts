/**
 * The half message with check-back (RocketMQ's transactional messages). The broker stores the message and hides it. The producer
 * runs its local transaction, and tells the broker how it ended. If the broker hears nothing, it asks.
 */
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import {
  type BrokerConfig,
  type BrokerRules,
  brokerHandlers,
  brokerRules,
  brokerTimers,
  type ConsumerRules,
  consumer,
  consumerRules,
  enqueue,
  type Letter,
  startBroker,
} from './broker.ts'
import { eventLabel, messaging, payRequests } from './messagingProperties.ts'

interface HalfMessageRules extends BrokerRules, ConsumerRules {
  /** The answer to a broker that asks how a transaction ended. */
  checkBack(knows: { readonly database: boolean; readonly memory: boolean }): 'commit' | 'rollback'
}

const rules: HalfMessageRules = {
  ...brokerRules,
  ...consumerRules,
  checkBack: (knows) => (knows.database ? 'commit' : 'rollback'),
}

type Decision = 'commit' | 'abort'

type ToProducer =
  | { readonly type: 'pay'; readonly tx: string; readonly poison: boolean }
  | { readonly type: 'half_ok'; readonly tx: string; readonly half: number }
  | { readonly type: 'check'; readonly tx: string; readonly half: number }

/** An order in the database of the producer. */
interface Order {
  /** The number of its newest half message. Each attempt has its own number, so that late messages of an older attempt are ignored. */
  readonly half: number
  /** Null until the local transaction has run. It is final. */
  readonly decision: Decision | null
}

type ProducerConfig = { readonly broker: string; readonly commits: string }

interface Producer {
  /** Orders whose half message is not confirmed yet. Their local transaction has not begun. */
  open: {
    [tx: string]: {
      readonly from: string
      readonly op: { readonly client: string; readonly n: number } | null
    }
  }
  /** The orders that this process has committed since its start, with the number of their half message. */
  done: { [tx: string]: number }
}

function producer(rule: HalfMessageRules) {
  return defineNode<Producer, ToProducer, ProducerConfig>({
    start(ctx) {
      for (const [tx, { decision }] of Object.entries(readOrders(ctx)))
        if (decision !== null) ctx.output({ type: 'decide', tx, decision })
      return { open: {}, done: {} }
    },
    on: {
      pay(state, message, ctx) {
        const { tx, poison } = message.body
        const { half, decision } = readOrder(ctx, tx)
        if (decision !== null) return ctx.reply(message, { type: 'pay_ok', tx, decision })
        // If the client asks again during an attempt, the same half message is sent again.
        const isNew = ownValue(state.open, tx) === undefined
        if (isNew) {
          keep(ctx, tx, { half: half + 1, decision })
          state.open[tx] = { from: message.from, op: message.op }
        }
        ctx.send(ctx.config.broker, { type: 'half', tx, half: isNew ? half + 1 : half, poison })
      },
      /** The broker has stored the half message. Only now does the local transaction run. */
      half_ok(state, { from, body: { tx, half } }, ctx) {
        const request = ownValue(state.open, tx)
        if (request === undefined || half !== readOrder(ctx, tx).half) return ctx.refuse()
        delete state.open[tx]
        const commits = ctx.config.commits === 'any' ? ctx.pick([true, false]) : true
        const decision = commits ? 'commit' : 'abort'
        keep(ctx, tx, { half, decision })
        if (commits) state.done[tx] = half
        ctx.output({ type: 'decide', tx, decision })
        ctx.send(from, { type: commits ? 'commit' : 'rollback', tx, half })
        ctx.reply(request, { type: 'pay_ok', tx, decision })
      },
      check(state, { from, body: { tx, half } }, ctx) {
        const order = readOrder(ctx, tx)
        const isNewest = half === order.half
        // The transaction may still begin, so there is no outcome yet.
        if (isNewest && ownValue(state.open, tx) !== undefined) return ctx.refuse()
        const knows = {
          database: isNewest && order.decision === 'commit',
          memory: ownValue(state.done, tx) === half,
        }
        ctx.send(from, { type: rule.checkBack(knows), tx, half })
      },
    },
  })
}

function readOrders(ctx: Context): { readonly [tx: string]: Order } {
  return ctx.disk.read<{ readonly [tx: string]: Order }>('orders') ?? {}
}

function readOrder(ctx: Context, tx: string): Order {
  return ownValue(readOrders(ctx), tx) ?? { half: 0, decision: null }
}

/** Runs one local transaction: one write, forced to disk. */
function keep(ctx: Context, tx: string, order: Order): void {
  ctx.disk.write('orders', { ...readOrders(ctx), [tx]: order })
  ctx.disk.sync()
}

type HalfBrokerConfig = BrokerConfig & { readonly producer: string; readonly checkMs: number }

type ToBroker =
  | { readonly type: 'publish'; readonly tx: string; readonly poison: boolean }
  | { readonly type: 'ack'; readonly tx: string }
  | { readonly type: 'nack'; readonly tx: string }
  | ({ readonly type: 'half' } & HalfLetter)
  | { readonly type: 'commit'; readonly tx: string; readonly half: number }
  | { readonly type: 'rollback'; readonly tx: string; readonly half: number }

/** An event that no consumer may see yet. The order and the number identify it. */
type HalfLetter = Letter & { readonly half: number }

/** A broker that also stores half messages until it knows how their transactions ended. */
function broker(rule: HalfMessageRules) {
  const readHalves = (ctx: Context) => ctx.disk.read<readonly HalfLetter[]>('halves') ?? []
  const keepHalves = (ctx: Context, letters: readonly HalfLetter[]) => {
    ctx.disk.write('halves', letters)
    ctx.disk.sync()
  }
  const find = (ctx: Context, tx: string, half: number) =>
    readHalves(ctx).find((letter) => letter.tx === tx && letter.half === half)
  const forget = (ctx: Context, letter: HalfLetter) =>
    keepHalves(
      ctx,
      readHalves(ctx).filter(({ tx, half }) => tx !== letter.tx || half !== letter.half),
    )
  const ask = (ctx: Context<HalfBrokerConfig>) => ctx.arm('check', ctx.config.checkMs)
  return defineNode<object, ToBroker, HalfBrokerConfig>({
    start(ctx) {
      if (readHalves(ctx).length > 0) ask(ctx)
      return startBroker(ctx)
    },
    on: {
      ...brokerHandlers(rule),
      half(_state, { from, body: { tx, half, poison } }, ctx) {
        const before = readHalves(ctx)
        if (find(ctx, tx, half) === undefined) keepHalves(ctx, [...before, { tx, half, poison }])
        ctx.send(from, { type: 'half_ok', tx, half })
        // With a half message stored the timer runs. To start it again each time would put the question off for ever.
        if (before.length === 0) ask(ctx)
      },
      commit(_state, { body: { tx, half } }, ctx) {
        const letter = find(ctx, tx, half)
        if (letter === undefined) return ctx.refuse()
        enqueue(ctx, { tx, poison: letter.poison })
        forget(ctx, letter)
      },
      rollback(_state, { body: { tx, half } }, ctx) {
        const letter = find(ctx, tx, half)
        if (letter === undefined) return ctx.refuse()
        forget(ctx, letter)
      },
    },
    timers: {
      ...brokerTimers,
      /** Asks about all half messages, because the producer may not know the outcome of the first one yet. */
      check(_state, ctx) {
        const halves = readHalves(ctx)
        if (halves.length === 0) return ctx.refuse()
        for (const { tx, half } of halves) ctx.send(ctx.config.producer, { type: 'check', tx, half })
        ask(ctx)
      },
    },
  })
}

export const halfMessage = defineProtocol({
  name: 'half-message',
  source:
    'Apache RocketMQ documentation: transaction message (half message, second commit, transaction check-back)',
  says: 'the broker hides a message until the local transaction has ended; if it hears nothing, it asks',
  cluster: ['orders', 'broker', 'stock'],
  rules,
  roles: (rule) => ({ producer: producer(rule), broker: broker(rule), consumer: consumer(rule) }),
  params: {
    commits: {
      default: 'yes',
      says: 'how the local transaction ends: yes (it commits), or any (both are tried)',
    },
    attempts: { default: 2, says: 'how often a consumer may refuse an event before the broker gives up' },
    checkMs: { default: 60, says: 'how long the broker waits before it asks the producer' },
    redeliverMs: { default: 50, says: 'how long the broker waits for an acknowledgement' },
  },
  assign(names, params) {
    const [orders, queue, stock, ...more] = names
    if (orders === undefined || queue === undefined || stock === undefined || more.length > 0)
      throw new RangeError('half-message needs three nodes, such as: orders broker stock')
    const { commits = 'yes', attempts = 2, checkMs = 60, redeliverMs = 50 } = params
    return {
      [orders]: { role: 'producer', peers: [queue], config: { broker: queue, commits } },
      [queue]: {
        role: 'broker',
        peers: [orders, stock],
        config: { producer: orders, consumer: stock, attempts, checkMs, redeliverMs },
      },
      [stock]: { role: 'consumer', peers: [queue], config: {} },
    }
  },
  requests: payRequests,
  properties: messaging(),
  label: eventLabel,
})
