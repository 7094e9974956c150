/** Grants nothing for one term after a crash. The store uses three disk keys for each of the workers' keys. */
import { type Context, defineNode, type Message } from 'splitbrain'

type Acquire = { type: 'acquire'; key: string; id: string }

/** One lock. They are in a list, so that any text can be a key. */
interface Lock {
  key: string
  holder: { id: string; token: number } | null
  waiting: Message<Acquire>[]
}

interface LockState {
  locks: Lock[]
  isRecovering: boolean
}

function lockOf(state: LockState, key: string): Lock {
  const known = state.locks.find((lock) => lock.key === key)
  if (known !== undefined) return known
  state.locks.push({ key, holder: null, waiting: [] })
  return state.locks.at(-1)!
}

function serve(state: LockState, key: string, ctx: Context): void {
  const own = lockOf(state, key)
  const next = own.waiting[0]
  if (next === undefined || own.holder !== null || state.isRecovering) return
  own.waiting = own.waiting.slice(1)
  const token = (ctx.disk.read<number>(`number of ${key}`) ?? 0) + 1
  ctx.disk.write(`number of ${key}`, token)
  ctx.disk.sync()
  own.holder = { id: next.body.id, token }
  ctx.arm('over', Number(ctx.config['termMs']), [key, token])
  ctx.send(next.from, { type: 'grant', key, id: next.body.id, token })
}

export const lock = defineNode<LockState, Acquire | { type: 'release'; key: string; id: string }>({
  start(ctx) {
    const isRecovering = ctx.boot === 'restart'
    if (isRecovering) ctx.arm('recovered', Number(ctx.config['termMs']))
    return { locks: [], isRecovering }
  },
  on: {
    acquire(state, message, ctx) {
      const { key, id } = message.body
      const own = lockOf(state, key)
      if (own.holder?.id === id)
        return ctx.send(message.from, { type: 'grant', key, id, token: own.holder.token })
      if (!own.waiting.some(({ body }) => body.id === id)) own.waiting.push(message)
      serve(state, key, ctx)
    },
    release(state, { body: { key, id } }, ctx) {
      const own = lockOf(state, key)
      if (own.holder?.id === id) own.holder = null
      serve(state, key, ctx)
    },
  },
  timers: {
    over(state, ctx, arg) {
      const [key, token] = arg as [string, number]
      const own = lockOf(state, key)
      if (own.holder?.token === token) own.holder = null
      serve(state, key, ctx)
    },
    recovered(state, ctx) {
      state.isRecovering = false
      for (const { key } of state.locks) serve(state, key, ctx)
    },
  },
})

type ToStore =
  { type: 'read'; key: string; token: number } | { type: 'write'; key: string; token: number; value: number }

export const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    read(_state, { from, body: { key, token } }, ctx) {
      if (token < (ctx.disk.read<number>(`seen ${key}`) ?? 0))
        return ctx.send(from, { type: 'refused', key, token })
      ctx.disk.write(`seen ${key}`, token)
      ctx.disk.sync()
      ctx.send(from, { type: 'value', key, token, value: ctx.disk.read<number>(`value ${key}`) ?? 0 })
    },
    write(_state, { from, body: { key, token, value } }, ctx) {
      if (ctx.disk.read(`done ${key} ${token}`) === null) {
        if (token < (ctx.disk.read<number>(`seen ${key}`) ?? 0))
          return ctx.send(from, { type: 'refused', key, token })
        ctx.disk.write(`seen ${key}`, token)
        ctx.disk.write(`value ${key}`, value)
        ctx.disk.write(`done ${key} ${token}`, true)
        ctx.disk.sync()
      }
      ctx.send(from, { type: 'written', key, token })
    },
  },
})
