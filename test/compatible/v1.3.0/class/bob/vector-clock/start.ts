/** Causal broadcast with vector stamps (Birman, Schiper & Stephenson 1991, CBCAST). */
import { type Context, defineNode } from 'splitbrain'

type Stamp = { [name: string]: number }

interface Post {
  from: string
  text: string
  stamp: Stamp
}

type Received =
  | { type: 'write'; text: string }
  | { type: 'post'; text: string; stamp: Stamp }
  | { type: 'compare'; a: string; b: string }

interface State {
  /** The vector clock: the number of texts from each writer that this node has delivered. */
  delivered: Stamp
  buffer: Post[]
  /** The stamp of each delivered text. */
  stamps: Map<string, Stamp>
}

/** A text is deliverable if it is its writer's next one, and no other text that it depends on is missing. */
function isDeliverable(state: State, { from, stamp }: Post): boolean {
  return Object.keys(state.delivered).every((name) =>
    name === from ? stamp[name] === state.delivered[name]! + 1 : stamp[name]! <= state.delivered[name]!,
  )
}

function deliver(state: State, ctx: Context, { from, text, stamp }: Post): void {
  state.delivered[from]! += 1
  state.stamps.set(text, { ...stamp })
  ctx.output({ type: 'deliver', text })
}

/** No entry of `a` is larger. Stamps of different texts differ, so this is enough for "before". */
function happenedBefore(a: Stamp, b: Stamp): boolean {
  return Object.keys(a).every((name) => a[name]! <= b[name]!)
}

export const process = defineNode<State, Received>({
  start: (ctx) => ({
    delivered: Object.fromEntries([ctx.self, ...ctx.peers].map((name) => [name, 0])),
    buffer: [],
    stamps: new Map(),
  }),
  on: {
    write(state, { body: { text } }, ctx) {
      const stamp = { ...state.delivered, [ctx.self]: state.delivered[ctx.self]! + 1 }
      deliver(state, ctx, { from: ctx.self, text, stamp })
      ctx.broadcast({ type: 'post', text, stamp })
    },
    post(state, { from, body: { text, stamp } }, ctx) {
      if (stamp[from]! <= state.delivered[from]!) return
      state.buffer.push({ from, text, stamp })
      for (;;) {
        const at = state.buffer.findIndex((post) => isDeliverable(state, post))
        if (at < 0) return
        const [post] = state.buffer.splice(at, 1)
        deliver(state, ctx, post!)
      }
    },
    compare(state, message, ctx) {
      const a = state.stamps.get(message.body.a)
      const b = state.stamps.get(message.body.b)
      const relation =
        a === undefined || b === undefined
          ? 'unknown'
          : happenedBefore(a, b)
            ? 'before'
            : happenedBefore(b, a)
              ? 'after'
              : 'concurrent'
      ctx.reply(message, { type: 'compare_ok', relation })
    },
  },
})
