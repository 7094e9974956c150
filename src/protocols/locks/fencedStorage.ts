/** fencedStorage: one value, and the largest fencing token that the storage has seen. It refuses requests with a smaller one. */
import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'

export type StorageRules = {
  /** True if the storage accepts a request with this token. `highest` is the largest token that it has seen. */
  accepts(token: number, highest: number): boolean
  /** True if a read counts: after it the storage refuses older tokens, as after a write. */
  marksReads(): boolean
  /** Forces to disk that a read has counted, before the reader gets its answer. */
  forceMark(ctx: Context): void
}

export const storageRules: StorageRules = {
  accepts: (token, highest) => token >= highest,
  marksReads: () => true,
  forceMark: (ctx) => ctx.disk.sync(),
}

type ToStorage =
  | { readonly type: 'read'; readonly token: number }
  | { readonly type: 'write'; readonly token: number; readonly value: Json }

interface StoredValue {
  readonly value: Json
  readonly highest: number
  /** The tokens that have written. A worker without an answer sends its write again. */
  readonly written: readonly number[]
}

const EMPTY: StoredValue = { value: null, highest: 0, written: [] }

/** There is one write for each token, so the storage can ignore a second copy. */
export function fencedStorage(rule: StorageRules) {
  function refuse(ctx: Context, from: string, token: number): void {
    ctx.output({ type: 'fenced', token })
    ctx.send(from, { type: 'refused', token })
  }

  return defineNode<object, ToStorage>({
    start: () => ({}),
    on: {
      read(_state, { from, body: { token } }, ctx) {
        const stored = readStored(ctx)
        if (!rule.accepts(token, stored.highest)) return refuse(ctx, from, token)
        if (rule.marksReads() && token > stored.highest) {
          ctx.disk.write('stored', { ...stored, highest: token })
          rule.forceMark(ctx)
        }
        ctx.send(from, { type: 'value', token, value: stored.value })
      },
      write(_state, { from, body: { token, value } }, ctx) {
        const { value: before, highest, written } = readStored(ctx)
        if (written.includes(token)) return ctx.send(from, { type: 'written', token })
        if (!rule.accepts(token, highest)) return refuse(ctx, from, token)
        // Forced to disk, because a storage that forgets the largest token would accept an older one after a crash.
        ctx.disk.write('stored', { value, highest: Math.max(token, highest), written: [...written, token] })
        ctx.disk.sync()
        ctx.output({ type: 'wrote', number: token, before, value })
        ctx.send(from, { type: 'written', token })
      },
    },
  })
}

function readStored(ctx: Context): StoredValue {
  return ctx.disk.read<StoredValue>('stored') ?? EMPTY
}
