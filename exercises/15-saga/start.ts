/** Saga: your answer. The task is in task.md, and `splitbrain check saga` runs the checks. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

/** The messages that the orchestrator receives. */
type Messages =
  | { type: 'begin'; saga: string }
  | { type: 'done'; saga: string }
  | { type: 'refused'; saga: string }
  | { type: 'undone'; saga: string }

interface State {
  /** The client of each saga, so that ctx.reply can respond later. */
  clients: Map<string, { from: string; op: OperationId | null }>
}

/** The type of `ctx.config`. */
interface Config {
  /** The index in `ctx.peers` of the step that cannot be compensated, or 99 if there is none. */
  pivot: number
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const orchestrator = defineNode<State, Messages, Config>({
  /** Runs at the first boot and after every crash. Resume the sagas that haven't ended. */
  start(_ctx: Context<Config>) {
    return { clients: new Map() }
  },

  on: {
    begin(state, { from, op, body }, _ctx) {
      state.clients.set(body.saga, { from, op })
      // Call the first service: ctx.send(ctx.peers[0]!, { type: 'do', saga })
      // Decide what has to be on the disk before that.
    },

    done(_state, _message, _ctx) {
      // message.from has finished its step of message.body.saga. Call the next service, if any.
      // At the end:
      //   ctx.output({ type: 'saga', saga, outcome: 'completed' })
      //   ctx.reply(request, { type: 'begin_ok', saga, outcome: 'completed' })
    },

    refused(_state, _message, _ctx) {
      // Compensate the earlier steps in reverse order.
    },

    undone(_state, _message, _ctx) {
      // Compensate the previous step, if there is one.
    },
  },

  timers: {
    silence(_state, _ctx, _saga: string) {
      // No reply came, so the step may or may not be in effect. Is it before the pivot?
    },
  },
})
