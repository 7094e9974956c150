/**
 * The properties of an event that follows a local transaction: it is not lost, it has no effect if the transaction did not commit,
 * and it does not block other events.
 *
 * Protocols announce `{ type: 'decide', tx, decision }` at the producer, `{ type: 'effect', id, times }` at the
 * consumer and `{ type: 'dead-letter', tx }` at the broker. After a restart they announce again what is on their
 * disks. The request that begins a transaction has the fields `tx` and `poison`.
 */
import type { Body } from '../../node/node.ts'
import { type AnyProperty, type Cluster, type Observation, property } from '../../world/property.ts'
import { effectOnce } from '../shared/effectOnce.ts'

type EventHistory = {
  readonly committed: readonly string[]
  readonly effects: readonly string[]
  readonly dead: readonly string[]
  /** Transactions whose event no consumer can ever process. */
  readonly poison: readonly string[]
}

const NO_EVENTS: EventHistory = { committed: [], effects: [], dead: [], poison: [] }

/** A queue does not have the last property, `AtOnce`. */
export function messaging(): readonly AnyProperty[] {
  return [noLostEvent, noPhantomEvent, effectOnce, progress, atOnce]
}

export const noLostEvent = eventProperty(
  'NoLostEvent',
  'No lost event: what a committed transaction tells takes effect in the end, or lies among the dead letters',
  (told) => told.committed.filter((tx) => !told.effects.includes(tx) && !told.dead.includes(tx)),
  (tx) => `${tx} was committed, and its event never takes effect and is in no dead-letter queue`,
)

/** No event takes effect before its transaction has committed, because the effect could not be undone if it never commits. */
const noPhantomEvent = property<EventHistory>({
  name: 'NoPhantomEvent',
  says: 'No phantom event: nobody acts on a transaction that is not committed',
  first: NO_EVENTS,
  see: follow,
  judge: {
    kind: 'always',
    broken(told) {
      const tx = told.effects.find((one) => !told.committed.includes(one))
      return tx === undefined ? null : `the consumer acted on ${tx}, which the producer has not committed`
    },
  },
})

type Order = {
  /** Oldest first. */
  readonly committed: readonly string[]
  readonly effects: readonly string[]
  readonly poison: readonly string[]
  readonly swapped: string | null
}

/** For one consumer. An event that cannot be processed is left out, and that does not change the order. */
export const inOrder = property<Order>({
  name: 'InOrder',
  says: 'In order: events take effect in the order in which their transactions were committed',
  first: { committed: [], effects: [], poison: [], swapped: null },
  see(fold, seen) {
    const before = { ...NO_EVENTS, effects: fold.effects, poison: fold.poison }
    const { committed, effects, poison } = follow(before, seen)
    const [tx] = committed
    if (tx !== undefined)
      return fold.committed.includes(tx) ? fold : { ...fold, committed: [...fold.committed, tx] }
    const last = effects.find((one) => !fold.effects.includes(one))
    if (last === undefined) return poison === fold.poison ? fold : { ...fold, poison }
    const earlier = fold.committed.slice(0, Math.max(0, fold.committed.indexOf(last)))
    const missing = earlier.find((one) => !effects.includes(one) && !poison.includes(one))
    const swapped =
      missing === undefined ? null : `${last} took effect before ${missing}, which was committed earlier`
    return { ...fold, effects, swapped: fold.swapped ?? swapped }
  },
  judge: { kind: 'always', broken: ({ swapped }) => swapped },
})

/** A synchronous call has this property, and a queue does not. It breaks if a client knows of a commit before the consumer does. */
export const atOnce = property<EventHistory & { readonly early: string | null }>({
  name: 'AtOnce',
  says: 'At once: when the client is told that a transaction is committed, its event has taken effect',
  first: { ...NO_EVENTS, early: null },
  see(fold, seen) {
    const told = { ...follow(fold, seen), early: fold.early }
    if (seen.kind !== 'return' || seen.body['decision'] !== 'commit' || told.early !== null) return told
    const tx = String(seen.body['tx'])
    return told.effects.includes(tx) ? told : { ...told, early: tx }
  },
  judge: {
    kind: 'always',
    broken: ({ early }) =>
      early === null
        ? null
        : `the client was told that ${early} is committed, and the consumer has not heard of it`,
  },
})

export const progress = eventProperty(
  'Progress',
  'Progress: an event that can be processed is processed in the end, whatever stands before it',
  (told) => told.committed.filter((tx) => !told.effects.includes(tx) && !told.poison.includes(tx)),
  (tx) => `the event of ${tx} could be processed, and is held up for ever`,
)

function eventProperty(
  name: string,
  says: string,
  open: (told: EventHistory) => readonly string[],
  why: (tx: string) => string,
): AnyProperty {
  return property<EventHistory>({
    name,
    says,
    first: NO_EVENTS,
    see: follow,
    judge: {
      kind: 'afterRepair',
      open: (told, cluster) =>
        open(told).map((tx) => ({
          node: consumerOf(cluster),
          what: `${consumerOf(cluster)} settles ${tx}`,
          why: why(tx),
          state: 'waits',
        })),
    },
  })
}

function follow(told: EventHistory, seen: Observation): EventHistory {
  if (seen.kind === 'invoke')
    return seen.body['poison'] === true ? add(told, 'poison', String(seen.body['tx'])) : told
  if (seen.kind !== 'output') return told
  const { body } = seen
  if (body.type === 'decide' && body['decision'] === 'commit')
    return add(told, 'committed', String(body['tx']))
  if (body.type === 'effect') return add(told, 'effects', String(body['id']))
  return body.type === 'dead-letter' ? add(told, 'dead', String(body['tx'])) : told
}

function add(told: EventHistory, where: keyof EventHistory, tx: string): EventHistory {
  return told[where].includes(tx) ? told : { ...told, [where]: [...told[where], tx].sort() }
}

function consumerOf(cluster: Cluster): string {
  return cluster.names.find((name) => cluster.roleOf[name] === 'consumer') ?? 'consumer'
}

/** What clients ask of a producer. */
export const payRequests = {
  pay: {
    to: 'producer',
    fields: { tx: 't1', poison: false },
    says: 'pays an order, and the stock must get an event; poison: the stock can never process it',
  },
}

/** The text of a message in a picture. */
export function eventLabel(body: Body): string {
  switch (body.type) {
    case 'decide':
    case 'pay_ok':
      return String(body['decision'])
    case 'effect':
      return Number(body['times']) > 1
        ? `applied ${String(body['times'])} times`
        : `applied ${String(body['id'])}`
    case 'dead-letter':
      return `dead letter ${String(body['tx'])}`
    case 'publish':
    case 'event':
    case 'half':
      return `${body.type} ${String(body['tx'])}`
    default:
      return body.type
  }
}
