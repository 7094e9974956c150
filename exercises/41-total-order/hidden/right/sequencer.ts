/** n1 decides the order, and FIFO links carry it to the others. */
import { type Context, defineNode } from 'splitbrain'

type In =
  { type: 'write'; text: string } | { type: 'submit'; text: string } | { type: 'ordered'; text: string }

function order(text: string, ctx: Context): void {
  ctx.output({ type: 'deliver', text })
  ctx.broadcast({ type: 'ordered', text })
}

export const member = defineNode<object, In>({
  start: () => ({}),
  on: {
    write: (_state, { body: { text } }, ctx) => ctx.send('n1', { type: 'submit', text }),
    submit: (_state, { body: { text } }, ctx) => order(text, ctx),
    ordered: (_state, { body: { text } }, ctx) => ctx.output({ type: 'deliver', text }),
  },
})
