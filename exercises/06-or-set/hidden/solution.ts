/** An OR-set: every add has a unique tag, and a remove leaves tombstones for the tags that it has seen. */
import { type Context, defineNode } from 'splitbrain'

interface OrSet {
  added: { [tag: string]: string }
  removed: string[]
}

type ToReplica =
  | { type: 'add'; element: string }
  | { type: 'remove'; element: string }
  | { type: 'get' }
  | { type: 'state'; set: OrSet }

interface State {
  set: OrSet
  /** The number of adds at this replica, which makes each tag unique. */
  count: number
}

/** Tags and tombstones are never deleted, so a merge has changed the set only if it has grown. */
const sizeOf = ({ added, removed }: OrSet) => Object.keys(added).length + removed.length

function persist(state: State, ctx: Context): void {
  ctx.disk.write('list', state)
  ctx.disk.sync()
}

export const replica = defineNode<State, ToReplica>({
  start(ctx) {
    ctx.arm('gossip', 400)
    return ctx.disk.read<State>('list') ?? { set: { added: {}, removed: [] }, count: 0 }
  },
  on: {
    add(state, message, ctx) {
      state.count += 1
      state.set.added[`${ctx.self} ${state.count}`] = message.body.element
      persist(state, ctx)
      ctx.reply(message, { type: 'add_ok' })
    },
    remove({ set, ...rest }, message, ctx) {
      for (const [tag, element] of Object.entries(set.added))
        if (element === message.body.element && !set.removed.includes(tag)) set.removed.push(tag)
      persist({ set, ...rest }, ctx)
      ctx.reply(message, { type: 'remove_ok' })
    },
    get({ set }, message, ctx) {
      const live = Object.entries(set.added).filter(([tag]) => !set.removed.includes(tag))
      ctx.reply(message, { type: 'get_ok', elements: [...new Set(live.map(([, element]) => element))] })
    },
    state(state, { body: { set } }, ctx) {
      const before = sizeOf(state.set)
      state.set.added = { ...state.set.added, ...set.added }
      state.set.removed = [...new Set([...state.set.removed, ...set.removed])].sort()
      if (sizeOf(state.set) > before) persist(state, ctx)
    },
  },
  timers: {
    gossip({ set }, ctx) {
      ctx.broadcast({ type: 'state', set } as never)
      ctx.arm('gossip', 400)
    },
  },
})
