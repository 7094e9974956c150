/** mustBeMillis: checks a parameter that bounds the error of a clock. */
import type { Json } from '../../base/canonical.ts'

/** Throws `RangeError` unless the value is a number of milliseconds, 0 or more. */
export function mustBeMillis(name: string, value: Json | undefined): void {
  if (typeof value === 'number' && value >= 0 && Number.isFinite(value)) return
  throw new RangeError(`${name} is a number of milliseconds, 0 or more, such as 4, not ${String(value)}`)
}
