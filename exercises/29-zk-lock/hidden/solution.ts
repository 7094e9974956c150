/** The reference solution: a state machine that retries its current step until the reply arrives. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Put = { type: 'put'; value: string }
type ToWorker =
  | Put
  | { type: 'created'; id: string; number: number }
  | { type: 'nodes'; numbers: readonly number[] }
  | { type: 'gone'; number: number }
  | { type: 'removed'; number: number }
  | { type: 'expired'; session: string }
  | { type: 'written'; token: number }
  | { type: 'refused'; token: number }

interface State {
  /** The waiting puts, oldest first. The first one is in progress. */
  puts: Message<Put>[]
  /** The request whose reply the worker is waiting for. */
  step: 'nothing' | 'create' | 'list' | 'watch' | 'write' | 'remove'
  /** The boots and sessions so far, which together make every session name unique. */
  boots: number
  sessions: number
  /** The worker's own znode, and the one that it watches. */
  number: number
  predecessor: number
}

/** The type of `ctx.config`. */
type Config = {
  /** The name of zk. */
  service: string
  /** The name of the store. */
  store: string
  /** How long zk waits for a message before it expires a session. */
  sessionMs: number
}

const RETRY_MS = 100

const sessionOf = ({ boots, sessions }: State, ctx: Context) => `${ctx.self}.${boots}.${sessions}.`
const idOf = (state: State, ctx: Context) => `${sessionOf(state, ctx)}lock`

/** Sends the request of a step. The timer retries it, which also keeps the session alive. */
function request(state: State, ctx: Context<Config>, step: State['step']): void {
  state.step = step
  const { service } = ctx.config
  const session = sessionOf(state, ctx)
  ctx.arm('again', RETRY_MS)
  if (step === 'create') ctx.send(service, { type: 'create', session, id: idOf(state, ctx) })
  if (step === 'list') ctx.send(service, { type: 'list', session })
  if (step === 'watch') ctx.send(service, { type: 'watch', session, number: state.predecessor })
  if (step === 'remove') ctx.send(service, { type: 'remove', session, number: state.number })
  if (step !== 'write') return
  ctx.send(ctx.config.store, {
    type: 'write',
    token: state.number,
    value: state.puts[0]!.body.value,
  })
  ctx.send(service, { type: 'ping', session })
}

/**
 * Starts on the next put, in a new session. A late duplicate of an earlier `create` can make a znode that
 * the worker never hears of. It belongs to an abandoned session, so it expires instead of blocking the lock.
 */
function startNextPut(state: State, ctx: Context<Config>): void {
  if (state.puts.length > 0) {
    state.sessions++
    return request(state, ctx, 'create')
  }
  state.step = 'nothing'
  ctx.disarm('again')
}

export const worker = defineNode<State, ToWorker, Config>({
  start(ctx) {
    const boots = (ctx.disk.read<number>('boots') ?? 0) + 1
    ctx.disk.write('boots', boots)
    ctx.disk.sync()
    return { puts: [], step: 'nothing', boots, sessions: 0, number: 0, predecessor: 0 }
  },
  on: {
    put(state, message, ctx) {
      state.puts.push(message)
      if (state.step === 'nothing') startNextPut(state, ctx)
    },
    created(state, { body: { id, number } }, ctx) {
      if (state.step !== 'create' || id !== idOf(state, ctx)) return
      state.number = number
      request(state, ctx, 'list')
    },
    nodes(state, { body: { numbers } }, ctx) {
      // A list without the worker's znode is older than that znode, and may lack its predecessors.
      if (state.step !== 'list' || !numbers.includes(state.number)) return
      state.predecessor = Math.max(0, ...numbers.filter((one) => one < state.number))
      request(state, ctx, state.predecessor === 0 ? 'write' : 'watch')
    },
    gone(state, { body: { number } }, ctx) {
      if (state.step === 'watch' && number === state.predecessor) request(state, ctx, 'list')
    },
    written(state, { body: { token } }, ctx) {
      if (state.step !== 'write' || token !== state.number) return
      ctx.reply(state.puts.shift()!, { type: 'put_ok' })
      request(state, ctx, 'remove')
    },
    removed(state, { body: { number } }, ctx) {
      if (state.step === 'remove' && number === state.number) startNextPut(state, ctx)
    },
    // Another worker has had the lock, so this session has expired, and the next ping will reveal that.
    refused() {},
    expired(state, { body: { session } }, ctx) {
      if (state.step !== 'nothing' && session === sessionOf(state, ctx)) startNextPut(state, ctx)
    },
  },
  timers: { again: (state, ctx) => request(state, ctx, state.step) },
})
