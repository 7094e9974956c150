/** Begins and ends transactions and their savepoints. */
import { commitSerializable, findSerializable, releaseSerializable } from './serializability.ts'
import { commitVersions, releaseSnapshot } from './snapshots.ts'
import type { Owned, PostgresState, Session } from './state.ts'
import { addByOwner, type Step, visitRows } from './workingCopy.ts'

/** Opens an implicit transaction, which BEGIN may then make explicit. It has no snapshot yet. */
export function beginTransaction({ state, database, now }: Step, owner: string): Session {
  const session: Session = {
    owner,
    isExplicit: false,
    isolation: database.isolation,
    isReadOnly: false,
    hasQueried: false,
    hasFailed: false,
    isOrphan: false,
    lockTimeoutMs: 0,
    savepoints: [],
    beganAt: now,
    timestamp: null,
    running: null,
  }
  state.sessions = addByOwner(state.sessions, session)
  // Remembering the order costs states, and without a timestamp in any table it can't show.
  if (database.hasTimestamps) state.clock = { ...state.clock, begun: [...state.clock.begun, owner] }
  return session
}

/** Publishes the writes, or fails with 40001 if SSI has doomed the transaction. Locks remain until `endTransaction`. */
export function commit(state: PostgresState, owner: string): void {
  const serializable = findSerializable(state, owner)
  if (serializable !== undefined) commitSerializable(state, serializable)
  commitVersions(state, owner)
}

/** Drops a connection's uncommitted versions and locks from `depth` on. Their waiters wake up and race for the rows. */
export function release(state: PostgresState, owner: string, depth: number): void {
  const isKept = (item: Owned): boolean => item.owner !== owner || item.depth < depth
  visitRows(state, (row) => {
    if (row.uncommitted.length > 0) row.uncommitted = row.uncommitted.filter(isKept)
    if (row.locks.length > 0) row.locks = row.locks.filter(isKept)
  })
  state.advisoryLocks = state.advisoryLocks.filter(isKept)
  for (const session of state.sessions) {
    const wait = session.running?.wait
    if (wait && wait.kind !== 'advisory' && !isKept(wait)) stopWaiting(state, session)
  }
  const serializable = findSerializable(state, owner)
  if (serializable !== undefined) releaseSerializable(state, serializable, depth)
}

export function stopWaiting(state: PostgresState, { owner, running }: Session): void {
  running!.wait = null
  state.waiting = state.waiting.filter((other) => other !== owner)
}

/** Whatever hasn't been committed is rolled back. `depth` is 0, or `SESSION_DEPTH` if the connection has closed. */
export function endTransaction(state: PostgresState, owner: string, depth: number): void {
  release(state, owner, depth)
  releaseSnapshot(state, owner)
  state.sessions = state.sessions.filter((session) => session.owner !== owner)
  state.clock = { ...state.clock, begun: state.clock.begun.filter((other) => other !== owner) }
}

/** Hands the work of released savepoints to the level that remains open. */
export function mergeSavepoints(state: PostgresState, owner: string, depth: number): void {
  const lower = <Item extends Owned>(item: Item): Item =>
    item.owner === owner && item.depth > depth ? { ...item, depth } : item
  visitRows(state, (row) => {
    row.uncommitted = row.uncommitted.map(lower)
    row.locks = row.locks.map(lower)
  })
  state.advisoryLocks = state.advisoryLocks.map(lower)
  for (const { running } of state.sessions) if (running?.wait) running.wait = lower(running.wait)
  const serializable = findSerializable(state, owner)
  if (serializable !== undefined)
    serializable.writes = serializable.writes.map((write) => ({
      ...write,
      depth: Math.min(write.depth, depth),
    }))
}
