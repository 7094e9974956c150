/** Gives the application virtual timers, a clock that can jump, and repeatable values of `Math.random`. */
import { AsyncResource } from 'node:async_hooks'
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Activity } from './activity.ts'
import { getCaller } from './caller.ts'
import type { Method } from './patches.ts'
import { setRealTimeout } from './realTime.ts'
import { isCalledByOwnCode } from './stack.ts'
import { Timer } from './timer.ts'
import { watchImmediates } from './watchScheduling.ts'

/** Node fires a longer timer at once. */
const MAX_DELAY_MS = 2 ** 31 - 1

/** Patches timers, clocks and `Math.random` to delegate to the current `Caller`, until the activity ends. */
export function virtualizeTime(activity: Activity): void {
  const { patches } = activity
  // This is undone last, once the modules have their own functions back.
  patches.onRestore(syncBuiltinESMExports)
  patches.replace<Method>(timerPromises, 'setTimeout', (original) => virtualizeSleep(activity, original))
  for (const owner of [globalThis, timers]) {
    patches.replace<Method>(owner, 'setTimeout', (original) =>
      Object.assign(virtualizeTimer(activity, original, false), {
        [promisify.custom]: timerPromises.setTimeout,
      }),
    )
    patches.replace<Method>(owner, 'setInterval', (original) => virtualizeTimer(activity, original, true))
    for (const name of ['clearTimeout', 'clearInterval'])
      patches.replace<Method>(
        owner,
        name,
        (original) => (timer) => (timer instanceof Timer ? void timer.close() : original(timer)),
      )
  }
  watchImmediates(activity)
  syncBuiltinESMExports()

  const shift = (read: () => number) => (): number => {
    const offset = getCaller()?.readOffset?.() ?? 0
    return read() + offset
  }
  patches.replace<() => number>(Date, 'now', shift)
  patches.replace<() => number>(performance, 'now', (original) => shift(original.bind(performance)))
  patches.replace<DateConstructor>(
    globalThis,
    'Date',
    (original) =>
      new Proxy(original, {
        construct: (target, args, subclass) =>
          Reflect.construct(target, args.length === 0 ? [Date.now()] : args, subclass),
      }),
  )
  patches.replace<() => number>(
    Math,
    'random',
    (original) => () => getCaller()?.drawFraction?.() ?? original(),
  )
}

/** The `sleep` of `splitbrain/app`. */
export function sleep(ms = 0): Promise<void> {
  return new Promise((resolve) => startTimer(resolve, ms, false, true) ?? setRealTimeout(resolve, ms))
}

function startTimer(run: () => void, delay: unknown, isInterval: boolean, isOwn: boolean): Timer | undefined {
  const wanted = Math.trunc(Number(delay))
  const ms = wanted > 0 && wanted <= MAX_DELAY_MS ? wanted : 0
  return getCaller()?.startTimer?.({ ms, isInterval, isOwn, run: AsyncResource.bind(run) })
}

function virtualizeTimer({ sources }: Activity, original: Method, isInterval: boolean): Method {
  return function setTimer(callback, ms, ...args) {
    if (getCaller()?.startTimer === undefined) return original(callback, ms, ...args)
    return startTimer(() => callback(...args), ms, isInterval, isCalledByOwnCode(sources, setTimer))
  }
}

function virtualizeSleep({ sources }: Activity, original: Method): Method {
  return function setSleep(ms, value, options: { signal?: AbortSignal; ref?: boolean } = {}) {
    const { signal, ref = true } = options
    if (getCaller()?.startTimer === undefined || signal?.aborted) return original(ms, value, options)
    const { promise, resolve } = Promise.withResolvers()
    const abort = (): void => {
      timer.close()
      // Node's own function rejects with the usual error.
      resolve(original(ms, value, options))
    }
    const wake = (): void => {
      signal?.removeEventListener('abort', abort)
      resolve(value)
    }
    const timer = startTimer(wake, ms, false, isCalledByOwnCode(sources, setSleep))!
    signal?.addEventListener('abort', abort)
    if (!ref) timer.unref()
    return promise
  }
}
