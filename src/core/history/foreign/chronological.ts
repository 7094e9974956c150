/** Puts the events of a file in chronological order, or reports why that order cannot be determined. */
import { count } from '../../base/verdict.ts'
import { type ForeignEvent, NEMESIS } from './event.ts'
import type { NamedRecord } from './fields.ts'
import type { ImportNotes } from './importNotes.ts'
import { hasOverlappingPairs, isLogOfPairs } from './logOfPairs.ts'
import { problemAt } from './problem.ts'
import { compareTimes, parseTime, toNanoseconds } from './time.ts'

/** A backward jump in time counts as clock skew unless it exceeds the total time span divided by this. */
const SKEW_DIVISOR = 10n

/**
 * Returns the events of `records` in chronological order, which is normally the order of the file. If the
 * time jumps back and different processes continue, the file is a concatenation of per-client files and is
 * sorted by `time`. So is a log of pairs, which writes each invocation together with its completion. Throws
 * `ForeignProblem` if the order is inconsistent.
 */
export function orderEvents(
  records: readonly NamedRecord[],
  events: readonly ForeignEvent[],
  notes: ImportNotes,
): readonly ForeignEvent[] {
  const problem = indexProblem(records)
  const isIndexed = problem === null && records.every((record) => indexOf(record) !== null)
  const times = timesOf(records, notes)
  const parts = times === null || isIndexed ? [] : splitAtTimeJumps(times)
  if (times === null || parts.length < 2) {
    if (problem !== null) throw problem
    if (times === null) return events
    if (!isIndexed && hasOverlappingPairs(events, times)) return sortPairs(events, times, notes)
    noteDisorder(events, times, notes)
    return isIndexed ? events : markTies(events, times)
  }
  const partOf = new Map<ForeignEvent['process'], number>()
  for (const [part, [from, to]] of parts.entries())
    for (let i = from; i < to; i++) {
      const { location, process: client } = events[i]!
      const before = partOf.get(client) ?? part
      partOf.set(client, before)
      if (before === part) continue
      if (problem === null && isLogOfPairs(events, times)) return sortPairs(events, times, notes)
      throw problemAt(
        records[from]!.location,
        `the time goes back from ${records[from - 1]!.fields.time} to ${records[from]!.fields.time}, as where files are joined, and process ${records[i]!.fields.process} is on both sides (${location}); judge each run alone, or sort by time`,
      )
    }
  notes.add('order', `The file joins ${parts.length} logs, which were merged by time.`)
  return sortByTime(events, times)
}

function sortPairs(
  events: readonly ForeignEvent[],
  times: readonly bigint[],
  notes: ImportNotes,
): readonly ForeignEvent[] {
  notes.add('order', 'The file lists each invocation together with its completion, so it was sorted by time.')
  return sortByTime(events, times)
}

/**
 * Marks consecutive events with the same time as a `group` if one client's response is listed before another
 * client's invocation. The file implies an order for those two operations, but they may have overlapped.
 */
function markTies(events: readonly ForeignEvent[], times: readonly bigint[]): readonly ForeignEvent[] {
  const marked = [...events]
  const positions = [...events.keys()].filter((i) => events[i]!.process !== NEMESIS)
  for (let from = 0, to = 1; from < positions.length; from = to++) {
    while (to < positions.length && times[positions[to]!] === times[positions[from]!]) to++
    const tied = positions.slice(from, to)
    const answered = new Set<ForeignEvent['process']>()
    let isGuess = false
    for (const { type, process: client } of tied.map((i) => events[i]!)) {
      if (type !== 'invoke') answered.add(client)
      else isGuess ||= answered.size > Number(answered.has(client))
    }
    if (isGuess) for (const i of tied) marked[i] = { ...events[i]!, group: `time ${from}` }
  }
  return marked
}

/** Adds a note if sorting by time would change which operations overlap. */
function noteDisorder(events: readonly ForeignEvent[], times: readonly bigint[], notes: ImportNotes): void {
  const outOfOrder: string[] = []
  let lastInvoked = times.reduce((a, b) => (a < b ? a : b))
  let lastReturned = lastInvoked
  for (const [i, { type, process: client, location }] of events.entries()) {
    const time = times[i]!
    if (client === NEMESIS) continue
    if (time < (type === 'invoke' ? lastReturned : lastInvoked)) outOfOrder.push(location)
    if (type === 'invoke' && time > lastInvoked) lastInvoked = time
    if (type !== 'invoke' && time > lastReturned) lastReturned = time
  }
  if (outOfOrder.length > 0)
    notes.add(
      'order',
      `The order of the file was used, although the time goes back in ${count(outOfOrder.length, 'record')}, first at ${outOfOrder[0]}. Sort the file if the times are right.`,
    )
}

