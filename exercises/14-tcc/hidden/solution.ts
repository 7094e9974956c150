/** The reference solution stores one row per purchase, and derives the available amount from the rows. */
import { type Context, defineNode } from 'splitbrain'

type ToBank =
  | { type: 'try'; tx: string; amount: number }
  | { type: 'confirm'; tx: string; amount: number }
  | { type: 'cancel'; tx: string; amount: number }

interface Row {
  status: 'tried' | 'confirmed' | 'cancelled'
  amount: number
}

/** The type of `ctx.config`. */
interface Config {
  /** The account's initial balance. */
  balance: number
}

function rowOf(ctx: Context<Config>, tx: string): Row | null {
  return ctx.disk.read<Row>(`tx ${tx}`)
}

/** The status and the amount share a row, so a crash can't separate them. */
function save(ctx: Context<Config>, tx: string, row: Row): void {
  ctx.disk.write(`tx ${tx}`, row)
  ctx.disk.sync()
  ctx.output({ type: 'account', available: available(ctx) })
}

function available(ctx: Context<Config>): number {
  const rows = ctx.disk.keys().map((key) => ctx.disk.read<Row>(key)!)
  const taken = rows.filter(({ status }) => status !== 'cancelled')
  return taken.reduce((left, { amount }) => left - amount, ctx.config.balance)
}

export const bank = defineNode<object, ToBank, Config>({
  start(ctx) {
    ctx.output({ type: 'account', available: available(ctx) })
    return {}
  },
  on: {
    try(_state, { from, body: { tx, amount } }, ctx) {
      const row = rowOf(ctx, tx)
      if (row === null && amount <= available(ctx)) save(ctx, tx, { status: 'tried', amount })
      const isReserved = rowOf(ctx, tx)?.status === 'tried'
      ctx.send(from, { type: isReserved ? 'reserved' : 'refused', tx })
    },
    confirm(_state, { from, body: { tx } }, ctx) {
      const row = rowOf(ctx, tx)
      if (row === null || row.status === 'cancelled') return ctx.send(from, { type: 'failed', tx })
      if (row.status === 'tried') save(ctx, tx, { ...row, status: 'confirmed' })
      ctx.send(from, { type: 'done', tx })
    },
    cancel(_state, { from, body: { tx } }, ctx) {
      const row = rowOf(ctx, tx)
      if (row?.status === 'confirmed') return ctx.send(from, { type: 'failed', tx })
      // An empty rollback writes a row too, so that a late Try is refused.
      if (row?.status !== 'cancelled') save(ctx, tx, { status: 'cancelled', amount: 0 })
      ctx.send(from, { type: 'done', tx })
    },
  },
})
