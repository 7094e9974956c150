/** Describes a state by what the statements so far could tell about it. States with one summary have one future. */
import { byText } from '../../base/canonical.ts'
import type { Match } from '../sql/evaluate.ts'
import type { Output, Table } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import { keepsSnapshot } from './snapshots.ts'
import type { PostgresState, Row, RunningStatement, Session } from './state.ts'
import { isTime } from './statementUse.ts'
import { TimeSummary } from './timeSummary.ts'
import { type Database, findSession } from './workingCopy.ts'

/** Stands for any value but NULL. */
const HIDDEN = 0

export function summarize(database: Database, state: PostgresState, now: number): unknown {
  return new Summary(database, state, now).describe()
}

class Summary {
  private readonly times: TimeSummary

  constructor(
    private readonly database: Database,
    private readonly state: PostgresState,
    private readonly now: number,
  ) {
    this.times = new TimeSummary(database, state, now)
  }

  describe(): unknown {
    const { state, now } = this
    const { use, catalog } = this.database
    const tables = [...catalog.tables.values()]
    const rows = tables.map((table) => this.describeRows(table))
    const sessions = state.sessions.map((session) => this.describeSession(session))
    this.times.finish()
    return Object.values({
      ...state,
      tables: rows.map((one, i) => (this.isInUse(tables[i]!) ? one : sortByText(one))),
      sessions,
      sequences: [...use.readSequences].map(({ name }) => state.sequences[name]),
      // A worker's first reading chooses the pace, so that round isn't polling yet.
      clock: use.flags.has('clock') ? [state.clock, now] : state.clock.pace === null,
    })
  }

  /** Whether a statement that is under way may still look at the table. */
  private mayVisit({ running }: Session, table: Table): boolean {
    if (running === null || running.isFinished) return false
    const { scans, statement } = this.database.plan(running.text)
    if (scans.includes(table)) return true
    return (
      statement.command !== 'SELECT' &&
      (statement.table === table ||
        (statement.table.foreignKeyEnds.length > 0 && table.foreignKeyEnds.length > 0))
    )
  }

  /** A running statement refers to the rows of such a table by position. */
  private isInUse(table: Table): boolean {
    return this.state.sessions.some((one) => this.mayVisit(one, table))
  }

  private describeRows(table: Table): unknown[] {
    const { state } = this
    const mayLookBack = ({ owner }: Row['older'][number]): boolean => {
      const session = findSession(state, owner)!
      return keepsSnapshot(session) || this.mayVisit(session, table)
    }
    const isInUse = this.isInUse(table)
    return state.tables[table.id]!.flatMap(({ committed, older, uncommitted, locks }) => {
      const versions = [...older.filter(mayLookBack), ...uncommitted]
      if (!isInUse && committed === null && versions.length === 0) return []
      const described = versions.map((one) =>
        Object.values({ ...one, tuple: this.describeTuple(table, one.tuple) }),
      )
      return [[this.describeTuple(table, committed), described, locks.map(Object.values)]]
    })
  }

  private describeTuple({ columns }: Table, tuple: Tuple | null): unknown {
    return tuple?.map((value, i) => {
      const column = columns[i]!
      if (value === null || this.database.use.read.has(column)) return value
      return isTime(column) ? this.times.describe(column, Number(value)) : HIDDEN
    })
  }

  private describeSession(session: Session): unknown {
    const running = session.running && this.describeStatement(session.running)
    return Object.values({ ...session, ...this.times.describeStart(session), running })
  }

  private describeStatement(running: RunningStatement): unknown {
    const use = this.database.use.statements.get(running.text)!
    const { plan } = use
    const { statement, lockingQuery } = plan
    const { ranking, current, proposed, output, results, wait } = running
    const describeMatch = (match: Match): unknown =>
      match.map(({ slot, id, tuple }) => {
        const table = use.sources.get(slot)
        return [slot, id, table === undefined ? tuple : this.describeTuple(table, tuple)]
      })
    const describeOutput = (outputs: readonly Output[], tuples: readonly Tuple[]): unknown =>
      tuples.map((tuple) =>
        tuple.map((value, i) => (value !== null && use.findHidden(outputs[i]!.value) ? HIDDEN : value)),
      )
    const isLocking = lockingQuery !== null && results[lockingQuery.id] === undefined
    return Object.values({
      ...running,
      text: use.id,
      results: Object.entries(results).map(([id, tuples]) => [
        id,
        describeOutput(plan.queries[Number(id)]!.outputs, tuples),
      ]),
      ranking: ranking?.map((ties) => ties.map(describeMatch)),
      current: current && describeMatch(current),
      proposed: statement.command === 'SELECT' ? proposed : this.describeTuple(statement.table, proposed),
      output: describeOutput(isLocking ? lockingQuery.outputs : statement.outputs, output),
      wait: wait?.timesOutAt ? { ...wait, timesOutAt: Math.max(0, wait.timesOutAt - this.now) } : wait,
    })
  }
}

function sortByText(rows: readonly unknown[]): readonly unknown[] {
  if (rows.length < 2) return rows
  return rows
    .map((row) => ({ row, text: JSON.stringify(row) }))
    .sort((a, b) => byText(a.text, b.text))
    .map(({ row }) => row)
}
