/** A replicated shopping cart in which every server accepts items and merges in the carts of its peers. */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { defineNode } from '../../node/node.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { versionCells } from './versionCells.ts'

type Cart = {
  /** The items in sorted order. */
  readonly items: readonly string[]
  readonly version: { readonly count: number; readonly server: string }
}

/** The rules of the protocol. See `replicationVariants.ts` for the faulty variant. */
interface CartRules {
  /** Merges the local cart with one received from a peer. */
  merge(local: Cart, received: Cart): Cart
}

export const laterCart = (a: Cart, b: Cart): Cart =>
  b.version.count > a.version.count ||
  (b.version.count === a.version.count && b.version.server > a.version.server)
    ? b
    : a

const rules: CartRules = {
  merge: (local, received) => ({
    items: [...new Set([...local.items, ...received.items])].sort(),
    version: laterCart(local, received).version,
  }),
}

type Message =
  | { readonly type: 'add'; readonly item: string }
  | { readonly type: 'items' }
  | { readonly type: 'cart'; readonly cart: Cart }

function server(rule: CartRules) {
  return defineNode<{ cart: Cart }, Message>({
    start: () => ({ cart: { items: [], version: { count: 0, server: '' } } }),
    on: {
      add(state, message, ctx) {
        const { items, version } = state.cart
        // 1. Add the item to the local replica, with a new version.
        state.cart = {
          items: [...new Set([...items, message.body.item])].sort(),
          version: { count: version.count + 1, server: ctx.self },
        }
        // 2. Acknowledge it without waiting for other servers.
        ctx.reply(message, { type: 'add_ok' })
        ctx.output({ type: 'holds', items: state.cart.items })
        // 3. Replicate the cart asynchronously.
        ctx.broadcast({ type: 'cart', cart: state.cart })
      },
      items: (state, message, ctx) => ctx.reply(message, { type: 'items_ok', items: state.cart.items }),
      /** Merges a peer's cart into the local one. */
      cart(state, { body: { cart } }, ctx) {
        state.cart = rule.merge(state.cart, cart)
        ctx.output({ type: 'holds', items: state.cart.items })
      },
    },
    view: ({ cart }) => ({ items: cart.items }),
    picture: ({ cart: { items, version } }) => ({
      values: versionCells(listCell(items), version.count, version.server),
    }),
  })
}

type Holdings = { readonly [server: string]: readonly string[] }
type CartHistory = {
  readonly asked: { readonly [operation: string]: string }
  readonly added: readonly string[]
  readonly holds: Holdings
}

function trackCarts(withAdds: boolean): Pick<Parameters<typeof property<CartHistory>>[0], 'first' | 'see'> {
  return {
    first: { asked: {}, added: [], holds: {} },
    see(fold, seen) {
      if (seen.kind === 'output' && seen.body.type === 'holds')
        return { ...fold, holds: { ...fold.holds, [seen.node]: seen.body['items'] as readonly string[] } }
      if (!withAdds) return fold
      if (seen.kind === 'invoke' && seen.body.type === 'add')
        return {
          ...fold,
          asked: { ...fold.asked, [`${seen.op.client} ${seen.op.n}`]: String(seen.body['item']) },
        }
      if (seen.kind !== 'return' || seen.body.type !== 'add_ok') return fold
      const item = fold.asked[`${seen.op.client} ${seen.op.n}`]
      return item === undefined ? fold : { ...fold, added: [...new Set([...fold.added, item])].sort() }
    },
  }
}

export const nothingLost: AnyProperty = property<CartHistory>({
  name: 'NothingLost',
  says: 'Nothing lost: every acknowledged item is eventually in every replica of the cart',
  ...trackCarts(true),
  judge: {
    kind: 'atRest',
    broken({ added, holds }, { names }) {
      for (const node of names)
        for (const item of added)
          if (!(holds[node] ?? []).includes(item))
            return `${item} was added, but the cart at ${node} doesn't contain it`
      return null
    },
  },
})

export const convergence: AnyProperty = property<CartHistory>({
  name: 'Convergence',
  says: 'Convergence: once all messages have arrived, all replicas are equal',
  ...trackCarts(false),
  judge: {
    kind: 'atRest',
    broken({ holds }, { names }) {
      const texts = names.map((node) => (holds[node] ?? []).join(', ') || EMPTY_TEXT)
      const other = texts.findIndex((text) => text !== texts[0])
      return other < 0 ? null : `${names[0]} holds ${texts[0]}, and ${names[other]} ${texts[other]}`
    },
  },
})

export const cart = defineProtocol({
  name: 'cart',
  source: 'DeCandia and others, Dynamo, SOSP 2007, section 4.4: the shopping cart whose versions are merged',
  says: 'a replicated shopping cart whose versions are merged',
  cluster: ['n1', 'n2'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  requests: {
    add: { to: 'server', fields: { item: 'milk' }, says: 'adds an item' },
    items: { to: 'server', fields: {}, says: 'lists the items in the local cart' },
  },
  properties: [convergence, nothingLost],
  tolerates: [
    // A cart is held in memory and sent only once.
    {
      faults: allFaultsExcept('loss', 'crash', 'partition'),
      names: ['n1', 'n2', 'n3'],
      requests: spacedRequests(5, [
        ['n1', { type: 'add', item: 'milk' }],
        ['n2', { type: 'add', item: 'bread' }],
        ['n3', { type: 'add', item: 'eggs' }],
      ]),
    },
  ],
  refusals: 'stay',
  unchanged: 'handled',
  label: labelBy({
    add: ({ item }) => ['add', formatValue(item)],
    cart: ({ cart }) => ['replicate cart', formatValue((cart as Cart).items)],
    items: ['get items'],
    items_ok: ({ items }) => ['returns', formatValue(items)],
    holds: ({ items }) => `holds ${formatValue(items)}`,
  }),
})
