/**
 * A shop whose checkout includes data from other services. If an optional service times out, the shop
 * responds without its data, trading harvest for yield (Fox & Brewer, Harvest, Yield, and Scalable Tolerant
 * Systems, HotOS 1999).
 */
import { ownValue } from '../../base/ownValue.ts'
import { defineNode } from '../../node/node.ts'
import type { Observation } from '../../world/property.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { mapCells } from '../basics/pictureCells.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { otherRequesters, type Requester } from '../shared/requesters.ts'

const rules = {
  /** Decides what the shop does when an optional service times out: answer without it or keep waiting. */
  late: (act: { answerWithout(): void; wait(): void }): void => act.answerWithout(),
}

type Config = { readonly patienceMs: number; readonly needed: readonly string[] }

type ToShop =
  { readonly type: 'checkout'; readonly order: string } | { readonly type: 'suggest'; readonly order: string }

interface State {
  /** Pending checkouts by order. `missing` lists the services that have not responded yet. */
  open: { [order: string]: Checkout }
}

/** A pending checkout. `others` lists the earlier requests for the same order, which share its response. */
type Checkout = Requester & { missing: readonly string[]; readonly others?: readonly Requester[] }

function requestersOf(checkout: Checkout | undefined): readonly Requester[] {
  return checkout === undefined ? [] : [...(checkout.others ?? []), checkout]
}

const shop = (rule: typeof rules) =>
  defineNode<State, ToShop, Config>({
    start: () => ({ open: {} }),
    on: {
      /** Calls all services in parallel, with one timeout. */
      checkout(state, { from, op, body: { order } }, ctx) {
        const others = otherRequesters(requestersOf(ownValue(state.open, order)), { from, op })
        state.open[order] = { from, op, missing: ctx.peers, ...others }
        ctx.broadcast({ type: 'ask', order })
        ctx.arm('patience', ctx.config.patienceMs, order)
      },
      suggest(state, { from, body: { order } }, ctx) {
        const pending = state.open[order]
        if (pending === undefined) return
        // 1. Record the service's response.
        pending.missing = pending.missing.filter((name) => name !== from)
        // 2. Wait for the remaining services.
        if (pending.missing.length > 0) return
        delete state.open[order]
        ctx.disarm('patience', order)
        // 3. Respond with the full harvest.
        for (const client of requestersOf(pending))
          ctx.reply(client, { type: 'checkout_ok', order, harvest: 'all' })
      },
    },
    timers: {
      patience(state, ctx, arg) {
        const order = String(arg)
        const pending = state.open[order]
        if (pending === undefined) return
        const wait = () => ctx.arm('patience', ctx.config.patienceMs, order)
        // 1. Keep waiting if a required service has not responded.
        if (pending.missing.some((name) => ctx.config.needed.includes(name))) return wait()
        // 2. Otherwise, degrade gracefully: respond without the optional data.
        rule.late({
          answerWithout() {
            delete state.open[order]
            for (const client of requestersOf(pending))
              ctx.reply(client, { type: 'checkout_ok', order, harvest: 'without suggestions' })
          },
          wait,
        })
      },
    },
    picture: ({ open }) => ({
      values: mapCells(Object.entries(open), ({ missing }) => `awaits ${missing.join(' ')}`),
    }),
  })

const advice = defineNode<object, { readonly type: 'ask'; readonly order: string }>({
  start: () => ({}),
  on: { ask: (_state, { from, body: { order } }, ctx) => ctx.send(from, { type: 'suggest', order }) },
  picture: () => ({}),
})

type Orders = { readonly [order: string]: string | null }

/** Records how complete each order's response was (its harvest), or null while the order is pending. */
function trackOrders(orders: Orders, seen: Observation): Orders {
  if (seen.kind === 'invoke') return { ...orders, [String(seen.body['order'])]: null }
  if (seen.kind !== 'return') return orders
  return { ...orders, [String(seen.body['order'])]: String(seen.body['harvest']) }
}

/**
 * Yield is the fraction of requests that get a response. This property requires 100%, even while faults
 * persist.
 */
export const yields = property<Orders>({
  name: 'Yield',
  says: 'Yield: every checkout gets a response, even while an optional service is down',
  first: {},
  see: trackOrders,
  judge: {
    kind: 'nonBlocking',
    open: (orders, { names }) =>
      Object.keys(orders)
        .filter((order) => orders[order] === null)
        .map((order) => ({
          node: names[0]!,
          what: `${order} is answered`,
          why: `checkout ${order} is blocked until ${names.length === 2 ? names[1] : 'a service'} recovers`,
          state: `${order} waits`,
        })),
  },
})

/** Harvest is the fraction of the data that a response includes. This property requires 100%. */
export const harvest = property<Orders>({
  name: 'Harvest',
  says: 'Harvest: every response is complete',
  first: {},
  see: trackOrders,
  judge: {
    kind: 'always',
    broken(orders) {
      const part = Object.entries(orders).find(([, answer]) => answer !== null && answer !== 'all')
      return part === undefined ? null : `${part[0]} was answered ${part[1]}`
    },
  },
})

export const checkoutLabel = labelBy({
  checkout: ({ order }) => ['checkout', `${order}`],
  ask: ({ order }) => ['ask for suggestions', '|', `on ${order}`],
  suggest: ({ order }) => ['suggestions', '|', `for ${order}`],
  checkout_ok: ({ order, harvest }) => [
    harvest === 'all' ? 'paid' : 'paid (degraded)',
    `${order}`,
    harvest !== 'all' && `${harvest}`,
  ],
})

export const fallback = defineProtocol({
  name: 'fallback',
  source: 'Fox & Brewer, Harvest, Yield, and Scalable Tolerant Systems, HotOS 1999',
  says: 'a checkout that calls other services and falls back if an optional one times out',
  cluster: ['shop', 'advice'],
  rules,
  roles: (rule) => ({ shop: shop(rule), advice }),
  params: {
    patienceMs: { default: 50, says: 'how long the shop waits for the others' },
    needed: { default: [], says: 'the services that a checkout requires' },
  },
  assign([own, ...others], { patienceMs = 50, needed = [] }) {
    if (own === undefined || others.length === 0)
      throw new RangeError('fallback needs two nodes or more, such as: shop advice')
    if (!Array.isArray(needed))
      throw new RangeError(`needed must be a list of services, not ${JSON.stringify(needed)}`)
    const stranger = (needed as readonly string[]).find((name) => !others.includes(name))
    if (stranger !== undefined)
      throw new RangeError(`needed names ${stranger}, and the services are ${others.join(', ')}`)
    return {
      [own]: { role: 'shop', peers: others, config: { patienceMs, needed } },
      ...Object.fromEntries(others.map((name) => [name, { role: 'advice', peers: [own], config: {} }])),
    }
  },
  requests: { checkout: { to: 'shop', fields: { order: 'o1' }, says: 'pays for what is in the basket' } },
  properties: [yields, harvest, { ...answered, quiet: true }],
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      except: { Harvest: 'the fallback responds without the data of a service that is late' },
      staysDown: { count: 1, among: ['advice'], probe: { type: 'checkout', order: 'probe' } },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['shop', 'stock', 'advice'],
      params: { needed: ['stock'] },
      except: { Harvest: 'the fallback responds without the data of a service that is late' },
    },
  ],
  label: checkoutLabel,
})
