/**
 * The observed-remove set: every add has a tag of its own, and a remove removes only the tags that it has seen (Shapiro,
 * Preguica, Baquero & Zawirski, INRIA RR-7506, 2011, section 3.3.5; here with states instead of operations).
 */
import { defineProtocol } from '../../world/protocol.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import { replicatedSet } from './replicaProperties.ts'

/** The element of each tag, and the tags that were removed. Both only grow. */
export type TaggedSet = {
  readonly added: { readonly [tag: string]: string }
  readonly removed: readonly string[]
}

interface SetRules extends GossipRules {
  /** The tag of an add. No replica may ever have used it before. */
  tag(id: string, element: string): string
  /** The state after a remove. `gone` has the known tags of the element. */
  remove(state: TaggedSet, gone: readonly string[]): TaggedSet
}

const rules: SetRules = {
  ...gossipRules,
  tag: (id) => id,
  // The removed tags are stored for ever, because an older copy that still has them may arrive later.
  remove: ({ added, removed }, gone) => ({ added, removed: union(removed, gone) }),
}

export const mergeTagged = (mine: TaggedSet, theirs: TaggedSet): TaggedSet => ({
  added: { ...mine.added, ...theirs.added },
  removed: union(mine.removed, theirs.removed),
})

const union = (mine: readonly string[], theirs: readonly string[]) =>
  [...new Set([...mine, ...theirs])].sort()

const kind = (rule: SetRules): ReplicatedType<TaggedSet> => ({
  first: () => ({ added: {}, removed: [] }),
  change(state, body, { id }) {
    const element = String(body['element'])
    if (body.type === 'add') return { ...state, added: { ...state.added, [rule.tag(id, element)]: element } }
    const gone = Object.keys(state.added).filter((tag) => state.added[tag] === element)
    return rule.remove(state, gone)
  },
  merge: mergeTagged,
  shows: elements,
})

export function elements({ added, removed }: TaggedSet): readonly string[] {
  const standing = Object.entries(added).filter(([tag]) => !removed.includes(tag))
  return [...new Set(standing.map(([, element]) => element))].sort()
}

export const orSet = defineProtocol({
  name: 'or-set',
  source:
    'Shapiro, Preguica, Baquero & Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011, section 3.3.5: OR-Set',
  says: 'a set with a copy at every replica; a remove removes only the adds that it has seen',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(kind(rule), rule) }),
  ...replicas(elements),
  requests: {
    add: { to: 'replica', fields: { element: 'milk' }, says: 'adds the element, here' },
    remove: { to: 'replica', fields: { element: 'milk' }, says: 'removes the element, here' },
    get: { to: 'replica', fields: {}, says: 'reads the elements, here' },
  },
  properties: replicatedSet(),
})
