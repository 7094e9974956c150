/**
 * Detects the read-write dependencies of serializable transactions. PostgreSQL marks the rows, index pages or tables
 * that a query has read with predicate locks, which block nobody. Their size depends on the plan. So a write that would
 * have changed a query's result always counts here, and whether any other write to its tables counts is a choice.
 */
import type { Table } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import { changesResult } from './changesResult.ts'
import { predictTimestamp } from './clock.ts'
import type { Execution } from './execution.ts'
import {
  addDependency,
  failSerialization,
  findSerializable,
  hasMissed,
  listConcurrent,
} from './serializability.ts'
import type { Read, SerializableTransaction, Write } from './state.ts'

/** Records the statement's reads. One that may stop halfway is recorded both at its start and at its end. */
export function trackQuery(execution: Execution, isFinished: boolean): void {
  const { plan, session, running, state } = execution
  if (session.isolation !== 'serializable' || plan.scans.length === 0) return
  const tables = [...new Set(plan.scans)]
  const snapshot = tables.map((table) => execution.scan(table).filter((tuple) => tuple !== null))
  const query = {
    text: running.text,
    parameters: running.parameters,
    timestamp: predictTimestamp(state.clock, session),
    snapshot,
  }
  trackRead(execution, { tables: tables.map(({ id }) => id), query, isFinished })
}

/** Records that a constraint has looked up a key. Whether a write to the table conflicts with that is a choice. */
export function trackLookup(execution: Execution, { id }: Table): void {
  if (execution.session.isolation === 'serializable')
    trackRead(execution, { tables: [id], query: null, isFinished: true })
}

function trackRead(execution: Execution, read: Read): void {
  const { state, owner } = execution
  const own = findSerializable(state, owner)!
  // A doomed transaction fails at its next row, and the plan decides whether this read meets one.
  if (own.isDoomed && chooseConflict(execution, true)) failSerialization()
  const identify = ({ tables, query }: Read): string => JSON.stringify([tables, query])
  const key = identify(read)
  const same = own.reads.findIndex((other) => identify(other) === key)
  if (same < 0) own.reads = [...own.reads, read]
  else if (read.isFinished) own.reads = own.reads.with(same, read)
  const writers = listConcurrent(state, own).filter(({ writes }) =>
    writes.some(({ table }) => read.tables.includes(table)),
  )
  for (const [i, writer] of writers.entries())
    detectDependency(execution, own, [read], writer, writers.slice(0, i), () => true)
}

/** Records a write, if the transaction is serializable. Fails with 40001 if that completes a dangerous structure. */
export function trackWrite(
  execution: Execution,
  { id }: Table,
  before: Tuple | null,
  after: Tuple | null,
): void {
  const own = findSerializable(execution.state, execution.owner)
  if (own === undefined) return
  own.hasWritten = true
  own.writes = [...own.writes, { table: id, before, after, depth: execution.depth }]
  checkPredicateLocks(execution, () => false)
}

/**
 * Checks the latest write against concurrent reads. PostgreSQL checks the table's locks first, and an index's when the
 * row enters it, so a conflict with a read is certain only if `isChecked` says that all of its locks have been.
 */
export function checkPredicateLocks(execution: Execution, isChecked: (read: Read) => boolean): void {
  const own = findSerializable(execution.state, execution.owner)
  if (own === undefined) return
  if (own.isDoomed) failSerialization()
  const { table } = own.writes.at(-1)!
  for (const reader of listConcurrent(execution.state, own)) {
    const reads = reader.reads.filter(({ tables }) => tables.includes(table))
    const others = listConcurrent(execution.state, reader).filter(
      (other) => other !== own && other.snapshot < (reader.commit ?? Infinity),
    )
    if (reads.length > 0) detectDependency(execution, reader, reads, own, others, isChecked)
  }
}

/**
 * `others` are the concurrent writers that these reads were already compared with. Writes may change a result only
 * together, as when each removes one of the rows that satisfy an EXISTS. The reader must then depend on one of them.
 */
function detectDependency(
  execution: Execution,
  reader: SerializableTransaction,
  reads: readonly Read[],
  writer: SerializableTransaction,
  others: readonly SerializableTransaction[],
  isChecked: (read: Read) => boolean,
): void {
  const { state, step, owner } = execution
  if (hasMissed(state, reader, writer)) return
  const ignored = others.flatMap((other) => (hasMissed(state, reader, other) ? [] : other.writes))
  const isChangedBy = (read: Read, writes: readonly Write[]): boolean =>
    changesResult(step.database, read, writes)
  const changed = reads.filter(
    (read) =>
      isChangedBy(read, writer.writes) ||
      (ignored.length > 0 &&
        isChangedBy(read, [...ignored, ...writer.writes]) &&
        !isChangedBy(read, ignored)),
  )
  const isCertain = changed.some((read) => read.isFinished && isChecked(read))
  if (isCertain || chooseConflict(execution, changed.length > 0))
    addDependency(state, reader.owner === owner ? reader : writer, reader, writer)
}

/** Chooses whether there is a conflict. `isLikely` is the ordinary answer. */
function chooseConflict({ choose }: Execution, isLikely: boolean): boolean {
  return choose?.(2, 'predicateLock') === 1 ? !isLikely : isLikely
}
