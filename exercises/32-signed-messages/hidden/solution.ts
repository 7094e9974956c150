/** SM(m): an order is accepted in round r only if at least r distinct generals have signed it. */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'

type Signature = { by: string; signature: string }

type Received = { type: 'order'; value: Order; chain: Signature[] }

/** The fields of a lieutenant's ctx.config. */
type Config = {
  /** The name of the commander. */
  commander: string
  /** The maximum number of traitors. The algorithm runs for m + 1 rounds. */
  m: number
  /** The length of a round. */
  roundMs: number
}

interface State {
  /** The values that this lieutenant has accepted. */
  orders: Order[]
  round: number
}

const m = (ctx: Context<Config>) => ctx.config.m

/** Returns the text that a general signs: the order and all signatures before its own. */
function signed(value: Order, chain: readonly Signature[]) {
  return { order: value, chain: chain.map(({ by, signature }) => ({ by, signature })) }
}

/** Returns the chain with this general's signature appended. */
function appendSignature(ctx: Context, value: Order, chain: readonly Signature[]): Signature[] {
  return [...chain, { by: ctx.self, signature: ctx.sign(signed(value, chain)) }]
}

/** Returns whether the chain starts with the commander and has distinct signers and valid signatures. */
function isValidChain(ctx: Context<Config>, value: Order, chain: readonly Signature[]): boolean {
  if (chain[0]?.by !== ctx.config.commander) return false
  if (new Set(chain.map(({ by }) => by)).size < chain.length) return false
  return chain.every(({ by, signature }, i) => ctx.verify(by, signed(value, chain.slice(0, i)), signature))
}

/** The fields of the commander's ctx.config. */
type CommanderConfig = {
  /** The order to give. */
  order: Order
}

export const commander = defineNode<Record<string, never>, never, CommanderConfig>({
  start(ctx) {
    const value = ctx.config.order
    ctx.output({ type: 'command', value })
    ctx.broadcast({ type: 'order', value, chain: appendSignature(ctx, value, []) })
    return {}
  },
  on: {},
})

export const lieutenant = defineNode<State, Received, Config>({
  start(ctx) {
    ctx.arm('round', ctx.config.roundMs, 1)
    return { orders: [], round: 1 }
  },
  on: {
    order(state, { body: { value, chain } }, ctx) {
      if (state.orders.includes(value)) return
      if (chain.length < state.round || !isValidChain(ctx, value, chain)) return
      state.orders.push(value)
      if (chain.length > m(ctx)) return
      const extended = appendSignature(ctx, value, chain)
      for (const name of ctx.peers)
        if (!chain.some(({ by }) => by === name)) ctx.send(name, { type: 'order', value, chain: extended })
    },
  },
  timers: {
    round(state, ctx, round: number) {
      state.round = round + 1
      if (state.round <= m(ctx) + 1) return ctx.arm('round', ctx.config.roundMs, state.round)
      const [order = 'retreat', another] = state.orders
      ctx.output({ type: 'decide', value: another === undefined ? order : 'retreat' })
    },
  },
})
