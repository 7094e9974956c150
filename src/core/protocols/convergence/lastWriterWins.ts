/**
 * A last-writer-wins register, in which each replica retains the write with the highest timestamp (Shapiro,
 * Preguica, Baquero & Zawirski, INRIA RR-7506, 2011, section 3.2.1).
 */

import type { Body } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { versionCells } from '../registers/versionCells.ts'
import { formatValue, valuePart } from '../shared/labels.ts'
import { loadOf } from '../shared/load.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import {
  convergence,
  eventualDelivery,
  newestValue,
  noLostCount,
  ONE_REPLICA_DOWN,
  strongConvergence,
} from './replicaProperties.ts'

/** A value with a logical timestamp. `at` is a write counter, and the writer's name (`by`) breaks ties. */
export type Stamped = { readonly value: string | number | null; readonly at: number; readonly by: string }

interface RegisterRules extends GossipRules {
  /** Returns true if the incoming value replaces the local one. */
  wins(theirs: Stamped, mine: Stamped): boolean
}

const rules: RegisterRules = { ...gossipRules, wins: isLater }

export function isLater(theirs: Stamped, mine: Stamped): boolean {
  return theirs.at > mine.at || (theirs.at === mine.at && theirs.by > mine.by)
}

const registerType = (rule: RegisterRules): ReplicatedType<Stamped> => ({
  initial: () => ({ value: null, at: 0, by: '' }),
  change: (state, body, { self }) => ({
    // `add` models a client's read-modify-write.
    value: body.type === 'add' ? sumOf(state, body) : String(body['value']),
    at: state.at + 1,
    by: self,
  }),
  problemWith: (state, body) =>
    body.type !== 'add' || Number.isFinite(sumOf(state, body))
      ? null
      : `add needs two numbers, but the register holds ${state.value ?? 0} and by is ${String(body['by'])}`,
  merge: (mine, theirs) => (rule.wins(theirs, mine) ? theirs : mine),
  query,
  cells: ({ value, at, by }) => versionCells(value, at, by),
})

const sumOf = ({ value }: Stamped, body: Body): number => Number(value ?? 0) + Number(body['by'])

const query = (state: Stamped) => state.value

export const lastWriterWins = defineProtocol({
  name: 'last-writer-wins',
  source:
    'Shapiro, Preguica, Baquero & Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011: LWW-Register',
  says: 'a replicated register in which the last write wins',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(registerType(rule), rule) }),
  ...replicas(describeStamped),
  requests: {
    put: { to: 'replica', fields: { value: 'A' }, says: 'writes the value' },
    add: {
      to: 'replica',
      fields: { by: 1 },
      says: 'reads the local number, adds to it and writes the result',
    },
    get: { to: 'replica', fields: {}, says: 'reads the value at this replica' },
  },
  // A run uses either strings or numbers, never both, because `add` needs a number.
  load: (rng, cluster, forMs) => {
    const isText = rng.chance(0.5)
    const draw = (i: number) => (isText ? { type: 'put', value: `v${i}` } : { type: 'add', by: 1 })
    return loadOf(6, (_rng, i) => draw(i))(rng, cluster, forMs)
  },
  properties: [strongConvergence, convergence, noLostCount, eventualDelivery, newestValue],
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      except: { NoLostUpdate: 'one of two concurrent increments overwrites the other' },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['a', 'b', 'c'],
      params: { gossipMs: 300 },
      except: { NoLostUpdate: 'one of two concurrent increments overwrites the other' },
      staysDown: ONE_REPLICA_DOWN,
    },
  ],
})

export function describeStamped({ value, at }: Stamped): string[] {
  return value === null ? [formatValue(value)] : [valuePart(value), `timestamp ${at}`]
}
