/** Detects checks that read the clock or generate random numbers, which makes their runs irreproducible. */

/**
 * Installs hooks that call `report` whenever code in a `hidden` folder reads the time or generates a random
 * number, either directly or through a library. Calls made by Vitest and the check helpers are ignored. Use
 * this only on the course's own checks, because it captures a stack trace on every call and is easy to
 * circumvent.
 */
export function detectNondeterminism(report: (call: string) => void): void {
  const reporting = (name: string, call: () => number) => (): number => {
    if (isCalledByChecks()) report(name)
    return call()
  }
  globalThis.Math = Object.defineProperties({} as Math, {
    ...Object.getOwnPropertyDescriptors(Math),
    random: { value: reporting('Math.random()', Math.random) },
  })
  globalThis.Date = reportingDate(reporting('Date.now()', Date.now), report)
  const { performance } = globalThis
  const now = reporting('performance.now()', () => performance.now())
  Object.defineProperty(globalThis, 'performance', {
    configurable: true,
    value: new Proxy(performance, {
      get(target, name) {
        if (name === 'now') return now
        const value: unknown = Reflect.get(target, name, target)
        return typeof value === 'function' ? value.bind(target) : value
      },
    }),
  })
}

/** Returns a replacement for `Date`. A `Proxy` won't work, because the properties of `Date` are frozen. */
function reportingDate(now: () => number, report: (call: string) => void): DateConstructor {
  const RealDate = Date
  function ReportingDate(...args: []): Date | string {
    if (args.length === 0 && isCalledByChecks()) report('new Date()')
    return new.target ? Reflect.construct(RealDate, args, new.target) : RealDate()
  }
  Object.setPrototypeOf(ReportingDate, RealDate)
  Object.defineProperties(ReportingDate, { now: { value: now }, prototype: { value: RealDate.prototype } })
  return ReportingDate as unknown as DateConstructor
}

/** Returns whether the first stack frame outside third-party libraries is in a `hidden` folder. */
function isCalledByChecks(): boolean {
  const limit = Error.stackTraceLimit
  Error.stackTraceLimit = 60
  const { stack = '' } = new Error('the caller')
  Error.stackTraceLimit = limit
  const frames = stack.split('\n').filter((line) => line.startsWith('    at '))
  const caller = frames
    .slice(2)
    .find((frame) => !/node_modules\/(?!vitest|@vitest)/.test(frame.replaceAll('\\', '/')))
  return caller !== undefined && /[\\/]hidden[\\/]/.test(caller)
}
