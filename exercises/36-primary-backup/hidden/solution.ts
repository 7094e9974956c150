/** A server that sends its log with every request, and a view service with one timer per server. */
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

interface Durable {
  view: View
  log: Entry[]
  synced: number
}

interface ServerState extends Durable {
  /** The log length that this view's backup has acknowledged, or null before its first acknowledgment. */
  acked: number | null
  /** The log positions whose clients are waiting for a reply. */
  waiting: number[]
}

function save({ view, log, synced }: Durable, ctx: Context): void {
  ctx.disk.write('replica', { view, log, synced })
  ctx.disk.sync()
}

/** Sends the log if this server is the primary and its backup may be missing some of it. */
function replicate({ view, log, acked }: ServerState, ctx: Context): void {
  if (view.primary !== ctx.self || acked === log.length) return
  ctx.send(view.backup, { type: 'replicate', view, log })
}

function adopt(state: ServerState, view: View, ctx: Context): void {
  if (view.number <= state.view.number) return
  state.view = view
  state.acked = null
  save(state, ctx)
  if (view.primary === ctx.self) return
  for (const position of state.waiting)
    ctx.reply(requestOf(state.log[position]!), { type: 'error', code: 13 })
  state.waiting = []
}

function respond(state: ServerState, position: number, ctx: Context): void {
  const entry = state.log[position]!
  const lastPut = state.log.slice(0, position).findLast(({ value }) => value !== null)
  if (entry.value !== null) ctx.reply(requestOf(entry), { type: 'put_ok' })
  else ctx.reply(requestOf(entry), { type: 'get_ok', value: lastPut?.value ?? null })
}

function submit(state: ServerState, message: Message<Request>, ctx: Context): void {
  if (state.view.primary !== ctx.self) return ctx.reply(message, { type: 'error', code: 13 })
  const entry = entryOf(message)
  let position = state.log.findIndex(({ client, n }) => client === entry.client && n === entry.n)
  if (position === -1) {
    position = state.log.length
    state.log = [...state.log, entry]
    save(state, ctx)
  }
  if (position < (state.acked ?? 0)) return respond(state, position, ctx)
  state.waiting.push(position)
  replicate(state, ctx)
}

export const server = defineNode<ServerState, ToServer, Config>({
  start(ctx) {
    ctx.arm('heartbeat', 100)
    const durable = ctx.disk.read<Durable>('replica') ?? { view: firstView(ctx), log: [], synced: 1 }
    return { ...durable, acked: null, waiting: [] }
  },
  on: {
    put: submit,
    get: submit,
    view: (state, { body }, ctx) => adopt(state, body.view, ctx),
    replicate(state, { from, body: { view, log } }, ctx) {
      if (view.number < state.view.number) return
      adopt(state, view, ctx)
      if (view.number > state.synced || log.length > state.log.length) {
        state.log = log
        state.synced = view.number
        save(state, ctx)
      }
      ctx.send(from, { type: 'ack', number: view.number, length: log.length })
    },
    ack(state, { body: { number, length } }, ctx) {
      if (number !== state.view.number) return
      state.acked = length
      for (const position of state.waiting) if (position < length) respond(state, position, ctx)
      state.waiting = state.waiting.filter((position) => position >= length)
    },
  },
  timers: {
    heartbeat(state, ctx) {
      ctx.send('views', { type: 'heartbeat', synced: state.synced })
      ctx.arm('heartbeat', 100)
      replicate(state, ctx)
    },
  },
})

interface Lineup {
  view: View
  /** The spares, next in line first. */
  spares: string[]
}

interface ViewsState extends Lineup {
  isSynced: boolean
}

function watch(name: string, ctx: Context<Config>): void {
  ctx.arm('timeout', ctx.config.timeoutMs, name)
}

function announce(view: View, ctx: Context<Config>): void {
  ctx.send(view.primary, { type: 'view', view })
  watch(view.primary, ctx)
  watch(view.backup, ctx)
}

export const views = defineNode<ViewsState, Heartbeat, Config>({
  start(ctx) {
    const lineup = ctx.disk.read<Lineup>('lineup') ?? {
      view: firstView(ctx),
      spares: ctx.config.servers.slice(2),
    }
    announce(lineup.view, ctx)
    return { ...lineup, isSynced: false }
  },
  on: {
    heartbeat(state, { from, body: { synced } }, ctx) {
      if (!state.spares.includes(from)) watch(from, ctx)
      if (from === state.view.backup && synced === state.view.number) state.isSynced = true
      ctx.send(from, { type: 'view', view: state.view })
    },
  },
  timers: {
    timeout(state, ctx, silent: string) {
      const { number, primary, backup } = state.view
      if (silent === primary && !state.isSynced) return watch(silent, ctx)
      const [spare, ...rest] = state.spares
      state.view = { number: number + 1, primary: silent === primary ? backup : primary, backup: spare! }
      state.spares = [...rest, silent]
      state.isSynced = false
      ctx.disk.write('lineup', { view: state.view, spares: state.spares })
      ctx.disk.sync()
      announce(state.view, ctx)
    },
  },
})
