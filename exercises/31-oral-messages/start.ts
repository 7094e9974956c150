/** Oral messages: your answer. The task is in task.md, and `splitbrain check oral-messages` runs the checks. */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'

/** An order that has passed through the generals in `path`, the last of which sent it. */
type Received = { type: 'order'; path: string[]; value: Order }

/** The fields of ctx.config. */
type Config = {
  /** The name of the commander. */
  commander: string
  /** The maximum number of traitors. The algorithm runs for m + 1 rounds. */
  m: number
  /** The length of a round. */
  roundMs: number
}

interface State {
  /** The value received on each path, under a key such as 'c l1'. Add any fields that you need. */
  values: Map<string, Order>
}

export const lieutenant = defineNode<State, Received, Config>({
  start(ctx: Context<Config>) {
    // Round 1 ends after roundMs. Keep the timer's name, and the round number as its argument.
    ctx.arm('round', ctx.config.roundMs, 1)
    return { values: new Map() }
  },

  on: {
    order(_state, _message, _ctx) {
      //   const { path, value } = message.body
      // Ignore it unless the path is valid, ends with message.from, is new, and its round hasn't ended.
      // If there is a round left, relay it to each lieutenant that is not on the path:
      //   ctx.send(name, { type: 'order', path: [...path, ctx.self], value })
    },
  },

  timers: {
    round(_state, ctx, round: number) {
      // This round has ended, so its missing messages now count as retreat.
      const last = ctx.config.m + 1
      if (round < last) return ctx.arm('round', ctx.config.roundMs, round + 1)
      // The last round has ended. Take the majority, level by level:
      //   ctx.output({ type: 'decide', value })
    },
  },
})
