/** Decides whether some writes would have changed a statement's result, by evaluating it with and without them. */
import { isSameList } from '../../base/collections.ts'
import { type Choose, chooseOrdinary } from '../choices.ts'
import { Refusal, refuse } from '../refusal.ts'
import { ServerError } from '../simulatedServer.ts'
import { enter, type Match, project, selectMatches } from '../sql/evaluate.ts'
import type { Backend, Environment, Plan } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import type { Read, Write } from './state.ts'
import type { Database } from './workingCopy.ts'

type Snapshot = readonly (readonly Tuple[])[]

const chooseLast: Choose = (count) => count - 1

/** Returns false if in doubt, which leaves the dependency to a choice. */
export function changesResult(
  database: Database,
  { tables, query }: Read,
  writes: readonly Write[],
): boolean {
  if (query === null) return false
  const plan = database.plan(query.text)
  const changed = query.snapshot.map((tuples, i) =>
    writes.filter(({ table }) => table === tables[i]).reduce(applyWrite, tuples),
  )
  const describe = (snapshot: Snapshot, choose: Choose): string => {
    const backend: Backend = {
      choose,
      scan: ({ id }) => snapshot[tables.indexOf(id)]!,
      readClock: () => query.timestamp,
      noteDeadline() {},
      drawSerial: () => 1,
      generateUuid: () => '',
      compareUuids: () => refuse('uuid'),
    }
    return describeResult(plan, { parameters: query.parameters, tuples: [], results: {}, backend })
  }
  try {
    // A LIMIT may have stopped at either end of the rows that tie.
    const orders = plan.lookup === null ? [chooseOrdinary, chooseLast] : [chooseOrdinary]
    return orders.every((choose) => describe(query.snapshot, choose) !== describe(changed, choose))
  } catch (error) {
    if (error instanceof ServerError || error instanceof Refusal) return false
    throw error
  }
}

/** A write to a version that the reader never saw is left out, because a predicate lock doesn't follow a row to it. */
function applyWrite(tuples: readonly Tuple[], { before, after }: Write): readonly Tuple[] {
  const index = before === null ? tuples.length : tuples.findIndex((tuple) => isSameList(tuple, before))
  if (index < 0) return tuples
  return after === null ? tuples.toSpliced(index, 1) : tuples.toSpliced(index, 1, after)
}

function describeResult({ statement, scans }: Plan, environment: Environment): string {
  const { query } = statement
  const describeRow = (match: Match): string => {
    enter(match, environment)
    // Any plan reads the whole of a row that it returns from a single table, or that it writes.
    const isWhole =
      scans.length === 1 && query?.sources[0]?.relation === scans[0] && !query?.grouping && !query?.isDistinct
    const row = isWhole || 'assignments' in statement ? match[0]?.tuple : null
    const assigned = 'assignments' in statement ? statement.assignments.map(({ value }) => value) : []
    const values = query === null && 'rows' in statement ? statement.rows.flat() : assigned
    return JSON.stringify([
      row,
      project(query?.outputs ?? [], environment),
      values.map((value) => value.evaluate(environment)),
    ])
  }
  return (query === null ? [[]] : selectMatches(query, environment)).map(describeRow).sort().join()
}
