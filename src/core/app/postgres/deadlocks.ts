/** The wait-for graph. Each waiter has one edge, so a deadlock is a path that returns to its start. */
import type { PostgresState, Wait } from './state.ts'
import { findSession } from './workingCopy.ts'

export function findWait(state: PostgresState, owner: string): Wait | null {
  return findSession(state, owner)?.running?.wait ?? null
}

/**
 * Returns the connection that `owner` waits for, or undefined if there is none. For a row, that is fixed when the wait
 * begins, whereas an advisory lock may pass from one holder to the next.
 */
export function findBlocker(state: PostgresState, owner: string): string | undefined {
  const wait = findWait(state, owner)
  return wait?.kind === 'advisory'
    ? state.advisoryLocks.find(({ key }) => key === wait.resource)?.owner
    : wait?.owner
}

function isInCycle(state: PostgresState, owner: string): boolean {
  let blocker = findBlocker(state, owner)
  for (let hops = 0; hops < state.waiting.length && blocker !== undefined; hops++) {
    if (blocker === owner) return true
    blocker = findBlocker(state, blocker)
  }
  return false
}

/** Lists the possible victims. PostgreSQL aborts whichever member of a cycle is the first to look for one. */
export function listDeadlocked(state: PostgresState): readonly string[] {
  const cycle = state.waiting.filter((owner) => isInCycle(state, owner))
  // Waiters for one row queue up behind each other, so anyone ahead of a member is part of the real cycle too.
  const sharesQueue = (owner: string): boolean => {
    const { kind, resource } = findWait(state, owner)!
    return kind === 'row' && cycle.some((member) => findWait(state, member)!.resource === resource)
  }
  return [...new Set([...cycle, ...state.waiting.filter(sharesQueue)])]
}
