/** A Snowflake generator that durably reserves a window of timestamps before it uses them. */
import { defineNode } from 'splitbrain'

const WINDOW_MS = 1000

interface State {
  timestamp: number
  /** The next unused sequence number of `timestamp`. */
  sequence: number
}

/** The type of `ctx.config`. */
type Config = {
  /** This generator's worker ID, from 0 to 255. */
  worker: number
}

export const generator = defineNode<State, { type: 'next' }, Config>({
  // Every ID so far has a timestamp below the stored limit.
  start: (ctx) => ({ timestamp: ctx.disk.read<number>('limit') ?? 0, sequence: 0 }),

  on: {
    next(state, request, ctx) {
      const now = Math.floor(ctx.now())
      if (now > state.timestamp) Object.assign(state, { timestamp: now, sequence: 0 })
      if (state.sequence === 16) Object.assign(state, { timestamp: state.timestamp + 1, sequence: 0 })
      if (state.timestamp >= (ctx.disk.read<number>('limit') ?? 0)) {
        ctx.disk.write('limit', state.timestamp + WINDOW_MS)
        ctx.disk.sync()
      }
      // JavaScript's shift operators truncate to 32 bits, so multiply instead.
      const id = state.timestamp * 4096 + ctx.config.worker * 16 + state.sequence
      state.sequence += 1
      ctx.reply(request, { type: 'next_ok', id })
    },
  },
})
