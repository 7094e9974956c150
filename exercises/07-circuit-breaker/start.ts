/** A circuit breaker: your answer. See task.md, and run `splitbrain check circuit-breaker`. */
import { defineNode, type Message } from 'splitbrain'

/** The messages that the breaker receives. */
type Call = { type: 'call'; id: string }
type ToBreaker = Call | { type: 'result'; id: string; ok: boolean }

/** The breaker's in-memory state. Add what you need. */
interface State {
  /** Forwarded calls that haven't ended. Keep the whole message, because ctx.reply needs it. */
  inFlight: Message<Call>[]
}

/** The type of `ctx.config`. */
interface Config {
  /** The size of the sliding window, in calls. */
  calls: number
  /** The percentage of failures at which the breaker opens. */
  percent: number
  /** The number of calls to forward while half-open. */
  probes: number
  /** How long a forwarded call may take before it fails. */
  timeoutMs: number
  /** How long the breaker stays open. */
  waitMs: number
}

export const breaker = defineNode<State, ToBreaker, Config>({
  start: () => ({ inFlight: [] }),

  on: {
    call(_state, _message, _ctx) {
      // Forward the call if the breaker's state allows it:
      //   const { id } = message.body
      //   ctx.send(ctx.peers[0]!, { type: 'call', id })
      // Otherwise: ctx.reply(message, { type: 'call_refused' })
    },

    result(_state, _message, _ctx) {
      // Find the call with message.body.id, reply to its caller, and count message.body.ok.
    },
  },

  timers: {
    timeout(_state, _ctx, _id: string) {
      // ctx.arm('timeout', ctx.config.timeoutMs, id) starts a timer for one call.
      // This handler receives the id as its last argument.
    },
  },
})
