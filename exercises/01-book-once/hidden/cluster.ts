/** The cluster that answers run in: the learner's bank, and our shop, which passes each total on to its client. */
import { answer, defineNode, defineProtocol, type Message, type Protocol, property } from 'splitbrain/checks'

type ToShop = { type: 'pay'; id: string } | { type: 'added'; id: string; total: number }

const shop = defineNode<{ open: Map<string, Message> }, ToShop>({
  start: () => ({ open: new Map() }),
  on: {
    pay(state, message, ctx) {
      state.open.set(message.body.id, message)
      ctx.send('bank', { type: 'add', id: message.body.id })
      ctx.arm('retry', 100, message.body.id)
    },
    added(state, { body: { id, total } }, ctx) {
      const request = state.open.get(id)
      if (request === undefined) return
      state.open.delete(id)
      ctx.disarm('retry', id)
      ctx.reply(request, { type: 'pay_ok', id, total })
    },
  },
  timers: {
    retry(_state, ctx, id) {
      ctx.send('bank', { type: 'add', id })
      ctx.arm('retry', 100, id)
    },
  },
})

interface Payments {
  /** Each payment, with the least total that may confirm it: itself, and those confirmed before it began. */
  readonly requested: readonly (readonly [id: string, least: number])[]
  readonly confirmed: readonly string[]
  readonly wrong: { readonly paid: number; readonly total: string } | null
}

const rightTotal = property<Payments>({
  name: 'RightTotal',
  says: 'each confirmed payment is in the total exactly once',
  first: { requested: [], confirmed: [], wrong: null },
  see(payments, seen) {
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return payments
    const { requested, confirmed, wrong } = payments
    const id = String(seen.body['id'])
    const least = new Map(requested).get(id)
    if (least === undefined)
      return { ...payments, requested: [...requested, [id, 10 * (confirmed.length + 1)]] }
    if (seen.kind === 'invoke' || wrong !== null) return payments
    const { total } = seen.body
    const paid = Math.min(Math.max(Number(total) || 0, least), 10 * requested.length)
    return total === paid
      ? { ...payments, confirmed: [...new Set([...confirmed, id])] }
      : { ...payments, wrong: { paid, total: JSON.stringify(total ?? null) } }
  },
  judge: {
    kind: 'always',
    broken: ({ wrong }) =>
      wrong && `the payments add up to ${wrong.paid}, but the bank's total is ${wrong.total}`,
  },
})

export function protocol(): Protocol {
  const { bank } = answer('bank')
  return defineProtocol({
    name: 'book-once',
    says: 'a shop asks your bank to book payments',
    cluster: ['shop', 'bank'],
    roles: () => ({ shop, bank }),
    requests: { pay: { to: 'shop', fields: { id: 'o1' }, says: 'pays $10 for an order' } },
    properties: [rightTotal],
  })
}
