/**
 * Counter CRDTs, in which each replica updates only its own entry so that no update is lost (Shapiro,
 * Preguica, Baquero & Zawirski, INRIA RR-7506, 2011, section 3.1: G-Counter and PN-Counter).
 */

import type { Body } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue } from '../shared/labels.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import {
  convergence,
  eventualDelivery,
  noLostCount,
  ONE_REPLICA_DOWN,
  strongConvergence,
} from './replicaProperties.ts'

export type Counts = { readonly [replica: string]: number }

interface CounterRules extends GossipRules {
  /** Returns the key of the entry that a replica increments. No other replica may update that entry. */
  own(self: string): string
  /** Merges two values of the same entry. Entries only grow, so the larger value is the newer one. */
  both(mine: number, theirs: number): number
}

const rules: CounterRules = {
  ...gossipRules,
  own: (self) => self,
  both: (mine, theirs) => Math.max(mine, theirs),
}

export function mergeCounts(mine: Counts, theirs: Counts, both: CounterRules['both'] = Math.max): Counts {
  const names = [...new Set([...Object.keys(mine), ...Object.keys(theirs)])].sort()
  return Object.fromEntries(names.map((name) => [name, both(mine[name] ?? 0, theirs[name] ?? 0)]))
}

const plus = (counts: Counts, name: string, by: number): Counts => ({
  ...counts,
  [name]: (counts[name] ?? 0) + by,
})

const sum = (counts: Counts) => Object.values(counts).reduce((all, one) => all + one, 0)

const countsCell = (counts: Counts) =>
  listCell(Object.entries(counts).map(([name, count]) => `${name}:${count}`))

/** Rejects a negative amount, which would shrink an entry. The next merge would then discard the update. */
function problemWithAmount(_state: unknown, body: Body): string | null {
  const by = Number(body['by'])
  return Number.isFinite(by) && by >= 0
    ? null
    : `by must be a number of at least 0, not ${String(body['by'])}`
}

const growOnly = (rule: CounterRules): ReplicatedType<Counts> => ({
  initial: () => ({}),
  change: (counts, body, { self }) => plus(counts, rule.own(self), Number(body['by'])),
  problemWith: problemWithAmount,
  merge: (mine, theirs) => mergeCounts(mine, theirs, rule.both),
  query: sum,
  cells: (counts) => ({ counts: countsCell(counts) }),
})

/** The state of a PN-Counter: one G-Counter for increments and one for decrements. */
type PnCounts = { readonly up: Counts; readonly down: Counts }

const positiveNegative = (rule: CounterRules): ReplicatedType<PnCounts> => ({
  initial: () => ({ up: {}, down: {} }),
  change(counts, body, { self }) {
    const side = body.type === 'add' ? 'up' : 'down'
    return { ...counts, [side]: plus(counts[side], rule.own(self), Number(body['by'])) }
  },
  problemWith: problemWithAmount,
  merge: (mine, theirs) => ({
    up: mergeCounts(mine.up, theirs.up, rule.both),
    down: mergeCounts(mine.down, theirs.down, rule.both),
  }),
  query: difference,
  cells: ({ up, down }) => ({ increments: countsCell(up), decrements: countsCell(down) }),
})

const difference = ({ up, down }: PnCounts) => sum(up) - sum(down)

const source =
  'Shapiro, Preguica, Baquero & Zawirski, A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011'
const add = { to: 'replica', fields: { by: 1 }, says: 'increments the counter at this replica' }
const get = { to: 'replica', fields: {}, says: 'reads the counter at this replica' }

export const gCounter = defineProtocol({
  name: 'g-counter',
  source: `${source}: G-Counter`,
  says: 'a grow-only counter, whose value is the sum of one entry per replica',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(growOnly(rule), rule) }),
  ...replicas((counts: Counts) => `counts ${listCounts(counts)}`),
  requests: { add, get },
  properties: [strongConvergence, convergence, noLostCount, eventualDelivery],
  tolerates: [
    { faults: BENIGN_FAULTS },
    { faults: BENIGN_FAULTS, names: ['a', 'b', 'c'], params: { gossipMs: 300 }, staysDown: ONE_REPLICA_DOWN },
  ],
})

export const pnCounter = defineProtocol({
  name: 'pn-counter',
  source: `${source}: PN-Counter`,
  says: 'a counter with decrements, whose value is the difference of two grow-only counters',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(positiveNegative(rule), rule) }),
  ...replicas(
    ({ up, down }: { up: Counts; down: Counts }) => `added ${listCounts(up)}, subtracted ${listCounts(down)}`,
  ),
  requests: {
    add,
    subtract: { to: 'replica', fields: { by: 1 }, says: 'decrements the counter at this replica' },
    get,
  },
  properties: [strongConvergence, convergence, noLostCount, eventualDelivery],
  tolerates: [
    { faults: BENIGN_FAULTS },
    { faults: BENIGN_FAULTS, names: ['a', 'b', 'c'], params: { gossipMs: 300 }, staysDown: ONE_REPLICA_DOWN },
  ],
})

function listCounts(counts: Counts): string {
  return formatValue(Object.entries(counts).map(([replica, count]) => `${replica}=${count}`))
}
