/** The reference solution: the lock keeps a durable counter, and the store the highest token of each key. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Acquire = { type: 'acquire'; key: string; id: string }
type ToLock = Acquire | { type: 'release'; key: string; id: string }

interface LockState {
  /** The holder of each key's lock. */
  holders: Map<string, { id: string; token: number }>
  waiting: Message<Acquire>[]
}

/** The type of the lock's `ctx.config`. The store has no configuration. */
interface LockConfig {
  /** How long a lease lasts unless it is released. */
  termMs: number
}

function grant(
  state: LockState,
  { from, body: { key, id } }: Message<Acquire>,
  ctx: Context<LockConfig>,
): void {
  const token = (ctx.disk.read<number>('last') ?? 0) + 1
  ctx.disk.write('last', token)
  ctx.disk.sync()
  state.holders.set(key, { id, token })
  ctx.arm('expiry', ctx.config.termMs, { key, id })
  ctx.send(from, { type: 'grant', key, id, token })
}

function endLease(state: LockState, key: string, id: string, ctx: Context<LockConfig>): void {
  if (state.holders.get(key)?.id !== id) return
  state.holders.delete(key)
  ctx.disarm('expiry', { key, id })
  const next = state.waiting.find(({ body }) => body.key === key)
  if (next === undefined) return
  state.waiting = state.waiting.filter((message) => message.body.id !== next.body.id)
  grant(state, next, ctx)
}

export const lock = defineNode<LockState, ToLock, LockConfig>({
  start: () => ({ holders: new Map(), waiting: [] }),
  on: {
    acquire(state, message, ctx) {
      const { key, id } = message.body
      const holder = state.holders.get(key)
      if (holder === undefined) grant(state, message, ctx)
      else if (holder.id === id) ctx.send(message.from, { type: 'grant', key, id, token: holder.token })
      else if (!state.waiting.some(({ body }) => body.id === id)) state.waiting.push(message)
    },
    release: (state, { body: { key, id } }, ctx) => endLease(state, key, id, ctx),
  },
  timers: {
    expiry(state, ctx, arg) {
      const { key, id } = arg as { key: string; id: string }
      endLease(state, key, id, ctx)
    },
  },
})

/** A key's value, the highest token that has read or written it, and all tokens that have written it. */
type Row = { value: number; highest: number; written: number[] }

function readRow(key: string, ctx: Context): Row {
  return ctx.disk.read<Row>(`row ${key}`) ?? { value: 0, highest: 0, written: [] }
}

function writeRow(key: string, row: Row, ctx: Context): void {
  ctx.disk.write(`row ${key}`, row)
  ctx.disk.sync()
}

type ToStore =
  | { type: 'read'; key: string; token: number }
  | { type: 'write'; key: string; token: number; value: number }

export const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    read(_state, { from, body: { key, token } }, ctx) {
      const row = readRow(key, ctx)
      if (token < row.highest) return ctx.send(from, { type: 'refused', key, token })
      if (token > row.highest) writeRow(key, { ...row, highest: token }, ctx)
      ctx.send(from, { type: 'value', key, token, value: row.value })
    },
    write(_state, { from, body: { key, token, value } }, ctx) {
      const { highest, written } = readRow(key, ctx)
      if (!written.includes(token)) {
        if (token < highest) return ctx.send(from, { type: 'refused', key, token })
        writeRow(key, { value, highest: token, written: [...written, token] }, ctx)
      }
      ctx.send(from, { type: 'written', key, token })
    },
  },
})
