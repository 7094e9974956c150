/** An ID generator: your answer. See task.md, and run `splitbrain check id-generator`. */
import { defineNode } from 'splitbrain'

/** The generator's in-memory state, which a crash erases. Add what you need. */
interface State {
  timestamp: number
}

/** The type of `ctx.config`. */
type Config = {
  /** This generator's worker ID, from 0 to 255. */
  worker: number
}

export const generator = defineNode<State, { type: 'next' }, Config>({
  /** Runs at the first boot and after every crash. */
  start(_ctx) {
    // ctx.disk.read<number>('x') returns the last value written under 'x', or null.
    return { timestamp: 0 }
  },

  on: {
    next(_state, _request, _ctx) {
      // The clock is ctx.now(), and your worker ID is ctx.config.worker.
      // To store a value durably: ctx.disk.write('x', value), then ctx.disk.sync().
      // To answer: ctx.reply(request, { type: 'next_ok', id })
    },
  },
})
