/** A Redis Cluster client: your answer. The task is in task.md, and `splitbrain check key-slot` runs the checks. */
import { type Context, defineNode } from 'splitbrain'

/** The slots that a server owns, including both ends. */
type Range = { from: number; to: number; server: string }

type ToClient =
  | { type: 'slot'; key: string }
  | { type: 'get'; key: string }
  | { type: 'value'; key: string; value: string | null }
  | { type: 'moved'; key: string; to: string }
  | { type: 'ask'; key: string; to: string }

/** The fields of ctx.config. */
type Config = {
  /** The initial slot table, in any order. Every slot is in exactly one range. */
  slots: Range[]
}

interface State {
  table: Range[]
  // Add what you need, such as the user who is waiting for each key.
}

/** Returns the UTF-8 bytes of a string. You don't need to change it. */
function utf8(text: string): number[] {
  return [...text].flatMap((char) => {
    const code = char.codePointAt(0)!
    const low = (bits: number) => 0x80 | ((code >> bits) & 0x3f)
    if (code < 0x80) return [code]
    if (code < 0x800) return [0xc0 | (code >> 6), low(0)]
    if (code < 0x10000) return [0xe0 | (code >> 12), low(6), low(0)]
    return [0xf0 | (code >> 18), low(12), low(6), low(0)]
  })
}

/** The slot of a key: 0 to 16383. */
function slotOf(key: string): number {
  // Replace this sum with CRC16, and handle hash tags.
  return utf8(key).reduce((sum, byte) => sum + byte, 0) % 16384
}

export const client = defineNode<State, ToClient, Config>({
  start(ctx: Context<Config>) {
    return { table: ctx.config.slots }
  },

  on: {
    slot(_state, message, ctx) {
      ctx.reply(message, { type: 'slot_ok', slot: slotOf(message.body.key) })
    },

    get(_state, _message, _ctx) {
      // Store message.from and message.op, and forward the request for message.body.key.
      // ctx.send(server, { type: 'get', key, asking: false })
    },

    value(_state, _message, _ctx) {
      // Reply to the user who is waiting for message.body.key.
    },

    moved(_state, _message, _ctx) {
      // The slot now belongs to message.body.to. Update the table and retry there.
    },

    ask(_state, _message, _ctx) {
      // This key may already be on message.body.to. Retry there, with asking: true.
    },
  },
})
