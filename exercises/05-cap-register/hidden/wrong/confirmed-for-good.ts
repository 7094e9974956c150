// fails: converges after the partition heals
// first hint: converge
/** Sends its value until the other server has confirmed one, and sends later values only once. */
import { type Context, defineNode } from 'splitbrain'

type Copy = { value: string | null; count: number; name: string }
type Message =
  { type: 'put'; value: string } | { type: 'get' } | { type: 'copy'; copy: Copy } | { type: 'got' }

interface State {
  copy: Copy
  confirmed: boolean
}

const isNewer = (a: Copy, b: Copy) => a.count > b.count || (a.count === b.count && a.name > b.name)

const tell = (state: State, ctx: Context) => ctx.broadcast({ type: 'copy', copy: state.copy })

export const server = defineNode<State, Message>({
  start(ctx) {
    ctx.arm('again', 300)
    return { copy: { value: null, count: 0, name: '' }, confirmed: false }
  },
  on: {
    put(state, message, ctx) {
      state.copy = { value: message.body.value, count: state.copy.count + 1, name: ctx.self }
      tell(state, ctx)
      ctx.reply(message, { type: 'put_ok' })
    },
    get: (state, message, ctx) =>
      ctx.reply(message, { type: 'get_ok', value: state.copy.value, fresh: false }),
    got(state) {
      if (state.copy.value !== null) state.confirmed = true
    },
    copy(state, { from, body: { copy } }, ctx) {
      ctx.send(from, { type: 'got' })
      if (isNewer(copy, state.copy)) state.copy = copy
    },
  },
  timers: {
    again(state, ctx) {
      if (!state.confirmed) tell(state, ctx)
      ctx.arm('again', 300)
    },
  },
})
