/** The reference solution: one timer per lease, and no writes for one term after a restart. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Put = { type: 'put'; value: string }
type Fetch = { type: 'fetch'; id: string }
type ToServer = Fetch | Put | { type: 'approve'; id: string }

/** The fields of ctx.config. */
type Config = {
  /** How long a lease lasts on the server's clock. */
  termMs: number
  /** The maximum drift of any clock, such as 0.1 for 10%. */
  drift: number
}

interface State {
  /** The holder of each lease, by ID. */
  leases: Record<string, string>
  writes: Message<Put>[]
  fetches: Message<Fetch>[]
  isRecovering: boolean
}

function grant(state: State, { from, body: { id } }: Message<Fetch>, ctx: Context<Config>): void {
  const drift = ctx.config.drift
  const useMs = (ctx.config.termMs * (1 - drift)) / (1 + drift)
  state.leases[id] = from
  ctx.arm('expiry', ctx.config.termMs, id)
  ctx.send(from, { type: 'grant', id, value: ctx.disk.read<string>('value'), useMs })
}

function drainQueues(state: State, ctx: Context<Config>): void {
  if (state.isRecovering || Object.keys(state.leases).length > 0) return
  for (const write of state.writes) {
    ctx.disk.write('value', write.body.value)
    ctx.disk.sync()
    ctx.reply(write, { type: 'put_ok' })
  }
  state.writes = []
  for (const fetch of state.fetches) grant(state, fetch, ctx)
  state.fetches = []
}

function endLease(state: State, id: string, ctx: Context<Config>): void {
  delete state.leases[id]
  drainQueues(state, ctx)
}

export const server = defineNode<State, ToServer, Config>({
  start(ctx) {
    const isRecovering = ctx.boot === 'restart'
    if (isRecovering) ctx.arm('recovered', ctx.config.termMs)
    return { leases: {}, writes: [], fetches: [], isRecovering }
  },
  on: {
    fetch(state, message, ctx) {
      if (state.writes.length > 0) state.fetches.push(message)
      else grant(state, message, ctx)
    },
    put(state, message, ctx) {
      state.writes.push(message)
      for (const [id, holder] of Object.entries(state.leases)) ctx.send(holder, { type: 'recall', id })
      drainQueues(state, ctx)
    },
    approve(state, { body: { id } }, ctx) {
      endLease(state, id, ctx)
    },
  },
  timers: {
    expiry: (state, ctx, id) => endLease(state, String(id), ctx),
    recovered(state, ctx) {
      state.isRecovering = false
      drainQueues(state, ctx)
    },
  },
})
