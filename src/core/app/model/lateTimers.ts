/**
 * Node's timers run late. That can't reorder two timers that start together, but a **chained** one, which another timer's
 * callback starts, inherits the delay. So it may fire on either side of a timer that is due at about the same time.
 */
import type { Timer } from '../process/program.ts'
import { GRAIN_MS } from './deadlines.ts'
import type { Firing } from './processMoves.ts'
import { isTimer } from './status.ts'

/** Given the firing of a process's earliest timer, returns those of its other timers that may come first instead. */
export function listOvertakings(first: Firing): Firing[] {
  const { statuses, snapshot } = first.process
  if (statuses.length < 2) return []
  const queue = statuses
    .flatMap((at, index) =>
      isTimer(at) && at <= first.at + GRAIN_MS
        ? { at, index, timer: snapshot.operations[index] as Timer }
        : [],
    )
    .sort((a, b) => a.at - b.at)
  return queue
    .filter(
      ({ timer, index }, place) =>
        place > 0 &&
        queue
          .slice(0, place)
          .every((ahead) => mayOvertake(timer, ahead.timer, { isOlder: index < ahead.index })),
    )
    .map(({ at, index }) => ({ ...first, at, index, overtakes: true }))
}

function mayOvertake(timer: Timer, ahead: Timer, { isOlder }: { isOlder: boolean }): boolean {
  // Node counts whole milliseconds, and the next one may begin between two calls of `setTimeout`.
  if (timer.chain === ahead.chain) return isOlder && ahead.ms > 0 && timer.ms === ahead.ms + 1
  // `orderImmediates` has already placed the immediates of a request or a reply.
  if (ahead.chain === undefined && ahead.ms <= 1) return false
  return isOlder || timer.ms < ahead.ms
}
