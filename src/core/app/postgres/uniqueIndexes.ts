/**
 * Enforces unique indexes. They ignore snapshots: a key is taken if any committed row has it, and a writer waits if the
 * answer depends on an open transaction. That is why a unique index stops a race that a SELECT can't.
 */
import { fail } from '../simulatedServer.ts'
import { isVolatile } from '../sql/compile/expressionTree.ts'
import { isTrue } from '../sql/evaluate.ts'
import type { Insert, Modification, Table, UniqueIndex } from '../sql/plan.ts'
import { isSame } from '../sql/values/compare.ts'
import type { Tuple } from '../sql/values/types.ts'
import { describeKey, describeViolation } from './errorFields.ts'
import type { Execution } from './execution.ts'
import { pause } from './pauses.ts'
import { checkPredicateLocks } from './predicateLocks.ts'
import { isWrittenBy, readLatest } from './snapshots.ts'
import type { Read, Row } from './state.ts'

/** Returns null for a row that the index leaves out, or whose key has a NULL and so equals no other. */
function computeKey(
  execution: Execution,
  { keys, predicate }: UniqueIndex,
  tuple: Tuple | null,
): Tuple | null {
  if (tuple === null) return null
  const environment = { parameters: [], results: {}, tuples: [tuple], backend: execution }
  const key = isTrue(predicate, environment) ? keys.map((one) => one.evaluate(environment)) : [null]
  return key.includes(null) ? null : key
}

/** Returns a test for the versions that have the same key as `tuple`. */
function matchKey(execution: Execution, index: UniqueIndex, tuple: Tuple): (other: Tuple | null) => boolean {
  const key = computeKey(execution, index, tuple)
  return (other) =>
    key !== null &&
    computeKey(execution, index, other)?.every((value, i) => isSame(value, key[i]!, index.keys[i]!.type)) ===
      true
}

function failDuplicate(execution: Execution, table: Table, index: UniqueIndex, tuple: Tuple): never {
  const { name, keys, keyNames } = index
  const columns = keys.map(({ type }, i) => ({ name: keyNames[i]!, type }))
  const detail = `${describeKey(columns, computeKey(execution, index, tuple)!)} already exists.`
  return fail(
    '23505',
    `duplicate key value violates unique constraint "${name}"`,
    describeViolation(table, detail, { constraint: name }),
  )
}

/** Returns the id of another row with the same key, or -1. It first waits for anyone who is writing such a row. */
function findDuplicate(
  execution: Execution,
  table: Table,
  index: UniqueIndex,
  tuple: Tuple,
  ownId = -1,
): number {
  const hasKey = matchKey(execution, index, tuple)
  return execution.listRows(table).findIndex((row, id) => {
    if (id === ownId) return false
    if (row.uncommitted.length === 0 || isWrittenBy(row, execution.owner))
      return hasKey(readLatest(row, execution.owner))
    const position = table.uniqueIndexes.indexOf(index)
    const writer = hasKey(row.committed)
      ? row.uncommitted[0]
      : row.uncommitted.find((version) => version.indexed > position && hasKey(version.tuple))
    return writer !== undefined && execution.waitFor(writer, 'uniqueKey')
  })
}

/** Whether the row needs a new key in this index while someone could be waiting for its lock or an earlier key. */
function canDeadlock(
  execution: Execution,
  statement: Insert | Modification,
  { uncommitted, committed }: Row,
  index: UniqueIndex,
): boolean {
  const { tuple, indexed } = uncommitted.at(-1)!
  const before = uncommitted.at(-2)?.tuple ?? committed
  if (tuple === null || computeKey(execution, index, tuple) === null) return false
  if (before !== null) return !matchKey(execution, index, tuple)(before)
  // A speculative insert has had its pause, and nobody else uses a key that has just been generated.
  if (statement.command !== 'INSERT' || statement.arbiters.length > 0) return false
  const isGenerated = (column: number): boolean =>
    statement.rows.every((values) => isVolatile(values[column]!))
  return statement.table.uniqueIndexes.slice(0, indexed).some(({ columns }) => !columns?.some(isGenerated))
}

/** Enters the version that has just been written into each unique index in turn. */
export function enterIndexes(execution: Execution, statement: Insert | Modification, id: number): void {
  const { table } = statement
  const row = execution.listRows(table)[id]!
  for (const index of table.uniqueIndexes.slice(row.uncommitted.at(-1)!.indexed)) {
    const version = row.uncommitted.at(-1)!
    if (canDeadlock(execution, statement, row, index)) pause(execution)
    if (version.tuple !== null && findDuplicate(execution, table, index, version.tuple, id) >= 0) {
      checkPredicateLocks(execution, (read) => !mayUseOtherIndex(execution, read, table, index))
      failDuplicate(execution, table, index, version.tuple)
    }
    row.uncommitted = row.uncommitted.with(-1, { ...version, indexed: version.indexed + 1 })
    execution.running.hasPaused = false
  }
  checkPredicateLocks(execution, () => true)
}

/** A duplicate key is reported after the predicate locks on its table and its index are checked, but not all others. */
function mayUseOtherIndex(
  { step }: Execution,
  { query }: Read,
  table: Table,
  violated: UniqueIndex,
): boolean {
  if (query === null) return true
  const { searchedColumns } = step.database.plan(query.text)
  const unique = table.uniqueIndexes
    .filter((index) => index !== violated)
    .map(({ columns }) => columns?.map((column) => table.columns[column]!.name))
  return [...unique, ...table.plainIndexes].some(
    (names) => names?.some((name) => searchedColumns.includes(name)) ?? true,
  )
}

/**
 * Returns the id of the row that ON CONFLICT must resolve, or -1. PostgreSQL looks first, and then inserts
 * speculatively. If someone takes the key in between, it tries again, but only after the row has entered the table's
 * other unique indexes. So two identical inserts can still violate an index that ON CONFLICT doesn't name.
 */
export function findConflict(execution: Execution, { table, arbiters }: Insert, tuple: Tuple): number {
  if (arbiters.length === 0) return -1
  const { running, owner } = execution
  const others = table.uniqueIndexes.filter((index) => !arbiters.includes(index))
  const isTaken = (index: UniqueIndex): boolean =>
    execution
      .listRows(table)
      .flatMap((row) => [readLatest(row, owner), row.uncommitted.at(-1)?.tuple ?? null])
      .some(matchKey(execution, index, tuple))
  if (running.isSpeculative && arbiters.some(isTaken)) {
    for (const index of others)
      if (findDuplicate(execution, table, index, tuple) >= 0) failDuplicate(execution, table, index, tuple)
    running.isSpeculative = false
  }
  for (const index of arbiters) {
    const id = findDuplicate(execution, table, index, tuple)
    if (id >= 0) return id
  }
  if (running.isSpeculative || others.length === 0 || execution.choose === null) return -1
  running.isSpeculative = true
  return execution.suspend()
}
