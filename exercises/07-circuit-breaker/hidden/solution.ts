/** The reference solution: one timer per call, and one for the open period. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Call = { type: 'call'; id: string }
type ToBreaker = Call | { type: 'result'; id: string; ok: boolean }
type Mode = 'closed' | 'open' | 'half-open'

interface State {
  mode: Mode
  /** The number of mode changes so far. */
  changes: number
  /** The sliding window of outcomes since the last change, with true for a success. */
  outcomes: boolean[]
  /** The number of calls forwarded in this half-open period. */
  probes: number
  /** The calls in progress by ID, each with the value of `changes` when it was forwarded. */
  inFlight: Map<string, { message: Message<Call>; changes: number }>
}

/** The type of `ctx.config`. */
interface Config {
  /** The size of the sliding window, in calls. */
  calls: number
  /** The percentage of failures at which the breaker opens. */
  percent: number
  /** The number of calls to forward while half-open. */
  probes: number
  /** How long a forwarded call may take before it fails. */
  timeoutMs: number
  /** How long the breaker stays open. */
  waitMs: number
}

function transition(state: State, mode: Mode, ctx: Context<Config>): void {
  state.mode = mode
  state.changes++
  state.outcomes = []
  state.probes = 0
  if (mode === 'open') ctx.arm('wait', ctx.config.waitMs)
}

function finishCall(state: State, id: string, ok: boolean, ctx: Context<Config>): void {
  const call = state.inFlight.get(id)
  if (call === undefined) return
  state.inFlight.delete(id)
  ctx.disarm('timeout', id)
  ctx.reply(call.message, { type: ok ? 'call_ok' : 'call_failed' })
  if (call.changes !== state.changes) return
  const size = state.mode === 'closed' ? ctx.config.calls : ctx.config.probes
  state.outcomes = [...state.outcomes, ok].slice(-size)
  if (state.outcomes.length < size) return
  const failed = state.outcomes.filter((one) => !one).length
  if (100 * failed >= ctx.config.percent * size) transition(state, 'open', ctx)
  else if (state.mode === 'half-open') transition(state, 'closed', ctx)
}

export const breaker = defineNode<State, ToBreaker, Config>({
  start: () => ({ mode: 'closed', changes: 0, outcomes: [], probes: 0, inFlight: new Map() }),
  on: {
    call(state, message, ctx) {
      const { id } = message.body
      const isProbe = state.mode === 'half-open' && state.probes < ctx.config.probes
      if (state.mode !== 'closed' && !isProbe) return ctx.reply(message, { type: 'call_refused' })
      if (isProbe) state.probes++
      state.inFlight.set(id, { message, changes: state.changes })
      ctx.arm('timeout', ctx.config.timeoutMs, id)
      ctx.send(ctx.peers[0]!, { type: 'call', id })
    },
    result: (state, { body: { id, ok } }, ctx) => finishCall(state, id, ok, ctx),
  },
  timers: {
    timeout: (state, ctx, id) => finishCall(state, String(id), false, ctx),
    wait: (state, ctx) => transition(state, 'half-open', ctx),
  },
})
