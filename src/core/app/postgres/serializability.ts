/**
 * Serializable snapshot isolation (SSI). If a transaction misses the write of a concurrent one, it must come first in
 * any serial order. That is a read-write dependency. Every anomaly of snapshot isolation has two of them in a row:
 *
 *     first ──missed──▶ pivot ──missed──▶ last
 *
 * and `last` is the earliest to commit. In write skew, `first` and `last` are the same transaction. SSI aborts the
 * pivot of each such dangerous structure, without checking whether it is part of a cycle.
 */
import { fail } from '../simulatedServer.ts'
import type { PostgresState, Session, SerializableTransaction as Transaction } from './state.ts'

export function failSerialization(): never {
  return fail('40001', 'could not serialize access due to read/write dependencies among transactions')
}

/** Returns undefined unless the connection is in a serializable transaction that has run a query. */
export function findSerializable({ serializable }: PostgresState, owner: string): Transaction | undefined {
  return serializable.find((transaction) => transaction.owner === owner)
}

function countCommits({ serializable }: PostgresState): number {
  return serializable.filter(({ commit }) => commit !== null).length
}

/** Call this at the transaction's first query, which takes its snapshot, and not at BEGIN. */
export function beginSerializable(state: PostgresState, { owner, isReadOnly }: Session): void {
  const snapshot = countCommits(state)
  const begun = {
    owner,
    snapshot,
    commit: null,
    isReadOnly,
    hasWritten: false,
    isDoomed: false,
    reads: [],
    writes: [],
    missed: [],
  }
  state.serializable = [...state.serializable, begun]
}

/** Lists the transactions whose writes are missing from this one's snapshot. */
export function listConcurrent({ serializable }: PostgresState, own: Transaction): Transaction[] {
  return serializable.filter(
    (other) => other !== own && !other.isDoomed && (other.commit ?? Infinity) > own.snapshot,
  )
}

/** Whether a read-write dependency from `reader` to `writer` has been recorded. */
export function hasMissed(
  { serializable }: PostgresState,
  reader: Transaction,
  writer: Transaction,
): boolean {
  return reader.missed.includes(serializable.indexOf(writer))
}

function listReaders(state: PostgresState, writer: Transaction): Transaction[] {
  return state.serializable.filter((reader) => !reader.isDoomed && hasMissed(state, reader, writer))
}

function isDangerous(first: Transaction, pivot: Transaction, { commit }: Transaction): boolean {
  if (commit === null || [first, pivot].some((other) => (other.commit ?? Infinity) < commit)) return false
  // A transaction that only reads can close a cycle only by having seen the last one's writes.
  return !first.isReadOnly || first.snapshot >= commit
}

/**
 * Records that `reader` has missed a write of `writer`. If that completes a dangerous structure, it fails `own`, which
 * is whichever of the two is running, or dooms a writer that is still open.
 */
export function addDependency(
  state: PostgresState,
  own: Transaction,
  reader: Transaction,
  writer: Transaction,
): void {
  const isWriterPivot = writer.missed.some((last) => isDangerous(reader, writer, state.serializable[last]!))
  const isReaderPivot = listReaders(state, reader).some((first) => isDangerous(first, reader, writer))
  if (isWriterPivot || isReaderPivot) {
    if (writer === own || writer.commit !== null) failSerialization()
    writer.isDoomed = true
  }
  reader.missed = [...reader.missed, state.serializable.indexOf(writer)].sort()
}

/** A commit makes the structures that end in it dangerous, and so dooms their pivots. */
export function commitSerializable(state: PostgresState, own: Transaction): void {
  if (own.isDoomed) failSerialization()
  own.commit = countCommits(state) + 1
  own.isReadOnly ||= !own.hasWritten
  for (const pivot of listReaders(state, own))
    if (listReaders(state, pivot).some((first) => isDangerous(first, pivot, own))) pivot.isDoomed = true
}

/** Rolling back to a savepoint forgets its writes. Its reads still count, because the client has seen them. */
export function releaseSerializable(state: PostgresState, own: Transaction, depth: number): void {
  if (own.commit === null) own.writes = own.writes.filter((write) => write.depth < depth)
  if (depth > 0) return
  own.owner = null
  if (own.commit === null) Object.assign(own, { isDoomed: true, reads: [], missed: [] })
  if (state.serializable.every(({ owner }) => owner === null)) state.serializable = []
}
