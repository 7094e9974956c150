/** OM(m): relays orders for m + 1 rounds, and then takes the majority on every level. */
import { type Context, defineNode } from 'splitbrain'

type Order = 'attack' | 'retreat'
type Received = { type: 'order'; path: string[]; value: Order }

/** The fields of ctx.config. */
type Config = {
  /** The name of the commander. */
  commander: string
  /** The maximum number of traitors. The algorithm runs for m + 1 rounds. */
  m: number
  /** The length of a round. */
  roundMs: number
}

interface State {
  /** The value that counts on each path. */
  values: Map<string, Order>
  round: number
}

const key = (path: readonly string[]) => path.join(' ')
const m = (ctx: Context<Config>) => ctx.config.m
/** Returns the other lieutenants that are not on the path. */
const others = (ctx: Context, path: readonly string[]) => ctx.peers.filter((name) => !path.includes(name))

/** Returns every valid path of this length. */
function paths(ctx: Context<Config>, length: number): readonly (readonly string[])[] {
  if (length === 1) return [[ctx.config.commander]]
  return paths(ctx, length - 1).flatMap((path) => others(ctx, path).map((name) => [...path, name]))
}

/** Records the first value on a path, and relays it if there is a round left. */
function record(state: State, ctx: Context<Config>, path: readonly string[], value: Order): void {
  if (state.values.has(key(path))) return
  state.values.set(key(path), value)
  if (path.length > m(ctx)) return
  for (const name of others(ctx, path)) ctx.send(name, { type: 'order', path: [...path, ctx.self], value })
}

/** Returns the result of a path: the value that its last general sent, by recursive majority. */
function majority(state: State, ctx: Context<Config>, path: readonly string[]): Order {
  const own = state.values.get(key(path))!
  if (path.length > m(ctx)) return own
  const all = [own, ...others(ctx, path).map((name) => majority(state, ctx, [...path, name]))]
  const attack = all.filter((order) => order === 'attack').length
  return 2 * attack > all.length ? 'attack' : 'retreat'
}

export const lieutenant = defineNode<State, Received, Config>({
  start(ctx) {
    ctx.arm('round', ctx.config.roundMs, 1)
    return { values: new Map(), round: 1 }
  },
  on: {
    order(state, { from, body: { path, value } }, ctx) {
      if (path.at(-1) !== from || path.length < state.round) return
      if (paths(ctx, path.length).some((valid) => key(valid) === key(path))) record(state, ctx, path, value)
    },
  },
  timers: {
    round(state, ctx, round: number) {
      for (const path of paths(ctx, round)) record(state, ctx, path, 'retreat')
      state.round = round + 1
      if (state.round <= m(ctx) + 1) ctx.arm('round', ctx.config.roundMs, state.round)
      else ctx.output({ type: 'decide', value: majority(state, ctx, [ctx.config.commander]) })
    },
  },
})
