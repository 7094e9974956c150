/** Fencing tokens: your answer. See task.md, and run `splitbrain check fencing-token`. */
import { defineNode, type Message } from 'splitbrain'

// ---------------------------------------------------------------------------------------------------------
// The lock
// ---------------------------------------------------------------------------------------------------------

type Acquire = { type: 'acquire'; key: string; id: string }

/** The messages that the lock receives. */
type ToLock = Acquire | { type: 'release'; key: string; id: string }

/** The lock's in-memory state, which a crash erases. Add what you need. */
interface LockState {
  /** The waiting requests. Keep the whole message, because the grant goes to message.from. */
  waiting: Message<Acquire>[]
}

/** The type of the lock's `ctx.config`. The store has no configuration. */
interface LockConfig {
  /** How long a lease lasts unless it is released. */
  termMs: number
}

export const lock = defineNode<LockState, ToLock, LockConfig>({
  /** Runs at the first boot and after every crash. Tokens have to keep increasing. */
  start(_ctx) {
    return { waiting: [] }
  },

  on: {
    acquire(_state, _message, _ctx) {
      // If this key's lock is free, grant it:
      //   const { key, id } = message.body
      //   ctx.send(message.from, { type: 'grant', key, id, token })
      // Make the lease expire: ctx.arm('expiry', ctx.config.termMs, id)
    },

    release(_state, _message, _ctx) {
      // If this request still holds the lock, free it and grant it to a waiting request.
    },
  },

  timers: {
    expiry(_state, _ctx, _id: string) {
      // One term has passed. This handler receives the last argument of ctx.arm.
    },
  },
})

// ---------------------------------------------------------------------------------------------------------
// The store
// ---------------------------------------------------------------------------------------------------------

/** The messages that the store receives. */
type ToStore =
  | { type: 'read'; key: string; token: number }
  | { type: 'write'; key: string; token: number; value: number }

export const store = defineNode<object, ToStore>({
  /** The store needs no memory if it keeps everything on the disk. */
  start: () => ({}),

  on: {
    read(_state, _message, _ctx) {
      // ctx.disk.read('x') returns the last value written under 'x', or null.
      //   const { key, token } = message.body
      //   ctx.send(message.from, { type: 'value', key, token, value })
      // What does this read tell you about older tokens?
    },

    write(_state, _message, _ctx) {
      // If a larger token has already used this key:
      //   ctx.send(message.from, { type: 'refused', key, token })
      // Otherwise: ctx.disk.write(...), ctx.disk.sync(), and
      //   ctx.send(message.from, { type: 'written', key, token })
    },
  },
})
