/** Starts and continues a statement that reads or writes rows. */
import { fail } from '../simulatedServer.ts'
import { bindParameters } from '../sql/compile/parameters.ts'
import { runQuery } from '../sql/evaluate.ts'
import type { Plan, Select } from '../sql/plan.ts'
import { formatRow } from '../sql/values/convert.ts'
import type { Tuple } from '../sql/values/types.ts'
import { callAdvisory } from './advisoryLocks.ts'
import { Execution } from './execution.ts'
import { runLockingSelect } from './lockingSelect.ts'
import { pauseBeforeCommit, planPauses } from './pauses.ts'
import { trackQuery } from './predicateLocks.ts'
import { beginSerializable } from './serializability.ts'
import type { Session } from './state.ts'
import type { QueryResult, Step } from './workingCopy.ts'
import { runWrite } from './writes.ts'

export interface SqlCommand {
  readonly text: string
  readonly values?: readonly unknown[] | undefined
  readonly settings?: SessionSettings | undefined
  /** Makes it fail as if it had outlasted `statement_timeout`. */
  readonly isCanceled?: boolean
}

/** The defaults of a connection. An idle one leaves no trace in the state, so each of its commands carries them. */
export type SessionSettings = Readonly<
  Partial<Pick<Session, 'isolation' | 'lockTimeoutMs' | 'statementTimeoutMs'>>
>

/** Returns the result, or throws `SUSPEND`. The snapshot precedes `compile`, as even an invalid statement takes one. */
export function startStatement(
  step: Step,
  session: Session,
  { text, values = [] }: SqlCommand,
  compile: () => Plan,
): QueryResult {
  const isFirst = !session.hasQueried
  if (isFirst && session.isolation === 'serializable') beginSerializable(step.state, session)
  session.hasQueried = true
  const plan = compile()
  const { pausesBeforeRow, pausesBeforeCommit } = planPauses(step, session, plan, isFirst)
  session.running = {
    text,
    parameters: bindParameters(plan, values),
    results: {},
    ranking: null,
    current: null,
    proposed: null,
    writtenId: null,
    isSpeculative: false,
    output: [],
    foreignKeyChecks: [],
    isFinished: false,
    wait: null,
    hasPaused: false,
    pausesBeforeRow,
    pausesBeforeCommit,
  }
  const execution = new Execution(step, session, plan)
  step.database.use.noteStatement(plan, session, execution.environment)
  for (const constant of plan.constants) constant.evaluate(execution.environment)
  if (takesLocks(plan)) {
    if (session.isReadOnly)
      fail('25006', `cannot execute ${plan.statement.command} in a read-only transaction`)
    trackQuery(execution, false)
  }
  return execute(execution)
}

/** Continues `session.running`. Returns the result, or throws `SUSPEND` again. */
export function continueStatement(step: Step, session: Session): QueryResult {
  return execute(new Execution(step, session, step.database.plan(session.running!.text)))
}

function takesLocks({ statement, lockingQuery }: Plan): boolean {
  return statement.command !== 'SELECT' || lockingQuery !== null
}

function execute(execution: Execution): QueryResult {
  const { plan, running } = execution
  const { statement, lockingQuery, columns } = plan
  if (!running.isFinished) {
    if (lockingQuery !== null) running.results[lockingQuery.id] ??= runLockingSelect(execution, lockingQuery)
    running.output =
      statement.command === 'SELECT' ? runSelect(execution, statement) : runWrite(execution, statement)
    trackQuery(execution, true)
    running.isFinished = true
    running.hasPaused = false
    if (takesLocks(plan)) pauseBeforeCommit(execution)
  }
  const result = formatResult(execution, columns)
  const names = columns.map(({ name }) => name)
  if (names.every((name, i) => names.indexOf(name) === i && !/^\d+$/.test(name))) return result
  const numbered = columns.map((column, i) => ({ ...column, name: `${i}` }))
  return { ...result, byPosition: formatResult(execution, numbered) }
}

function formatResult(execution: Execution, columns: Plan['columns']): QueryResult {
  const { plan, running } = execution
  const { command } = plan.statement
  const rows =
    command === 'SELECT' || columns.length > 0 ? running.output.map((tuple) => formatRow(columns, tuple)) : []
  const result = { command, rowCount: running.output.length, rows, ...describeDecimals(columns) }
  // Of two columns with one name, a row has the last.
  const dates = columns.filter(
    (column) =>
      column.type.category === 'time' && columns.findLast(({ name }) => name === column.name) === column,
  )
  if (dates.length === 0) return result
  if (rows.length > 0) execution.keepTimestamp()
  return { ...result, dates: dates.map(({ name }) => name) }
}

function describeDecimals(columns: Plan['columns']): Pick<QueryResult, 'decimals'> {
  const types = new Map(columns.map(({ name, type }) => [name, type.name]))
  const decimals = [...types].filter(([, type]) => type === 'bigint' || type === 'numeric')
  return decimals.length === 0 ? {} : { decimals: Object.fromEntries(decimals) }
}

function runSelect(execution: Execution, { query, advisory }: Select): readonly Tuple[] {
  const rows = execution.running.results[query.id] ?? runQuery(query, execution.environment, true)
  if (advisory === undefined) return rows
  execution.running.results[query.id] = rows
  const key = rows[0]![0]
  return key === null ? rows : [[callAdvisory(execution, advisory, String(key))]]
}
