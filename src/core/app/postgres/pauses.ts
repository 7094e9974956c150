/**
 * A statement is not atomic. Other connections may run between its snapshot and each row that it locks or writes, and
 * between its last row and an automatic commit. Every pause multiplies the states of a search, so we omit one if each
 * of its outcomes also arises from sending the statement a little earlier or later.
 */
import type { Plan } from '../sql/plan.ts'
import type { Execution } from './execution.ts'
import { keepsSnapshot } from './snapshots.ts'
import type { RunningStatement, Session } from './state.ts'
import type { Step } from './workingCopy.ts'

/** Tells a search with `pauses: 'unprobed'` to start again with `'observable'`. */
export class LockProbed extends Error {}

/**
 * Decides where a statement must pause, though it may find more reasons as it runs. `isFirst` is set for a
 * transaction's first query. Throws `LockProbed` if the server's setting omits pauses that this statement could notice.
 */
export function planPauses(
  { database, choose }: Step,
  session: Session,
  plan: Plan,
  isFirst: boolean,
): Pick<RunningStatement, 'pausesBeforeRow' | 'pausesBeforeCommit'> {
  // Only a statement that doesn't wait can tell that an automatic commit has yet to release its lock.
  const probes = session.lockTimeoutMs > 0 || (plan.lockingQuery?.locking?.policy ?? 'wait') !== 'wait'
  if (probes && database.pauses === 'unprobed' && choose !== null) throw new LockProbed()
  // Serializability depends on the order of all reads, writes and commits.
  const isAlways = database.pauses === 'always' || session.isolation === 'serializable' || probes
  return {
    pausesBeforeRow: isAlways || canSnapshotAge(session, plan, isFirst),
    pausesBeforeCommit: isAlways || database.pauses === 'observable' || plan.scans.length > 1,
  }
}

/** Returns whether a commit just after the statement's snapshot can have another effect than one just before it. */
export function canSnapshotAge(session: Session, { scans, lookup }: Plan, isFirst: boolean): boolean {
  if (scans.length > 1) return true
  if (keepsSnapshot(session)) return isFirst
  // READ COMMITTED rechecks a row's newest version, and no other row can take its unique key without changing it.
  if (scans.length === 0 || lookup === 'key') return false
  // A row that fails the recheck stays locked, which shows only if the transaction goes on.
  return lookup === null || session.isExplicit
}

/** Call this once a statement turns out to handle several rows, or to change a key. */
export function requireAllPauses({ running }: Execution): void {
  running.pausesBeforeRow = true
  running.pausesBeforeCommit = true
}

export function pauseBeforeRow(execution: Execution): void {
  if (execution.running.pausesBeforeRow) pause(execution)
}

/** Pauses before an automatic commit, if another connection could notice the gap. */
export function pauseBeforeCommit(execution: Execution): void {
  const { running, session, step, state, owner } = execution
  if (session.isExplicit || !running.pausesBeforeCommit) return
  const holdsAnything = state.tables.some((rows) =>
    rows.some(({ locks, uncommitted }) => [...locks, ...uncommitted].some((one) => one.owner === owner)),
  )
  if (holdsAnything || step.database.pauses === 'always' || session.isolation === 'serializable')
    pause(execution)
}

/** Suspends the statement, unless it runs alone or has made no progress since it was last suspended. */
export function pause(execution: Execution): void {
  if (!execution.running.hasPaused && execution.choose !== null) execution.suspend()
}
