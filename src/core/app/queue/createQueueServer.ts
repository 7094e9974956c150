/** Simulates an at-least-once queue. It has no clock, so a visibility timeout is a fault that may occur at any time. */
import type { Json } from '../../base/canonical.ts'
import { chooseOrdinary } from '../choices.ts'
import { requireKnown } from '../refusal.ts'
import { requireOptions, requireValid } from '../requireOptions.ts'
import type { Action, SimulatedServer } from '../simulatedServer.ts'
import { Broker, type Delivery, type Policy, type QueueState } from './broker.ts'

export interface QueueOptions extends Partial<Policy> {
  /** The bodies of the initial messages. */
  readonly setup?: readonly Json[]
}

export type QueueCommand =
  /** Returns the id. Only generated ids may start with `#`. */
  | { readonly op: 'publish'; readonly body: Json; readonly id?: string }
  /** Returns a delivery. If no message is ready, it returns null or, with `wait`, blocks. */
  | { readonly op: 'receive'; readonly wait?: boolean }
  /** Returns whether the connection still held the message. */
  | { readonly op: 'ack' | 'nack'; readonly id: string }

export type QueueResult = string | Delivery | null | boolean

export interface QueueView {
  /** The bodies that await an acknowledgment, including those that a consumer holds. */
  readonly pending: readonly Json[]
  readonly deadLetters: readonly Json[]
}

export type QueueServer = SimulatedServer<QueueState, QueueCommand, QueueResult, QueueView>

const EMPTY: QueueState = { pending: [], deadLetters: [], waiting: [], generatedIds: 0 }
const FIELDS = { publish: ['body', 'id'], receive: ['wait'], ack: ['id'], nack: ['id'] }

/** Throws a `Refusal` for invalid options. No command ever gets an error reply. */
export function createQueueServer(options: QueueOptions = {}): QueueServer {
  requireOptions(options, ['ordered', 'attempts', 'setup'])
  const { ordered = false, attempts = 3, setup = [] } = options
  requireValid(typeof ordered === 'boolean', 'ordered', 'true')
  requireValid(Number.isSafeInteger(attempts) && attempts > 0, 'attempts', '3')
  requireValid(Array.isArray(setup), 'setup', '[{ orderId: 7 }]')
  const open = (state: QueueState, choose = chooseOrdinary) =>
    new Broker(state, { ordered, attempts }, choose)
  return {
    start() {
      const broker = open(EMPTY)
      for (const body of setup) broker.publish(body)
      return broker.save()
    },
    step(state, connection, command, { choose }) {
      const broker = open(state, choose)
      const ok = execute(broker, connection, command)
      return { state: broker.save(), replies: broker.waiting.has(connection) ? [] : [{ to: connection, ok }] }
    },
    disconnect(state, connection, { choose }) {
      const broker = open(state, choose)
      broker.waiting.delete(connection)
      broker.reclaim(({ holder }) => holder === connection)
      return { state: broker.save(), replies: [] }
    },
    listConnections: ({ pending }) => [...new Set(pending.flatMap(({ holder }) => holder ?? []))],
    dropConnections: (state) => ({
      ...state,
      pending: state.pending.map((message) => ({ ...message, holder: null })),
    }),
    listActions,
    act(state, { kind, target }, { choose }) {
      const broker = open(state, choose)
      if (kind === 'redeliver') broker.reclaim(({ id }) => id === target)
      const replies = kind === 'continue' ? [{ to: target, ok: broker.deliver(target) }] : []
      return { state: broker.save(), replies }
    },
    listDeadlines: () => [],
    view: ({ pending, deadLetters }) => ({
      pending: pending.map(({ json }) => JSON.parse(json)),
      deadLetters: deadLetters.map(({ json }) => JSON.parse(json)),
    }),
    ask(state, command) {
      // This name is longer than that of any holder, so it belongs to a new connection.
      const connection = `${state.pending.map(({ holder }) => holder).join('')}?`
      return { ok: execute(open(state), connection, command) }
    },
    inspect: () => ({ uncommitted: [], waits: [] }),
  }
}

function execute(broker: Broker, connection: string, command: QueueCommand): QueueResult {
  requireKnown(String(command.op), Object.keys(FIELDS))
  requireOptions(command, ['op', ...FIELDS[command.op]])
  switch (command.op) {
    case 'publish': {
      const { body, id } = command
      requireValid(id === undefined || (typeof id === 'string' && /^[^#]/.test(id)), 'id', "'order-7'")
      return broker.publish(body, id)
    }
    case 'receive': {
      const { wait = false } = command
      requireValid(typeof wait === 'boolean', 'wait', 'true')
      if (wait) broker.waiting.add(connection)
      return broker.deliver(connection)
    }
    case 'ack':
    case 'nack':
      requireValid(typeof command.id === 'string', 'id', "'order-7'")
      return broker.settle(connection, command.id, command.op)
  }
}

/** Waking a consumer is a step of its own. Otherwise no message could overtake another on its way to an idle one. */
function listActions({ pending, waiting }: QueueState): Action[] {
  const held = pending.filter(({ holder }) => holder !== null)
  const woken = held.length < pending.length ? waiting : []
  return [
    ...woken.map((target): Action => ({ kind: 'continue', target, isFault: false })),
    ...held.map(({ id }): Action => ({ kind: 'redeliver', target: id, isFault: true })),
  ]
}
