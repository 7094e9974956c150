/** Stores each text's causal history as a set of names such as `ann/3`, and compares texts by membership. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Stamp = Record<string, number>
type Write = { type: 'write'; text: string }
type Post = { type: 'post'; text: string; stamp: Stamp }
type Compare = { type: 'compare'; a: string; b: string }

interface State {
  done: Set<string>
  waiting: { id: string; text: string; past: string[] }[]
  texts: { text: string; id: string; past: string[] }[]
}

/** `ann/1`, `ann/2`, ... for each entry. */
const idsIn = (stamp: Stamp): string[] =>
  Object.entries(stamp).flatMap(([name, count]) =>
    Array.from({ length: count }, (_, i) => `${name}/${i + 1}`),
  )

function release(state: State, ctx: Context): void {
  const next = state.waiting.find(({ past }) => past.every((id) => state.done.has(id)))
  if (!next) return
  state.waiting = state.waiting.filter((one) => one !== next)
  if (!state.done.has(next.id)) {
    state.done.add(next.id)
    state.texts.push(next)
    ctx.output({ type: 'deliver', text: next.text })
  }
  release(state, ctx)
}

function receive(state: State, ctx: Context, from: string, text: string, stamp: Stamp): void {
  const id = `${from}/${stamp[from]}`
  state.waiting.push({ id, text, past: idsIn(stamp).filter((one) => one !== id) })
  release(state, ctx)
}

export const process = defineNode<State, Write | Post | Compare>({
  start: () => ({ done: new Set(), waiting: [], texts: [] }),
  on: {
    write: (state, { body: { text } }: Message<Write>, ctx) => {
      const stamp: Stamp = {}
      for (const name of [ctx.self, ...ctx.peers])
        stamp[name] = [...state.done].filter((id) => id.split('/')[0] === name).length
      stamp[ctx.self]!++
      ctx.peers.forEach((peer) => {
        ctx.send(peer, { type: 'post', text, stamp })
      })
      receive(state, ctx, ctx.self, text, stamp)
    },
    post: (state, { from, body }: Message<Post>, ctx) => receive(state, ctx, from, body.text, body.stamp),
    compare: (state, request: Message<Compare>, ctx) => {
      const [a, b] = [request.body.a, request.body.b].map((text) =>
        state.texts.find((one) => one.text === text),
      )
      let relation = 'concurrent'
      if (!a || !b) relation = 'unknown'
      else if (b.past.includes(a.id)) relation = 'before'
      else if (a.past.includes(b.id)) relation = 'after'
      ctx.reply(request, { type: 'compare_ok', relation })
    },
  },
})
