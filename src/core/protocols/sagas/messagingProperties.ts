/**
 * The properties of an event published by a local transaction: the event is never lost, has no effect unless
 * the transaction commits, and doesn't block other events.
 *
 * The producer emits `{ type: 'decide', tx, decision }`, the consumer emits `{ type: 'effect', id, times }`,
 * and the broker emits `{ type: 'dead-letter', tx }`. After a restart, each node emits these outputs again
 * from its durable state. The request that starts a transaction has the fields `tx` and `poison`.
 */
import { type AnyProperty, type Cluster, type Observation, property } from '../../world/property.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

type EventHistory = {
  readonly committed: readonly string[]
  readonly effects: readonly string[]
  readonly dead: readonly string[]
  /** The transactions whose event is a poison message. */
  readonly poison: readonly string[]
}

const NO_EVENTS: EventHistory = { committed: [], effects: [], dead: [], poison: [] }

/** Returns the messaging properties. Asynchronous messaging is expected to violate the last one, `AtOnce`. */
export function messaging(): readonly AnyProperty[] {
  return [noLostEvent, noPhantomEvent, effectOnce, progress, atOnce]
}

export const noLostEvent = eventProperty(
  'NoLostEvent',
  'No lost event: the event of every committed transaction eventually takes effect or is set aside for an operator',
  (history) => history.committed.filter((tx) => !history.effects.includes(tx) && !history.dead.includes(tx)),
  (tx) => `${tx} was committed, but its event never takes effect or reaches a dead-letter queue`,
)

/**
 * Requires a transaction to commit before its event takes effect, because the effect can't be rolled back.
 */
const noPhantomEvent = property<EventHistory>({
  name: 'NoPhantomEvent',
  says: "No phantom event: nobody acts on a transaction that hasn't committed",
  first: NO_EVENTS,
  see: observe,
  judge: {
    kind: 'always',
    broken(history) {
      const tx = history.effects.find((id) => !history.committed.includes(id))
      return tx === undefined ? null : `the consumer acted on ${tx}, which the producer has not committed`
    },
  },
})

type Order = {
  /** The committed transactions, in commit order. */
  readonly committed: readonly string[]
  readonly effects: readonly string[]
  readonly poison: readonly string[]
  readonly swapped: string | null
}

/** Requires a single consumer to apply events in commit order. Poison messages may be skipped. */
export const inOrder = property<Order>({
  name: 'InOrder',
  says: 'In order: events take effect in the order in which their transactions were committed',
  first: { committed: [], effects: [], poison: [], swapped: null },
  see(fold, seen) {
    const before = { ...NO_EVENTS, effects: fold.effects, poison: fold.poison }
    const { committed, effects, poison } = observe(before, seen)
    const [tx] = committed
    if (tx !== undefined)
      return fold.committed.includes(tx) ? fold : { ...fold, committed: [...fold.committed, tx] }
    const last = effects.find((id) => !fold.effects.includes(id))
    if (last === undefined) return poison === fold.poison ? fold : { ...fold, poison }
    const earlier = fold.committed.slice(0, Math.max(0, fold.committed.indexOf(last)))
    const missing = earlier.find((id) => !effects.includes(id) && !poison.includes(id))
    const swapped =
      missing === undefined ? null : `${last} took effect before ${missing}, which was committed earlier`
    return { ...fold, effects, swapped: fold.swapped ?? swapped }
  },
  judge: { kind: 'always', broken: ({ swapped }) => swapped },
})

/**
 * Requires an event to take effect before the client learns of the commit. A synchronous call guarantees
 * this, but a queue doesn't.
 */
export const atOnce = property<EventHistory & { readonly early: string | null }>({
  name: 'AtOnce',
  says: 'At once: an event has taken effect by the time the client learns of the commit',
  first: { ...NO_EVENTS, early: null },
  see(fold, seen) {
    const history = { ...observe(fold, seen), early: fold.early }
    if (seen.kind !== 'return' || seen.body['decision'] !== 'commit' || history.early !== null) return history
    const tx = String(seen.body['tx'])
    return history.effects.includes(tx) ? history : { ...history, early: tx }
  },
  judge: {
    kind: 'always',
    broken: ({ early }) =>
      early === null ? null : `${early} is reported as committed, but its event has not reached the consumer`,
  },
})

export const progress = eventProperty(
  'Progress',
  'Progress: every valid event is eventually processed, whatever is ahead of it in the queue',
  (history) =>
    history.committed.filter((tx) => !history.effects.includes(tx) && !history.poison.includes(tx)),
  (tx) => `the event of ${tx} could be processed, but is blocked forever`,
)

type Outcomes = {
  /** The outcome that a client has received for each transaction. */
  readonly told: { readonly [tx: string]: string }
  /** The events that are in effect now. Unlike `EventHistory`, this omits effects that a crash has erased. */
  readonly effects: readonly string[]
  /** The dead letters that the broker has emitted since it last crashed. */
  readonly dead: readonly string[]
  /** The node that holds the dead letters. Absent until there is one. */
  readonly broker?: string
}

