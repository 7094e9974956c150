/**
 * Enforces unique indexes. They ignore snapshots: a key is taken if any committed row has it, and a writer waits if the
 * answer depends on an open transaction. That is why a unique index stops a race that a SELECT can't.
 */
import { fail } from '../simulatedServer.ts'
import { isTrue } from '../sql/evaluate.ts'
import type { Table, UniqueIndex } from '../sql/plan.ts'
import { isSame } from '../sql/values/compare.ts'
import type { Tuple } from '../sql/values/types.ts'
import type { Execution } from './execution.ts'
import { meetPredicateLocks } from './predicateLocks.ts'
import { isWrittenBy, readLatest } from './snapshots.ts'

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

/** Returns the id of another row with the same key, or -1. It first waits for anyone who is writing such a row. */
export function findDuplicate(
  execution: Execution,
  table: Table,
  index: UniqueIndex,
  tuple: Tuple,
  ownId = -1,
): number {
  const key = computeKey(execution, index, tuple)
  if (key === null) return -1
  const hasKey = (other: Tuple | null): boolean =>
    computeKey(execution, index, other)?.every((value, i) => isSame(value, key[i]!, index.keys[i]!.type)) ??
    false
  return execution.listRows(table).findIndex((row, id) => {
    if (id === ownId) return false
    if (row.drafts.length === 0 || isWrittenBy(row, execution.owner))
      return hasKey(readLatest(row, execution.owner))
    const position = table.uniqueIndexes.indexOf(index)
    const writer = hasKey(row.committed)
      ? row.drafts[0]
      : row.drafts.find((draft) => draft.indexed > position && hasKey(draft.tuple))
    return writer !== undefined && execution.waitFor(writer, 'uniqueKey')
  })
}

/** Enters the version that has just been written into each unique index in turn. */
export function enterIndexes(execution: Execution, table: Table, id: number): void {
  const row = execution.listRows(table)[id]!
  for (const index of table.uniqueIndexes.slice(row.drafts.at(-1)!.indexed)) {
    const draft = row.drafts.at(-1)!
    if (draft.tuple !== null && findDuplicate(execution, table, index, draft.tuple, id) >= 0) {
      meetPredicateLocks(execution, false)
      fail('23505', `duplicate key value violates unique constraint "${index.name}"`, index.name)
    }
    row.drafts = row.drafts.with(-1, { ...draft, indexed: draft.indexed + 1 })
  }
  meetPredicateLocks(execution, true)
}
