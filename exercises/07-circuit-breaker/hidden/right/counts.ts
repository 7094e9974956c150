/** Numbers the outcomes instead of keeping a window, and stores the numbers of the failures. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Call = { type: 'call'; id: string }
type In = Call | { type: 'result'; id: string; ok: boolean }
type Phase = {
  name: 'closed' | 'open' | 'trying'
  number: number
  ended: number
  failed: number[]
  sent: number
}
type State = { phase: Phase; calls: Record<string, { caller: Message<Call>; phase: number }> }

const fresh = (name: Phase['name'], number: number): Phase => ({
  name,
  number,
  ended: 0,
  failed: [],
  sent: 0,
})

function enter(state: State, name: Phase['name'], ctx: Context) {
  state.phase = fresh(name, state.phase.number + 1)
  if (name === 'open') ctx.arm('try', ctx.config['waitMs'] as number)
}

function finish(state: State, key: string, ok: boolean, ctx: Context) {
  if (!Object.hasOwn(state.calls, key)) return
  const { caller, phase: number } = state.calls[key]!
  delete state.calls[key]
  ctx.reply(caller, { type: ok ? 'call_ok' : 'call_failed' })
  const { phase } = state
  if (number !== phase.number) return
  phase.ended++
  if (!ok) phase.failed.push(phase.ended)
  const { calls, probes, percent } = ctx.config as Record<string, number>
  const size = phase.name === 'closed' ? calls! : probes!
  phase.failed = phase.failed.filter((one) => one > phase.ended - size)
  // It need not wait for the last probe if enough of them have failed.
  if (phase.failed.length * 100 >= percent! * size && (phase.name === 'trying' || phase.ended >= size))
    enter(state, 'open', ctx)
  else if (phase.name === 'trying' && phase.ended === size) enter(state, 'closed', ctx)
}

export const breaker = defineNode<State, In>({
  start: () => ({ phase: fresh('closed', 0), calls: {} }),
  on: {
    call(state, caller, ctx) {
      const { name, sent } = state.phase
      const mayPass = name === 'closed' || (name === 'trying' && sent < Number(ctx.config['probes']))
      if (!mayPass) return ctx.reply(caller, { type: 'call_refused' })
      const { id } = caller.body
      state.phase.sent++
      state.calls[`call ${id}`] = { caller, phase: state.phase.number }
      ctx.broadcast({ type: 'call', id })
      ctx.arm('over', Number(ctx.config['timeoutMs']), `call ${id}`)
    },
    result: (state, { body: { id, ok } }, ctx) => finish(state, `call ${id}`, ok, ctx),
  },
  timers: {
    over: (state, ctx, key) => finish(state, key as string, false, ctx),
    try: (state, ctx) => enter(state, 'trying', ctx),
  },
})
