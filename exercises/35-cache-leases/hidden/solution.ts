/** A cache with leases: the reference solution. Only a boot count is durable. */
import { defineNode } from 'splitbrain'

/** The messages that the cache receives. */
type ToCache =
  | { type: 'get'; key: string; id: string }
  | { type: 'fill'; key: string; token: string; value: string | null }
  | { type: 'invalidate'; key: string; id: string }

type Entry = { token: string } | { value: string | null }

interface CacheState {
  entries: Map<string, Entry>
  boot: number
  granted: number
}

/** The type of `ctx.config`. */
type Config = {
  /** How long a lease lasts after its miss. */
  leaseMs: number
  /** How long a value stays cached after its fill. */
  ttlMs: number
}

export const cache = defineNode<CacheState, ToCache, Config>({
  start(ctx) {
    const boot = (ctx.disk.read<number>('boots') ?? 0) + 1
    ctx.disk.write('boots', boot)
    ctx.disk.sync()
    return { entries: new Map(), boot, granted: 0 }
  },

  on: {
    get(state, { from, body: { key, id } }, ctx) {
      const entry = state.entries.get(key)
      if (entry !== undefined && 'value' in entry) return ctx.send(from, { type: 'hit', key, id, ...entry })
      if (entry !== undefined) return ctx.send(from, { type: 'wait', key, id })
      const token = `${state.boot}.${++state.granted}`
      state.entries.set(key, { token })
      ctx.arm('expiry', ctx.config.leaseMs, key)
      ctx.send(from, { type: 'miss', key, id, token })
    },

    fill(state, { body: { key, token, value } }, ctx) {
      const lease = state.entries.get(key)
      if (lease === undefined || !('token' in lease) || lease.token !== token) return
      state.entries.set(key, { value })
      // Each key has one timer, so this replaces the timer of the lease.
      ctx.arm('expiry', ctx.config.ttlMs, key)
    },

    invalidate(state, { from, body: { key, id } }, ctx) {
      state.entries.delete(key)
      ctx.send(from, { type: 'invalidated', key, id })
    },
  },

  timers: {
    expiry: (state, _ctx, key: string) => void state.entries.delete(key),
  },
})
