/**
 * A message broker and its consumer. The broker has one queue, and delivers the first message again until it is acknowledged
 * (at least once). The consumer has an inbox, so that several deliveries have one effect.
 */
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode } from '../../node/node.ts'

/** A message. `tx` is the transaction that it is about, and also its id. */
export interface Letter {
  readonly tx: string
  /** True if no consumer can ever process it. */
  readonly poison: boolean
}

export interface BrokerRules {
  /** What the broker does with a message that was refused this many times. */
  refused(times: number, limit: number): 'retry' | 'dead-letter' | 'drop'
}

export interface ConsumerRules {
  /** Called for each event. Says what the consumer does, and in which order. */
  consume(knows: { readonly database: boolean; readonly memory: boolean }, act: ConsumerActs): void
}

/** The actions of a consumer. `applyOnce`, `apply` and `remember` are each a transaction, which is on disk when they return. */
interface ConsumerActs {
  /** Applies the effect and stores the id in the inbox, in one transaction. */
  applyOnce(): void
  apply(): void
  remember(): void
  /** Remembers the id in memory only. */
  note(): void
  acknowledge(): void
}

export const brokerRules: BrokerRules = {
  refused: (times, limit) => (times < limit ? 'retry' : 'dead-letter'),
}

export const consumerRules: ConsumerRules = {
  consume(knows, act) {
    if (!knows.database) act.applyOnce()
    act.acknowledge()
  },
}

export type BrokerConfig = {
  readonly consumer: string
  readonly attempts: number
  readonly redeliverMs: number
}

type ToBroker =
  | { readonly type: 'publish'; readonly tx: string; readonly poison: boolean }
  | { readonly type: 'ack'; readonly tx: string }
  | { readonly type: 'nack'; readonly tx: string }

/** The queue of the broker, which is on its disk. */
export interface Queue {
  readonly waiting: readonly Letter[]
  readonly dead: readonly string[]
  /** How often the first in the queue was refused. */
  readonly refused: number
}

const EMPTY_QUEUE: Queue = { waiting: [], dead: [], refused: 0 }

function readQueue(ctx: Context): Queue {
  return ctx.disk.read<Queue>('queue') ?? EMPTY_QUEUE
}

/** Writes the queue to disk, and delivers its first message. */
function keepQueue(ctx: Context<BrokerConfig>, queue: Queue): void {
  ctx.disk.write('queue', queue)
  ctx.disk.sync()
  deliverFirst(ctx, queue)
}

/** Adds a message to the queue, unless the broker has it already. */
export function enqueue(ctx: Context<BrokerConfig>, letter: Letter): void {
  const queue = readQueue(ctx)
  if (queue.waiting.some(({ tx }) => tx === letter.tx)) return
  if (queue.dead.includes(letter.tx)) return
  const waiting = [...queue.waiting, letter]
  ctx.disk.write('queue', { ...queue, waiting })
  ctx.disk.sync()
  if (waiting.length === 1) deliverFirst(ctx, { ...queue, waiting })
}

function deliverFirst(ctx: Context<BrokerConfig>, { waiting }: Queue): void {
  const first = waiting[0]
  ctx.disarm('redeliver')
  if (first === undefined) return
  ctx.send(ctx.config.consumer, { type: 'event', ...first })
  ctx.arm('redeliver', ctx.config.redeliverMs)
}

/** The handlers of every broker. `halfMessage.ts` adds those for half messages. */
export function brokerHandlers(rule: BrokerRules) {
  return {
    publish(
      _state: object,
      { from, body: { tx, poison } }: { from: string; body: Letter },
      ctx: Context<BrokerConfig>,
    ) {
      enqueue(ctx, { tx, poison })
      ctx.send(from, { type: 'published', tx })
    },
    ack(_state: object, { body: { tx } }: { body: { tx: string } }, ctx: Context<BrokerConfig>) {
      const queue = readQueue(ctx)
      if (queue.waiting[0]?.tx !== tx) return
      keepQueue(ctx, { ...queue, waiting: queue.waiting.slice(1), refused: 0 })
    },
    nack(_state: object, { body: { tx } }: { body: { tx: string } }, ctx: Context<BrokerConfig>) {
      const queue = readQueue(ctx)
      if (queue.waiting[0]?.tx !== tx) return
      const limit = ctx.config.attempts
      const refused = Math.min(queue.refused + 1, limit)
      const move = rule.refused(refused, limit)
      if (move === 'retry') return keepQueue(ctx, { ...queue, refused })
      const dead = move === 'dead-letter' ? [...queue.dead, tx].sort() : queue.dead
      keepQueue(ctx, { waiting: queue.waiting.slice(1), dead, refused: 0 })
      if (move === 'dead-letter') ctx.output({ type: 'dead-letter', tx })
    },
  }
}

export const brokerTimers = {
  redeliver: (_state: object, ctx: Context<BrokerConfig>) => deliverFirst(ctx, readQueue(ctx)),
}

/** After a restart the broker announces the dead letters again, and delivers its first message again. */
export function startBroker(ctx: Context<BrokerConfig>): object {
  const queue = readQueue(ctx)
  for (const tx of queue.dead) ctx.output({ type: 'dead-letter', tx })
  deliverFirst(ctx, queue)
  return {}
}

export function broker(rule: BrokerRules) {
  return defineNode<object, ToBroker, BrokerConfig>({
    start: startBroker,
    on: brokerHandlers(rule),
    timers: brokerTimers,
  })
}

/** The database of the consumer: how often each transaction took effect, and which messages have arrived. */
interface Database {
  readonly effects: { readonly [tx: string]: number }
  readonly inbox: readonly string[]
}

export function consumer(rule: ConsumerRules) {
  return defineNode<{ seen: string[] }, { readonly type: 'event' } & Letter>({
    start(ctx) {
      for (const [tx, times] of Object.entries(readDatabase(ctx).effects))
        ctx.output({ type: 'effect', id: tx, times })
      return { seen: [] }
    },
    on: {
      event(state, { from, body: { tx, poison } }, ctx) {
        if (poison) return ctx.send(from, { type: 'nack', tx })
        const knows = { database: readDatabase(ctx).inbox.includes(tx), memory: state.seen.includes(tx) }
        rule.consume(knows, {
          applyOnce: () => updateDatabase(ctx, tx, { effect: true, inbox: true }),
          apply: () => updateDatabase(ctx, tx, { effect: true, inbox: false }),
          remember: () => updateDatabase(ctx, tx, { effect: false, inbox: true }),
          note: () => {
            state.seen = [...new Set([...state.seen, tx])].sort()
          },
          acknowledge: () => ctx.send(from, { type: 'ack', tx }),
        })
      },
    },
  })
}

function readDatabase(ctx: Context): Database {
  return ctx.disk.read<Database>('database') ?? { effects: {}, inbox: [] }
}

/** Runs one local transaction in the database of the consumer. */
function updateDatabase(
  ctx: Context,
  tx: string,
  what: { readonly effect: boolean; readonly inbox: boolean },
): void {
  const before = readDatabase(ctx)
  const times = (ownValue(before.effects, tx) ?? 0) + (what.effect ? 1 : 0)
  ctx.disk.write('database', {
    effects: what.effect ? { ...before.effects, [tx]: times } : before.effects,
    inbox: what.inbox ? [...new Set([...before.inbox, tx])].sort() : before.inbox,
  })
  ctx.disk.sync()
  if (what.effect) ctx.output({ type: 'effect', id: tx, times })
}
