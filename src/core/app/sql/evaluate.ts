/** Evaluates a query on one snapshot, by nested loops. Locking is left to the server. */
import { sentence } from '../../base/text/localizableText.ts'
import { exceedLimit } from '../refusal.ts'
import { fail } from '../simulatedServer.ts'
import { isVolatile, listConjuncts, listParts } from './compile/expressionTree.ts'
import { requireSuccess, tryNeedless } from './evaluationOrder.ts'
import { MAX_JOINED_ROWS, MAX_ROW_ORDERS } from './limits.ts'
import type { Environment, Expression, Grouping, Output, Query, SortKey, Source } from './plan.ts'
import { compareValues, isSame } from './values/compare.ts'
import type { Tuple } from './values/types.ts'

/** A row of a join: the tuple in each slot, and the id of the row that it came from. */
export type Match = readonly { readonly slot: number; readonly id: number; readonly tuple: Tuple | null }[]

/** Matches in the order of ORDER BY. Each inner list holds those that tie. */
export type Ranking = readonly (readonly Match[])[]

/** The positions of the rows that OFFSET and LIMIT keep. */
interface Window {
  readonly start: number
  readonly end: number
}

/** An absent condition is true, whereas one that evaluates to NULL is not. */
export function isTrue(condition: Expression | null, environment: Environment): boolean {
  return condition === null || condition.evaluate(environment) === true
}

/** Makes a match the current row. */
export function enter(match: Match, environment: Environment): Environment {
  for (const { slot, tuple } of match) environment.tuples[slot] = tuple
  return environment
}

export function project(outputs: readonly Output[], environment: Environment): Tuple {
  return outputs.map(({ value }) => value.evaluate(environment))
}

/** Returns a subquery's rows, whose order doesn't matter. */
export function runSubquery(query: Query, environment: Environment): readonly Tuple[] {
  if (query.outerColumns.length > 0) return runQuery(query, environment, false)
  environment.results[query.id] ??= runQuery(query, environment, false)
  return environment.results[query.id]!
}

/** Rows that tie come in any order if `isOrdered`, or if a limit keeps only some of them. */
export function runQuery(query: Query, environment: Environment, isOrdered: boolean): readonly Tuple[] {
  const window = computeWindow(query, environment)
  // The rows that OFFSET skips are computed too, and may fail or draw from a sequence.
  return takeMatches(query, environment, isOrdered, window)
    .map((match) => project(query.outputs, enter(match, environment)))
    .slice(window.start)
}

/** Like `runSubquery`, without computing the outputs. */
export function selectMatches(query: Query, environment: Environment): readonly Match[] {
  const window = computeWindow(query, environment)
  return takeMatches(query, environment, false, window).slice(window.start)
}

function takeMatches(
  query: Query,
  environment: Environment,
  isOrdered: boolean,
  { start, end }: Window,
): readonly Match[] {
  if (start === end) return []
  const rank = (): Ranking => rankMatches(query, environment)
  // With a LIMIT, an index scan stops early, whereas a sort first computes the outputs of every row.
  let ranking = end === Infinity ? rank() : requireSuccess(rank)
  const all = ranking.flat()
  if (all.length > end && query.order?.length) {
    const early = query.outputs.filter(({ value }) => !isVolatile(value) && value.query === undefined)
    tryNeedless(environment, () => all.map((match) => project(early, enter(match, environment))))
  }
  if (all.length < 2 || (!isOrdered && start === 0 && all.length <= end)) return all
  limitOrders(ranking, end, environment)
  const matches: Match[] = []
  while (matches.length < end && ranking.length > 0) {
    const { match, rest } = takeNext(ranking, environment)
    matches.push(match)
    ranking = rest
  }
  return matches
}

/** `end` is exclusive, and is Infinity without a LIMIT. */
export function computeWindow(query: Query, environment: Environment): Window {
  const start = Number(query.offset?.evaluate(environment) ?? 0)
  if (start < 0) fail('2201X', 'OFFSET must not be negative')
  const limit = Number(query.limit?.evaluate(environment) ?? Infinity)
  if (limit < 0) fail('2201W', 'LIMIT must not be negative')
  return { start, end: start + limit }
}

/** Removes the first match from a ranking that isn't empty. Among rows that tie, the first is a choice. */
export function takeNext(
  ranking: Ranking,
  { backend }: Environment,
): { readonly match: Match; readonly rest: Ranking } {
  const ties = ranking[0]!
  if (ties.length === 1) return { match: ties[0]!, rest: ranking.slice(1) }
  const index = backend.choose?.(ties.length, 'rowOrder') ?? 0
  return { match: ties[index]!, rest: ranking.with(0, ties.toSpliced(index, 1)) }
}

/** Refuses a ranking whose first `count` matches can come in too many orders. */
export function limitOrders(ranking: Ranking, count: number, { backend }: Environment): void {
  let [orders, taken] = [1, 0]
  for (const ties of ranking) for (let left = ties.length; left > 0 && taken++ < count; left--) orders *= left
  if (orders > MAX_ROW_ORDERS && backend.choose !== null)
    exceedLimit(sentence`${MAX_ROW_ORDERS} possible orders of a statement's rows; use ORDER BY or fewer rows`)
}

