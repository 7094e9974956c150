/**
 * A rolling upgrade with one server on the old version and one on the new. The new version replaces the price
 * field, so it sends both fields during the transition (expand and contract: Sato, ParallelChange, 2014).
 */
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { answered, yields } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

/** A price message. The old version uses `cents`, and the new version introduces `amount`. */
type Price = { readonly type: 'price'; readonly cents?: number; readonly amount?: string }
type Fields = Pick<Price, 'cents' | 'amount'>

const PRICE_CENTS = 4990

const euros = (cents: number) => `EUR ${(cents / 100).toFixed(2)}`

const rules = {
  /** Returns the fields that the new version sends. */
  sends: (cents: number): Fields => ({ cents, amount: euros(cents) }),
  /** Returns the price as the new version parses it, or null if the message has none. */
  reads: ({ cents, amount }: Fields): string | null => amount ?? (cents === undefined ? null : euros(cents)),
}

const OLD: typeof rules = {
  sends: (cents) => ({ cents }),
  reads: ({ cents }) => (cents === undefined ? null : euros(cents)),
}

type Config = { readonly version: 'old' | 'new' }

type Show = { readonly type: 'show' }
type Ask = { readonly type: 'ask' }

/**
 * Creates a server that answers each client request by fetching a price from its peer. It also answers the
 * peer's price requests.
 */
function server(rule: typeof rules) {
  const versionOf = (ctx: Context<Config>) => (ctx.config.version === 'old' ? OLD : rule)
  return defineNode<{ waiting: Message<Show>[] }, Show | Ask | Price, Config>({
    start: () => ({ waiting: [] }),
    on: {
      show(state, message, ctx) {
        state.waiting.push(message)
        ctx.broadcast({ type: 'ask' })
      },
      /** Sends the price in this version's format. */
      ask: (_state, { from }, ctx) => ctx.send(from, { type: 'price', ...versionOf(ctx).sends(PRICE_CENTS) }),
      /** Parses the price as this version does, and replies to the waiting clients if it is readable. */
      price(state, { body }, ctx) {
        const price = versionOf(ctx).reads(body)
        if (price === null) return ctx.output({ type: 'unreadable' })
        for (const message of state.waiting) ctx.reply(message, { type: 'show_ok', price })
        state.waiting = []
      },
    },
    picture: ({ waiting }) => ({ values: { 'waiting clients': waiting.length } }),
  })
}

/** Requires the right price, because a server that misreads a field still responds. */
const rightPrice = property<string | null>({
  name: 'RightPrice',
  quiet: true,
  says: 'Right price: every client sees the correct price, whichever version serves it',
  byName: true,
  first: null,
  see: (wrong, seen) =>
    seen.kind === 'return' && seen.body['price'] !== euros(PRICE_CENTS)
      ? `${seen.op.client} saw ${String(seen.body['price'])} instead of ${euros(PRICE_CENTS)}`
      : wrong,
  judge: { kind: 'always', broken: (wrong) => wrong },
})

export const rollingUpgrade = defineProtocol({
  name: 'rolling-upgrade',
  source: 'Sato, ParallelChange, martinfowler.com, 2014: expand and contract',
  says: 'two servers that ask each other for prices, one of the old version and one of the new',
  cluster: ['old', 'new'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  assign(names) {
    if (names.length !== 2) throw new RangeError('rolling-upgrade needs two nodes, such as: old new')
    return Object.fromEntries(
      names.map((name, i) => [
        name,
        { role: 'server', peers: [names[1 - i]!], config: { version: i === 0 ? 'old' : 'new' } },
      ]),
    )
  },
  requests: { show: { to: 'server', fields: {}, says: 'shows a price that the other server knows' } },
  properties: [yields, rightPrice, { ...answered, quiet: true }],
  tolerates: [{ faults: BENIGN_FAULTS }],
  label: labelBy({
    ask: ['ask for price'],
    price: ({ cents, amount }) => [
      'price',
      [cents && `cents=${cents}`, amount && `amount=${amount}`].filter(Boolean).join(', '),
    ],
    show_ok: ({ price }) => ['returns', formatValue(price)],
    unreadable: 'finds no price',
  }),
})
