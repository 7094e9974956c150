/**
 * Tombstones: the last write of a row wins, and a delete is a write too, which leaves a tombstone. A replica removes a tombstone when
 * all others have it. (Cassandra removes tombstones by age; see its documentation, Tombstones.)
 */
import { ownValue } from '../../base/ownValue.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { isLater } from './lastWriterWins.ts'
import { type GossipRules, gossipRules, type ReplicatedType, replica, replicas } from './replica.ts'
import { convergence, noResurrection, strongConvergence, tombstonesGo } from './replicaProperties.ts'

/** A row, or the tombstone of one. */
export type Row = { readonly isDead: boolean; readonly at: number; readonly by: string }
export type Rows = { readonly [element: string]: Row }

interface TombstoneRules extends GossipRules {
  /** True if a tombstone may be removed. `has` says for each other replica if its last known state has the tombstone. */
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

/** Every replica has `milk` at the start. */
const BEFORE = { id: 'before', f: 'add', what: 'milk', seen: [] }

const kind = (rule: TombstoneRules): ReplicatedType<Rows> => ({
  first: () => ({ milk: { isDead: false, at: 1, by: '' } }),
  before: [BEFORE],
  // Does not count the writes of the row: that count would begin again after a tombstone, and a new row would lose to an old tombstone.
  change: (rows, body, { self, after }) => ({
    ...rows,
    [String(body['element'])]: { isDead: body.type === 'remove', at: after + 1, by: self },
  }),
  merge: mergeRows,
  shows: liveRows,
  notes: (rows) => Object.values(rows).filter((row) => row.isDead).length,
  collect(rows, knows, ctx) {
    // The other replica must have this tombstone or a later one. A tombstone of an earlier delete does not count.
    const isOn = (element: string, row: Row, peer: string) => {
      const theirs = ownValue(knows[peer] ?? {}, element)
      return theirs?.isDead === true && !wins(row, theirs)
    }
    const stays = ([element, row]: [string, Row]) =>
      !row.isDead || !rule.mayGo(ctx.peers.map((peer) => isOn(element, row, peer)))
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
  says: 'rows with a copy at every replica; a delete writes a tombstone, which is removed later',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ replica: replica(kind(rule), rule) }),
  ...replicas(liveRows, { collectMs: { default: 250, says: 'how often old tombstones are removed' } }),
  // Messages arrive in order. Otherwise an old copy could arrive after the tombstone was removed.
  wire: 'fifo',
  requests: {
    add: { to: 'replica', fields: { element: 'milk' }, says: 'writes the row, here' },
    remove: { to: 'replica', fields: { element: 'milk' }, says: 'deletes the row, here' },
    get: { to: 'replica', fields: {}, says: 'reads the rows, here' },
  },
  properties: [strongConvergence, convergence, noResurrection, tombstonesGo],
})
