/** The specification of the producer, against clients and a broker that confirms late, twice or never. */
import { move, type OperationId, type Specification } from 'splitbrain/checks'
import { DOWN_MS } from '../../shared/downtime.ts'
import { orderIds, rules } from './rules.ts'

type ToProducer = { type: 'pay' | 'published'; tx: string }
type FromProducer = { type: 'pay_ok'; tx: string; decision: string } | { type: 'publish'; tx: string }

const LIMIT_MS = 1000

interface Order {
  readonly op: OperationId | null
  decision: string | null
  isPaid: boolean
  wasPublished: boolean
  /** When the producer first handled a confirmation that it can't have forgotten, or null. */
  confirmedMs: number | null
  /** Whether the producer may know of a confirmation, in which case it needn't publish. */
  mayBeConfirmed: boolean
}

export const producer: Specification<ToProducer, FromProducer, never> = {
  node: 'producer',
  rules: rules.producer,
  sends: { pay_ok: { tx: 'string', decision: 'string' }, publish: { tx: 'string' } },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [150, 150, 30, 450, 1001, 6000],
  restMs: 2100,
  downMs: DOWN_MS,
  calls: 7000,
  setup(trial, random) {
    const { reply, paid, truthful, phantom, publish, stop } = rules.producer
    const commits = random.choose(['yes', 'any', 'yes', 'any', 'no'])
    const unused = orderIds(random)
    const orders = new Map<string, Order>()
    let current: ToProducer | null = null
    const expectPublish = (tx: string): void => trial.owes(`publish "${tx}"`, publish, LIMIT_MS)
    const published = (isConfirmed: boolean): string[] =>
      [...orders].flatMap(([tx, one]) => (one.wasPublished && one.mayBeConfirmed === isConfirmed ? [tx] : []))
    const confirm = (tx: string): void => void trial.deliver('broker', { type: 'published', tx })
    return {
      identity: { self: 'orders', peers: ['broker'], config: { commits } },
      moves: {
        pay: move(
          3,
          () => unused.filter((tx) => !orders.has(tx)).slice(0, 1),
          (tx, random) => trial.deliver(random.choose(['ann', 'bob']), { type: 'pay', tx }),
        ),
        confirm: move(2, () => published(false), confirm),
        // The node may have published the order again, because a crash undid the first confirmation.
        confirmAgain: move(0.5, () => published(true), confirm),
        // Traffic that never lets a timer expire if each message resets it.
        stayBusy: move(0.8, (random) => {
          const old = published(true)[0]
          const repeats = old !== undefined && random.chance(0.6)
          const pays = !repeats || random.chance(0.3)
          if (random.chance(0.3)) trial.crash()
          for (let i = 0; i < 12; i++) {
            const tx = unused.find((one) => !orders.has(one))
            if (repeats) confirm(old)
            if (pays && tx !== undefined) trial.deliver('ann', { type: 'pay', tx })
            trial.wait(90)
          }
        }),
        drain: move(0.5, (random) => {
          for (const tx of unused.filter((one) => !orders.has(one)).slice(0, 12))
            trial.deliver('ann', { type: 'pay', tx })
          if (random.chance(0.3)) trial.crash()
          trial.wait(LIMIT_MS)
          for (const tx of published(false).slice(1, 13)) {
            confirm(tx)
            trial.wait(100)
          }
        }),
      },
      mayRepeat: ({ body }) => body.type === 'published',
      mayInterrupt: () => true,
      received({ body, op }) {
        current = body
        const blank = { decision: null, isPaid: false, wasPublished: false, confirmedMs: null }
        if (body.type === 'pay') return void orders.set(body.tx, { op, ...blank, mayBeConfirmed: false })
        orders.get(body.tx)!.mayBeConfirmed = true
        trial.done(`publish "${body.tx}"`)
      },
      synced({ keys }) {
        for (const [tx, order] of orders) {
          const isPaid = keys[`paid ${tx}`] === true
          trial.must(isPaid || !order.isPaid, paid, `orders erased the payment of "${tx}"`)
          if (!isPaid || order.isPaid) continue
          trial.must(
            commits !== 'no' && order.decision !== 'abort',
            truthful,
            `orders paid "${tx}", which was aborted`,
          )
          order.isPaid = true
          expectPublish(tx)
        }
      },
      sent({ to, op, body }) {
        const { tx } = body
        const order = orders.get(tx)
        if (body.type === 'pay_ok') {
          const isAwaited = order?.op?.client === to && order.op.n === op?.n
          trial.must(isAwaited, reply, `orders sent pay_ok for "${tx}" in reply to another request`)
          const legal = { yes: ['commit'], no: ['abort'] }[commits] ?? ['commit', 'abort']
          trial.must(
            legal.includes(body.decision),
            reply,
            `orders replied ${body.decision}, but commits is ${commits}`,
          )
          const state = order!.isPaid ? 'paid' : 'not paid'
          const isTrue = order!.isPaid === (body.decision === 'commit')
          trial.must(
            isTrue,
            truthful,
            `orders replied ${body.decision} while "${tx}" was ${state} on its disk`,
          )
          order!.decision = body.decision
          return
        }
        trial.must(order?.isPaid === true, phantom, `orders published "${tx}", which is not paid on its disk`)
        trial.must(
          order!.confirmedMs === null,
          stop,
          `orders published "${tx}" after the broker had confirmed it`,
        )
        order!.wasPublished = true
        trial.done(`publish "${tx}"`)
        if (!order!.mayBeConfirmed) expectPublish(tx)
      },
      handled() {
        if (current === null) return
        const order = orders.get(current.tx)!
        if (current.type === 'published') order.confirmedMs ??= trial.now
        else trial.must(order.decision !== null, reply, `orders did not reply to pay for "${current.tx}"`)
        current = null
      },
      crashed() {
        current = null
        for (const order of orders.values())
          if (order.confirmedMs !== null && trial.now - order.confirmedMs <= LIMIT_MS)
            order.confirmedMs = null
      },
      started() {
        for (const [tx, order] of orders) if (order.isPaid && !order.mayBeConfirmed) expectPublish(tx)
      },
    }
  },
}
