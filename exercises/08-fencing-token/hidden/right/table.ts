/**
 * Stores the locks like a database table: a row per key, with its holder, its expiry time, and a version that
 * serves as the token.
 */
import { type Context, defineNode, type Message } from 'splitbrain'

type Acquire = { type: 'acquire'; key: string; id: string }
type Row = { holder: string | null; untilMs: number; version: number }

interface LockState {
  waiting: Message<Acquire>[]
}

const rowOf = (key: string, ctx: Context): Row =>
  ctx.disk.read<Row>(`lock ${key}`) ?? { holder: null, untilMs: 0, version: 0 }

function save(key: string, row: Row, ctx: Context): void {
  ctx.disk.write(`lock ${key}`, row)
  ctx.disk.sync()
}

/** Grants the lock if it is free, or if its holder asks again. */
function take({ from, body: { key, id } }: Message<Acquire>, ctx: Context): boolean {
  const row = rowOf(key, ctx)
  const isHeld = row.holder !== null && ctx.now() < row.untilMs
  if (isHeld && row.holder !== id) {
    ctx.arm('look', Math.ceil(row.untilMs - ctx.now()), key)
    return false
  }
  const next = isHeld
    ? row
    : { holder: id, untilMs: ctx.now() + Number(ctx.config['termMs']), version: row.version + 1 }
  if (!isHeld) save(key, next, ctx)
  ctx.send(from, { type: 'grant', key, id, token: next.version })
  return true
}

/** Asks for everybody who waits for this key, until one has the lock. */
function look(state: LockState, ctx: Context, key: string): void {
  const next = state.waiting.find(({ body }) => body.key === key)
  if (next !== undefined && take(next, ctx))
    state.waiting = state.waiting.filter((message) => message !== next)
  // The holder has changed, so the timer of the next one begins anew.
  const another = state.waiting.find(({ body }) => body.key === key)
  if (another !== undefined) take(another, ctx)
}

export const lock = defineNode<LockState, Acquire | { type: 'release'; key: string; id: string }>({
  start: () => ({ waiting: [] }),
  on: {
    acquire(state, message, ctx) {
      const others = state.waiting.filter(({ body }) => body.id !== message.body.id)
      state.waiting = take(message, ctx) ? others : [...others, message]
    },
    release(state, { body: { key, id } }, ctx) {
      const row = rowOf(key, ctx)
      if (row.holder !== id) return
      save(key, { ...row, holder: null }, ctx)
      look(state, ctx, key)
    },
  },
  timers: { look: (state, ctx, key) => look(state, ctx, String(key)) },
})

type ToStore =
  { type: 'read'; key: string; token: number } | { type: 'write'; key: string; token: number; value: number }

/** A record for each read and each write, in a log. The log determines which tokens are valid. */
export const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    read(_state, { from, body: { key, token } }, ctx) {
      const log = ctx.disk.records<ToStore>(`log ${key}`)
      if (log.every((record) => record.token < token)) {
        ctx.disk.append(`log ${key}`, { type: 'read', key, token })
        ctx.disk.sync()
      }
      // A late read is answered, too: its write will be refused.
      const last = log.findLast((record) => record.type === 'write')
      ctx.send(from, { type: 'value', key, token, value: last?.type === 'write' ? last.value : 0 })
    },
    write(_state, { from, body }, ctx) {
      const { key, token } = body
      const log = ctx.disk.records<ToStore>(`log ${key}`)
      const isRepeated = log.some((record) => record.type === 'write' && record.token === token)
      if (!isRepeated && log.some((record) => record.token > token))
        return ctx.send(from, { type: 'refused', key, token })
      if (!isRepeated) {
        ctx.disk.append(`log ${key}`, body)
        ctx.disk.sync()
      }
      ctx.send(from, { type: 'written', key, token })
    },
  },
})
