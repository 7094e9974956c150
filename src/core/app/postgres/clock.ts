/**
 * Gives each transaction its `now()`, which is the time at which it began.
 *
 * Many steps share one millisecond of the simulation, but a real clock keeps running. So timestamps increase in the
 * order in which transactions begin, and have a fraction that a JavaScript Date loses. How far apart they are is a
 * choice, made once: a fast clock gives each transaction its own millisecond and runs ahead of the application's clock,
 * whereas a slow one keeps them within a millisecond and lags behind.
 */
import type { Clock, PostgresState, Session } from './state.ts'
import { findSession, type Step } from './workingCopy.ts'

/** About a microsecond. A power of two keeps sums exact. */
const TICK_MS = 2 ** -10
const LAG_MS = 1
const SCHEMA_LEAD_MS = LAG_MS + 1 - TICK_MS / 2

/** A `timestamp(3)` rounds the fraction up at one pace, and down at the other. */
const PACES = {
  fast: { stepMs: 1 + TICK_MS, offsetMs: 0.5 },
  slow: { stepMs: TICK_MS, offsetMs: -LAG_MS },
}

/** The schema's rows get the timestamp `latest`, which precedes all others at either pace, and has a fraction of its own. */
export function startClock(now: number): Clock {
  return { pace: null, latest: now - SCHEMA_LEAD_MS, readings: 0, begun: [] }
}

/** Returns `now()` in milliseconds since 1970, without storing it. The first reading chooses the clock's pace. */
export function readClock({ state, choose }: Step, session: Session): number {
  if (session.timestamp !== null) return session.timestamp
  if (state.clock.pace === null)
    state.clock = { ...state.clock, pace: choose?.(2, 'clockPace') ? 'slow' : 'fast' }
  return predictTimestamp(state.clock, session)
}

/** Returns the timestamp that the transaction has, or would get if it were fixed now. It makes no choice. */
export function predictTimestamp(
  { pace, readings, begun }: Clock,
  { owner, beganAt, timestamp }: Session,
): number {
  const { stepMs, offsetMs } = PACES[pace ?? 'fast']
  return timestamp ?? beganAt + offsetMs + stepMs * (readings + Math.max(1, begun.indexOf(owner) + 1))
}

/**
 * Undoes `predictTimestamp`, for a timestamp plus any interval. The schema's timestamp counts as reading 0, and so does a
 * time that is no reading at all.
 */
export function splitTimestamp({ pace }: Clock, time: number): { ms: number; reading: number } {
  if (Number.isInteger(time)) return { ms: time, reading: 0 }
  if (Number.isInteger(time + SCHEMA_LEAD_MS)) return { ms: time + SCHEMA_LEAD_MS, reading: 0 }
  const { stepMs, offsetMs } = PACES[pace ?? 'fast']
  const reading = ((time - offsetMs) % 1) / TICK_MS
  return { ms: time - offsetMs - stepMs * reading, reading }
}

/**
 * Fixes the timestamps of this transaction and of those that began earlier. A statement that only compares with the
 * clock doesn't call this, so polling for expired leases leaves the state as it was.
 */
export function fixTimestamp(state: PostgresState, session: Session): void {
  if (session.timestamp !== null) return
  const { clock } = state
  const count = clock.begun.indexOf(session.owner) + 1
  const earlier = clock.begun.slice(0, count).map((owner) => findSession(state, owner)!)
  for (const one of earlier) one.timestamp = predictTimestamp(clock, one)
  session.timestamp = predictTimestamp(clock, session)
  state.clock = {
    ...clock,
    latest: session.timestamp,
    readings: clock.readings + Math.max(1, count),
    begun: clock.begun.slice(count),
  }
}

/** Returns the first time of the simulation at which even a slow clock has passed a timestamp. */
export function computeDeadline(timestamp: number): number {
  return Math.ceil(timestamp) + LAG_MS
}
