/**
 * The simulated PostgreSQL. To see how it isolates transactions, read `snapshots.ts`, `rowLocks.ts`, `deadlocks.ts` and
 * `serializability.ts`, in that order.
 */

import type { Node } from '@pgsql/types'
import { sentence } from '../../base/text/localizableText.ts'
import { memoize } from '../memoize.ts'
import { refuse, reject, requireKnown } from '../refusal.ts'
import { requireOptions, requireValid } from '../requireOptions.ts'
import { type Answer, type SimulatedServer, type Stepped, sortDeadlines } from '../simulatedServer.ts'
import { listParts } from '../sql/compile/expressionTree.ts'
import { NOW } from '../sql/compile/functions.ts'
import { planStatement } from '../sql/compile/statement.ts'
import { MAX_STATEMENT_LENGTH } from '../sql/limits.ts'
import { checkSupported, type ParseSql, parseStatements } from '../sql/parseTree.ts'
import { defineSchema } from '../sql/schema/schema.ts'
import { quoteErrors, type SchemaStatement, splitSchema } from '../sql/schema/script.ts'
import { abbreviate } from './abbreviate.ts'
import { startClock } from './clock.ts'
import { attempt, disconnect, resume, settleWaits, submit, timeOut } from './connections.ts'
import { createReduction } from './createReduction.ts'
import { DataUse } from './dataUse.ts'
import {
  inspectWorkInProgress,
  listActions,
  listDeadlines,
  listLockTimeouts,
  type Tables,
  viewTables,
} from './observe.ts'
import { type IsolationLevel, type PostgresState, SESSION_DEPTH } from './state.ts'
import { type SqlCommand, startStatement } from './statements.ts'
import { beginTransaction, endTransaction } from './transactions.ts'
import {
  canonicalize,
  copyState,
  type Database,
  findSession,
  type Pauses,
  type QueryResult,
  type Step,
} from './workingCopy.ts'

export interface PostgresOptions {
  /** The statements that define the tables and fill them. */
  readonly schema?: string
  /** The level of a transaction that states none. Default: `read committed`. */
  readonly isolation?: IsolationLevel
  /** Default: `observable`. */
  readonly pauses?: Pauses
}

export type PostgresServer = SimulatedServer<PostgresState, SqlCommand, QueryResult, Tables>

/** Throws a `Refusal` for invalid options or table definitions. The schema's INSERTs run later, in `start`. */
export function createPostgresServer(parse: ParseSql, options: PostgresOptions = {}): PostgresServer {
  requireOptions(options, ['schema', 'isolation', 'pauses'])
  const { schema = '', isolation = 'read committed', pauses = 'observable' } = options
  requireValid(typeof schema === 'string', 'schema', "'CREATE TABLE seats (id int)'")
  requireKnown(String(isolation), ['read committed', 'repeatable read', 'serializable'])
  requireKnown(String(pauses), ['always', 'observable', 'unprobed', 'scripted'])
  const { catalog, others } = defineSchema(splitSchema(parse, schema))
  const read = memoize((text) => {
    const [node, ...more] = parseStatements(parse, text, MAX_STATEMENT_LENGTH)
    return node !== undefined && more.length === 0
      ? node
      : refuse(sentence`a query that isn't exactly one statement`)
  })
  const database: Database = {
    catalog,
    isolation,
    pauses,
    hasTimestamps: [...catalog.tables.values()].some(({ columns }) =>
      columns.some(({ type }) => type.category === 'time'),
    ),
    use: new DataUse(catalog),
    plan: memoize((text) => planStatement(read(text), catalog)),
  }
  return {
    start: (now) => fillTables(database, others, now),
    step: (state, connection, command, { now, choose, isAlone }) =>
      change(database, state, { now, choose: isAlone ? null : choose }, (step) =>
        submit(step, connection, command, read(command.text)),
      ),
    disconnect: (state, connection, context) =>
      change(database, state, context, (step) => disconnect(step, connection)),
    abbreviate,
    listConnections,
    dropConnections: (state, now) => change(database, state, { now, choose: null }, dropConnections).state,
    listActions,
    act: (state, { kind, target }, context) =>
      change(database, state, context, (step) =>
        (kind === 'continue' ? resume : timeOut)(step, findSession(step.state, target)!),
      ),
    listDeadlines: (state, now) => listDeadlines(catalog, state, now),
    listLockLimits: (state) =>
      listLockTimeouts({
        ...state,
        sessions: state.sessions.filter(({ lockTimeoutMs }) => lockTimeoutMs > 0),
      }),
    hasTimedConstraints: [...catalog.tables.values()].some(({ checks }) =>
      checks.some(({ condition }) => listParts(condition).includes(NOW)),
    ),
    view: (state) => viewTables(catalog, state),
    ask: (state, command, now) =>
      askAlone(database, state, now, (step) => submit(step, '', command, read(command.text))),
    reduction: createReduction(database),
    inspect: (state) => inspectWorkInProgress(catalog, state),
  }
}

function change(
  database: Database,
  state: PostgresState,
  { now, choose }: Pick<Step, 'now' | 'choose'>,
  work: (step: Step) => void,
): Stepped<PostgresState, QueryResult> {
  const chooser = database.pauses === 'scripted' ? null : choose
  const step: Step = { database, state: copyState(state), now, choose: chooser, replies: [], deadlines: [] }
  work(step)
  settleWaits(step)
  const stepped = { state: canonicalize(step.state), replies: step.replies }
  return step.deadlines.length === 0 ? stepped : { ...stepped, deadlines: sortDeadlines(step.deadlines, now) }
}

function fillTables(database: Database, statements: readonly SchemaStatement[], now: number): PostgresState {
  const { catalog } = database
  const empty: PostgresState = {
    tables: [...catalog.tables].map(() => []),
    sessions: [],
    waiting: [],
    advisoryLocks: [],
    serializable: [],
    sequences: Object.fromEntries([...catalog.sequences.keys()].map((name) => [name, 0])),
    uuids: { generated: 0, ranked: [] },
    clock: startClock(now),
  }
  return change(database, empty, { now, choose: null }, (step) => {
    for (const statement of statements)
      quoteErrors(statement, () => runSeed(step, statement.node, empty.clock.latest))
    disconnect(step, '')
  }).state
}

function runSeed(step: Step, node: Node, timestamp: number): void {
  checkSupported(node)
  const session = beginTransaction(step, '')
  session.timestamp = timestamp
  attempt(step, session, () =>
    startStatement(step, session, { text: '' }, () => planStatement(node, step.database.catalog)),
  )
  const reply = step.replies.pop()!
  if ('error' in reply) reject(reply.error.message)
}

function listConnections({ sessions, advisoryLocks }: PostgresState): string[] {
  return [...new Set([...sessions, ...advisoryLocks].map(({ owner }) => owner))]
}

function dropConnections({ state }: Step): void {
  for (const owner of listConnections(state)) endTransaction(state, owner, SESSION_DEPTH)
  state.waiting = []
}

function askAlone(
  database: Database,
  state: PostgresState,
  now: number,
  send: (step: Step) => void,
): Answer<QueryResult> {
  const { replies } = change(database, state, { now, choose: null }, (step) => {
    dropConnections(step)
    send(step)
  })
  const { to: _, ...answer } = replies[0]!
  return answer
}
