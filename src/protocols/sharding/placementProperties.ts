/** The properties of key placement: every key has a node, no key moves without need, and the load is even. */
import { type AnyProperty, property } from '../../world/property.ts'

/** A load is uneven if a node has more than this many times the mean. */
const EVEN = 1.25

/** Reads outputs `spread`. `nowhere` is the number of keys without a node. */
export const placed = property<{ readonly nowhere: number }>({
  name: 'Placed',
  says: 'Placed: every key has a node',
  first: { nowhere: 0 },
  see: (fold, seen) =>
    seen.kind === 'output' && seen.body.type === 'spread' && fold.nowhere === 0
      ? { nowhere: Number(seen.body['nowhere']) }
      : fold,
  judge: {
    kind: 'always',
    broken: ({ nowhere }) => (nowhere === 0 ? null : `${nowhere} keys have no node`),
  },
})

/** Reads outputs `moved`: how many keys have moved, and how many of them needlessly. */
export const monotone = property<{ readonly why: string | null }>({
  name: 'Monotone',
  says: 'Monotone: when a node joins, keys move to it only; when one leaves, only its keys move',
  first: { why: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'moved' || fold.why !== null) return fold
    const { needless, moved, node } = seen.body
    return needless === 0
      ? fold
      : { why: `at ${seen.node} ${moved} keys move, ${needless} of them neither to ${node} nor from it` }
  },
  judge: { kind: 'always', broken: ({ why }) => why },
})

/** Reads outputs `moved` for a node that has left. `lost` is the number of keys that no other node has. */
export const nothingLost = property<{ readonly why: string | null }>({
  name: 'NothingLost',
  says: 'NothingLost: when a node fails, each of its keys is on another node as well',
  first: { why: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'moved' || fold.why !== null) return fold
    const { lost = 0, node } = seen.body
    return lost === 0
      ? fold
      : { why: `at ${seen.node}, ${lost} keys were on ${node} only, and it has failed` }
  },
  judge: { kind: 'always', broken: ({ why }) => why },
})

function even(name: string, what: 'keys' | 'requests'): AnyProperty {
  return property<{ readonly why: string | null }>({
    name,
    says: `no node has more than ${EVEN} times the mean of ${what}, rounded up`,
    first: { why: null },
    see(fold, seen) {
      if (seen.kind !== 'output' || seen.body.type !== 'spread' || fold.why !== null) return fold
      const { most, node, mean } = seen.body[what] as { most: number; node: string; mean: number }
      return most <= Math.ceil(EVEN * mean)
        ? fold
        : { why: `at ${seen.node}, ${node} has ${most} ${what}, ${(most / mean).toFixed(2)} times the mean` }
    },
    judge: { kind: 'always', broken: ({ why }) => why },
  })
}

export const evenKeys = even('EvenKeys', 'keys')
export const evenRequests = even('EvenRequests', 'requests')
