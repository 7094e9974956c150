/** Recognizes a log that writes each invocation together with its completion, so that its order hides all overlaps. */
import { type ForeignEvent, NEMESIS } from './event.ts'

/** An overlap counts as clock skew unless it exceeds the earlier operation's duration divided by this. */
const SKEW_DIVISOR = 10n

/** Returns whether every completion directly follows its invocation, and no process's time goes back. */
export function isLogOfPairs(events: readonly ForeignEvent[], times: readonly bigint[]): boolean {
  const byProcess = Map.groupBy(events.keys(), (i) => events[i]!.process)
  const isPaired = (i: number): boolean =>
    events[i - 1]?.type === 'invoke' && events[i - 1]!.process === events[i]!.process
  return (
    completionsIn(events).every(isPaired) &&
    [...byProcess.values()].every((own) => isAscending(own.map((i) => times[i]!)))
  )
}

/**
 * Tells a log of overlapping pairs from a sequential one with skewed clocks. Its invocations or its completions must
 * also be in order, so that sorting reverses no two operations.
 */
export function hasOverlappingPairs(events: readonly ForeignEvent[], times: readonly bigint[]): boolean {
  if (!isLogOfPairs(events, times)) return false
  const pairs = completionsIn(events).map((i) => ({ start: times[i - 1]!, end: times[i]! }))
  const overlaps = pairs.slice(1).some((next, n) => {
    const { start, end } = pairs[n]!
    return end - next.start > (end - start) / SKEW_DIVISOR
  })
  return (
    overlaps && (isAscending(pairs.map(({ start }) => start)) || isAscending(pairs.map(({ end }) => end)))
  )
}

function completionsIn(events: readonly ForeignEvent[]): number[] {
  return [...events.keys()].filter((i) => events[i]!.type !== 'invoke' && events[i]!.process !== NEMESIS)
}

function isAscending(times: readonly bigint[]): boolean {
  return times.every((time, i) => i === 0 || times[i - 1]! <= time)
}