/** Applies FROM, WHERE, GROUP BY, DISTINCT and ORDER BY, but neither OFFSET nor LIMIT. */
export function rankMatches(query: Query, environment: Environment): Ranking {
  // The planner may merge a subquery in FROM into its parent, and compute only the rows and columns that it needs.
  let matches = joinSources(query, environment, ({ relation }) =>
    'sources' in relation
      ? requireSuccess(() => runSubquery(relation, environment))
      : environment.backend.scan(relation),
  )
  if (query.grouping) matches = aggregateGroups(matches, query.grouping, environment)
  if (query.isDistinct) {
    const values = query.outputs.map(({ value }) => value)
    matches = partition(matches, values, environment).map(([first]) => first!)
  }
  if (matches.length === 0) return []
  return query.order?.length ? sortMatches(matches, query.order, environment) : [matches]
}

/** Returns the combinations of the tuples from `read` that satisfy ON and WHERE. */
export function joinSources(
  { sources, where }: Query,
  environment: Environment,
  read: (source: Source) => readonly (Tuple | null)[],
): Match[] {
  let matches: Match[] = [[]]
  for (const source of sources) {
    const { slot, condition, isOptional } = source
    const tuples = read(source)
    if (matches.length * tuples.length > MAX_JOINED_ROWS)
      exceedLimit(sentence`${MAX_JOINED_ROWS} combinations of rows in a join`)
    if (sources.length > 1) tryPushedDown(where, source, tuples, environment)
    const joined: Match[] = []
    for (const match of matches) {
      const before = joined.length
      enter(match, environment)
      tuples.forEach((tuple, id) => {
        environment.tuples[slot] = tuple
        if (tuple !== null && isTrue(condition, environment)) joined.push([...match, { slot, id, tuple }])
      })
      if (isOptional && joined.length === before) joined.push([...match, { slot, id: -1, tuple: null }])
    }
    matches = joined
  }
  return matches.filter((match) => isTrue(where, enter(match, environment)))
}

/** A plan tests the conditions on one table while it scans that table, and so also on rows that join with nothing. */
function tryPushedDown(
  where: Expression | null,
  { slot }: Source,
  tuples: readonly (Tuple | null)[],
  environment: Environment,
): void {
  for (const condition of listConjuncts(where)) {
    if (listParts(condition).some(({ place }) => place !== undefined && place.slot !== slot)) continue
    tryNeedless(environment, () =>
      tuples.map((tuple, id) => tuple && isTrue(condition, enter([{ slot, id, tuple }], environment))),
    )
  }
}

function partition(
  matches: readonly Match[],
  keys: readonly Expression[],
  environment: Environment,
): Match[][] {
  const groups: { readonly key: Tuple; readonly members: Match[] }[] = []
  for (const match of matches) {
    const key = keys.map((one) => one.evaluate(enter(match, environment)))
    const group = groups.find((other) => keys.every(({ type }, i) => isSame(key[i]!, other.key[i]!, type)))
    if (group === undefined) groups.push({ key, members: [match] })
    else group.members.push(match)
  }
  return groups.map(({ members }) => members)
}

/** Returns each group as its first member, together with its aggregates. Without GROUP BY, even no rows are a group. */
function aggregateGroups(matches: readonly Match[], grouping: Grouping, environment: Environment): Match[] {
  const { keys, aggregates, slot, having } = grouping
  return (keys.length === 0 ? [matches] : partition(matches, keys, environment))
    .map((members) => {
      const visit = (onRow: () => void): void => {
        for (const match of members) {
          enter(match, environment)
          onRow()
        }
      }
      return [
        ...(members[0] ?? []),
        { slot, id: -1, tuple: aggregates.map((one) => one.compute(environment, visit)) },
      ]
    })
    .filter((group) => isTrue(having, enter(group, environment)))
}

function sortMatches(
  matches: readonly Match[],
  order: readonly SortKey[],
  environment: Environment,
): Ranking {
  const compare = (one: Tuple, other: Tuple): number => {
    for (const [i, { value, isDescending, hasNullsFirst }] of order.entries()) {
      const [a, b] = [one[i] ?? null, other[i] ?? null]
      if (a === b) continue
      if (a === null || b === null) return (a === null) === hasNullsFirst ? -1 : 1
      const difference = compareValues(a, b, value.type, environment.backend)
      if (difference !== 0) return isDescending ? -difference : difference
    }
    return 0
  }
  const sorted = matches
    .map((match) => ({ match, key: order.map(({ value }) => value.evaluate(enter(match, environment))) }))
    .sort((a, b) => compare(a.key, b.key))
  const ranking: Match[][] = []
  for (const [i, { match, key }] of sorted.entries())
    if (i > 0 && compare(key, sorted[i - 1]!.key) === 0) ranking.at(-1)!.push(match)
    else ranking.push([match])
  return ranking
}
