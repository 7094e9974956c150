/**
 * Enforces foreign keys at the end of a statement. A child locks its parent FOR KEY SHARE, so that the parent can't go
 * away. A parent that gives up its key looks for another parent with that key, and then for children.
 */
import { refuse } from '../refusal.ts'
import { fail } from '../simulatedServer.ts'
import type { ForeignKey, Table } from '../sql/plan.ts'
import { isSame } from '../sql/values/compare.ts'
import type { Tuple } from '../sql/values/types.ts'
import { describeKey, describeViolation } from './errorFields.ts'
import type { Execution } from './execution.ts'
import { pause } from './pauses.ts'
import { trackLookup } from './predicateLocks.ts'
import { failConcurrentUpdate, lockLatest, lockVisible } from './rowLocks.ts'
import { findStale, isWrittenBy, keepsSnapshot, readLatest, readVisible } from './snapshots.ts'
import type { ForeignKeyCheck, Row } from './state.ts'

/** Queues the checks that a write needs. Call this before the new version, `after`, is added to the row. */
export function queueForeignKeyChecks(
  { running, owner }: Execution,
  table: Table,
  row: Row,
  after: Tuple | null,
): void {
  const before = readLatest(row, owner)
  for (const [endIndex, { foreignKey, ownSide }] of table.foreignKeyEnds.entries()) {
    const { column } = foreignKey[ownSide]
    const key = (ownSide === 'parent' ? before : after)?.[column] ?? null
    // PostgreSQL checks an unchanged child again if the same transaction has written it before.
    const isNeeded = before?.[column] !== after?.[column] || (ownSide === 'child' && isWrittenBy(row, owner))
    if (key === null || !isNeeded) continue
    const action = after === null ? foreignKey.onDelete : foreignKey.onUpdate
    const searchIn = ownSide === 'child' || action === 'NO ACTION' ? 'parent' : 'child'
    running.foreignKeyChecks = [
      ...running.foreignKeyChecks,
      { endIndex, key, action, searchIn, candidates: null },
    ]
  }
}

/** Runs the queued checks in order, and fails the statement at the first violation. It may suspend. */
export function checkForeignKeys(execution: Execution, table: Table): void {
  const { running } = execution
  while (running.foreignKeyChecks.length > 0) {
    const { endIndex, searchIn, action, key } = running.foreignKeyChecks[0]!
    const { foreignKey, ownSide } = table.foreignKeyEnds[endIndex]!
    const { name, child, parent } = foreignKey
    const describe = (problem: string): ReturnType<typeof describeViolation> =>
      describeViolation(
        child.table,
        `${describeKey([table.columns[foreignKey[ownSide].column]!], [key])} ${problem}.`,
        { constraint: name },
      )
    pause(execution)
    const isFound = lockKey(execution, foreignKey[searchIn], ownSide === 'child')
    if (ownSide === 'child' && !isFound)
      fail(
        '23503',
        `insert or update on table "${table.name}" violates foreign key constraint "${name}"`,
        describe(`is not present in table "${parent.table.name}"`),
      )
    if (searchIn === 'child' && isFound) {
      // From version 18 on, RESTRICT has its own code.
      const code = action === 'RESTRICT' && execution.choose?.(2, 'serverVersion') === 1 ? '23001' : '23503'
      fail(
        code,
        `update or delete on table "${table.name}" violates foreign key constraint "${name}" on table "${child.table.name}"`,
        describe(`is still referenced from table "${child.table.name}"`),
      )
    }
    if (searchIn === 'parent' && !isFound) updateCheck(execution, { searchIn: 'child', candidates: null })
    else {
      running.foreignKeyChecks = running.foreignKeyChecks.slice(1)
      running.hasPaused = false
    }
  }
}

function updateCheck({ running }: Execution, changes: Partial<ForeignKeyCheck>): ForeignKeyCheck {
  running.foreignKeyChecks = running.foreignKeyChecks.with(0, { ...running.foreignKeyChecks[0]!, ...changes })
  return running.foreignKeyChecks[0]!
}

/** Locks a row that has the first check's key, if any. Only a child's check uses the transaction's snapshot. */
function lockKey(
  execution: Execution,
  { table, column }: ForeignKey['parent'],
  isForChild: boolean,
): boolean {
  const { running, session, owner } = execution
  const rows = execution.listRows(table)
  const { key, action, searchIn, candidates: remaining } = running.foreignKeyChecks[0]!
  const hasKey = (tuple: Tuple | null): boolean =>
    isSame(tuple?.[column] ?? null, key, table.columns[column]!.type)
  const read = (row: Row): Tuple | null =>
    isForChild && keepsSnapshot(session) && findStale(row, owner)
      ? readVisible(row, owner)
      : readLatest(row, owner)
  const chooseNext = (ids: readonly number[]): readonly number[] => {
    const first = ids.length > 1 ? (execution.choose?.(ids.length, 'rowOrder') ?? 0) : 0
    return updateCheck(execution, { candidates: [...ids.slice(first), ...ids.slice(0, first)] }).candidates!
  }
  if (remaining === null) trackLookup(execution, table)
  let candidates = remaining ?? chooseNext([...rows.keys()].filter((id) => hasKey(read(rows[id]!))))
  if (searchIn === 'child' && candidates.length > 0 && action !== 'NO ACTION' && action !== 'RESTRICT')
    refuse(`ON ${execution.plan.statement.command === 'DELETE' ? 'DELETE' : 'UPDATE'} ${action}`)
  for (; candidates.length > 0; candidates = chooseNext(candidates.slice(1))) {
    const id = candidates[0]!
    const lock = isForChild ? lockVisible : lockLatest
    if (lock(execution, table, id, 'keyShare') && hasKey(readLatest(rows[id]!, owner))) return true
    if (keepsSnapshot(session)) failConcurrentUpdate()
  }
  return false
}
