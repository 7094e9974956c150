/** A lease server: your answer. See task.md, and run `splitbrain check lease-server`. */
import { defineNode, type Message } from 'splitbrain'

/** The messages that the server receives. */
type ToServer =
  | { type: 'fetch'; id: string }
  | { type: 'put'; value: string }
  | { type: 'approve'; id: string }

/** The fields of ctx.config. */
type Config = {
  /** How long a lease lasts on the server's clock. */
  termMs: number
  /** The maximum drift of any clock, such as 0.1 for 10%. */
  drift: number
}

/** The server's in-memory state, which a crash erases. Add what you need. */
interface State {
  /** The waiting writes. Keep the whole message, because ctx.reply needs it. */
  writes: Message<{ type: 'put'; value: string }>[]
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const server = defineNode<State, ToServer, Config>({
  /** Runs at the first boot and after every crash (see ctx.boot). Forgotten leases may still be in use. */
  start(_ctx) {
    return { writes: [] }
  },

  on: {
    fetch(_state, _message, _ctx) {
      // If you can grant a lease now, record its holder and make it expire:
      //   const { id } = message.body
      //   ctx.send(message.from, { type: 'grant', id, value, useMs })
      // Compute useMs from ctx.config.termMs and ctx.config.drift.
    },

    put(_state, _message, _ctx) {
      // Recall every lease with ctx.send(holder, { type: 'recall', id }), and wait until all have ended.
      // Then write message.body.value to the disk, sync, and ctx.reply(message, { type: 'put_ok' }).
    },

    approve(_state, _message, _ctx) {
      // The cache has given up the lease message.body.id.
    },
  },

  timers: {
    expiry(_state, _ctx, _id: string) {
      // ctx.arm('expiry', ms, id) starts a timer on your clock. This handler receives its last argument.
    },
  },
})
