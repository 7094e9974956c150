/**
 * Properties for Redis Cluster: reads find every existing key, and keys stay on their servers. Slot migration
 * violates the second property by design.
 */
import { property } from '../../world/property.ts'

/**
 * Checks the `get_ok` and `mget_ok` replies, assuming that clients read only keys that exist. A rejected
 * command is not a violation.
 */
export const found = property<{ readonly missed: string | null }>({
  name: 'Found',
  says: 'Found: a key that is there, and is never deleted, is found by every read',
  first: { missed: null },
  see(fold, seen) {
    if (seen.kind !== 'return') return fold
    const { type, key, value, keys, values } = seen.body as { readonly [field: string]: unknown }
    if (type === 'get_ok' && value === null) return { missed: String(key) }
    const at = type === 'mget_ok' ? (values as readonly unknown[]).indexOf(null) : -1
    return at < 0 ? fold : { missed: (keys as readonly string[])[at]! }
  },
  judge: {
    kind: 'always',
    broken: ({ missed }) =>
      missed === null ? null : `a client was told that there is no ${missed}, and there is`,
  },
})

/**
 * Keys move only when a server joins or leaves. A hash ring satisfies this property, but slot migration
 * doesn't. A server must emit `holds` when it receives a key from another server.
 */
export const keysStay = property<{ readonly moved: string | null }>({
  name: 'KeysStay',
  says: 'KeysStay: while no server joins or leaves, no key goes to another server',
  first: { moved: null },
  see: (fold, seen) =>
    seen.kind === 'output' && seen.body.type === 'holds' && fold.moved === null
      ? { moved: `${seen.body['key']} has gone to ${seen.node}` }
      : fold,
  judge: {
    kind: 'always',
    broken: ({ moved }) => (moved === null ? null : `${moved}, and the servers are the same as before`),
  },
})
