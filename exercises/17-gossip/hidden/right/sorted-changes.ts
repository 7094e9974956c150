/**
 * Keeps a sorted array of all changes, in which the last one for a key wins. It asks its peers round-robin
 * from a random start, and all of them at startup.
 */
import { type Context, defineNode } from 'splitbrain'

type Change = { key: string; to: { text: string } | 'gone'; stamp: string }
type ToSite =
  | { type: 'put'; key: string; value: string }
  | { type: 'delete'; key: string }
  | { type: 'get'; key: string }
  | { type: 'ask'; stamps: string[] }
  | { type: 'tell'; changes: Change[] }
interface State {
  changes: Change[]
  next: number
}

const stampOf = (count: number, site: string) => `${String(count).padStart(12, '0')}@${site}`
const last = (state: State, key: string) => state.changes.findLast((one) => one.key === key)

function add(state: State, changes: readonly Change[], ctx: Context) {
  const known = new Set(state.changes.map((one) => `${one.stamp} ${one.key}`))
  const fresh = changes.filter((one) => !known.has(`${one.stamp} ${one.key}`))
  if (fresh.length === 0) return
  state.changes = [...state.changes, ...fresh].sort((a, b) =>
    a.stamp < b.stamp ? -1 : a.stamp > b.stamp ? 1 : 0,
  )
  ctx.disk.write('changes', state.changes)
  ctx.disk.sync()
}

function change(state: State, key: string, to: Change['to'], ctx: Context) {
  const before = Number(last(state, key)?.stamp.split('@')[0] ?? 0)
  add(state, [{ key, to, stamp: stampOf(before + 1, ctx.self) }], ctx)
}

function ask(state: State, ctx: Context) {
  ctx.send(ctx.peers[state.next++ % ctx.peers.length]!, {
    type: 'ask',
    stamps: state.changes.map((one) => `${one.stamp} ${one.key}`),
  })
  ctx.arm('again', [400, 900])
}

export const site = defineNode<State, ToSite>({
  start(ctx) {
    ctx.arm('again', 0)
    return { changes: ctx.disk.read<Change[]>('changes') ?? [], next: ctx.peers.indexOf(ctx.pick(ctx.peers)) }
  },
  on: {
    put(state, message, ctx) {
      change(state, message.body.key, { text: message.body.value }, ctx)
      ctx.reply(message, { type: 'put_ok' })
    },
    delete(state, message, ctx) {
      change(state, message.body.key, 'gone', ctx)
      ctx.reply(message, { type: 'delete_ok' })
    },
    get(state, message, ctx) {
      const to = last(state, message.body.key)?.to ?? 'gone'
      ctx.reply(message, { type: 'get_ok', value: to === 'gone' ? null : to.text })
    },
    ask(state, { from, body }, ctx) {
      const lacking = state.changes.filter((one) => !body.stamps.includes(`${one.stamp} ${one.key}`))
      ctx.send(from, { type: 'tell', changes: lacking })
    },
    tell: (state, { body }, ctx) => add(state, body.changes, ctx),
  },
  timers: { again: ask },
})
