/**
 * Decides which of a process's timers may fire next. They fire in the order in which they are due, and the oldest wins a tie.
 *
 * But Node's timers run late. That can't reorder two timers that start together, but a **chained** one, which another timer's
 * callback starts, inherits the delay. So it may fire on either side of a timer that is due at about the same time.
 */
import type { Timer } from '../process/program.ts'
import type { Firing } from './processMoves.ts'
import { listTimerIndexes, readBound } from './timerZone.ts'

const MAX_LATENESS_MS = 50

/**
 * Given the firing of a process's earliest timer, returns the alternatives: another timer that may be due first, and a
 * timer that overtakes one that is late.
 */
export function listOtherFirings(first: Firing): Firing[] {
  const { statuses } = first.process
  if (statuses.length < 2) return []
  const timers = listTimerIndexes(statuses)
  if (timers.length < 2) return []
  const bound = readBound(first.process)
  const isPossible = (firing: Firing): boolean =>
    timers.every((other) => findLimit(firing, other) + bound(other, firing.index) >= 0)
  const firings = timers
    .map((index): Firing => ({ ...first, index, at: statuses[index] as number }))
    .sort((a, b) => a.at - b.at)
  return firings.flatMap((punctual) => {
    const overtaking = { ...punctual, overtakes: true }
    // Even if a timer may be due first, the next ones can have other orders when it isn't.
    const mayBeBehind = timers.some(
      (other) =>
        findLimit(punctual, other) < Math.min(findLimit(overtaking, other), bound(punctual.index, other)),
    )
    return [
      ...(punctual.index === first.index ? [] : [punctual]),
      ...(mayBeBehind ? [overtaking] : []),
    ].filter(isPossible)
  })
}

/** Returns the most milliseconds by which a timer that fires may be due after another one of its process. */
export function findLimit(firing: Firing, other: number): number {
  const { index, overtakes } = firing
  const timers = firing.process.snapshot.operations as readonly Timer[]
  if (overtakes && other !== index && mayOvertake(timers[index]!, timers[other]!, { isOlder: index < other }))
    return MAX_LATENESS_MS
  return other < index ? -1 : 0
}

function mayOvertake(timer: Timer, ahead: Timer, { isOlder }: { isOlder: boolean }): boolean {
  // Node counts whole milliseconds, and the next one may begin between two calls of `setTimeout`.
  if (timer.chain === ahead.chain) return isOlder && ahead.ms > 0 && timer.ms === ahead.ms + 1
  // `orderImmediates` has already placed the immediates of a request or a reply.
  if (ahead.chain === undefined && ahead.ms <= 1) return false
  return isOlder || timer.ms < ahead.ms
}
