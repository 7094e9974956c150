/** Total order broadcast that sorts posts by Lamport timestamp, and delivers each one once it is stable. */
import { type Context, defineNode } from 'splitbrain'

type Write = { type: 'write'; text: string }
type Post = { type: 'post'; text: string; stamp: number }
type Ack = { type: 'ack'; stamp: number }

type Queued = { stamp: number; author: string; text: string }

interface State {
  clock: number
  /** The latest timestamp received from each other member. */
  heard: Record<string, number>
  queue: Queued[]
}

export const member = defineNode<State, Write | Post | Ack>({
  start: (ctx) => ({ clock: 0, heard: Object.fromEntries(ctx.peers.map((peer) => [peer, 0])), queue: [] }),

  on: {
    write(state, { body: { text } }, ctx) {
      state.clock += 1
      state.queue.push({ stamp: state.clock, author: ctx.self, text })
      ctx.broadcast({ type: 'post', text, stamp: state.clock })
    },

    post(state, { from, body: { text, stamp } }, ctx) {
      state.clock = Math.max(state.clock, stamp)
      state.heard[from] = stamp
      state.queue.push({ stamp, author: from, text })
      ctx.broadcast({ type: 'ack', stamp: state.clock })
      deliverStable(state, ctx)
    },

    ack(state, { from, body }, ctx) {
      state.heard[from] = body.stamp
      deliverStable(state, ctx)
    },
  },
})

/** Links are FIFO, so every post up to the lowest timestamp in `heard` has arrived. */
function deliverStable(state: State, ctx: Context): void {
  const stable = Math.min(...Object.values(state.heard))
  state.queue.sort((a, b) => a.stamp - b.stamp || a.author.localeCompare(b.author))
  while (state.queue.length > 0 && state.queue[0]!.stamp <= stable) {
    const { text } = state.queue.shift()!
    ctx.output({ type: 'deliver', text })
  }
}
