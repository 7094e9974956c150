/**
 * Snapshot isolation and serializable snapshot isolation (Cahill, Röhm & Fekete 2008) on versioned rows.
 * A transaction sends its write with its commit, so all conflicts are detected at commit.
 */

import { defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { workersProgress } from '../locks/lockProperties.ts'
import { serializable } from './isolationProperties.ts'
import { JOBS } from './jobs.ts'
import {
  abort,
  type CommitRules,
  commit,
  commitRules,
  commitsOf,
  type Database,
  openIn,
  type Request,
  recover,
  sendRows,
  transactionOf,
} from './sessions.ts'
import { assignClients, clientParams, sqlClient, sqlLabel } from './sqlClient.ts'
import { type Commit, covers, type Range, type Row, rangeText, rowsIn, rowsText } from './table.ts'
import { mvccPictures } from './transactionPicture.ts'

interface Transaction {
  /** The timestamp of the last commit that the transaction sees. */
  readonly snapshot: number
  /** The ranges that it has read, which PostgreSQL calls SIREAD locks. They block nothing. */
  readonly reads: Range[]
}

interface Finished extends Transaction {
  readonly timestamp: number
  readonly write: Row | null
}

interface Db extends Database<Transaction> {
  /** The transactions committed since boot. A crash aborts all open ones, so earlier ones can't conflict. */
  readonly finished: Finished[]
}

interface MvccRules extends CommitRules {
  /** Returns the timestamp at which a statement reads. */
  readsAt(snapshot: number, latest: number): number
  firstCommitterWins(): boolean
  /** Returns the ranges to remember after a read of `range` has found `rows`. */
  tracked(range: Range, rows: readonly Row[]): readonly Range[]
}

const rules: MvccRules = {
  ...commitRules,
  readsAt: (snapshot) => snapshot,
  firstCommitterWins: () => true,
  tracked: (range) => [range],
}

/** Detects a read-write conflict: `reader` read a range without seeing `writer`'s row in it. */
const missed = (reader: Finished, writer: Finished): boolean =>
  reader !== writer && writer.timestamp > reader.snapshot && covers(reader.reads, writer.write?.key)

/** Looks for two consecutive conflicts, first → pivot → last, in which `last` committed before the others. */
function hasDangerousStructure(all: readonly Finished[]): boolean {
  return all.some((pivot) =>
    all
      .filter((last) => missed(pivot, last) && last.timestamp < pivot.timestamp)
      .some((last) => all.some((first) => missed(first, pivot) && last.timestamp <= first.timestamp)),
  )
}

const database = (rule: MvccRules) =>
  defineNode<Db, Request>({
    start: (ctx) => ({ ...recover<Transaction>(ctx), finished: [] }),
    on: {
      select(db, message, ctx) {
        const commits = commitsOf(ctx)
        const { range } = message.body
        // 1. The first read takes the snapshot: the timestamp of the latest commit.
        const transaction = transactionOf(db, message, { snapshot: commits.length, reads: [] }, ctx)
        if (transaction === null) return
        // 2. Read the newest version of each row that is no newer than the snapshot.
        const rows = rowsIn(commits.slice(0, rule.readsAt(transaction.snapshot, commits.length)), range)
        // 3. At the serializable level, remember the range. This blocks nobody.
        const known = transaction.reads.map(rangeText)
        if (ctx.config['level'] === 'serializable')
          transaction.reads.push(
            ...rule.tracked(range, rows).filter((one) => !known.includes(rangeText(one))),
          )
        sendRows(db, message.from, rows, ctx)
      },
      commit(db, message, ctx) {
        const commits = commitsOf(ctx)
        const { from: client, body } = message
        const transaction = transactionOf(db, message, { snapshot: commits.length, reads: [] }, ctx)
        if (transaction === null) return
        // 1. Abort if another transaction has written the same row since the snapshot.
        const isOverwritten = commits
          .slice(transaction.snapshot)
          .some(({ write }) => write !== null && write.key === body.write?.key)
        if (rule.firstCommitterWins() && isOverwritten) return abort(db, client, 'same row', ctx)
        // 2. Abort if this commit would complete a dangerous structure.
        const finished = { ...transaction, timestamp: commits.length + 1, write: body.write }
        if (hasDangerousStructure([...db.finished, finished])) return abort(db, client, 'SSI', ctx)
        // 3. Store the new version durably. Keep the ranges, since later commits can conflict with them.
        db.finished.push(finished)
        commit(db, client, body.write, rule, ctx)
      },
    },
    picture(db, disk) {
      const commits = (disk.keys['commits'] ?? []) as readonly Commit[]
      const versions = commits.flatMap(({ write }, i) =>
        write ? [`${rowsText([write])} (commit ${i + 1})`] : [],
      )
      const snapshots = openIn(db).map(([client, { snapshot }]) => `${client} after commit ${snapshot}`)
      const ranges = [...db.finished, ...openIn(db).map(([, open]) => open)].flatMap(({ reads }) => reads)
      return {
        values: { versions: versions.join(', ') || null, snapshots: snapshots.join(', ') || null },
        details: { searched: ranges.map(rangeText).join(', ') },
      }
    },
  })

const THREE_CLIENTS = {
  faults: BENIGN_FAULTS,
  names: ['ann', 'bob', 'carl', 'db'],
  limits: { mayCrash: ['db'] },
}

export const mvcc = defineProtocol({
  name: 'mvcc',
  source: 'Cahill, Röhm & Fekete, Serializable Isolation for Snapshot Databases, SIGMOD 2008',
  says: 'transactions read from snapshots, and the database aborts those that conflict',
  cluster: ['ann', 'bob', 'db'],
  rules,
  roles: (rule) => ({ worker: sqlClient, database: database(rule) }),
  params: {
    ...clientParams,
    level: { default: 'serializable', says: 'the isolation level: "snapshot" or "serializable"' },
  },
  assign(names, params) {
    const { level } = params
    if (level !== 'snapshot' && level !== 'serializable')
      throw new RangeError(`level is snapshot or serializable, not ${String(level)}`)
    return assignClients(names, params, { level })
  },
  tolerates: [
    ...Object.keys(JOBS).map((job) => ({ ...THREE_CLIENTS, params: { job, times: 2 } })),
    { ...THREE_CLIENTS, params: { job: 'count', times: 2, level: 'snapshot' } },
  ],
  properties: [serializable, workersProgress],
  label: sqlLabel,
  pictures: mvccPictures,
})