/**
 * Checks the client's response against the consumer's database. After a restart, the consumer must emit
 * `{ type: 'recovered', ids }` with the events that its database still contains, and the broker must emit
 * its dead letters again.
 */
export const outcomeHonored = property<Outcomes>({
  name: 'OutcomeHonored',
  quiet: true,
  says: 'Outcome honored: if the client is told commit, the event eventually takes lasting effect or is set aside for an operator; if it is told abort, the event has no effect',
  byName: true,
  seesDown: true,
  first: { told: {}, effects: [], dead: [] },
  see(fold, seen) {
    if (seen.kind === 'return' && seen.body.type === 'pay_ok')
      return { ...fold, told: { ...fold.told, [String(seen.body['tx'])]: String(seen.body['decision']) } }
    if (seen.kind === 'disturbance' && seen.down?.some((node) => node === fold.broker))
      return { ...fold, dead: [] }
    if (seen.kind !== 'output') return fold
    if (seen.body.type === 'recovered')
      return { ...fold, effects: [...(seen.body['ids'] as readonly string[])].sort() }
    const { effects, dead } = observe({ ...NO_EVENTS, ...fold }, seen)
    return { ...fold, effects, dead, ...(seen.body.type === 'dead-letter' && { broker: seen.node }) }
  },
  judge: {
    kind: 'afterRepair',
    open: ({ told, effects, dead }, cluster) =>
      Object.entries(told)
        .filter(([tx, decision]) => (decision === 'commit') !== (effects.includes(tx) || dead.includes(tx)))
        .map(([tx, decision]) => ({
          node: consumerOf(cluster),
          what: `${consumerOf(cluster)} agrees with the response for ${tx}`,
          why:
            decision === 'commit'
              ? `the client was told that ${tx} is committed, but its event has no lasting effect`
              : `the client was told that ${tx} is aborted, but its event was delivered`,
          state: decision === 'commit' ? 'waits' : `has ${tx}`,
        })),
  },
})

function eventProperty(
  name: string,
  says: string,
  open: (history: EventHistory) => readonly string[],
  why: (tx: string) => string,
): AnyProperty {
  return property<EventHistory>({
    name,
    says,
    first: NO_EVENTS,
    see: observe,
    judge: {
      kind: 'afterRepair',
      open: (history, cluster) =>
        open(history).map((tx) => ({
          node: consumerOf(cluster),
          what: `${consumerOf(cluster)} settles ${tx}`,
          why: why(tx),
          state: 'waits',
        })),
    },
  })
}

function observe(history: EventHistory, seen: Observation): EventHistory {
  if (seen.kind === 'invoke')
    return seen.body['poison'] === true ? add(history, 'poison', String(seen.body['tx'])) : history
  if (seen.kind !== 'output') return history
  const { body } = seen
  if (body.type === 'decide' && body['decision'] === 'commit')
    return add(history, 'committed', String(body['tx']))
  if (body.type === 'effect') return add(history, 'effects', String(body['id']))
  return body.type === 'dead-letter' ? add(history, 'dead', String(body['tx'])) : history
}

function add(history: EventHistory, field: keyof EventHistory, tx: string): EventHistory {
  return history[field].includes(tx) ? history : { ...history, [field]: [...history[field], tx].sort() }
}

function consumerOf(cluster: Cluster): string {
  return cluster.names.find((name) => cluster.roleOf[name] === 'consumer') ?? 'consumer'
}

/** The requests that clients can send to a producer. */
export const payRequests = {
  pay: {
    to: 'producer',
    fields: { tx: 't1', poison: false },
    says: 'pays for an order and publishes an event; with poison=true, the consumer can never process it',
  },
}

export const eventLabel = labelBy({
  pay: ({ tx }) => ['pay', formatValue(tx)],
  publish: ({ tx }) => ['publish', formatValue(tx)],
  published: ({ tx }) => ['published', formatValue(tx)],
  event: ({ tx }) => ['event', formatValue(tx)],
  ack: ({ tx }) => ['ack', formatValue(tx)],
  nack: ({ tx }) => ['reject', formatValue(tx)],
  half: ({ tx }) => ['half message', formatValue(tx)],
  half_ok: ({ tx }) => ['half message ok', formatValue(tx)],
  commit: ({ tx }) => ['commit', formatValue(tx)],
  rollback: ({ tx }) => ['rollback', formatValue(tx)],
  check: ({ tx }) => ['check-back', formatValue(tx)],
  pay_ok: ({ decision, tx }) => ['reply', decision === 'commit' ? 'paid' : 'aborted', formatValue(tx)],
  decide: ({ decision }) => `${decision}`,
  effect: ({ id, times }) => (Number(times) > 1 ? `applied ${times} times` : `applied ${id}`),
  'dead-letter': ({ tx }) => `dead letter ${tx}`,
  recovered: '',
})
