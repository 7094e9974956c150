/**
 * SES silently removes or changes some built-ins. Each of those either gets its behavior back, or throws an error that
 * names it. `test/host/sandbox/builtIns.test.ts` finds any other difference.
 */
import { throwUnavailable } from './globals.ts'

/** The machine's own locale would make results differ from one machine to the next. */
const LOCALE = 'en-US'

/** The methods that take a locale, with its position among their arguments. */
const LOCALE_METHODS = [
  [String.prototype, 'localeCompare', 1],
  [String.prototype, 'toLocaleLowerCase', 0],
  [String.prototype, 'toLocaleUpperCase', 0],
  [Number.prototype, 'toLocaleString', 0],
  [BigInt.prototype, 'toLocaleString', 0],
] as const

/** They expose the latest match of any code in the process. */
const LAST_MATCH = /^(?:\$.|input|last\w+|\w+Context)$/

type Method = (...args: unknown[]) => unknown

/** Call this before `repairIntrinsics`, and the result between that and `hardenIntrinsics`. */
export function saveBuiltIns(): () => void {
  const [{ escape: escapePattern }, isError] = [RegExp, Reflect.get(Error, 'isError')]
  const dispose = Reflect.get(Iterator.prototype, Symbol.dispose)
  const lastMatch = Object.getOwnPropertyNames(RegExp).filter((name) => LAST_MATCH.test(name))
  return () => {
    // The host and the guests have separate constructors.
    for (const owner of [RegExp, RegExp.prototype.constructor]) define(owner, 'escape', escapePattern)
    for (const owner of [Error, Error.prototype.constructor]) define(owner, 'isError', isError)
    if (dispose !== undefined) define(Iterator.prototype, Symbol.dispose, dispose)
    for (const name of lastMatch)
      Object.defineProperty(RegExp.prototype.constructor, name, {
        get: () => throwUnavailable(`RegExp.${name}`, 'use the result of exec or match'),
      })
    define(RegExp.prototype, 'compile', () => throwUnavailable('compile', 'create a new RegExp'))
    // It would let guest code create a promise, and so run code after its call has returned.
    define(Array, 'fromAsync', () => throwUnavailable('Array.fromAsync', 'collect the items in a loop'))
    for (const [prototype, name, position] of LOCALE_METHODS)
      define(prototype, name, fixLocale(Reflect.get(prototype, name), position))
  }
}

function fixLocale(original: Method, position: number): Method {
  // Unlike a plain function, a method has no prototype object.
  return {
    method(this: unknown, ...args: unknown[]): unknown {
      args[position] ??= LOCALE
      return Reflect.apply(original, this, args)
    },
  }.method
}

function define(owner: object, name: PropertyKey, value: unknown): void {
  Object.defineProperty(owner, name, { value, writable: true, configurable: true })
}
