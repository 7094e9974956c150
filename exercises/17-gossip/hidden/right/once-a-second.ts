/** Stores each row under its own disk key, uses one clock for all keys, and pushes its rows once a second. */
import { type Context, defineNode } from 'splitbrain'

interface Row {
  key: string
  value: string | null
  clock: number
  site: string
}
type ToSite =
  | { type: 'put'; key: string; value: string }
  | { type: 'delete'; key: string }
  | { type: 'get'; key: string }
  | { type: 'ask'; rows: Row[] }
  | { type: 'tell'; rows: Row[] }
interface State {
  rows: Map<string, Row>
  clock: number
}

function merge(state: State, rows: readonly Row[], ctx: Context) {
  for (const row of rows) {
    state.clock = Math.max(state.clock, row.clock)
    const own = state.rows.get(row.key)
    if (own && (own.clock > row.clock || (own.clock === row.clock && own.site <= row.site))) continue
    state.rows.set(row.key, row)
    ctx.disk.write(`row ${row.key}`, row)
    ctx.disk.write('keys', [...state.rows.keys()])
  }
  ctx.disk.sync()
}

export const site = defineNode<State, ToSite>({
  start(ctx) {
    const keys = ctx.disk.read<string[]>('keys') ?? []
    const rows = keys.flatMap((key) => ctx.disk.read<Row>(`row ${key}`) ?? [])
    ctx.arm('tick', 1000)
    return {
      rows: new Map(rows.map((row) => [row.key, row])),
      clock: Math.max(0, ...rows.map((row) => row.clock)),
    }
  },
  on: {
    put(state, message, ctx) {
      merge(
        state,
        [{ key: message.body.key, value: message.body.value, clock: state.clock + 1, site: ctx.self }],
        ctx,
      )
      ctx.reply(message, { type: 'put_ok' })
    },
    delete(state, message, ctx) {
      merge(state, [{ key: message.body.key, value: null, clock: state.clock + 1, site: ctx.self }], ctx)
      ctx.reply(message, { type: 'delete_ok' })
    },
    get(state, message, ctx) {
      ctx.reply(message, { type: 'get_ok', value: state.rows.get(message.body.key)?.value ?? null })
    },
    ask(state, { from, body }, ctx) {
      merge(state, body.rows, ctx)
      ctx.send(from, { type: 'tell', rows: [...state.rows.values()] } as never)
    },
    tell: (state, { body }, ctx) => merge(state, body.rows, ctx),
  },
  timers: {
    tick(state, ctx) {
      ctx.arm('tick', 1000)
      ctx.send(ctx.pick(ctx.peers), { type: 'ask', rows: [...state.rows.values()] } as never)
    },
  },
})
