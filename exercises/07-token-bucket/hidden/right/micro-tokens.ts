/** Counts in millionths of a token, and refills a customer's bucket on each call. */
import { type Context, defineNode } from 'splitbrain'

const TOKEN = 1_000_000

type Purse = { who: string; micro: number; seen: number }

function purseOf(purses: Purse[], who: string, ctx: Context): Purse {
  const known = purses.find((purse) => purse.who === who)
  if (known) return known
  const fresh = { who, micro: Number(ctx.config['burst']) * TOKEN, seen: ctx.now() }
  purses.push(fresh)
  return fresh
}

export const limiter = defineNode<{ purses: Purse[] }, { type: 'call' }>({
  start: () => ({ purses: [] }),
  on: {
    call({ purses }, message, ctx) {
      const purse = purseOf(purses, message.from, ctx)
      const now = ctx.now()
      if (now > purse.seen) {
        const earned = Math.round(((now - purse.seen) * TOKEN) / Number(ctx.config['everyMs']))
        purse.micro = Math.min(Number(ctx.config['burst']) * TOKEN, purse.micro + earned)
      }
      purse.seen = now
      // A few millionths may be lost by rounding.
      if (purse.micro < TOKEN - 100) return ctx.reply(message, { type: 'call_refused' })
      purse.micro = Math.max(0, purse.micro - TOKEN)
      ctx.reply(message, { type: 'call_ok' })
    },
  },
})
