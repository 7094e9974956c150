/** Vector clock: your answer. The task is in task.md, and `splitbrain check vector-clock` runs the checks. */
import { type Context, defineNode } from 'splitbrain'

/** A vector timestamp: the number of texts for each person. */
type Stamp = { [name: string]: number }

/** The messages that a node receives. */
type Received =
  | { type: 'write'; text: string }
  | { type: 'post'; text: string; stamp: Stamp }
  | { type: 'compare'; a: string; b: string }

interface State {
  /** The vector clock: how many texts from each writer this node has delivered (shown). Add what you need. */
  delivered: Stamp
}

export const process = defineNode<State, Received>({
  start(ctx: Context) {
    return { delivered: Object.fromEntries([ctx.self, ...ctx.peers].map((name) => [name, 0])) }
  },

  on: {
    write(_state, { body: { text } }, ctx) {
      // Show it here: ctx.output({ type: 'deliver', text })
      // Compute its stamp. The pattern above takes the text from message.body.
      ctx.broadcast({ type: 'post', text, stamp: {} })
    },

    post(_state, _message, _ctx) {
      // message.from wrote message.body.text. Show it now, or buffer it if an earlier text is missing.
      // Showing one text can unblock others.
    },

    compare(_state, message, ctx) {
      // Compare the stamps of message.body.a and message.body.b.
      ctx.reply(message, { type: 'compare_ok', relation: 'unknown' })
    },
  },
})
