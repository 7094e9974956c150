/** Reports on a state, for the search, its invariants and the picture of a race. */
import { type Action, sortDeadlines, type WorkInProgress } from '../simulatedServer.ts'
import type { Catalog, Column } from '../sql/plan.ts'
import { formatRow } from '../sql/values/convert.ts'
import { computeDeadline } from './clock.ts'
import { findBlocker } from './deadlocks.ts'
import type { PostgresState } from './state.ts'
import { compareRows, type QueryResult } from './workingCopy.ts'

export interface Tables {
  readonly [table: string]: QueryResult['rows']
}

/** Returns a `continue` for each paused statement, and a `lockTimeout` for each wait whose time is up. */
export function listActions({ sessions }: PostgresState, now: number): Action[] {
  return sessions.flatMap(({ owner: target, running }): Action[] => {
    if (running === null) return []
    if (running.wait === null) return [{ kind: 'continue', target, isFault: false }]
    return now >= (running.wait.timesOutAt ?? Infinity)
      ? [{ kind: 'lockTimeout', target, isFault: false }]
      : []
  })
}

/** Returns the lock timeouts, and every stored time in the future, because any of those may be the end of a lease. */
export function listDeadlines(catalog: Catalog, state: PostgresState, now: number): number[] {
  const future = listStoredTimes(catalog, state).filter(({ time }) => time > Math.ceil(state.clock.latest))
  return sortDeadlines([...future.map(({ time }) => computeDeadline(time)), ...listLockTimeouts(state)], now)
}

/** Returns the times in the committed rows, and in the latest uncommitted versions. */
export function listStoredTimes(
  { tables }: Catalog,
  state: PostgresState,
): { column: Column; time: number }[] {
  const times: { column: Column; time: number }[] = []
  for (const { id, columns } of tables.values())
    for (const [i, column] of columns.entries()) {
      if (column.type.category !== 'time') continue
      for (const { committed, uncommitted } of state.tables[id]!)
        for (const time of [committed?.[i], uncommitted.at(-1)?.tuple?.[i]])
          if (typeof time === 'number') times.push({ column, time })
    }
  return times
}

export function listLockTimeouts({ sessions }: PostgresState): number[] {
  return sessions.flatMap(({ running }) => running?.wait?.timesOutAt ?? [])
}

/** Returns the committed rows of each table, in an order that doesn't depend on the schedule. */
export function viewTables({ tables }: Catalog, state: PostgresState): Tables {
  return Object.fromEntries(
    [...tables.values()].map(({ id, name, columns }) => [
      name,
      state.tables[id]!.toSorted(compareRows).flatMap(({ committed }) =>
        committed ? [formatRow(columns, committed)] : [],
      ),
    ]),
  )
}

export function inspectWorkInProgress({ tables }: Catalog, state: PostgresState): WorkInProgress {
  const written = [...tables.values()].flatMap(({ id, name, columns }) =>
    state.tables[id]!.filter((row) => row.uncommitted.length > 0).map(({ committed, uncommitted }) => {
      const { owner, tuple } = uncommitted.at(-1)!
      return {
        connection: owner,
        table: name,
        before: committed && formatRow(columns, committed),
        after: tuple && formatRow(columns, tuple),
      }
    }),
  )
  return {
    uncommitted: written,
    waits: state.waiting.map((connection) => ({ connection, blockedBy: findBlocker(state, connection)! })),
  }
}
