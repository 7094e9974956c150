/** Simulates `Date` on a machine whose time zone is UTC. */

import { getLoop } from './eventLoop.ts'
import { CLOCK_LABEL, HIDDEN_TIME, hideDate } from './hiddenValues.ts'
import type { CalendarUnit } from './program.ts'

const UNITS = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds']
const LOCALE_METHODS = ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'] as const

/** The units of the calendar on which a method's result depends. */
const CALENDAR_UNITS: readonly (readonly [RegExp, readonly CalendarUnit[]])[] = [
  [/Minutes$/, ['minute']],
  [/Hours$/, ['hour']],
  [/Day$|^to(?:ISO|Date)String$/, ['day']],
  [/(?:Date|Month|Year)$/, ['day', 'month']],
  [/^toLocale/, ['hour', 'day', 'month']],
]

/** Returns the application's `Date`. It isn't a subclass, because its parent would expose the real clock. */
export function makeDateClass(): { readonly prototype: object } {
  const real: Record<string, unknown> = Object.getPrototypeOf(new Date(0))
  function SimulatedDate(...args: [number?, ...number[]]): Date | string {
    const isPlainNow = args.length === 0 && (new.target as unknown) === SimulatedDate
    if (isPlainNow && getLoop().peekClock() === HIDDEN_TIME) return hideDate(CLOCK_LABEL)
    const date = new Date(readTime(args))
    return new.target ? Object.setPrototypeOf(date, new.target.prototype) : formatDate.call(date)
  }
  const local = UNITS.flatMap((unit) =>
    ['get', 'set'].map((verb) => [verb + unit, real[`${verb}UTC${unit}`]]),
  )
  const methods = {
    ...Object.fromEntries([...local, ...LOCALE_METHODS.map((name) => [name, formatInUtc(name)])]),
    constructor: SimulatedDate,
    getTimezoneOffset: () => 0,
    toDateString: formatDay,
    toTimeString: formatTime,
    toString: formatDate,
  }
  const watched = Object.getOwnPropertyNames(real).flatMap((name) => {
    const units = CALENDAR_UNITS.find(([pattern]) => pattern.test(name))?.[1]
    return units === undefined ? [] : [[name, noteUnits(Reflect.get(methods, name) ?? real[name], units)]]
  })
  const hidden = [...Object.entries(methods), ...watched].map(([name, value]) => [name, { value }])
  SimulatedDate.prototype = Object.create(real, Object.fromEntries(hidden))
  Object.defineProperty(SimulatedDate, Symbol.hasInstance, {
    value: (value: unknown) => value instanceof Date,
  })
  return Object.assign(SimulatedDate, { now: () => getLoop().readClock(), parse: parseTime, UTC: Date.UTC })
}

function noteUnits(method: unknown, units: readonly CalendarUnit[]): unknown {
  return function (this: Date, ...args: unknown[]): unknown {
    for (const unit of units) getLoop().effects.calendarUnits.add(unit)
    return Reflect.apply(method as () => unknown, this, args)
  }
}

function readTime(args: readonly unknown[]): number {
  if (args.length === 0) return getLoop().readClock()
  if (args.length > 1) return Date.UTC(...(args as [number]))
  return typeof args[0] === 'string' ? parseTime(args[0]) : Number(args[0])
}

function parseTime(text: string): number {
  const hasZone = /^[\d-]+$|Z$|GMT|UTC|:[\d.]+ ?[+-]\d/.test(text)
  return Date.parse(hasZone ? text : `${text}Z`)
}

function formatDay(this: Date): string {
  if (Number.isNaN(this.getTime())) return this.toUTCString()
  const [weekday, day, month, year] = this.toUTCString().split(/,? /)
  return `${weekday} ${month} ${day} ${year}`
}

function formatTime(this: Date): string {
  return this.toUTCString().replace(/.* (\S+) GMT/, '$1 GMT+0000 (Coordinated Universal Time)')
}

function formatDate(this: Date): string {
  return Number.isNaN(this.getTime())
    ? this.toUTCString()
    : `${formatDay.call(this)} ${formatTime.call(this)}`
}

function formatInUtc(name: (typeof LOCALE_METHODS)[number]): unknown {
  return function (this: Date, locale = 'en-US', options: Intl.DateTimeFormatOptions = {}): string {
    return new Date(this.getTime())[name](locale, { ...options, timeZone: options.timeZone ?? 'UTC' })
  }
}
