/** Reads and writes timestamps and intervals. The server and its clients are in UTC, so every day has 24 hours. */
import { refuse } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import { type SqlType, TIMESTAMPTZ } from './types.ts'

const ISO_TIME =
  /^([1-9]\d{3}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d(?:\.\d{1,3}0*)?)? ?(?:Z|UTC|([-+](?:0\d|1[0-5]))(?::?([0-5]\d))?)?)?$/

/** Months and years have no fixed length, so they are missing. */
const UNITS: readonly (readonly [names: RegExp, ms: number])[] = [
  [/^(?:ms|msecs?|milliseconds?)$/, 1],
  [/^(?:s|secs?|seconds?)$/, 1000],
  [/^(?:m|mins?|minutes?)$/, 60_000],
  [/^(?:h|hrs?|hours?)$/, 3_600_000],
  [/^(?:d|days?)$/, 86_400_000],
  [/^(?:w|weeks?)$/, 604_800_000],
]

/** PostgreSQL counts from the year 2000, and rounds half away from it. */
const EPOCH_MS = 946_684_800_000
const MAX_INTERVAL_MS = 1e13

/** A plain `timestamp` ignores an offset in its input. */
export function parseTime(text: string, type: SqlType): number {
  const [, day, minute = '00:00', second = '', hours = '+00', minutes = '00'] = ISO_TIME.exec(text) ?? []
  const local = `${day}T${minute}${second}`
  const ms = Date.parse(`${local}Z`)
  const midnight = Date.parse(`${day}T00:00Z`)
  if (day !== undefined && (Number.isNaN(midnight) || !formatTime(midnight).startsWith(day)))
    fail('22008', `date/time field value out of range: "${text}"`)
  if (day === undefined || Number.isNaN(ms)) refuse(`${type.name} '${text}'`)
  return type === TIMESTAMPTZ ? Date.parse(`${local}${hours}:${minutes}`) : ms
}

/** Drops the microseconds, as a JavaScript Date does. */
export function formatTime(ms: number): string {
  return new Date(Math.floor(ms)).toISOString()
}

/** Only a reading of the clock has a fraction of a millisecond. The clock's pace decides which way it rounds. */
export function roundTime(ms: number, places: number): number {
  if (!Number.isInteger(ms) && places !== 3 && places < 6) refuse(`now()::timestamp(${places})`)
  if (places > 3) return ms
  const unit = 10 ** (3 - places)
  return EPOCH_MS + Math.sign(ms - EPOCH_MS) * Math.round(Math.abs(ms - EPOCH_MS) / unit) * unit
}

/** Returns milliseconds. Refuses anything but numbers with distinct units, such as `1 hour 30 min`. */
export function parseInterval(text: string): number {
  const units = new Set(UNITS)
  let total = 0
  const rest = text
    .toLowerCase()
    .replace(/([-+]?\d+(?:\.\d+)?) *([a-z]+)(?: +|$)/gy, (field, count, name) => {
      const unit = UNITS.find(([names]) => names.test(name))
      if (unit === undefined || !units.delete(unit)) return field
      // A fraction of a second uses up the milliseconds as well.
      if (unit[1] === 1000 && count.includes('.') && !units.delete(UNITS[0]!)) return field
      total += Number(count) * unit[1]
      return ''
    })
  return rest === '' && text !== '' ? fitInterval(total) : refuse(`interval '${text}'`)
}

/** Only the clock has fractions of a millisecond. */
export function fitInterval(ms: number): number {
  const whole = Math.round(ms) + 0
  return Math.abs(ms - whole) < 1e-4 && Math.abs(ms) < MAX_INTERVAL_MS ? whole : refuse(`interval '${ms} ms'`)
}

/** The product may be longer than other intervals, as it is in a backoff that `least` caps afterwards. */
export function multiplyInterval(a: number, b: number): number {
  if (Math.abs(a * b) * 1000 >= 2 ** 63) fail('22008', 'interval out of range')
  return Number.isSafeInteger(a * b) ? a * b + 0 : fitInterval(a * b)
}

/** Refuses an interval that would shift a time out of the range in which it is exact. */
export function requireShort(ms: number): number {
  return Math.abs(ms) < MAX_INTERVAL_MS ? ms : refuse(`interval '${ms} ms'`)
}
