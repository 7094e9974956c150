/**
 * Defines how far a process's timer or call has got. The application's code can't see a status, so statuses are kept
 * apart from snapshots, and changing one never runs that code.
 *
 * A call goes from `unsent`, through `sent` or served, to answered. It leaves the list when its process resumes.
 */
import { isSettlement, type Settlement } from '../process/values.ts'

export type Status =
  /** A timer, which is due at this value of `AppState.now`. Without a clock, this is the longest time that may remain. */
  | number
  /** The code has made the call, and it is in the network. Its server hasn't seen it. */
  | 'unsent'
  /** The server has begun the call, and hasn't replied: it waits for a lock, or has paused between two rows. */
  | 'sent'
  /** A call of an `ownService`, which the actor after the `@` is serving. */
  | `@${string}`
  /** The reply, or a fault's error, is on its way to the code. */
  | Settlement
  | typeof FROZEN

/**
 * Bounds the distances between a process's timers, as `timerZone.ts` explains. It is the difference bound matrix of the
 * present and the timers, in that order, or null if the distances are fixed, so that the statuses give them.
 */
export type Zone = readonly (readonly number[])[] | null

/** A call that will get no reply, or a timer that won't fire: its process is crashing, or is running an invariant. */
export const FROZEN = 'frozen'

export function isTimer(status: Status | undefined): status is number {
  return typeof status === 'number'
}

export function isAnswered(status: Status): status is Settlement {
  return typeof status === 'string' && isSettlement(status)
}

/** Returns the status of a call that `callee` is serving. */
export function markServedBy(callee: string): Status {
  return `@${callee}`
}

/** Returns the actor that is serving a call, or null if the status is any other. */
export function findCallee(status: Status): string | null {
  return typeof status === 'string' && status[0] === '@' ? status.slice(1) : null
}
