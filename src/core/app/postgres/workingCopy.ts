/** A step changes a copy of the state, and puts it in canonical form at its end. */

import { byText, type Json } from '../../base/canonical.ts'
import type { Choose } from '../choices.ts'
import type { Reply } from '../simulatedServer.ts'
import type { Catalog, Plan } from '../sql/plan.ts'
import type { DataUse } from './dataUse.ts'
import type { IsolationLevel, PostgresState, Row, Session } from './state.ts'

/** A result as `pg` returns it, except that the columns named in `dates` hold ISO strings. */
export interface QueryResult {
  readonly command: string
  readonly rowCount: number | null
  readonly rows: readonly { readonly [column: string]: Json }[]
  readonly dates?: readonly string[]
  /** The type of each `bigint` and `numeric` column, which an application may parse itself. */
  readonly decimals?: { readonly [column: string]: string }
  /** The same result with numbers for names. It is set only if the rows lose a column, or the order of the columns. */
  readonly byPosition?: QueryResult
}

/**
 * Where a statement pauses, so that other connections can run. `observable` omits the pauses that nobody can notice.
 * `unprobed` also omits those that only NOWAIT, SKIP LOCKED or a lock timeout could notice, and throws `LockProbed`
 * when it meets one of them. All three have the same results. A `scripted` server neither pauses nor makes choices,
 * so it needs no limit on its rows.
 */
export type Pauses = 'always' | 'observable' | 'unprobed' | 'scripted'

/** What all states of a server share. */
export interface Database {
  readonly catalog: Catalog
  readonly isolation: IsolationLevel
  readonly pauses: Pauses
  readonly hasTimestamps: boolean
  readonly use: DataUse
  plan(text: string): Plan
}

/** The context of one step. `state` is a private copy that may be changed, and the lists collect the step's output. */
export interface Step {
  readonly database: Database
  readonly state: PostgresState
  readonly now: number
  /** Null for a statement that runs alone, which never pauses and makes the ordinary choices. */
  readonly choose: Choose | null
  readonly replies: Reply<QueryResult>[]
  readonly deadlines: number[]
}

/** Copies the mutable parts. The lists in them are replaced, and never changed. */
export function copyState(state: PostgresState): PostgresState {
  return {
    ...state,
    tables: state.tables.map((rows) => rows.map((row) => ({ ...row }))),
    sessions: state.sessions.map((session) => ({
      ...session,
      running: session.running && { ...session.running, results: { ...session.running.results } },
    })),
    serializable: state.serializable.map((transaction) => ({ ...transaction })),
  }
}

/** Returns undefined for a connection that has no transaction open. */
export function findSession({ sessions }: PostgresState, owner: string): Session | undefined {
  return sessions.find((session) => session.owner === owner)
}

export function visitRows({ tables }: PostgresState, visit: (row: Row) => void): void {
  for (const rows of tables) for (const row of rows) visit(row)
}

/** Returns a copy with `item` added, sorted by owner, so that the order of arrival doesn't distinguish two states. */
export function addByOwner<Item extends { readonly owner: string }>(
  items: readonly Item[],
  item: Item,
): Item[] {
  return [...items, item].sort((a, b) => byText(a.owner, b.owner))
}

/** Sorts the rows and removes the dead ones, unless a running statement refers to them by position. */
export function canonicalize(state: PostgresState): PostgresState {
  if (state.sessions.some(({ running }) => running !== null)) return state
  const isNeeded = ({ committed, older, uncommitted }: Row): boolean =>
    committed !== null || older.length + uncommitted.length > 0
  state.tables = state.tables.map((rows) => rows.filter(isNeeded).sort(compareRows))
  return state
}

/** Any fixed order would do. This one keeps serial ids ascending, which is how the ordinary scan returns them. */
export function compareRows(one: Row, other: Row): number {
  const [a, b] = [one.committed, other.committed]
  if ((a === null) !== (b === null)) return a === null ? 1 : -1
  const column = a?.findIndex((value, i) => value !== b![i]) ?? -1
  if (column < 0) return byText(JSON.stringify(one), JSON.stringify(other))
  const [x, y] = [a![column], b![column]]
  if (x === null || y === null) return x === null ? 1 : -1
  return typeof x === 'string' && typeof y === 'string'
    ? x.length - y.length || byText(x, y)
    : Number(x) - Number(y)
}

/** Transfers everything that a connection owns to another name. */
export function renameOwner(state: PostgresState, from: string, to: string): void {
  const renameText = (name: string): string => (name === from ? to : name)
  const rename = <Item extends { readonly owner: string | null }>(item: Item): Item =>
    item.owner === from ? { ...item, owner: to } : item
  visitRows(state, (row) => {
    row.older = row.older.map(rename)
    row.uncommitted = row.uncommitted.map(rename)
    row.locks = row.locks.map(rename)
  })
  for (const { running } of state.sessions) if (running?.wait) running.wait = rename(running.wait)
  state.sessions = state.sessions.map(rename)
  state.advisoryLocks = state.advisoryLocks.map(rename)
  state.serializable = state.serializable.map(rename)
  state.waiting = state.waiting.map(renameText)
  state.clock = { ...state.clock, begun: state.clock.begun.map(renameText) }
}
