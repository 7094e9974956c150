/** The server writes a number to disk, emits it, and replies. */
import { defineNode } from 'splitbrain'

export const server = defineNode<{ given: number }, { type: 'take' }>({
  start: (ctx) => ({ given: ctx.disk.read<number>('given') ?? 0 }),
  on: {
    take(state, message, ctx) {
      state.given += 1
      ctx.disk.write('given', state.given)
      ctx.disk.sync()
      ctx.output({ type: 'ticket', number: state.given })
      ctx.reply(message, { type: 'take_ok', number: state.given })
    },
  },
})
