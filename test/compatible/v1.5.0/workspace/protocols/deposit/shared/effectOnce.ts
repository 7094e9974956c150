/** The `EffectOnce` property, which requires each request to take effect at most once per node. */
import { findEntry, type GrowingRecord, growingRecord, lookUp, withValue } from '../../base/growingRecord.ts'
import { property } from '../../world/property.ts'

/**
 * Each request takes effect at most once per node. Nodes emit `{ type: 'effect', id, times }`, where `times`
 * is how many times the effect is now recorded on disk. Because `times` is a running total, a node can safely
 * emit the same output again after a crash.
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
      return key === undefined ? null : `${key} took effect ${times === 2 ? 'twice' : `${times} times`}`
    },
  },
})