/** Returns a record's index, or null if it is missing or negative. */
function indexOf({ fields: { index } }: NamedRecord): number | null {
  return typeof index === 'number' && index >= 0 ? index : null
}

/** Returns an error for the first index that is not greater than its predecessor, or null. */
function indexProblem(records: readonly NamedRecord[]): Error | null {
  let before: { readonly index: number; readonly location: string } | null = null
  for (const record of records) {
    const [index, { location }] = [indexOf(record), record]
    if (index === null) continue
    if (before !== null && index === before.index)
      return problemAt(
        location,
        `the index ${index} again, as at ${before.location}; one history has each index once`,
      )
    if (before !== null && index < before.index)
      return problemAt(
        location,
        `the index ${index} after ${before.index} at ${before.location}; sort by index: operations must be listed in the order in which they happened`,
      )
    before = { index, location }
  }
  return null
}

/** Returns the time of each record. If any is missing or invalid, reports the field as ignored instead. */
function timesOf(records: readonly NamedRecord[], notes: ImportNotes): readonly bigint[] | null {
  const times: bigint[] = []
  const clock = parseTime(records[0]?.fields.time)?.clock
  for (const { fields, layout } of records) {
    const time = parseTime(fields.time)
    if (time === null || time.clock !== clock) break
    times.push(toNanoseconds(time.amount, time.unit ?? layout.units.time ?? -9))
  }
  if (times.length > 0 && times.length === records.length) return times
  const timed = records.find(({ fields }) => (fields.time ?? null) !== null)
  if (timed !== undefined) notes.ignoreField(timed.layout.names.time!)
  return null
}

/** Splits concatenated logs where the time jumps back, and returns the index range of each log. */
function splitAtTimeJumps(times: readonly bigint[]): readonly (readonly [from: number, to: number])[] {
  const span = times.reduce((a, b) => (a > b ? a : b)) - times.reduce((a, b) => (a < b ? a : b))
  const jump = span / SKEW_DIVISOR
  const begins = times.flatMap((time, i) => (i === 0 || time < times[i - 1]! - jump ? [i] : []))
  return begins.map((from, i) => [from, begins[i + 1] ?? times.length])
}

/** The sort order of events that have the same time. */
const [FIRST, BETWEEN, LAST] = [0, 1, 2]

interface Entry {
  readonly event: ForeignEvent
  readonly time: bigint
  place: number
}

/**
 * Sorts events by time, keeping each client's own order. On a tie, invocations precede responses, so the
 * operations count as concurrent. That is impossible if several clients each receive a response and send
 * their next request at the same instant, so those events are marked as a `group`.
 */
export function sortByTime(
  events: readonly ForeignEvent[],
  times: readonly bigint[],
): readonly ForeignEvent[] {
  const last = new Map<ForeignEvent['process'], Entry>()
  const entries = events.map((event, i): Entry => {
    const before = last.get(event.process)
    // Preserve each client's program order even if its clock goes backward.
    const time = before !== undefined && before.time > times[i]! ? before.time : times[i]!
    const entry = { event, time, place: event.type === 'invoke' ? FIRST : LAST }
    if (before?.time === time && before.place === LAST) before.place = entry.place = BETWEEN
    else if (before?.time === time && before.place === BETWEEN && entry.place === FIRST) entry.place = BETWEEN
    last.set(event.process, entry)
    return entry
  })
  entries.sort((a, b) => compareTimes(a.time, b.time) || a.place - b.place)
  const sorted: ForeignEvent[] = []
  for (let from = 0, to = 1; from < entries.length; from = to++) {
    const { time, place, event: first } = entries[from]!
    while (place === BETWEEN && entries[to]?.place === BETWEEN && entries[to]!.time === time) to++
    const tied = entries.slice(from, to)
    const isGuess = tied.some(({ event }) => event.process !== first.process)
    for (const { event } of tied) sorted.push(isGuess ? { ...event, group: `time ${from}` } : event)
  }
  return sorted
}
