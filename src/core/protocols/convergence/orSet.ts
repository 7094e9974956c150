/**
 * The observed-remove set, in which every add gets a unique tag and a remove deletes only the tags it has
 * observed (Shapiro, Preguica, Baquero & Zawirski, INRIA RR-7506, 2011, section 3.3.5). This version is
 * state-based rather than operation-based.
 */

import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import { eventualDelivery, ONE_REPLICA_DOWN, replicatedSet } from './replicaProperties.ts'

/**
 * The state of an OR-Set: the added elements, keyed by tag, and the removed tags. Both collections are
 * grow-only.
 */
export type TaggedSet = {
  readonly added: { readonly [tag: string]: string }
  readonly removed: readonly string[]
}

interface SetRules extends GossipRules {
  /** Returns the tag for an add. It must be unique across all replicas. */
  tag(id: string, element: string): string
  /** Returns the state after a remove. `observed` lists the element's tags that this replica knows about. */
  remove(state: TaggedSet, observed: readonly string[]): TaggedSet
}

const rules: SetRules = {
  ...gossipRules,
  tag: (id) => id,
  // Removed tags are stored forever, because an older state that contains them may still arrive.
  remove: ({ added, removed }, observed) => ({ added, removed: union(removed, observed) }),
}

export const mergeTagged = (mine: TaggedSet, theirs: TaggedSet): TaggedSet => ({
  added: { ...mine.added, ...theirs.added },
  removed: union(mine.removed, theirs.removed),
})

const union = (mine: readonly string[], theirs: readonly string[]) =>
  [...new Set([...mine, ...theirs])].sort()

const setType = (rule: SetRules): ReplicatedType<TaggedSet> => ({
  initial: () => ({ added: {}, removed: [] }),
  change(state, body, { id }) {
    const element = String(body['element'])
    if (body.type === 'add') return { ...state, added: { ...state.added, [rule.tag(id, element)]: element } }
    const observed = Object.keys(state.added).filter((tag) => state.added[tag] === element)
    return rule.remove(state, observed)
  },
  merge: mergeTagged,
  query: elements,
  cells: ({ added, removed }) => ({
    added: listCell(Object.entries(added).map(([tag, element]) => `${element}:${tag}`)),
    removed: listCell(removed),
  }),
})

export function elements({ added, removed }: TaggedSet): readonly string[] {
  const live = Object.entries(added).filter(([tag]) => !removed.includes(tag))
  return [...new Set(live.map(([, element]) => element))].sort()
}

export const orSet = defineProtocol({
  name: 'or-set',
  source:
    'Shapiro, Preguica, Baquero & Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011, section 3.3.5: OR-Set',
  says: 'a replicated set in which a remove affects only the adds that it has observed',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(setType(rule), rule) }),
  ...replicas(describeSet),
  requests: {
    add: { to: 'replica', fields: { element: 'milk' }, says: 'adds the element at this replica' },
    remove: { to: 'replica', fields: { element: 'milk' }, says: 'removes the element at this replica' },
    get: { to: 'replica', fields: {}, says: 'reads the elements at this replica' },
  },
  properties: [...replicatedSet(), eventualDelivery],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      names: ['a', 'b', 'c'],
      params: { gossipMs: 300 },
      requests: spacedRequests(150, [
        ['a', { type: 'remove', element: 'milk' }],
        ['b', { type: 'add', element: 'milk' }],
        ['c', { type: 'add', element: 'eggs' }],
        ['a', { type: 'add', element: 'milk' }],
        ['c', { type: 'remove', element: 'milk' }],
        ['b', { type: 'remove', element: 'eggs' }],
      ]),
      staysDown: ONE_REPLICA_DOWN,
    },
  ],
})

function describeSet({ added, removed }: Parameters<typeof elements>[0]): string {
  const tagged = Object.entries(added).map(([tag, element]) =>
    removed.includes(tag) ? `tag ${tag} removed` : `${element} tagged ${tag}`,
  )
  return tagged.join(', ') || formatValue(null)
}
