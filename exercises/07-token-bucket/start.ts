/** A token bucket: your answer. See task.md, and run `splitbrain check token-bucket`. */
import { defineNode } from 'splitbrain'

/** The limiter's in-memory state. Replace it with what you need for each customer. */
interface State {
  calls: number
}

/** The type of `ctx.config`. */
interface Config {
  /** The capacity of each bucket, in tokens. */
  burst: number
  /** The interval at which a bucket gains one token. */
  everyMs: number
}

export const limiter = defineNode<State, { type: 'call' }, Config>({
  start: () => ({ calls: 0 }),

  on: {
    call(state, message, ctx) {
      // message.from is the customer, and message.body is just { type: 'call' }.
      // The limits are ctx.config.burst and ctx.config.everyMs.
      // Refill the bucket from the time that has passed on ctx.now(), or with a timer (ctx.arm).
      state.calls++
      ctx.reply(message, { type: 'call_ok' })
      // Or: ctx.reply(message, { type: 'call_refused' })
    },
  },
})
