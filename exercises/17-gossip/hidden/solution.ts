/** Pull anti-entropy: a node sends a digest of its versions, and receives the rows that it lacks. */
import { type Context, defineNode } from 'splitbrain'

/** A row whose value is null is a tombstone (a death certificate). */
type Row = {
  value: string | null
  /** The version: a counter for this key, and the node that made the change, which breaks ties. */
  at: number
  by: string
}

type Rows = { [key: string]: Row }

type Versions = { [key: string]: { at: number; by: string } }

type ToSite =
  | { type: 'put'; key: string; value: string }
  | { type: 'delete'; key: string }
  | { type: 'get'; key: string }
  | { type: 'ask'; versions: Versions }
  | { type: 'tell'; rows: Rows }

interface State {
  rows: Rows
}

/** Tests `at` rather than `other`, because a key such as `constructor` finds an inherited property. */
const isNewer = (one: Row, other: { at: number; by: string } | undefined) =>
  other?.at === undefined || one.at > other.at || (one.at === other.at && one.by > other.by)

function persist(state: State, ctx: Context): void {
  ctx.disk.write('rows', state.rows)
  ctx.disk.sync()
}

function update(state: State, key: string, value: string | null, ctx: Context): void {
  state.rows[key] = { value, at: (state.rows[key]?.at ?? 0) + 1, by: ctx.self }
  persist(state, ctx)
}

export const site = defineNode<State, ToSite>({
  start(ctx) {
    ctx.arm('gossip', 300)
    return { rows: ctx.disk.read<Rows>('rows') ?? {} }
  },
  on: {
    put(state, message, ctx) {
      update(state, message.body.key, message.body.value, ctx)
      ctx.reply(message, { type: 'put_ok' })
    },
    delete(state, message, ctx) {
      update(state, message.body.key, null, ctx)
      ctx.reply(message, { type: 'delete_ok' })
    },
    get(state, message, ctx) {
      ctx.reply(message, { type: 'get_ok', value: state.rows[message.body.key]?.value ?? null })
    },
    ask(state, { from, body: { versions } }, ctx) {
      const newer = Object.entries(state.rows).filter(([key, row]) => isNewer(row, versions[key]))
      ctx.send(from, { type: 'tell', rows: Object.fromEntries(newer) })
    },
    tell(state, { body: { rows } }, ctx) {
      const newer = Object.entries(rows).filter(([key, row]) => isNewer(row, state.rows[key]))
      state.rows = { ...state.rows, ...Object.fromEntries(newer) }
      persist(state, ctx)
    },
  },
  timers: {
    gossip({ rows }, ctx) {
      const versions = Object.entries(rows).map(([key, { at, by }]) => [key, { at, by }])
      ctx.send(ctx.pick(ctx.peers), { type: 'ask', versions: Object.fromEntries(versions) })
      ctx.arm('gossip', 300)
    },
  },
})
