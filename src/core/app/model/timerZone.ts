/**
 * Tracks when the timers of one process may be due, while the model has no clock. A reply or a request may come at any
 * time before the next timer, so the timers that it starts have no fixed distance from the older ones. Instead of trying
 * each delay, a process records a bound on every such distance, and each firing tightens them. These bounds are a **zone**,
 * as in the model checking of timed automata.
 */
import type { Edge, Process } from './snapshots.ts'
import { isTimer, type Status } from './status.ts'

/**
 * Returns the most milliseconds by which `a` may come after `b`. Each is a timer's index or `PRESENT`. Every bound is
 * tight: none follows more strictly from two others.
 */
export type Bound = (a: number, b: number) => number

/** A timer's status is the longest time that it may have left. All timers can have that much at once. */
export type Timing = Pick<Process, 'statuses' | 'zone'>

const PRESENT = -1

export function listTimerIndexes(statuses: readonly Status[]): number[] {
  return statuses.flatMap((status, index) => (isTimer(status) ? index : []))
}

export function readBound({ statuses, zone }: Timing): Bound {
  const timers = listTimerIndexes(statuses)
  if (zone !== null) return (a, b) => zone[timers.indexOf(a) + 1]![timers.indexOf(b) + 1]!
  const getDue = (point: number): number => (point === PRESENT ? 0 : (statuses[point] as number))
  return allowDelay(timers, (a, b) => getDue(a) - getDue(b))
}

/** Returns the timing as a timer fires. `getLimit` returns how long after another timer it may be due. */
export function advanceToTimer(before: Timing, index: number, getLimit: (other: number) => number): Timing {
  const timers = listTimerIndexes(before.statuses)
  if (timers.length === 1) return { statuses: before.statuses.with(index, 0), zone: null }
  const bound = readBound(before)
  const tightened: Bound = (a, b) =>
    Math.min(bound(a, b), ...timers.map((other) => bound(a, index) + getLimit(other) + bound(other, b)))
  // A timer that has been overtaken is overdue, so the new present is the later of its due time and the old present.
  return recordTiming(before.statuses, (a, b) => {
    if (a === b) return 0
    if (a === PRESENT) return Math.max(tightened(PRESENT, b), tightened(index, b))
    if (b === PRESENT) return Math.min(tightened(a, PRESENT), tightened(a, index))
    return tightened(a, b)
  })
}

/** Returns the timing after an edge. In `statuses`, each timer that the edge has started has its full length. */
export function addNewTimers(before: Timing, { previousIndexes }: Edge, statuses: readonly Status[]): Timing {
  if (!before.statuses.some(isTimer) || statuses.filter(isTimer).length < 2) return { statuses, zone: null }
  const bound = readBound(before)
  const isOld = (point: number): boolean => point !== PRESENT && previousIndexes[point]! >= 0
  const getOrigin = (point: number): number => (isOld(point) ? previousIndexes[point]! : PRESENT)
  const getOffset = (point: number): number =>
    isOld(point) || point === PRESENT ? 0 : (statuses[point] as number)
  return recordTiming(statuses, (a, b) => bound(getOrigin(a), getOrigin(b)) + getOffset(a) - getOffset(b))
}

/** Lets the present be any later time, until the first timer is due. */
function allowDelay(timers: readonly number[], bound: Bound): Bound {
  return (a, b) =>
    a === PRESENT && b !== PRESENT
      ? Math.max(bound(a, b), Math.min(...timers.map((timer) => bound(timer, b))))
      : bound(a, b)
}

/** Equal bounds give equal results, so that the search recognizes the state. */
function recordTiming(before: readonly Status[], bound: Bound): Timing {
  const timers = listTimerIndexes(before)
  const statuses = before.map((status, index) => (isTimer(status) ? bound(index, PRESENT) : status))
  const points = [PRESENT, ...timers]
  const tabulate = (getBound: Bound): number[][] => points.map((a) => points.map((b) => getBound(a, b)))
  const zone = tabulate(allowDelay(timers, bound))
  const isFixed = String(zone) === String(tabulate(readBound({ statuses, zone: null })))
  return { statuses, zone: isFixed ? null : zone }
}
