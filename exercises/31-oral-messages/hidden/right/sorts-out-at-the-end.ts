/**
 * Stores every message with its round of arrival, and validates them when it decides. It relays at the end of
 * each round.
 */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'
type Received = { type: 'order'; path: string[]; value: Order }
interface Came {
  from: string
  path: string[]
  value: Order
  round: number
}
interface State {
  came: Came[]
  round: number
}

function firstOn(state: State, path: readonly string[]): Order {
  const word = state.came.find(
    (one) => one.from === path.at(-1) && one.round <= path.length && one.path.join('/') === path.join('/'),
  )
  return word?.value === 'attack' ? 'attack' : 'retreat'
}

function waysOf(ctx: Context, length: number): string[][] {
  let ways = [[String(ctx.config['commander'])]]
  for (let i = 1; i < length; i++)
    ways = ways.flatMap((way) =>
      ctx.peers.filter((peer) => !way.includes(peer)).map((peer) => way.concat(peer)),
    )
  return ways
}

export const lieutenant = defineNode<State, Received>({
  start(ctx) {
    ctx.arm('round', Number(ctx.config['roundMs']), 1)
    return { came: [], round: 1 }
  },
  on: {
    order(state, { from, body }) {
      state.came.push({ from, path: [...body.path], value: body.value, round: state.round })
    },
  },
  timers: {
    round(state, ctx, round) {
      const last = Number(ctx.config['m']) + 1
      state.round = Number(round) + 1
      if (round !== last) {
        for (const way of waysOf(ctx, Number(round)))
          for (const peer of ctx.peers)
            if (!way.includes(peer))
              ctx.send(peer, { type: 'order', path: [...way, ctx.self], value: firstOn(state, way) })
        ctx.arm('round', Number(ctx.config['roundMs']), state.round)
        return
      }
      const result = new Map(waysOf(ctx, last).map((way) => [way.join('/'), firstOn(state, way)]))
      for (let length = last - 1; length >= 1; length--)
        for (const way of waysOf(ctx, length)) {
          const votes = [firstOn(state, way)]
          for (const peer of ctx.peers)
            if (!way.includes(peer)) votes.push(result.get([...way, peer].join('/'))!)
          const attacks = votes.filter((vote) => vote === 'attack').length
          result.set(way.join('/'), attacks * 2 >= votes.length ? 'attack' : 'retreat')
        }
      ctx.output({ type: 'decide', value: result.get(String(ctx.config['commander']))! })
    },
  },
})
