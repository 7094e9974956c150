/** A lock manager with shared and exclusive range locks, a fair queue and deadlock detection. */
import { type Context, defineNode } from 'splitbrain'

type Acquire = {
  type: 'acquire'
  tx: string
  n: number
  low: number
  high: number
  mode: 'shared' | 'exclusive'
}
type ToManager = Acquire | { type: 'release'; tx: string }
type Lock = Acquire & { client: string }

interface State {
  held: Lock[]
  /** Oldest first. */
  waiting: Lock[]
  /** The transactions that were released or aborted. */
  ended: Set<string>
}

function conflicts(a: Lock, b: Lock): boolean {
  if (a.tx === b.tx) return false
  const overlaps = a.low <= b.high && b.low <= a.high
  return overlaps && (a.mode === 'exclusive' || b.mode === 'exclusive')
}

/** Returns the transactions that `tx` waits for. */
function blockers(state: State, tx: string): string[] {
  const position = state.waiting.findIndex((request) => request.tx === tx)
  const request = state.waiting[position]
  if (request === undefined) return []
  const isNew = !state.held.some((lock) => lock.tx === tx)
  const ahead = isNew ? state.waiting.slice(0, position) : []
  return [...state.held, ...ahead].filter((other) => conflicts(request, other)).map((other) => other.tx)
}

function isDeadlocked(state: State, tx: string): boolean {
  const reached = new Set(blockers(state, tx))
  for (const other of reached) for (const next of blockers(state, other)) reached.add(next)
  return reached.has(tx)
}

function grantWaiting(state: State, ctx: Context): void {
  for (const request of [...state.waiting]) {
    if (blockers(state, request.tx).length > 0) continue
    state.waiting = state.waiting.filter((other) => other.tx !== request.tx)
    state.held.push(request)
    ctx.send(request.client, { type: 'granted', tx: request.tx, n: request.n })
  }
}

function endTransaction(state: State, tx: string): void {
  state.ended.add(tx)
  state.held = state.held.filter((lock) => lock.tx !== tx)
  state.waiting = state.waiting.filter((request) => request.tx !== tx)
}

export const manager = defineNode<State, ToManager>({
  start: () => ({ held: [], waiting: [], ended: new Set() }),
  on: {
    acquire(state, { from: client, body }, ctx) {
      const { tx, n } = body
      if (state.ended.has(tx)) return ctx.send(client, { type: 'aborted', tx })
      const isSame = (lock: Lock) => lock.tx === tx && lock.n === n
      if (state.held.some(isSame)) return ctx.send(client, { type: 'granted', tx, n })
      if (state.waiting.some(isSame)) return
      state.waiting.push({ ...body, client })
      // Every new cycle passes through this request, so one abort breaks them all.
      if (isDeadlocked(state, tx)) {
        ctx.send(client, { type: 'aborted', tx })
        endTransaction(state, tx)
      }
      grantWaiting(state, ctx)
    },
    release(state, { body }, ctx) {
      endTransaction(state, body.tx)
      grantWaiting(state, ctx)
    },
  },
})
