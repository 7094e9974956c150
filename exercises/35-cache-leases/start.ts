/** A cache with leases: your answer. See task.md, and run `splitbrain check cache-leases`. */
import { defineNode } from 'splitbrain'

/** The messages that the cache receives. */
type ToCache =
  | { type: 'get'; key: string; id: string }
  | { type: 'fill'; key: string; token: string; value: string | null }
  | { type: 'invalidate'; key: string; id: string }

/** The cache's in-memory state, which a crash erases. Add what you need. */
interface CacheState {
  values: Map<string, string | null>
}

/** The type of `ctx.config`. */
type Config = {
  /** How long a lease lasts after its miss. */
  leaseMs: number
  /** How long a value stays cached after its fill. */
  ttlMs: number
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const cache = defineNode<CacheState, ToCache, Config>({
  /** Runs at the first boot and after every crash. ctx.disk.read, write and sync give you durable storage. */
  start(_ctx) {
    return { values: new Map() }
  },

  on: {
    get(_state, _message, _ctx) {
      // Reply with hit, wait or miss:
      //   const { key, id } = message.body
      //   ctx.send(message.from, { type: 'miss', key, id, token })
      // Make the lease expire: ctx.arm('expiry', ctx.config.leaseMs, key)
    },

    fill(_state, _message, _ctx) {
      // Could the row have changed since this reader missed?
    },

    invalidate(_state, _message, _ctx) {
      // ctx.send(message.from, { type: 'invalidated', key, id })
    },
  },

  timers: {
    expiry(_state, _ctx, _key: string) {
      // This handler receives the last argument of ctx.arm. Arming again with the same argument resets the timer.
    },
  },
})
