/** Sends one probe at a time, and reopens as soon as the threshold is certain to be reached. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Call = { type: 'call'; id: string }
type State = {
  is: 'closed' | 'open' | 'half-open'
  probe: string | null
  good: number
  bad: number
  last: boolean[]
  since: Set<string>
  callers: Map<string, Message<Call>>
}

function change(state: State, is: State['is'], ctx: Context) {
  Object.assign(state, { is, probe: null, good: 0, bad: 0, last: [], since: new Set() })
  if (is === 'open') ctx.arm('half-open', Number(ctx.config['waitMs']))
}

function over(state: State, id: string, ok: boolean, ctx: Context) {
  const caller = state.callers.get(id)
  if (caller === undefined) return
  state.callers.delete(id)
  ctx.reply(caller, { type: ok ? 'call_ok' : 'call_failed' })
  const { calls, probes, percent } = ctx.config as { [name: string]: number }
  if (state.is === 'half-open' && state.probe === id) {
    state.probe = null
    if (ok) state.good++
    else state.bad++
    if (state.bad * 100 >= percent! * probes!) change(state, 'open', ctx)
    else if (state.good + state.bad === probes) change(state, 'closed', ctx)
  } else if (state.is === 'closed' && state.since.delete(id)) {
    state.last.push(ok)
    if (state.last.length > calls!) state.last.shift()
    const failed = state.last.reduce((sum, one) => sum + (one ? 0 : 1), 0)
    if (state.last.length === calls && failed * 100 >= percent! * calls) change(state, 'open', ctx)
  }
}

export const breaker = defineNode<State, Call | { type: 'result'; id: string; ok: boolean }>({
  start: () => ({
    is: 'closed',
    probe: null,
    good: 0,
    bad: 0,
    last: [],
    since: new Set(),
    callers: new Map(),
  }),
  on: {
    call(state, message, ctx) {
      const { id } = message.body
      if (state.is === 'open' || state.probe !== null) return ctx.reply(message, { type: 'call_refused' })
      if (state.is === 'half-open') state.probe = id
      else state.since.add(id)
      state.callers.set(id, message)
      ctx.send(ctx.peers[0]!, { type: 'call', id })
      ctx.arm('timeout', Number(ctx.config['timeoutMs']), id)
    },
    result: (state, { body }, ctx) => over(state, body.id, body.ok, ctx),
  },
  timers: {
    timeout: (state, ctx, id) => over(state, String(id), false, ctx),
    'half-open': (state, ctx) => change(state, 'half-open', ctx),
  },
})
