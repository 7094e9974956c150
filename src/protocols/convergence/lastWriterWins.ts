/** Last writer wins: a register with a copy at every replica, which keeps the latest write (Shapiro, Preguica, Baquero & Zawirski, INRIA RR-7506, 2011, section 3.2.1). */
import { defineProtocol } from '../../world/protocol.ts'
import { loadOf } from '../shared/load.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import { convergence, noLostCount, strongConvergence } from './replicaProperties.ts'

/** A value with its stamp. `at` is a count of writes; if two counts are equal, the name of the writing replica decides. */
export type Stamped = { readonly value: string | number | null; readonly at: number; readonly by: string }

interface RegisterRules extends GossipRules {
  /** True if the value that has arrived replaces the own one. */
  wins(theirs: Stamped, mine: Stamped): boolean
}

const rules: RegisterRules = { ...gossipRules, wins: isLater }

export function isLater(theirs: Stamped, mine: Stamped): boolean {
  return theirs.at > mine.at || (theirs.at === mine.at && theirs.by > mine.by)
}

const kind = (rule: RegisterRules): ReplicatedType<Stamped> => ({
  first: () => ({ value: null, at: 0, by: '' }),
  change: (state, body, { self }) => ({
    // `add` is what a client does that reads a number, adds to it and writes the result.
    value: body.type === 'add' ? Number(state.value ?? 0) + Number(body['by']) : String(body['value']),
    at: state.at + 1,
    by: self,
  }),
  merge: (mine, theirs) => (rule.wins(theirs, mine) ? theirs : mine),
  shows,
})

const shows = (state: Stamped) => state.value

export const lastWriterWins = defineProtocol({
  name: 'last-writer-wins',
  source:
    'Shapiro, Preguica, Baquero & Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011: LWW-Register',
  says: 'a register with a copy at every replica; the later of two writes stays',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(kind(rule), rule) }),
  ...replicas(shows),
  requests: {
    put: { to: 'replica', fields: { value: 'A' }, says: 'writes the value' },
    add: { to: 'replica', fields: { by: 1 }, says: 'reads a number here, adds to it, and writes it' },
    get: { to: 'replica', fields: {}, says: 'reads the value, here' },
  },
  // All values are texts, or all are numbers, because `add` needs a number.
  load: (dice, cluster, forMs) => {
    const isText = dice.chance(0.5)
    const draw = (i: number) => (isText ? { type: 'put', value: `v${i}` } : { type: 'add', by: 1 })
    return loadOf(6, (_dice, i) => draw(i))(dice, cluster, forMs)
  },
  properties: [strongConvergence, convergence, noLostCount],
})
