/** Puts the records of a file in chronological order, or reports why that order cannot be determined. */
import type { Json } from '../../base/canonical.ts'
import { type Located, problemAt } from './problem.ts'

/** The largest backward jump in time attributed to clock skew, as a fraction of the file's time span. */
const MAX_SKEW = 0.1

/**
 * Returns the records in chronological order, which is normally the order of the file. If the time jumps back
 * and different processes continue, the file is a concatenation of per-client files and is sorted by `time`.
 * Throws `ForeignProblem` if the order is inconsistent.
 */
export function chronological(records: readonly Located[]): readonly Located[] {
  const problem = indexProblem(records)
  const times = problem === null && hasIndex(records) ? null : timesOf(records)
  const parts = times === null ? [] : partsOf(times)
  if (times === null || parts.length < 2) {
    if (problem !== null) throw problem
    return records
  }
  const partOf = new Map<string, number>()
  for (const [part, [from, to]] of parts.entries())
    for (const { location, form } of records.slice(from, to)) {
      const name = processOf(form)
      const before = partOf.get(name) ?? part
      partOf.set(name, before)
      if (before === part) continue
      throw problemAt(
        records[from]!.location,
        `the time goes back from ${times[from - 1]} to ${times[from]}, as where files are joined, and process ${name} is on both sides (${location}); judge each run alone, or sort by time`,
      )
    }
  return byTime(records, times)
}

/** Returns a record's index, or null if it is missing or negative. */
function indexOf({ form }: Located): number | null {
  const { index } = form as { readonly index?: Json }
  return typeof index === 'number' && index >= 0 ? index : null
}

function hasIndex(records: readonly Located[]): boolean {
  return records.every((map) => indexOf(map) !== null)
}

/** Returns an error for the first index that is not greater than its predecessor, or null. */
function indexProblem(records: readonly Located[]): Error | null {
  let before: { readonly index: number; readonly location: string } | null = null
  for (const map of records) {
    const [index, { location }] = [indexOf(map), map]
    if (index === null) continue
    if (before !== null && index === before.index)
      return problemAt(
        location,
        `the index ${index} again, as at ${before.location}; one history has each index once`,
      )
    if (before !== null && index < before.index)
      return problemAt(
        location,
        `the index ${index} after ${before.index} at ${before.location}; sort by index: operations stand in the order in which they happened`,
      )
    before = { index, location }
  }
  return null
}

/**
 * Returns the time of each record, or null if any is missing. Nanosecond timestamps exceed the precision of a
 * double, so they arrive as strings.
 */
export function timesOf(records: readonly Located[]): readonly number[] | null {
  const times = records.map(({ form }) => {
    const { time } = form as { readonly time?: Json }
    if (typeof time === 'number') return time
    if (typeof time !== 'string') return Number.NaN
    return /^\d+(?:\.\d+)?$/.test(time) ? Number(time) : secondsOf(time)
  })
  return times.length === 0 || times.some(Number.isNaN) ? null : times
}

const DATE = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d(?:[.,]\d+)?)/

/**
 * Converts a date to seconds, for ordering only: every month counts as 31 days. Returns NaN if it is invalid.
 */
function secondsOf(text: string): number {
  const [year, month, day, hour, minute, second] = (DATE.exec(text) ?? [])
    .slice(1)
    .map((part) => Number(part.replace(',', '.')))
  return ((((year! * 12 + month!) * 31 + day!) * 24 + hour!) * 60 + minute!) * 60 + second!
}

/** Returns the index range of each concatenated file. */
function partsOf(times: readonly number[]): readonly (readonly [from: number, to: number])[] {
  const [earliest, latest] = times.reduce(([a, b], time) => [Math.min(a, time), Math.max(b, time)], [
    Number.POSITIVE_INFINITY,
    Number.NEGATIVE_INFINITY,
  ] as [number, number])
  const jump = (latest - earliest) * MAX_SKEW
  const begins = times.flatMap((time, i) => (i === 0 || time < times[i - 1]! - jump ? [i] : []))
  return begins.map((from, i) => [from, begins[i + 1] ?? times.length])
}

/** Sorts records by time. On a tie, invocations precede responses, so the operations count as concurrent. */
export function byTime(records: readonly Located[], times: readonly number[]): readonly Located[] {
  const last = new Map<string, { time: number; tieBreak: number }>()
  const entries = records.map((map, i) => {
    const name = processOf(map.form)
    const before = last.get(name)
    // Preserve each client's program order even if its clock goes backward.
    const time = Math.max(times[i]!, before?.time ?? times[i]!)
    const isInvocation = (map.form as { readonly type?: Json }).type === 'invoke'
    const tieBreak = (before?.time === time ? before.tieBreak : 0) + (isInvocation ? 1 : 2)
    last.set(name, { time, tieBreak })
    return { map, time, tieBreak, isInvocation }
  })
  return entries
    .sort(
      (a, b) => a.time - b.time || a.tieBreak - b.tieBreak || Number(b.isInvocation) - Number(a.isInvocation),
    )
    .map(({ map }) => map)
}

function processOf(form: Json): string {
  return String((form as { readonly process?: Json }).process)
}
