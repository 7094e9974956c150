/** Reports on a state, for the search, its invariants and the picture of a race. */
import { type Action, sortDeadlines, type WorkInProgress } from '../simulatedServer.ts'
import type { Catalog } from '../sql/plan.ts'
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
export function listDeadlines({ tables }: Catalog, state: PostgresState, now: number): number[] {
  const stored = [...tables.values()].flatMap(({ id, columns }) =>
    state.tables[id]!.flatMap(({ committed, uncommitted }) => [committed, uncommitted.at(-1)?.tuple]).flatMap(
      (tuple) => tuple?.filter((_, i) => columns[i]!.type.category === 'time') ?? [],
    ),
  )
  const future = stored.map(Number).filter((time) => time > Math.ceil(state.clock.latest))
  const timeouts = state.sessions.flatMap(({ running }) => running?.wait?.timesOutAt ?? [])
  return sortDeadlines([...future.map(computeDeadline), ...timeouts], now)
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
