/** Fast Paxos: your answer. The task is in task.md, and `splitbrain check fast-paxos` runs the checks. */
import { type Context, defineNode } from 'splitbrain'

/** The messages that the coordinator receives. */
type ToCoordinator =
  | { type: 'accepted'; ballot: number; value: string }
  | { type: 'promise'; ballot: number; vballot: number | null; vval: string | null }

/** The fields of ctx.config. */
type Config = {
  /** The size of a quorum in the fast ballot, number 0. */
  fast: number
  /** The size of a quorum in every other ballot. */
  classic: number
}

/** The coordinator's state. Add what you need. */
interface State {
  /** The latest ballot that it has begun. */
  ballot: number
}

export const coordinator = defineNode<State, ToCoordinator, Config>({
  start(_ctx: Context<Config>) {
    return { ballot: 0 }
  },

  on: {
    accepted(_state, _message, _ctx) {
      // The acceptor message.from has voted. Does this value now have a quorum in this ballot?
      //   const { ballot, value } = message.body
      //   ctx.output({ type: 'decide', value })
      // In case it never gets one: ctx.arm('retry', ms)
    },

    promise(_state, _message, _ctx) {
      // Once a classic quorum has promised this ballot, propose the value that may already be chosen:
      //   const { ballot, vballot, vval } = message.body
      //   ctx.broadcast({ type: 'accept', ballot, value })
    },
  },

  timers: {
    retry(_state, _ctx) {
      // The ballot has timed out without a decision. Begin the next one:
      //   ctx.broadcast({ type: 'prepare', ballot })
    },
  },
})
