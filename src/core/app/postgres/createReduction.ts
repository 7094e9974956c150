/** Tells a large search which details of a PostgreSQL it may ignore. */
import type { Reduction } from '../simulatedServer.ts'
import { canSnapshotAge } from './pauses.ts'
import type { Owned, PostgresState, Session } from './state.ts'
import { summarize } from './summarize.ts'
import { listDueTimes } from './timeSummary.ts'
import { type Database, findSession } from './workingCopy.ts'

export function createReduction(database: Database): Reduction<PostgresState> {
  const { use, plan } = database
  return {
    getVersion: () => use.version,
    isClockExposed: () => use.flags.has('clock'),
    ordersText: () => use.flags.has('textOrder'),
    summarize: (state, now) => summarize(database, state, now),
    listOffsets: () =>
      new Map([...use.offsets].map(([column, offsets]) => [use.label(column), [...offsets]])),
    listDueTimes: (state, now, offsets) => listDueTimes(database, state, now, offsets),
    listHiddenFields: (text) =>
      plan(text).statement.outputs.flatMap(({ name, value }) => {
        const column = use.statements.get(text)!.findHidden(value)
        return column === undefined ? [] : { name, label: use.label(column), category: column.type.category }
      }),
    readsParameter: (text, index) => use.statements.get(text)?.readParameters.has(`$${index + 1}`) ?? false,
    noteListing: (text) => use.noteListing(text),
    reveal: (label) => use.readColumns((other) => label === undefined || other === label),
    // Each transaction that has begun moves the clock on.
    holdsNothing: (state, connection) => !use.flags.has('clock') && holdsNothing(state, connection),
    findNeedlessPause: (before, after) =>
      after.sessions.find(
        (session) =>
          session.running !== null &&
          !findSession(before, session.owner)?.running &&
          isPauseNeedless(database, session),
      )?.owner,
  }
}

function holdsNothing(state: PostgresState, connection: string): boolean {
  const isOwn = ({ owner }: Owned): boolean => owner === connection
  return (
    !findSession(state, connection)?.running &&
    !state.advisoryLocks.some(isOwn) &&
    !state.tables.some((rows) =>
      rows.some(({ locks, uncommitted }) => locks.some(isOwn) || uncommitted.some(isOwn)),
    )
  )
}

/**
 * Returns whether a statement that has just started has paused before its only row, although nobody could tell. It pauses
 * so that a later `now()` or serial number may commit first, which matters only if something reads those.
 */
function isPauseNeedless({ use, plan: getPlan }: Database, session: Session): boolean {
  const { text, isFinished, wait, writtenId, isSpeculative, ranking } = session.running!
  const plan = getPlan(text)
  const { statement } = plan
  const isBeforeOnlyRow =
    !isFinished && wait === null && writtenId === null && !isSpeculative && ranking?.length === 0
  if (!isBeforeOnlyRow || statement.command === 'SELECT') return false
  if (
    session.isolation !== 'read committed' ||
    session.lockTimeoutMs > 0 ||
    canSnapshotAge(session, plan, true)
  )
    return false
  const { columns, uniqueIndexes, foreignKeyEnds } = statement.table
  if (statement.command === 'INSERT') {
    // Until the commit, a new row shows only through a conflict of keys, or through the lock on its parent.
    const isPrivate =
      foreignKeyEnds.every(({ ownSide }) => ownSide === 'parent') &&
      uniqueIndexes.every((index) => index.columns?.some((i) => !use.supplied.has(columns[i]!)))
    if (session.isExplicit && isPrivate) return true
  } else if (
    statement.assignments.some(({ column }) => uniqueIndexes.some((index) => index.columns?.includes(column)))
  )
    return false
  const { usesClock, seesClock, seesSerial } = use.statements.get(text)!
  return !seesSerial && !seesClock && !(usesClock && use.flags.has('clock'))
}
