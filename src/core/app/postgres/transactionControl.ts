/** Runs BEGIN, COMMIT, ROLLBACK, the savepoint commands and SET. Each returns its command tag. */
import type { Node, TransactionStmt, VariableSetStmt } from '@pgsql/types'
import { refuse } from '../refusal.ts'
import { fail } from '../simulatedServer.ts'
import { readInteger, unwrap } from '../sql/parseTree.ts'
import { parseInterval } from '../sql/values/times.ts'
import type { IsolationLevel, PostgresState, Session } from './state.ts'
import { mergeSavepoints, release } from './transactions.ts'

/** After an error, a transaction accepts nothing but a rollback. */
export function requireHealthy({ hasFailed }: Session): void {
  if (hasFailed)
    fail('25P02', 'current transaction is aborted, commands ignored until end of transaction block')
}

/** COMMIT and ROLLBACK only mark the session here. `attempt` then ends its transaction. */
export function runTransactionCommand(
  state: PostgresState,
  session: Session,
  command: TransactionStmt,
): string {
  const { kind, options, savepoint_name: name = '' } = command
  switch (kind) {
    case 'TRANS_STMT_BEGIN':
    case 'TRANS_STMT_START':
      requireHealthy(session)
      session.isExplicit = true
      setModes(session, options)
      return kind === 'TRANS_STMT_BEGIN' ? 'BEGIN' : 'START'
    case 'TRANS_STMT_COMMIT':
    case 'TRANS_STMT_ROLLBACK':
      // The transaction now ends like that of a single statement. COMMIT after an error silently rolls back.
      session.isExplicit = false
      session.hasFailed ||= kind === 'TRANS_STMT_ROLLBACK'
      return session.hasFailed ? 'ROLLBACK' : 'COMMIT'
    case 'TRANS_STMT_SAVEPOINT':
      requireHealthy(session)
      requireExplicit(session)
      session.savepoints = [
        ...session.savepoints,
        { name, lockTimeoutMs: session.lockTimeoutMs, isReadOnly: session.isReadOnly },
      ]
      return 'SAVEPOINT'
    case 'TRANS_STMT_RELEASE':
      requireHealthy(session)
      session.isReadOnly = session.savepoints[findSavepoint(session, name)]!.isReadOnly
      session.savepoints = session.savepoints.slice(0, findSavepoint(session, name))
      mergeSavepoints(state, session.owner, session.savepoints.length)
      return 'RELEASE'
    case 'TRANS_STMT_ROLLBACK_TO':
      session.savepoints = session.savepoints.slice(0, findSavepoint(session, name) + 1)
      session.lockTimeoutMs = session.savepoints.at(-1)!.lockTimeoutMs
      session.isReadOnly = session.savepoints.at(-1)!.isReadOnly
      session.hasFailed = false
      release(state, session.owner, session.savepoints.length)
      return 'ROLLBACK'
    default:
      return refuse(kind!)
  }
}

function requireExplicit({ isExplicit }: Session): void {
  if (!isExplicit) fail('25P01', 'savepoints can only be used in transaction blocks')
}

function findSavepoint(session: Session, name: string): number {
  requireExplicit(session)
  const index = session.savepoints.findLastIndex((savepoint) => savepoint.name === name)
  return index >= 0 ? index : fail('3B001', `savepoint "${name}" does not exist`)
}

function setModes(session: Session, options: readonly Node[] = []): void {
  const isTooLate = session.hasQueried || session.savepoints.length > 0
  for (const { defname, arg } of options.map((node) => unwrap(node, 'DefElem'))) {
    if (defname === 'transaction_isolation') {
      const isolation = unwrap(arg, 'A_Const').sval!.sval!.replace(
        'uncommitted',
        'committed',
      ) as IsolationLevel
      if (isolation !== session.isolation && isTooLate)
        fail('25001', 'SET TRANSACTION ISOLATION LEVEL must be called before any query')
      session.isolation = isolation
    } else if (defname === 'transaction_read_only') {
      const isReadOnly = readInteger(arg!) === 1
      if (session.isReadOnly && !isReadOnly && isTooLate)
        fail('25001', 'transaction read-write mode must be set before any query')
      session.isReadOnly = isReadOnly
    } else refuse(`SET ${defname}`)
  }
}

/** Supports only SET TRANSACTION and SET LOCAL lock_timeout, and refuses any other setting. */
export function runSet(session: Session, { name, args = [], is_local: isLocal }: VariableSetStmt): string {
  requireHealthy(session)
  if (name === 'TRANSACTION') setModes(session, args)
  else if (name === 'lock_timeout' && isLocal && args.length === 1) {
    const text = String(readInteger(args[0]!) ?? unwrap(args[0], 'A_Const').sval?.sval)
    const [, count, unit = 'ms'] = /^(\d{1,6}) *(ms|s|min)?$/.exec(text) ?? refuse(`lock_timeout = '${text}'`)
    session.lockTimeoutMs = parseInterval(`${count} ${unit}`)
  } else refuse(`SET ${isLocal ? 'LOCAL ' : ''}${name ?? 'ALL'}`)
  return 'SET'
}
