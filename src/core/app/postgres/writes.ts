/** Runs INSERT, UPDATE and DELETE. Each row is locked, gets a new version, and then enters the unique indexes. */

import { sentence } from '../../base/text/localizableText.ts'
import { exceedLimit } from '../refusal.ts'
import { fail } from '../simulatedServer.ts'
import { isTrue, type Match, project, type Ranking, rankMatches, runQuery } from '../sql/evaluate.ts'
import { MAX_ROWS } from '../sql/limits.ts'
import type { Assignment, Insert, LockMode, Modification, Table } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import { predictTimestamp } from './clock.ts'
import { recheck, visitMatches } from './cursor.ts'
import { describeFailingRow, describeViolation } from './errorFields.ts'
import type { Execution } from './execution.ts'
import { checkForeignKeys, queueForeignKeyChecks } from './foreignKeys.ts'
import { pauseBeforeRow, requireAllPauses } from './pauses.ts'
import { trackLookup, trackWrite } from './predicateLocks.ts'
import { failConcurrentUpdate, lockLatest, lockVisible } from './rowLocks.ts'
import { findStale, isWrittenBy, keepsSnapshot, readLatest } from './snapshots.ts'
import type { Row } from './state.ts'
import { enterIndexes, findConflict } from './uniqueIndexes.ts'

/** Returns a tuple for each row that was written, which is empty without RETURNING. */
export function runWrite(execution: Execution, statement: Insert | Modification): readonly Tuple[] {
  const { running, environment } = execution
  const { table, slot, outputs } = statement
  const isInsert = statement.command === 'INSERT'
  const find = (): Ranking =>
    isInsert ? listInputs(execution, statement) : rankMatches(statement.query, environment)
  visitMatches(execution, find, Infinity, (match) => {
    running.writtenId ??= isInsert
      ? insertRow(execution, statement, match)
      : modifyRow(execution, statement, match)
    if (running.writtenId === null) return
    enterIndexes(execution, statement, running.writtenId)
    const { uncommitted, committed } = execution.listRows(table)[running.writtenId]!
    environment.tuples[slot] = uncommitted.at(-1)!.tuple ?? uncommitted.at(-2)?.tuple ?? committed
    running.output = [...running.output, project(outputs, environment)]
  })
  checkForeignKeys(execution, table)
  return running.output
}

/** The id of each match is a position in `rows`. */
function listInputs({ environment }: Execution, { slot, rows, query }: Insert): Ranking {
  if (query === null) return rows.map((_, id) => [[{ slot, id, tuple: null }]])
  return runQuery(query, environment, true).map((tuple) => [[{ slot, id: 0, tuple }]])
}

/** Returns the id of the row that it has written, or null if it has skipped it. So do the next two functions. */
function modifyRow(execution: Execution, statement: Modification, seen: Match): number | null {
  const { running, owner } = execution
  const { command, table, query, assignments } = statement
  const { slot, id, tuple } = seen[0]!
  const row = execution.listRows(table)[id]!
  const propose = (before: Tuple): Tuple | null =>
    command === 'DELETE' ? null : assign(execution, table, assignments, before)
  const lock = (before: Tuple, after: Tuple | null): boolean => {
    const mode = after === null ? 'update' : chooseMode(table, (column) => before[column] !== after[column])
    if (after !== null && mode === 'update') requireAllPauses(execution)
    pauseBeforeRow(execution)
    return lockVisible(execution, table, id, mode)
  }
  // PostgreSQL checks the constraints on the snapshot's version before it waits, and on the newest one afterward.
  pauseBeforeRow(execution)
  running.proposed ??= propose(tuple!)
  if (isWrittenByStatement(row, owner) || !lock(tuple!, running.proposed)) return null
  if (findStale(row, owner) === undefined) return addVersion(execution, table, id, running.proposed)

  const newest = row.committed!
  if (!recheck(execution, query, seen, seen.with(0, { slot, id, tuple: newest }))) return null
  const after = propose(newest)
  lock(newest, after)
  return addVersion(execution, table, id, after)
}

