/**
 * Row locks. A writer or a SELECT ... FOR UPDATE takes one, and holds it until its transaction ends. Plain reads take
 * none, because they have their snapshot.
 */
import { fail } from '../simulatedServer.ts'
import type { LockMode, Table, WaitPolicy } from '../sql/plan.ts'
import type { Execution } from './execution.ts'
import { findStale, keepsSnapshot, readLatest } from './snapshots.ts'
import type { Owned, Row, RowLock } from './state.ts'

/** A foreign key takes `keyShare` on its parent, so that it blocks a delete or a new key, but no other update. */
const CONFLICTS: { readonly [mode in LockMode]: readonly LockMode[] } = {
  keyShare: ['update'],
  share: ['update', 'noKeyUpdate'],
  noKeyUpdate: ['update', 'noKeyUpdate', 'share'],
  update: ['update', 'noKeyUpdate', 'share', 'keyShare'],
}

export function failConcurrentUpdate(): never {
  return fail('40001', 'could not serialize access due to concurrent update')
}

/** Returns whether a write that conflicts with this lock has committed since the connection's snapshot. */
export function isOvertaken(row: Row, owner: string, mode: LockMode): boolean {
  const stale = findStale(row, owner)
  return stale !== undefined && (mode !== 'keyShare' || stale.isRekeyed)
}

function findHolder({ locks }: Row, owner: string, mode: LockMode): RowLock | undefined {
  return locks.find((lock) => lock.owner !== owner && CONFLICTS[mode].includes(lock.mode))
}

/** On its way from a conflicting version to the newest, even FOR KEY SHARE waits for a writer that it meets. */
function findWriterAhead({ owner, choose }: Execution, row: Row, mode: LockMode): Owned | undefined {
  const version = row.uncommitted.find((one) => one.owner !== owner)
  return version && isOvertaken(row, owner, mode) && choose?.(2, 'extraWait') === 1 ? version : undefined
}

/**
 * Locks a row that the statement has found in its snapshot. If someone has changed it since, the first updater wins:
 * a transaction that keeps its snapshot fails, whereas READ COMMITTED moves on to the newest version.
 */
export function lockVisible(
  execution: Execution,
  table: Table,
  id: number,
  mode: LockMode,
  policy: WaitPolicy = 'wait',
): boolean {
  const { owner, session, choose } = execution
  const row = execution.listRows(table)[id]!
  if (keepsSnapshot(session) && isOvertaken(row, owner, mode)) {
    // It may first wait for someone who has locked the old version as well.
    const waitsFirst = findHolder(row, owner, mode) !== undefined && choose?.(2, 'extraWait') === 1
    if (!waitsFirst) failConcurrentUpdate()
  }
  // While it follows a row to a newer version, FOR KEY SHARE ignores NOWAIT and SKIP LOCKED.
  const isFollowing =
    mode === 'keyShare' && (findStale(row, owner) ?? row.uncommitted[0])?.isRekeyed === false
  return lockLatest(execution, table, id, mode, isFollowing ? 'wait' : policy)
}

/** Locks a row's newest version, which may mean waiting. Returns false if it is deleted, or is to be skipped. */
export function lockLatest(
  execution: Execution,
  table: Table,
  id: number,
  mode: LockMode,
  policy: WaitPolicy = 'wait',
): boolean {
  const { owner, depth } = execution
  const row = execution.listRows(table)[id]!
  if (readLatest(row, owner) === null) return false
  const holder = findHolder(row, owner, mode) ?? findWriterAhead(execution, row, mode)
  if (holder !== undefined) {
    if (policy === 'skipLocked') return false
    if (policy === 'nowait') fail('55P03', `could not obtain lock on row in relation "${table.name}"`)
    execution.waitFor(holder, 'row', `${table.id}.${id}`)
  }
  const isHeld = row.locks.some(
    (lock) => lock.owner === owner && CONFLICTS[lock.mode].length >= CONFLICTS[mode].length,
  )
  if (!isHeld) row.locks = [...row.locks, { owner, depth, mode }]
  return true
}
