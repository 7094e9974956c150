/**
 * Keeps a Set of orders and a count of finished rounds, verifies a chain from its end, and signs only what it
 * relays when a round ends. It attacks if it has accepted both orders.
 */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'
type Link = { by: string; signature: string }
type Received = { type: 'order'; value: Order; chain: Link[] }

const text = (order: Order, chain: readonly Link[]) => ({
  chain: chain.map(({ by, signature }) => ({ signature, by })),
  order,
})

function holds(ctx: Context, order: Order, chain: readonly Link[]): boolean {
  const last = chain.at(-1)
  if (last === undefined) return false
  const before = chain.slice(0, -1)
  if (before.some(({ by }) => by === last.by) || !ctx.verify(last.by, text(order, before), last.signature))
    return false
  return before.length === 0 ? last.by === ctx.config['commander'] : holds(ctx, order, before)
}

export const commander = defineNode<{ order: Order }, never>({
  start(ctx) {
    const order = ctx.config['order'] as Order
    const signature = ctx.sign(text(order, []))
    ctx.peers.forEach((to) =>
      ctx.send(to, { type: 'order', value: order, chain: [{ by: ctx.self, signature }] }),
    )
    ctx.output({ type: 'command', value: order })
    return { order }
  },
  on: {},
})

interface State {
  known: Set<Order>
  fresh: { value: Order; chain: Link[] }[]
  over: number
}

export const lieutenant = defineNode<State, Received>({
  start(ctx) {
    ctx.arm('round', Number(ctx.config['roundMs']), 1)
    return { known: new Set(), fresh: [], over: 0 }
  },
  on: {
    order(state, { body: { value, chain } }, ctx) {
      if (state.known.has(value) || chain.length <= state.over || !holds(ctx, value, chain)) return
      state.known.add(value)
      state.fresh.push({ value, chain: [...chain] })
    },
  },
  timers: {
    round(state, ctx, round) {
      state.over = Number(round)
      const m = Number(ctx.config['m'])
      if (state.over > m)
        return ctx.output({ type: 'decide', value: state.known.has('attack') ? 'attack' : 'retreat' })
      for (const { value, chain } of state.fresh) {
        if (chain.length > m) continue
        const longer = chain.concat({ by: ctx.self, signature: ctx.sign(text(value, chain)) })
        const seen = new Set(longer.map(({ by }) => by))
        for (const peer of ctx.peers)
          if (!seen.has(peer)) ctx.send(peer, { type: 'order', value, chain: longer })
      }
      state.fresh = []
      ctx.arm('round', Number(ctx.config['roundMs']), state.over + 1)
    },
  },
})
