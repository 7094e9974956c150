/** EffectOnce: each request has at most one durable effect at each node. */
import { findEntry, type GrowingRecord, growingRecord, lookUp, withValue } from '../../base/growingRecord.ts'
import { property } from '../../world/property.ts'

/**
 * Nodes announce `{ type: 'effect', id, times }`. `times` says how often the effect of the request is on disk now, so a node may
 * announce the same effect again after a crash.
 */
export const effectOnce = property<GrowingRecord<number>>({
  name: 'EffectOnce',
  says: 'Effect once: a request takes effect at most once at each node, however often it is delivered',
  first: growingRecord(),
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'effect') return fold
    const key = `${String(seen.body['id'])} at ${seen.node}`
    const times = Math.max(lookUp(fold, key) ?? 0, Number(seen.body['times']))
    return lookUp(fold, key) === times ? fold : withValue(fold, key, times)
  },
  judge: {
    kind: 'always',
    broken(fold) {
      const [key, times] = findEntry(fold, (n) => n > 1) ?? []
      return key === undefined ? null : `${key} took effect ${times} times`
    },
  },
})
