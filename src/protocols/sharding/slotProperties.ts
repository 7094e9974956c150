/** The properties of Redis Cluster: every existing key is found, and keys do not move to other servers. */
import { property } from '../../world/property.ts'

/** For runs in which clients read only keys that exist. Reads the answers `get_ok` and `mget_ok`. A refused command is not an error. */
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

/** A hash ring has this property. Reads outputs `holds`, which a server announces when it gets a key from another one. */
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
