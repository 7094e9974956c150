/**
 * Last-writer-wins rows in which a delete writes a tombstone. A replica garbage-collects a tombstone once all
 * its peers have it. (Cassandra collects tombstones by age instead; see Tombstones in its documentation.)
 */

import { ownValue } from '../../base/ownValue.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { isLater } from './lastWriterWins.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import {
  convergence,
  eventualDelivery,
  noResurrection,
  ONE_REPLICA_DOWN,
  strongConvergence,
  tombstonesGo,
} from './replicaProperties.ts'

/** A live row or a tombstone. */
export type Row = { readonly isDead: boolean; readonly at: number; readonly by: string }
export type Rows = { readonly [element: string]: Row }

interface TombstoneRules extends GossipRules {
  /**
   * Returns true if a tombstone may be collected. `has` has one entry per peer, which is true if that peer's
   * last known state contains the tombstone.
   */
  mayGo(has: readonly boolean[]): boolean
}

const rules: TombstoneRules = { ...gossipRules, mayGo: (has) => has.every(Boolean) }

const wins = (theirs: Row, mine: Row) => isLater({ value: null, ...theirs }, { value: null, ...mine })

export function mergeRows(mine: Rows, theirs: Rows): Rows {
  const merged: { [element: string]: Row } = { ...mine }
  for (const [element, row] of Object.entries(theirs)) {
    const own = ownValue(merged, element)
    if (own === undefined || wins(row, own)) merged[element] = row
  }
  return merged
}

/** The initial update: every replica starts with the row `milk`. */
const INITIAL_UPDATE = { id: 'before', f: 'add', what: 'milk', seen: [] }

const tableType = (rule: TombstoneRules): ReplicatedType<Rows> => ({
  initial: () => ({ milk: { isDead: false, at: 1, by: '' } }),
  before: [INITIAL_UPDATE],
  // The timestamp counts all updates, not just this row's. A per-row count would restart when the tombstone
  // is collected, so a new row could lose to an old tombstone on another replica.
  change: (rows, body, { self, after }) => ({
    ...rows,
    [String(body['element'])]: { isDead: body.type === 'remove', at: after + 1, by: self },
  }),
  merge: mergeRows,
  query: liveRows,
  cells: (rows) => ({ tombstones: listCell(Object.keys(rows).filter((element) => rows[element]!.isDead)) }),
  countTombstones: (rows) => Object.values(rows).filter((row) => row.isDead).length,
  collect(rows, knows, ctx) {
    // The peer must have this tombstone or a later one. A tombstone from an earlier delete doesn't count.
    const peerHas = (element: string, row: Row, peer: string) => {
      const theirs = ownValue(knows[peer] ?? {}, element)
      return theirs?.isDead === true && !wins(row, theirs)
    }
    const stays = ([element, row]: [string, Row]) =>
      !row.isDead || !rule.mayGo(ctx.peers.map((peer) => peerHas(element, row, peer)))
    return Object.fromEntries(Object.entries(rows).filter(stays))
  },
})

function liveRows(rows: Rows): readonly string[] {
  return Object.keys(rows)
    .filter((element) => !rows[element]!.isDead)
    .sort()
}

export const tombstones = defineProtocol({
  name: 'tombstones',
  source: 'Apache Cassandra documentation: Tombstones',
  says: 'replicated rows; a delete writes a tombstone, which is collected later',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(tableType(rule), rule) }),
  ...replicas(describeRows, { collectMs: { default: 250, says: 'how often old tombstones are removed' } }),
  // Without FIFO delivery, an old state could arrive after the tombstone has been collected.
  wire: 'fifo',
  requests: {
    add: { to: 'replica', fields: { element: 'milk' }, says: 'writes the row at this replica' },
    remove: { to: 'replica', fields: { element: 'milk' }, says: 'deletes the row at this replica' },
    get: { to: 'replica', fields: {}, says: 'reads the rows at this replica' },
  },
  properties: [strongConvergence, convergence, noResurrection, tombstonesGo, eventualDelivery],
  tolerates: [
    { faults: BENIGN_FAULTS },
    {
      faults: BENIGN_FAULTS,
      names: ['a', 'b', 'c'],
      params: { gossipMs: 200, collectMs: 150 },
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

function describeRows(rows: Parameters<typeof liveRows>[0]): string {
  const all = Object.entries(rows).map(([element, { isDead }]) => (isDead ? `${element} deleted` : element))
  return all.join(', ') || formatValue(null)
}
