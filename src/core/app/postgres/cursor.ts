/** Takes a statement through the rows that it has found, one at a time, so that it can stop at any of them. */
import { sentence } from '../../base/text/localizableText.ts'
import { refuse } from '../refusal.ts'
import { listParts } from '../sql/compile/expressionTree.ts'
import { enter, joinSources, limitOrders, type Match, type Ranking, takeNext } from '../sql/evaluate.ts'
import type { Query } from '../sql/plan.ts'
import type { Execution } from './execution.ts'
import { requireAllPauses } from './pauses.ts'

/** Calls `handle` with each match until the output has `limit` rows. A suspension repeats the current match. */
export function visitMatches(
  execution: Execution,
  find: () => Ranking,
  limit: number,
  handle: (match: Match) => void,
): void {
  const { running, environment } = execution
  if (running.ranking === null) {
    running.ranking = find()
    limitOrders(running.ranking, limit, environment)
    if (running.ranking.length > 1 || (running.ranking[0]?.length ?? 0) > 1) requireAllPauses(execution)
  }
  while (running.current !== null || (running.ranking.length > 0 && running.output.length < limit)) {
    if (running.current === null) {
      const { match, rest } = takeNext(running.ranking, environment)
      running.current = match
      running.ranking = rest
    }
    enter(running.current, environment)
    handle(running.current)
    running.current = null
    running.proposed = null
    running.writtenId = null
    running.isSpeculative = false
    running.hasPaused = false
  }
}

/**
 * READ COMMITTED evaluates its conditions again on the newest versions of the rows that it has locked. The other rows
 * of the join stay as they were, and subqueries keep the old snapshot. PostgreSQL calls this EvalPlanQual. Returns
 * whether the match still holds, and then makes it the current row.
 */
export function recheck({ environment }: Execution, query: Query, seen: Match, newest: Match): boolean {
  const read = (match: Match, slot: number) => match.find((one) => one.slot === slot)?.tuple ?? null
  // If the planner has turned IN or EXISTS into a join, that keeps its old row too. Otherwise it runs again.
  const inputs = [query.where, ...query.sources.map(({ condition }) => condition)]
    .flatMap(listParts)
    .filter((part) => part.query !== undefined && part.operator !== 'SELECT')
    .flatMap(listParts)
  if (
    inputs.some(
      ({ place }) =>
        place && read(seen, place.slot)?.[place.column] !== read(newest, place.slot)?.[place.column],
    )
  )
    refuse(
      sentence`a concurrent change to a column that IN or EXISTS compares, whose effect depends on the plan`,
    )
  const [match] = joinSources(query, environment, ({ slot }) => [read(newest, slot)])
  if (match !== undefined) enter(match, environment)
  return match !== undefined
}
