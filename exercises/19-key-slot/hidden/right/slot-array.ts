/** Keeps an array with an entry per slot, as Redis clients do, and gets a key's bytes through URI encoding. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

type Range = { from: number; to: number; server: string }

type ToClient =
  | { type: 'slot'; key: string }
  | { type: 'get'; key: string }
  | { type: 'value'; key: string; value: string | null }
  | { type: 'moved'; key: string; to: string }
  | { type: 'ask'; key: string; to: string }

interface State {
  /** By slot: its server. */
  servers: string[]
  waiting: { key: string; from: string; op: OperationId | null }[]
}

/** In a URI every byte that is no plain letter is a percent sign and two digits. */
function bytesOf(text: string): number[] {
  const parts = encodeURIComponent(text).match(/%..|[^%]/g) ?? []
  return parts.map((part) => (part.length === 3 ? Number.parseInt(part.slice(1), 16) : part.charCodeAt(0)))
}

function slotOf(key: string): number {
  const tag = /\{([^}]*)\}/.exec(key)?.[1] || key
  let crc = 0
  for (const byte of bytesOf(tag)) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc & 0x8000 ? 0x11021 : 0)
  }
  return crc % 16384
}

const ask = (ctx: Context, to: string, key: string, asking = false) =>
  ctx.send(to, { type: 'get', key, asking })

export const client = defineNode<State, ToClient>({
  start(ctx) {
    const servers = Array.from({ length: 16384 }, () => '')
    for (const { from, to, server } of ctx.config['slots'] as Range[]) servers.fill(server, from, to + 1)
    return { servers, waiting: [] }
  },
  on: {
    slot: (_state, message, ctx) => ctx.reply(message, { type: 'slot_ok', slot: slotOf(message.body.key) }),
    get(state, { from, op, body: { key } }, ctx) {
      state.waiting.push({ key, from, op })
      ask(ctx, state.servers[slotOf(key)]!, key)
    },
    value(state, { body: { key, value } }, ctx) {
      const at = state.waiting.findIndex((one) => one.key === key)
      ctx.reply(state.waiting.splice(at, 1)[0]!, { type: 'get_ok', key, value })
    },
    moved(state, { body: { key, to } }, ctx) {
      state.servers[slotOf(key)] = to
      ask(ctx, to, key)
    },
    ask: (_state, { body: { key, to } }, ctx) => ask(ctx, to, key, true),
  },
})
