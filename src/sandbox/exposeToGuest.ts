/** Lets guest code call host functions without gaining access to host classes. */
import { ValueProblem } from '../base/canonical.ts'

/** Maps each error thrown to guest code back to the host error that it replaced. */
const originals = new WeakMap<object, ValueProblem>()

/**
 * Wraps a function so that it throws only built-in errors. The prototype of a host error class would lead to
 * the process's real `Error` constructor, which can read stack traces.
 */
export function exposeToGuest<Args extends unknown[], Result>(call: (...args: Args) => Result) {
  return (...args: Args): Result => {
    try {
      return call(...args)
    } catch (error) {
      throw asBuiltIn(error)
    }
  }
}

/** Returns the host error that `error` replaced, or null if there is none. */
export function originalProblem(error: object): ValueProblem | null {
  return originals.get(error) ?? null
}

function asBuiltIn(error: unknown): unknown {
  if (error instanceof ValueProblem) {
    const builtIn = new TypeError(error.message)
    originals.set(builtIn, error)
    return builtIn
  }
  return error
}
