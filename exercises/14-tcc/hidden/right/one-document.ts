/** Stores the whole account in one document: the reservations, the spent funds and the finished purchases. */
import { type Context, defineNode } from 'splitbrain'

interface Account {
  spent: number
  reserved: [tx: string, amount: number][]
  paid: string[]
  cancelled: string[]
}

type Messages =
  | { type: 'try'; tx: string; amount: number }
  | { type: 'confirm'; tx: string; amount: number }
  | { type: 'cancel'; tx: string; amount: number }

const EMPTY: Account = { spent: 0, reserved: [], paid: [], cancelled: [] }

function availableOf(account: Account, ctx: Context): number {
  const reserved = account.reserved.reduce((sum, [, amount]) => sum + amount, 0)
  return Number(ctx.config['balance']) - account.spent - reserved
}

function save(account: Account, ctx: Context): void {
  ctx.disk.write('account', account)
  ctx.disk.sync()
  ctx.output({ type: 'account', available: availableOf(account, ctx) })
}

/** Takes the reservation out of the account, and returns its amount; null if there is none. */
function takeOut(account: Account, tx: string): number | null {
  const at = account.reserved.findIndex(([name]) => name === tx)
  return at < 0 ? null : account.reserved.splice(at, 1)[0]![1]
}

export const bank = defineNode<Account, Messages>({
  start(ctx) {
    const account = ctx.disk.read<Account>('account') ?? EMPTY
    ctx.output({ type: 'account', available: availableOf(account, ctx) })
    return account
  },
  on: {
    try(account, { from, body: { tx, amount } }, ctx) {
      const isKnown = account.reserved.some(([name]) => name === tx)
      const isOver = account.paid.includes(tx) || account.cancelled.includes(tx)
      const fits = amount <= availableOf(account, ctx)
      if (!isKnown && !isOver && fits) {
        account.reserved.push([tx, amount])
        save(account, ctx)
      }
      ctx.send(from, { type: isKnown || (!isOver && fits) ? 'reserved' : 'refused', tx })
    },
    confirm(account, { from, body: { tx } }, ctx) {
      const amount = takeOut(account, tx)
      if (amount !== null) {
        account.spent += amount
        account.paid.push(tx)
        save(account, ctx)
      }
      ctx.send(from, { type: account.paid.includes(tx) ? 'done' : 'failed', tx })
    },
    cancel(account, { from, body: { tx } }, ctx) {
      if (account.paid.includes(tx)) return ctx.send(from, { type: 'failed', tx })
      if (!account.cancelled.includes(tx)) {
        takeOut(account, tx)
        account.cancelled.push(tx)
        save(account, ctx)
      }
      ctx.send(from, { type: 'done', tx })
    },
  },
})
