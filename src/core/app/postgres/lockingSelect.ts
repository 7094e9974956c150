/** Runs SELECT ... FOR UPDATE and its weaker forms. It sorts before it locks, so a changed row keeps its place. */
import { computeWindow, project, type Ranking, rankMatches } from '../sql/evaluate.ts'
import { requireSuccess } from '../sql/evaluationOrder.ts'
import type { Query } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import { recheck, visitMatches } from './cursor.ts'
import type { Execution } from './execution.ts'
import { pauseBeforeRow } from './pauses.ts'
import { isOvertaken, lockVisible } from './rowLocks.ts'

/** A row that OFFSET skips is locked too, and one that no longer matches doesn't count toward LIMIT. */
export function runLockingSelect(execution: Execution, query: Query): readonly Tuple[] {
  const { running, environment, owner } = execution
  const { mode, policy, targets } = query.locking!
  const { start, end } = computeWindow(query, environment)
  if (start === end) return []
  const rank = (): Ranking => rankMatches(query, environment)
  visitMatches(
    execution,
    () => (end === Infinity ? rank() : requireSuccess(rank)),
    end,
    (seen) => {
      let newest = seen
      for (const [position, { slot, table }] of targets.entries()) {
        const index = seen.findIndex((one) => one.slot === slot)
        const { id } = seen[index]!
        const row = execution.listRows(table)[id]!
        pauseBeforeRow(execution)
        const { locks } = row
        if (!lockVisible(execution, table, id, mode, policy)) return
        if (isOvertaken(row, owner, mode)) newest = newest.with(index, { slot, id, tuple: row.committed })
        // Someone else may lock the next table's row first.
        if (row.locks !== locks && position + 1 < targets.length) running.hasPaused = false
      }
      if (newest === seen || recheck(execution, query, seen, newest))
        running.output = [...running.output, project(query.outputs, environment)]
    },
  )
  const rows = running.output.slice(start)
  running.ranking = null
  running.output = []
  return rows
}
