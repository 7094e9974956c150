/** Reserves ten tokens with each sync, so a crash leaves gaps. A worker that retries gets a new token. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Acquire = { type: 'acquire'; key: string; id: string }

interface LockState {
  next: number
  reserved: number
  /** By key, the id of its holder. */
  holders: Map<string, string>
  waiting: Message<Acquire>[]
}

function reserve(state: LockState, ctx: Context): void {
  state.reserved = state.next + 10
  ctx.disk.write('reserved', state.reserved)
  ctx.disk.sync()
}

function grant(state: LockState, { from, body: { key, id } }: Message<Acquire>, ctx: Context): void {
  if (state.next === state.reserved) reserve(state, ctx)
  state.holders.set(key, id)
  ctx.arm('end', Number(ctx.config['termMs']), { key, id })
  ctx.send(from, { type: 'grant', key, id, token: state.next++ })
}

function free(state: LockState, key: string, id: string, ctx: Context): void {
  if (state.holders.get(key) !== id) return
  state.holders.delete(key)
  const next = state.waiting.find(({ body }) => body.key === key)
  state.waiting = state.waiting.filter((message) => message !== next)
  if (next !== undefined) grant(state, next, ctx)
}

export const lock = defineNode<LockState, Acquire | { type: 'release'; key: string; id: string }>({
  start(ctx) {
    const next = ctx.disk.read<number>('reserved') ?? 1
    return { next, reserved: next, holders: new Map(), waiting: [] }
  },
  on: {
    acquire(state, message, ctx) {
      const holder = state.holders.get(message.body.key)
      if (holder === undefined || holder === message.body.id) return grant(state, message, ctx)
      state.waiting = [...state.waiting.filter(({ body }) => body.id !== message.body.id), message]
    },
    release: (state, { body: { key, id } }, ctx) => free(state, key, id, ctx),
  },
  timers: {
    end(state, ctx, arg) {
      const { key, id } = arg as { key: string; id: string }
      free(state, key, id, ctx)
    },
  },
})

type ToStore =
  { type: 'read'; key: string; token: number } | { type: 'write'; key: string; token: number; value: number }

/** The stored record of a key. `answers` holds the response to each token's write. */
type Entry = { value: number; seen: number; answers: Record<string, 'written' | 'refused'> }

export const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    read(_state, { from, body: { key, token } }, ctx) {
      const entry = ctx.disk.read<Entry>(key) ?? { value: 0, seen: 0, answers: {} }
      ctx.disk.write(key, { ...entry, seen: Math.max(entry.seen, token) })
      ctx.disk.sync()
      ctx.send(from, { type: 'value', key, token, value: entry.value })
    },
    write(_state, { from, body: { key, token, value } }, ctx) {
      const entry = ctx.disk.read<Entry>(key) ?? { value: 0, seen: 0, answers: {} }
      const answer = entry.answers[token] ?? (token < entry.seen ? 'refused' : 'written')
      if (entry.answers[token] === undefined) {
        const answers = { ...entry.answers, [token]: answer }
        const after = answer === 'written' ? { value, seen: token, answers } : { ...entry, answers }
        ctx.disk.write(key, after)
        ctx.disk.sync()
      }
      ctx.send(from, { type: answer, key, token })
    },
  },
})
