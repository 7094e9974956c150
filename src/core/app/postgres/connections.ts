/** Runs the commands of connections, replies to them, and decides what happens to those that wait. */

import type { Node } from '@pgsql/types'
import { nameOrphan } from '../../base/app/names.ts'
import { reject } from '../refusal.ts'
import { type Answer, fail, ServerError } from '../simulatedServer.ts'
import { findBlocker, listDeadlocked } from './deadlocks.ts'
import { SUSPEND } from './execution.ts'
import { keepsSnapshot, releaseSnapshot, revealOwnWrites } from './snapshots.ts'
import { SESSION_DEPTH, type Session } from './state.ts'
import { continueStatement, type SqlCommand, startStatement } from './statements.ts'
import { requireHealthy, runSet, runTransactionCommand } from './transactionControl.ts'
import { beginTransaction, commit, endTransaction, release, stopWaiting } from './transactions.ts'
import { findSession, type QueryResult, renameOwner, type Step } from './workingCopy.ts'

const DEADLOCK_TIMEOUT_MS = 1000

/** Starts a command, in a new transaction if none is open. The connection must have had the reply to its last one. */
export function submit(step: Step, owner: string, command: SqlCommand, node: Node): void {
  const session =
    findSession(step.state, owner) ?? Object.assign(beginTransaction(step, owner), command.settings)
  if (session.running !== null)
    throw new Error(`${owner} has sent a statement before the reply to its last one`)
  const tag = (name: string): QueryResult =>
    command.values?.length
      ? reject(`bind message supplies parameters, but ${name} requires 0`)
      : { command: name, rowCount: null, rows: [] }
  attempt(step, session, () => {
    if ('TransactionStmt' in node)
      return tag(runTransactionCommand(step.state, session, node.TransactionStmt))
    if ('VariableSetStmt' in node) return tag(runSet(session, node.VariableSetStmt))
    requireHealthy(session)
    if (command.isCanceled) cancelStatement()
    return startStatement(step, session, command, () => step.database.plan(command.text))
  })
}

/** Continues a statement that has paused, or whose lock has become free. */
export function resume(step: Step, session: Session): void {
  attempt(step, session, () => continueStatement(step, session))
}

export function timeOut(step: Step, session: Session): void {
  const { lockTimeoutMs, statementTimeoutMs = Infinity } = session
  const isLockTimeout = lockTimeoutMs > 0 && lockTimeoutMs < statementTimeoutMs
  attempt(step, session, () =>
    isLockTimeout ? fail('55P03', 'canceling statement due to lock timeout') : cancelStatement(),
  )
}

function cancelStatement(): never {
  return fail('57014', 'canceling statement due to statement timeout')
}

/**
 * Runs a command until it ends or suspends. If it ends, this replies, and also ends the transaction unless BEGIN keeps
 * it open. A `ServerError` becomes the reply, whereas a `Refusal` passes through.
 */
export function attempt({ state, replies }: Step, session: Session, work: () => QueryResult): void {
  const { owner } = session
  if (session.running !== null) stopWaiting(state, session)
  let answer: Answer<QueryResult>
  try {
    answer = { ok: work() }
    if (!session.isExplicit && !session.hasFailed) commit(state, owner)
  } catch (thrown) {
    if (thrown === SUSPEND) return
    if (!(thrown instanceof ServerError)) throw thrown
    answer = { error: thrown.failure }
    session.hasFailed = true
    // An error releases the locks at once, without waiting for the client's ROLLBACK.
    release(state, owner, session.savepoints.length)
  }
  session.running = null
  if (session.isOrphan) return endTransaction(state, owner, SESSION_DEPTH)
  replies.push({ to: owner, ...answer })
  if (!session.isExplicit) return endTransaction(state, owner, 0)
  revealOwnWrites(state, owner)
  if (!keepsSnapshot(session)) releaseSnapshot(state, owner)
}

/** Rolls back, unless a statement is running. That goes on as an orphan under another name, and may still commit. */
export function disconnect({ state }: Step, owner: string): void {
  const session = findSession(state, owner)
  if (!session?.running) return endTransaction(state, owner, SESSION_DEPTH)
  session.isOrphan = true
  const isTaken = (name: string): boolean => findSession(state, name) !== undefined
  renameOwner(state, owner, nameOrphan(owner, isTaken))
}

/** Grants free advisory locks in the order of arrival, and breaks deadlocks. */
export function settleWaits(step: Step): void {
  const { state, choose } = step
  while (state.waiting.length > 0) {
    const granted = state.waiting.find((owner) => findBlocker(state, owner) === undefined)
    if (granted !== undefined) {
      resume(step, findSession(state, granted)!)
      continue
    }
    const deadlocked = listDeadlocked(state)
    if (deadlocked.length === 0) return
    const victim = findSession(state, deadlocked[choose?.(deadlocked.length, 'deadlockVictim') ?? 0]!)!
    // A real server waits a second before it looks for a cycle, so a lock timeout may come first.
    const mayTimeOut =
      victim.lockTimeoutMs > 0 || (victim.statementTimeoutMs ?? Infinity) <= DEADLOCK_TIMEOUT_MS
    if (mayTimeOut && choose?.(2, 'deadlockVictim') === 1) timeOut(step, victim)
    else attempt(step, victim, () => fail('40P01', 'deadlock detected'))
  }
}
