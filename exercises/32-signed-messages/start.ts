/** Signed messages: your answer. The task is in task.md, and `splitbrain check signed-messages` runs the checks. */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'

/** A signature on an order and on all signatures before it. */
type Signature = { by: string; signature: string }

/** The message that a lieutenant receives. */
type Received = { type: 'order'; value: Order; chain: Signature[] }

/** Returns the text that a general signs: the order and all signatures before its own. */
export function signed(value: Order, chain: readonly Signature[]) {
  return { order: value, chain: chain.map(({ by, signature }) => ({ by, signature })) }
}

/** The fields of the commander's ctx.config. */
type CommanderConfig = {
  /** The order to give. */
  order: Order
}

export const commander = defineNode<Record<string, never>, never, CommanderConfig>({
  start(ctx: Context<CommanderConfig>) {
    const value = ctx.config.order
    ctx.output({ type: 'command', value })
    // Use ctx.broadcast to send { type: 'order', value, chain }, with this one signature in the chain:
    //   ctx.sign(signed(value, []))
    return {}
  },
  on: {},
})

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
  /** The values that this lieutenant has accepted. Add any fields that you need. */
  orders: Order[]
}

export const lieutenant = defineNode<State, Received, Config>({
  start(ctx: Context<Config>) {
    // Round 1 ends after roundMs. Keep the timer's name, and the round number as its argument.
    ctx.arm('round', ctx.config.roundMs, 1)
    return { orders: [] }
  },

  on: {
    order(_state, _message, _ctx) {
      //   const { value, chain } = message.body
      // Validate the signers, the length of the chain, and each signature:
      //   ctx.verify(by, signed(value, chain.slice(0, i)), signature)
      // If the value is new, accept it. If there is a round left, append your signature and relay it:
      //   ctx.send(name, { type: 'order', value, chain: [...chain, { by: ctx.self, signature }] })
    },
  },

  timers: {
    round(_state, ctx, round: number) {
      const last = ctx.config.m + 1
      if (round < last) return ctx.arm('round', ctx.config.roundMs, round + 1)
      // The last round has ended. Decide from the values that you have accepted:
      //   ctx.output({ type: 'decide', value })
    },
  },
})
