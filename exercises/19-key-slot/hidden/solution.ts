/** The reference solution keeps the initial table, and overrides single slots as MOVED replies arrive. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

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
  /** The current server of each slot that has moved. */
  moved: Map<number, string>
  /** The user who is waiting for each key. */
  waiting: Map<string, { from: string; op: OperationId | null }>
}

/** Returns the UTF-8 bytes of a string. */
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

function hashTagOrKey(key: string): string {
  const open = key.indexOf('{')
  const close = key.indexOf('}', open)
  return open >= 0 && close > open + 1 ? key.slice(open + 1, close) : key
}

function crc16(bytes: readonly number[]): number {
  let crc = 0
  for (const byte of bytes) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1) & 0xffff
  }
  return crc
}

function slotOf(key: string): number {
  return crc16(utf8(hashTagOrKey(key))) % 16384
}

function serverOf(state: State, slot: number): string {
  const range = state.table.find(({ from, to }) => from <= slot && slot <= to)!
  return state.moved.get(slot) ?? range.server
}

function send(ctx: Context<Config>, to: string, key: string, asking: boolean): void {
  ctx.send(to, { type: 'get', key, asking })
}

export const client = defineNode<State, ToClient, Config>({
  start: (ctx) => ({ table: ctx.config.slots, moved: new Map(), waiting: new Map() }),
  on: {
    slot(_state, message, ctx) {
      ctx.reply(message, { type: 'slot_ok', slot: slotOf(message.body.key) })
    },
    get(state, { from, op, body: { key } }, ctx) {
      state.waiting.set(key, { from, op })
      send(ctx, serverOf(state, slotOf(key)), key, false)
    },
    value(state, { body: { key, value } }, ctx) {
      const user = state.waiting.get(key)!
      state.waiting.delete(key)
      ctx.reply(user, { type: 'get_ok', key, value })
    },
    moved(state, { body: { key, to } }, ctx) {
      state.moved.set(slotOf(key), to)
      send(ctx, to, key, false)
    },
    ask(_state, { body: { key, to } }, ctx) {
      send(ctx, to, key, true)
    },
  },
})
