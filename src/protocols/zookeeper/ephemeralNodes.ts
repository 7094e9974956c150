/** The part of ZooKeeper that locks need, as one node: sessions, numbered nodes that end with them, and watches. */
import { type Context, defineNode } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'

export type EphemeralNodeRules = {
  /** True if the nodes of a session are removed when it ends. */
  endsNodes(): boolean
  /** True if a client that asks again finds the node that it has created before. */
  findsOwn(): boolean
  /** True if a client that wants to watch a node that is gone is told so at once. */
  tellsGone(): boolean
}

export const ephemeralNodeRules: EphemeralNodeRules = {
  endsNodes: () => true,
  findsOwn: () => true,
  tellsGone: () => true,
}

/** What clients ask. Every message also keeps the session alive. */
export type ToService = { readonly session: string } & (
  | { readonly type: 'create'; readonly id: string }
  | { readonly type: 'list' }
  | { readonly type: 'watch'; readonly number: number }
  | { readonly type: 'remove'; readonly number: number }
  | { readonly type: 'ping' }
)

export type FromService =
  | { readonly type: 'created'; readonly id: string; readonly number: number }
  | { readonly type: 'nodes'; readonly numbers: readonly number[] }
  | { readonly type: 'removed'; readonly number: number }
  /** A watched node does not exist any more. It is told once. */
  | { readonly type: 'gone'; readonly number: number }
  | { readonly type: 'expired'; readonly session: string }

interface Created {
  readonly number: number
  readonly id: string
  readonly session: string
}

type Config = { sessionMs: Millis }

interface State {
  /** In the order of their numbers. */
  nodes: readonly Created[]
  next: number
  /** Sessions that are over. They never come back. */
  ended: readonly string[]
  watches: readonly { readonly number: number; readonly client: string }[]
}

/** Its disk stands for the majority that has every write. */
function keep({ nodes, next, ended }: State, ctx: Context<Config>): void {
  ctx.disk.write('tree', { nodes, next, ended })
  ctx.disk.sync()
}

function remove(state: State, ctx: Context<Config>, isRemoved: (one: Created) => boolean): void {
  const gone = state.nodes.filter(isRemoved).map(({ number }) => number)
  if (gone.length === 0) return
  state.nodes = state.nodes.filter((one) => !isRemoved(one))
  keep(state, ctx)
  for (const { number, client } of state.watches)
    if (gone.includes(number)) ctx.send(client, { type: 'gone', number })
  state.watches = state.watches.filter(({ number }) => !gone.includes(number))
}

export const ephemeralNodes = (rule: EphemeralNodeRules) => {
  /** False if the session is over. */
  function renew(state: State, ctx: Context<Config>, client: string, session: string): boolean {
    if (state.ended.includes(session)) {
      ctx.send(client, { type: 'expired', session })
      return false
    }
    ctx.arm('session', Number(ctx.config.sessionMs), session)
    return true
  }

  return defineNode<State, ToService, Config>({
    start(ctx) {
      const tree = ctx.disk.read<Omit<State, 'watches'>>('tree') ?? { nodes: [], next: 1, ended: [] }
      for (const session of new Set(tree.nodes.map((one) => one.session)))
        ctx.arm('session', Number(ctx.config.sessionMs), session)
      return { ...tree, watches: [] }
    },
    on: {
      create(state, { from, body: { session, id } }, ctx) {
        if (!renew(state, ctx, from, session)) return
        const own = rule.findsOwn() ? state.nodes.find((one) => one.id === id) : undefined
        const number = own?.number ?? state.next++
        if (own === undefined) {
          state.nodes = [...state.nodes, { number, id, session }]
          keep(state, ctx)
        }
        ctx.send(from, { type: 'created', id, number })
      },
      list(state, { from, body: { session } }, ctx) {
        if (renew(state, ctx, from, session))
          ctx.send(from, { type: 'nodes', numbers: state.nodes.map(({ number }) => number) })
      },
      watch(state, { from, body: { session, number } }, ctx) {
        if (!renew(state, ctx, from, session)) return
        if (!state.nodes.some((one) => one.number === number) && rule.tellsGone())
          return ctx.send(from, { type: 'gone', number })
        if (!state.watches.some((one) => one.number === number && one.client === from))
          state.watches = [...state.watches, { number, client: from }]
      },
      remove(state, { from, body: { session, number } }, ctx) {
        if (!renew(state, ctx, from, session)) return
        remove(state, ctx, (one) => one.number === number)
        ctx.send(from, { type: 'removed', number })
      },
      ping(state, { from, body: { session } }, ctx) {
        renew(state, ctx, from, session)
      },
    },
    timers: {
      session(state, ctx, arg) {
        state.ended = [...state.ended, String(arg)]
        keep(state, ctx)
        ctx.output({ type: 'ended', session: arg })
        if (rule.endsNodes()) remove(state, ctx, ({ session }) => session === arg)
      },
    },
  })
}