function insertRow(execution: Execution, statement: Insert, [input]: Match): number | null {
  const { running, environment } = execution
  const { table, rows } = statement
  running.proposed ??= checkRow(
    execution,
    table,
    rows[input!.id]!.map((value) => value.evaluate(environment)),
  )
  pauseBeforeRow(execution)
  const conflict = findConflict(execution, statement, running.proposed)
  if (conflict >= 0) return resolveConflict(execution, statement, conflict)
  const count = execution.listRows(table).push({ committed: null, older: [], uncommitted: [], locks: [] })
  if (count > MAX_ROWS && execution.step.database.pauses !== 'scripted')
    exceedLimit(sentence`${MAX_ROWS} rows in a table`)
  return addVersion(execution, table, count - 1, running.proposed)
}

/** ON CONFLICT acts on the newest version, even if that is not in the statement's snapshot. */
function resolveConflict(execution: Execution, { table, slot, upsert }: Insert, id: number): number | null {
  const { running, environment, session, owner } = execution
  const row = execution.listRows(table)[id]!
  if (upsert !== null) {
    if (isWrittenByStatement(row, owner))
      fail('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time')
    const mode = chooseMode(table, (key) => upsert.assignments.some(({ column }) => column === key))
    if (mode === 'update') requireAllPauses(execution)
    lockLatest(execution, table, id, mode)
  }
  if (keepsSnapshot(session) && findStale(row, owner) !== undefined) failConcurrentUpdate()
  trackLookup(execution, table)
  if (upsert === null) return null

  const before = readLatest(row, owner)!
  environment.tuples[slot] = before
  environment.tuples[upsert.excludedSlot] = running.proposed
  if (!isTrue(upsert.where, environment)) return null
  return addVersion(execution, table, id, assign(execution, table, upsert.assignments, before))
}

/** A join may find a row twice, but a statement writes it only once. */
function isWrittenByStatement(row: Row, owner: string): boolean {
  return isWrittenBy(row, owner) && row.uncommitted.at(-1)!.isFresh
}

/** Only changing a column that a foreign key could refer to needs the strongest lock. */
function chooseMode({ uniqueIndexes }: Table, isChanged: (column: number) => boolean): LockMode {
  return uniqueIndexes.some(({ columns }) => columns?.some(isChanged)) ? 'update' : 'noKeyUpdate'
}

function assign(
  execution: Execution,
  table: Table,
  assignments: readonly Assignment[],
  before: Tuple,
): Tuple {
  const after = [...before]
  for (const { column, value } of assignments) after[column] = value.evaluate(execution.environment)
  return checkRow(execution, table, after)
}

/** A CHECK whose result is NULL passes. */
function checkRow({ environment, step }: Execution, table: Table, tuple: Tuple): Tuple {
  const showRow = (): string => {
    step.database.use.readTable(table)
    return describeFailingRow(table, tuple)
  }
  const missing = table.columns.find(({ isRequired }, i) => isRequired && tuple[i] === null)
  if (missing)
    fail(
      '23502',
      `null value in column "${missing.name}" of relation "${table.name}" violates not-null constraint`,
      describeViolation(table, showRow(), { column: missing.name }),
    )
  for (const { name, condition } of table.checks)
    if (condition.evaluate({ ...environment, tuples: [tuple] }) === false)
      fail(
        '23514',
        `new row for relation "${table.name}" violates check constraint "${name}"`,
        describeViolation(table, showRow(), { constraint: name }),
      )
  return tuple
}

function addVersion(execution: Execution, table: Table, id: number, tuple: Tuple | null): number {
  const { owner, depth } = execution
  const row = execution.listRows(table)[id]!
  execution.keepTimestamp()
  const before = readLatest(row, owner)
  trackWrite(execution, table, before, tuple)
  // The schema's rows are written before anything is hidden.
  const timestamp = owner === '' ? -Infinity : predictTimestamp(execution.state.clock, execution.session)
  execution.step.database.use.noteWrite(table, before, tuple, timestamp)
  queueForeignKeyChecks(execution, table, row, tuple)
  const isRekeyed = row.locks.some(({ mode }) => mode === 'update')
  row.uncommitted = [...row.uncommitted, { owner, depth, tuple, isRekeyed, indexed: 0, isFresh: true }]
  execution.running.hasPaused = false
  return id
}
