/**
 * Multiversion concurrency control. A snapshot sees what had committed when it was taken, and its own transaction's
 * earlier writes. READ COMMITTED takes one for each statement, and the higher levels keep that of their first query.
 *
 * PostgreSQL compares transaction ids to find the version that a snapshot sees. Here, a commit hands the version that
 * it replaces to each open snapshot, so taking a snapshot costs nothing.
 */
import type { Tuple } from '../sql/values/types.ts'
import type { OlderVersion, PostgresState, Row, Session } from './state.ts'
import { addByOwner, visitRows } from './workingCopy.ts'

/** Whether one snapshot serves the whole transaction, rather than one statement. */
export function keepsSnapshot({ isolation }: Session): boolean {
  return isolation !== 'read committed'
}

/** Whether the connection has an uncommitted version of the row. */
export function isWrittenBy({ uncommitted }: Row, owner: string): boolean {
  return uncommitted.length > 0 && uncommitted[0]!.owner === owner
}

/** Returns the version in the connection's snapshot. */
export function readVisible(row: Row, owner: string): Tuple | null {
  const version =
    row.uncommitted.findLast((one) => one.owner === owner && !one.isFresh) ??
    row.older.find((one) => one.owner === owner)
  return version === undefined ? row.committed : version.tuple
}

/** Returns the version that a new snapshot would see. Writes and constraints act on this one. */
export function readLatest(row: Row, owner: string): Tuple | null {
  return isWrittenBy(row, owner) ? row.uncommitted.at(-1)!.tuple : row.committed
}

/** Returns the version in the connection's snapshot, if another transaction has replaced it since. */
export function findStale(row: Row, owner: string): OlderVersion | undefined {
  return isWrittenBy(row, owner) ? undefined : row.older.find((one) => one.owner === owner)
}

/** Makes a transaction's latest uncommitted versions the committed ones. */
export function commitVersions(state: PostgresState, writer: string): void {
  const readers = state.sessions.filter(
    (session) =>
      session.owner !== writer &&
      (session.running !== null || (keepsSnapshot(session) && session.hasQueried)),
  )
  visitRows(state, (row) => {
    if (!isWrittenBy(row, writer)) return
    for (const { owner } of readers)
      if (findStale(row, owner) === undefined)
        row.older = addByOwner(row.older, { owner, tuple: row.committed, isRekeyed: false })
    if (row.uncommitted.some(({ isRekeyed }) => isRekeyed))
      row.older = row.older.map((one) => ({ ...one, isRekeyed: true }))
    row.committed = row.uncommitted.at(-1)!.tuple
  })
}

/** Lets the transaction's next statement see what this one has written. */
export function revealOwnWrites(state: PostgresState, owner: string): void {
  visitRows(state, (row) => {
    if (isWrittenBy(row, owner))
      row.uncommitted = row.uncommitted.with(-1, { ...row.uncommitted.at(-1)!, isFresh: false })
  })
}

export function releaseSnapshot(state: PostgresState, owner: string): void {
  visitRows(state, (row) => {
    if (row.older.length > 0) row.older = row.older.filter((one) => one.owner !== owner)
  })
}
