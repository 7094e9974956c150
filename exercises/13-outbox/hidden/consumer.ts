/** The specification of the consumer, against a broker whose events are lost, repeated and reordered. */
import { move, type Specification } from 'splitbrain/checks'
import { DOWN_MS } from '../../shared/downtime.ts'
import { orderIds, rules } from './rules.ts'

type Delivery = { type: 'event'; tx: string; attempt: number }

const MAX_DELIVERIES = 5

export const consumer: Specification<Delivery, { type: 'ack' | 'reject'; tx: string }, never> = {
  node: 'consumer',
  rules: rules.consumer,
  sends: { ack: { tx: 'string' }, reject: { tx: 'string' } },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [100, 5000, 600_000],
  restMs: 1,
  downMs: DOWN_MS,
  calls: 4000,
  setup(trial, random) {
    const { shelf, once, ack, closed, reject } = rules.consumer
    const ids = orderIds(random)
    const closedIds = random.sample(ids.slice(0, 12), random.choose([0, 1, 1, 3]))
    const pieces = random.choose([ids.length + 5, ids.length, 1000])
    const attempts = new Map<string, number>()
    /** The highest attempt of each order that has reached the consumer. */
    const arrived = new Map<string, number>()
    const shipped = new Set<string>()
    /** For each order, the deliveries that the consumer has handled since it last rejected the order. */
    const ignored = new Map<string, number>()
    let left = pieces
    let current: { tx: string; isDuplicate: boolean; isAnswered: boolean } | null = null
    const deliver = (tx: string, lost: number): void => {
      const attempt = (attempts.get(tx) ?? 0) + 1 + lost
      attempts.set(tx, attempt)
      trial.deliver('broker', { type: 'event', tx, attempt })
    }
    return {
      identity: { self: 'stock', peers: ['broker'], config: { closed: closedIds, pieces } },
      moves: {
        next: move(
          3,
          () => ids.filter((tx) => !attempts.has(tx)).slice(0, 1),
          (tx, random) => deliver(tx, random.choose([0, 0, 0, 1, 6])),
        ),
        // The oldest orders return after more others than a bounded inbox would hold.
        backlog: move(
          0.3,
          () => (ids.length > 12 && attempts.size < ids.length ? [null] : []),
          (_, random) => {
            for (const tx of ids.filter((one) => !attempts.has(one))) deliver(tx, 0)
            if (random.chance(0.5)) trial.crash()
            for (const tx of [...ids.slice(0, 4), ids.at(-1)!]) deliver(tx, 0)
          },
        ),
        redeliver: move(
          3,
          () => [...attempts.keys()],
          (tx, random) => {
            for (let i = random.choose([1, 1, 6]); i > 0; i--) deliver(tx, random.choose([0, 0, 0, 1]))
          },
        ),
      },
      mayInterrupt: () => true,
      received({ body: { tx, attempt } }) {
        // To the consumer, an overtaken attempt looks like a duplicate.
        const newest = arrived.get(tx) ?? 0
        current = { tx, isDuplicate: attempt <= newest, isAnswered: false }
        arrived.set(tx, Math.max(newest, attempt))
      },
      synced({ keys }) {
        const now = keys['shelf'] ?? pieces
        if (now === left) return
        const isShipment = current !== null && now === left - 1
        trial.must(isShipment, shelf, `stock changed shelf from ${left} to ${JSON.stringify(now)}`)
        const { tx } = current!
        trial.must(!closedIds.includes(tx), closed, `stock shipped "${tx}", whose account is closed`)
        trial.must(!shipped.has(tx), once, `stock shipped "${tx}" a second time`)
        shipped.add(tx)
        left--
      },
      sent({ body: { type, tx } }) {
        const isClosed = closedIds.includes(tx)
        const account = isClosed ? 'closed' : 'open'
        trial.must(
          isClosed === (type === 'reject'),
          closed,
          `stock sent ${type} for "${tx}", whose account is ${account}`,
        )
        trial.must(
          isClosed || shipped.has(tx),
          ack,
          `stock acknowledged "${tx}", but no shipment is on its disk`,
        )
        ignored.delete(tx)
        if (current?.tx === tx) current.isAnswered = true
      },
      handled() {
        if (current === null) return
        const { tx, isDuplicate, isAnswered } = current
        current = null
        trial.must(isAnswered || closedIds.includes(tx), ack, `stock did not acknowledge "${tx}"`)
        const deliveries = (ignored.get(tx) ?? 0) + (isAnswered || isDuplicate ? 0 : 1)
        ignored.set(tx, deliveries)
        trial.must(deliveries < MAX_DELIVERIES, reject, `stock ignored five deliveries of "${tx}" in a row`)
      },
      crashed() {
        current = null
      },
    }
  },
}
