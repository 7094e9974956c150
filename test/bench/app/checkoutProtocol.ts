/** The checkout of `checkout.ts`, written by hand as handlers of requests and replies. */
import { defineNode, defineProtocol } from '../../../src/index.ts'

export const SHOPS = ['shop1', 'shop2', 'shop3']

const redis = defineNode({
  start: () => ({ keys: { price: 5 } }),
  on: {
    call({ keys }, { from, body: { op, key, value } }, ctx) {
      if (op === 'set') keys[key] = value
      if (op === 'add') keys[key] = (keys[key] ?? 0) + value
      if (op === 'del') delete keys[key]
      ctx.send(from, { type: 'reply', value: keys[key] ?? null })
    },
  },
})

const bank = defineNode({
  start: () => ({ paid: [] }),
  on: {
    call(state, { from }, ctx) {
      state.paid = [...state.paid, from].sort()
      ctx.send(from, { type: 'reply', value: null })
    },
  },
})

const listCalls = (buyer) => [
  ['set', `order:${buyer}`, 'new'],
  ['get', 'price'],
  ['get', `cart:${buyer}`],
  ['add', 'taken', 1],
  ['charge', ''],
  ['set', `order:${buyer}`, 'paid'],
  ['del', `cart:${buyer}`],
  ['set', `mail:${buyer}`, 'due'],
]

function send(ctx, [op, key, value = null]) {
  ctx.send(op === 'charge' ? 'bank' : 'redis', { type: 'call', op, key, value })
  ctx.arm('timeout', 1000)
}

const shop = defineNode({
  start(ctx) {
    if (ctx.boot === 'restart') return { at: 'crashed' }
    send(ctx, listCalls(ctx.self)[0])
    return { at: 0 }
  },
  timers: {
    timeout(state) {
      state.at = 'failed'
    },
  },
  on: {
    reply(state, { body }, ctx) {
      ctx.disarm('timeout')
      const calls = listCalls(ctx.self)
      if (state.at === 'undoing') state.at = 'sold out'
      if (typeof state.at === 'string') return
      if (calls[state.at][0] === 'add' && body.value > 2) {
        state.at = 'undoing'
        send(ctx, ['add', 'taken', -1])
      } else if (++state.at < calls.length) send(ctx, calls[state.at])
      else state.at = 'ok'
    },
  },
})

export const checkoutProtocol = defineProtocol({
  name: 'checkout',
  roles: { redis, bank, shop },
  cluster: ['redis', 'bank', ...SHOPS],
  invariants: { NotOversold: ({ bank }) => bank.paid.length < 3 },
})
