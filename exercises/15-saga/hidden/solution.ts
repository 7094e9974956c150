/** The orchestrator logs each step before calling it. A timeout means compensation before the pivot, and a retry after. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

type Messages =
  | { type: 'begin'; saga: string }
  | { type: 'done'; saga: string }
  | { type: 'refused'; saga: string }
  | { type: 'undone'; saga: string }

/** A saga's progress. `step` is the index of the service that was called last. */
interface Entry {
  status: 'forward' | 'backward' | 'completed' | 'compensated'
  step: number
}

interface State {
  clients: Map<string, { from: string; op: OperationId | null }>
}

/** The type of `ctx.config`. */
interface Config {
  /** The index in `ctx.peers` of the step that cannot be compensated, or 99 if there is none. */
  pivot: number
}

const read = (ctx: Context<Config>, saga: string) => ctx.disk.read<Entry>(`saga ${saga}`)
const hasEnded = ({ status }: Entry) => status === 'completed' || status === 'compensated'

function call(ctx: Context<Config>, saga: string, { status, step }: Entry): void {
  ctx.send(ctx.peers[step]!, { type: status === 'forward' ? 'do' : 'undo', saga })
  ctx.arm('silence', 500, saga)
}

function advance(state: State, ctx: Context<Config>, saga: string, entry: Entry): void {
  ctx.disk.write(`saga ${saga}`, entry)
  ctx.disk.sync()
  if (hasEnded(entry)) finish(state, ctx, saga, entry)
  else call(ctx, saga, entry)
}

function finish(state: State, ctx: Context<Config>, saga: string, { status }: Entry): void {
  ctx.disarm('silence', saga)
  ctx.output({ type: 'saga', saga, outcome: status })
  const request = state.clients.get(saga)
  if (request) ctx.reply(request, { type: 'begin_ok', saga, outcome: status })
}

function compensate(state: State, ctx: Context<Config>, saga: string, step: number): void {
  advance(state, ctx, saga, { status: step < 0 ? 'compensated' : 'backward', step })
}

export const orchestrator = defineNode<State, Messages, Config>({
  start(ctx) {
    for (const key of ctx.disk.keys()) {
      const saga = key.slice('saga '.length)
      const entry = read(ctx, saga)!
      if (hasEnded(entry)) ctx.output({ type: 'saga', saga, outcome: entry.status })
      else call(ctx, saga, entry)
    }
    return { clients: new Map() }
  },
  on: {
    begin(state, { from, op, body: { saga } }, ctx) {
      state.clients.set(saga, { from, op })
      advance(state, ctx, saga, { status: 'forward', step: 0 })
    },
    done(state, { from, body: { saga } }, ctx) {
      const entry = read(ctx, saga)
      if (entry?.status !== 'forward' || ctx.peers[entry.step] !== from) return
      const step = entry.step + 1
      advance(state, ctx, saga, { status: step === ctx.peers.length ? 'completed' : 'forward', step })
    },
    refused(state, { from, body: { saga } }, ctx) {
      const entry = read(ctx, saga)
      if (entry?.status === 'forward' && ctx.peers[entry.step] === from)
        compensate(state, ctx, saga, entry.step - 1)
    },
    undone(state, { from, body: { saga } }, ctx) {
      const entry = read(ctx, saga)
      if (entry?.status === 'backward' && ctx.peers[entry.step] === from)
        compensate(state, ctx, saga, entry.step - 1)
    },
  },
  timers: {
    silence(state, ctx, saga) {
      const id = String(saga)
      const entry = read(ctx, id)
      if (entry === null || hasEnded(entry)) return
      // The step may be in effect, so it is compensated too. From the pivot on, it can only be retried.
      if (entry.status === 'forward' && entry.step < ctx.config.pivot) compensate(state, ctx, id, entry.step)
      else call(ctx, id, entry)
    },
  },
})
