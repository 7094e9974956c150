/** A server and a view service: your answer. See task.md, and run `splitbrain check primary-backup`. */
import { type Context, defineNode, type Message } from 'splitbrain'

type View = { number: number; primary: string; backup: string }

/** A client's request in the log. `value` is null for a read. */
type Entry = { client: string; n: number; value: string | null }

type Request = { type: 'put'; value: string } | { type: 'get' }

type ToServer =
  | Request
  | { type: 'view'; view: View }
  | { type: 'replicate'; view: View; log: Entry[] }
  | { type: 'ack'; number: number; length: number }

type Heartbeat = { type: 'heartbeat'; synced: number }

/** The type of `ctx.config`, for the servers and the view service. */
type Config = {
  /** The names of all servers. The first two are the primary and the backup of view 1. */
  servers: readonly string[]
  /** How long the view service waits for a heartbeat. */
  timeoutMs: number
}

function firstView(ctx: Context<Config>): View {
  const [primary, backup] = ctx.config.servers
  return { number: 1, primary: primary!, backup: backup! }
}

function entryOf({ op, body }: Message<Request>): Entry {
  return { client: op!.client, n: op!.n, value: body.type === 'put' ? body.value : null }
}

/** Returns the first argument of `ctx.reply` for the request that an entry records. */
function requestOf({ client, n }: Entry) {
  return { from: client, op: { client, n } }
}

/** A server's in-memory state, which a crash erases. Add what you need. */
interface ServerState {
  view: View
  log: Entry[]
  synced: number
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const server = defineNode<ServerState, ToServer, Config>({
  /** Runs at the first boot and after every crash. What has to come back from the disk? */
  start(ctx) {
    ctx.arm('heartbeat', 100)
    return { view: firstView(ctx), log: [], synced: 1 }
  },

  on: {
    put(_state, message, ctx) {
      // As the primary, append the entry, send the log to the backup, and reply when it is acknowledged.
      ctx.reply(requestOf(entryOf(message)), { type: 'error', code: 13 })
    },

    get(_state, _message, _ctx) {
      // How do you know that you are still the primary?
    },

    view(_state, _message, _ctx) {
      // If this view is newer, what does your role in it require?
    },

    replicate(_state, _message, _ctx) {
      // ctx.send(message.from, { type: 'ack', number, length })
    },

    ack(_state, _message, _ctx) {
      // Which waiting requests does this acknowledgment cover?
    },
  },

  timers: {
    heartbeat(state, ctx) {
      ctx.send('views', { type: 'heartbeat', synced: state.synced })
      ctx.arm('heartbeat', 100)
    },
  },
})

export const views = defineNode<{ view: View }, Heartbeat, Config>({
  start(ctx) {
    // ctx.arm('timeout', ctx.config.timeoutMs, name) starts or restarts one timer per name.
    return { view: firstView(ctx) }
  },

  on: {
    heartbeat(_state, _message, _ctx) {
      // ctx.send(message.from, { type: 'view', view: state.view })
    },
  },

  timers: {
    timeout(_state, _ctx, _name: string) {
      // This server has been silent for a whole timeout. Who may replace it?
    },
  },
})
