/**
 * The properties of transactions over several rows: what they read and write fits together, and each of them ends.
 *
 * Needs outputs `holds` of each row with its first `value`, `transaction` of a client with its name `tx`, what it `reads` and what it `writes`, and
 * `decide` of a row (see `atomicCommit.ts`). No two transactions write the same value to a row.
 */
import type { History, HistoryOperation } from '../../history/history.ts'
import { serializable, snapshotIsolated } from '../../history/isolation.ts'
import type { HistoryVerdict } from '../../history/verdict.ts'
import { type AnyProperty, type Observation, property } from '../../world/property.ts'
import type { Values } from './percolatorClient.ts'

type Transaction = {
  readonly reads: Values
  readonly writes: Values
  /** True for one that only reads, too. */
  readonly hasCommitted: boolean
}

type Fold = { readonly first: Values; readonly transactions: { readonly [tx: string]: Transaction } }

function follow(fold: Fold, seen: Observation): Fold {
  if (seen.kind !== 'output') return fold
  const { type, value, tx, reads, writes, decision } = seen.body
  if (type === 'holds') return { ...fold, first: { ...fold.first, [seen.node]: Number(value) } }
  const known = fold.transactions[String(tx)]
  const withTransaction = (own: Transaction): Fold => ({
    ...fold,
    transactions: { ...fold.transactions, [String(tx)]: own },
  })
  if (type === 'transaction') {
    const own = { reads: reads as Values, writes: writes as Values }
    return withTransaction({ ...own, hasCommitted: Object.keys(own.writes).length === 0 })
  }
  if (type !== 'decide' || decision !== 'commit' || known === undefined || known.hasCommitted) return fold
  return withTransaction({ ...known, hasCommitted: true })
}

/** What was committed, as a history. The first transaction has written the first values. */
function historyOf({ first, transactions }: Fold): History {
  const committed = Object.entries(transactions).filter(([, { hasCommitted }]) => hasCommitted)
  const all: readonly (readonly [string, Omit<Transaction, 'hasCommitted'>])[] = [
    ['start', { reads: {}, writes: first }],
    ...committed,
  ]
  return all.map(
    ([process, { reads, writes }]): HistoryOperation => ({
      process,
      n: 1,
      invoke: 0,
      return: 1,
      outcome: 'ok',
      f: 'txn',
      key: null,
      value: [
        ...Object.entries(reads).map(([row, value]) => ['read', row, value]),
        ...Object.entries(writes).map(([row, value]) => ['write', row, value]),
      ],
      result: null,
    }),
  )
}

function isolation(
  name: string,
  says: string,
  judge: (history: History) => HistoryVerdict,
  byName: boolean,
): AnyProperty {
  const judged = new WeakMap<Fold, string | null>()
  return property<Fold>({
    name,
    says,
    byName,
    first: { first: {}, transactions: {} },
    see: follow,
    judge: {
      kind: 'always',
      broken(fold) {
        const known = judged.get(fold)
        if (known !== undefined) return known
        const verdict = judge(historyOf(fold))
        const why = verdict.kind === 'broken' ? verdict.why : null
        judged.set(fold, why)
        return why
      },
    },
  })
}

/** The promise of Percolator. */
export const snapshotIsolation = isolation(
  'SnapshotIsolated',
  'Snapshot isolated: each transaction reads from the state at one moment, and no two that overlap write the same row',
  snapshotIsolated,
  false,
)

/** What it does not promise. */
export const serializability = isolation(
  'Serializable',
  'Serializable: some order of the transactions, one after the other, explains all that they have read',
  serializable,
  true,
)

/** Two transactions have changed the same value of a row, so one change is gone. */
export const noLostChange = property<Fold>({
  name: 'NoLostUpdate',
  says: 'No lost update: whoever writes a row has read its newest value',
  first: { first: {}, transactions: {} },
  see: follow,
  judge: {
    kind: 'always',
    broken({ transactions }) {
      const committed = Object.entries(transactions).filter(([, { hasCommitted }]) => hasCommitted)
      for (const [a, one] of committed)
        for (const [b, other] of committed)
          for (const row of Object.keys(one.writes))
            if (a < b && other.writes[row] !== undefined && one.reads[row] === other.reads[row])
              return `${a} and ${b} have both read ${row} = ${one.reads[row]}, and both have written it`
      return null
    },
  },
})

type Ended = { readonly [client: string]: boolean }

const ends = {
  first: {} as Ended,
  see: (fold: Ended, seen: Observation): Ended =>
    seen.kind === 'output' && seen.body.type === 'ended'
      ? { ...fold, [seen.node]: seen.body['how'] !== 'begins again' }
      : fold,
}

function waiting(fold: Ended, { names, roleOf }: Parameters<AnyProperty['see']>[2], why: string) {
  return names
    .filter((name) => roleOf[name] === 'client' && fold[name] !== true)
    .map((node) => ({ node, what: `${node} ends`, why: `${node} ${why}`, state: 'waits' }))
}

/** A client that has crashed must not hold up the others. */
export const nobodyBlocks = property<Ended>({
  name: 'NonBlocking',
  says: 'Non-blocking: every client that is up can end its transaction, without waiting for a repair',
  ...ends,
  judge: {
    kind: 'nonBlocking',
    open: (fold, cluster) =>
      waiting(fold, cluster, 'can never end its transaction, unless somebody repairs something'),
  },
})

/** After a repair a lost message is no excuse. */
export const everybodyEnds = property<Ended>({
  name: 'Progress',
  says: 'Progress: every client ends its transaction, once all is repaired and no more faults come',
  ...ends,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) => waiting(fold, cluster, 'never ends its transaction'),
  },
})
