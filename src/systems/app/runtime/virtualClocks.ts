/** Makes every clock that the application can read jump with its virtual timers. */
import process from 'node:process'
import { getCaller } from './caller.ts'
import type { Patches } from './patches.ts'

const NS_PER_MS = 1_000_000
const NS_PER_SECOND = 1_000_000_000n

export function virtualizeClocks(patches: Patches): void {
  const shift = (read: () => number) => (): number => readOffsetMs() + read()
  patches.replace<() => number>(Date, 'now', shift)
  patches.replace<() => number>(performance, 'now', (original) => shift(original.bind(performance)))
  patches.replace<() => number>(process, 'uptime', (original) => () => original() + readOffsetMs() / 1000)
  patches.replace<typeof process.hrtime>(process, 'hrtime', virtualizeHrtime)
  patches.replace<DateConstructor>(
    globalThis,
    'Date',
    (original) =>
      new Proxy(original, {
        construct: (target, args, subclass) =>
          Reflect.construct(target, args.length === 0 ? [Date.now()] : args, subclass),
      }),
  )
  // Node can be built without it.
  if (typeof Temporal !== 'undefined') virtualizeTemporal(patches)
}

function readOffsetMs(): number {
  return getCaller()?.readOffset?.() ?? 0
}

function virtualizeHrtime(original: typeof process.hrtime): typeof process.hrtime {
  const bigint = (): bigint => original.bigint() + BigInt(Math.round(readOffsetMs() * NS_PER_MS))
  const hrtime = ([seconds, nanoseconds] = [0, 0]): [number, number] => {
    const elapsed = bigint() - BigInt(seconds) * NS_PER_SECOND - BigInt(nanoseconds)
    return [Number(elapsed / NS_PER_SECOND), Number(elapsed % NS_PER_SECOND)]
  }
  return Object.assign(hrtime, { bigint })
}

function virtualizeTemporal(patches: Patches): void {
  const { Now } = Temporal
  const instant = (): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(Math.floor(Date.now()))
  const zonedDateTimeISO: typeof Now.zonedDateTimeISO = (zone = Now.timeZoneId()) =>
    instant().toZonedDateTimeISO(zone)
  const readers: Partial<typeof Now> = {
    instant,
    zonedDateTimeISO,
    plainDateTimeISO: (zone) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone) => zonedDateTimeISO(zone).toPlainTime(),
  }
  for (const [name, read] of Object.entries(readers)) patches.replace(Now, name, () => read)
}
