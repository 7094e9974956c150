/** Gives the application virtual timers, a clock that can jump, and repeatable values of `Math.random`. */
import { AsyncResource } from 'node:async_hooks'
import { syncBuiltinESMExports } from 'node:module'
import { basename } from 'node:path'
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'
import { format, promisify } from 'node:util'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import type { Activity } from './activity.ts'
import { getCaller } from './caller.ts'
import type { Method } from './patches.ts'
import { setRealTimeout } from './realTime.ts'
import { findCallSite, findPackage } from './stack.ts'
import { SLEEP_OF_PACKAGE_MS, Timer } from './timer.ts'
import { virtualizeClocks } from './virtualClocks.ts'
import { watchImmediates } from './watchScheduling.ts'

/** Node fires a longer timer at once. */
const MAX_DELAY_MS = 2 ** 31 - 1

/** Patches timers, clocks, `Math.random` and `console.assert` to delegate to the current `Caller`, until the activity ends. */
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
  virtualizeClocks(patches)
  syncBuiltinESMExports()

  patches.replace<() => number>(Math, 'random', (original) => virtualizeRandom(activity, original))
  patches.replace<Method>(console, 'assert', (original) => (holds, ...parts) => {
    const caller = getCaller()
    if (caller?.failAssertion === undefined) original(holds, ...parts)
    else if (!holds)
      caller.failAssertion(format(parts.length === 0 ? 'Assertion failed' : 'Assertion failed:', ...parts))
  })
}

/** Makes a pass say that the timers of an origin weren't tried between other steps. */
export function assumeLateTimer(activity: Activity, origin: string): void {
  const name = findPackage(origin) ?? basename(origin).replace(/:\d+:\d+$/, '')
  activity.assume(sentence`a timer of ${data(name)} doesn't fire in the middle of a request`)
}

/** The `sleep` of `splitbrain/app`. As in the simulation, it resolves to `value`. */
export function sleep(ms = 0, value?: unknown): Promise<unknown> {
  return new Promise((resolve) => {
    const wake = (): void => resolve(value)
    if (!startTimer(wake, ms, false, null)) setRealTimeout(wake, ms)
  })
}

/**
 * A package isn't loaded again, so what it draws while a copy loads outlives the run, as the ids of NestJS's modules
 * do. Those values must not repeat. All others do, so that a schedule repeats.
 */
function virtualizeRandom({ sources }: Activity, original: () => number): () => number {
  return function random() {
    const caller = getCaller()
    const place = sources.locate(findCallSite(random))
    const isLasting = caller?.process?.loaded === null && place === null
    return isLasting ? original() : (caller?.drawFraction?.(place) ?? original())
  }
}

/** Returns a timer's `origin`. Generated code counts as a package, which a user may not expect, so a pass says so. */
function findOrigin(activity: Activity, setTimer: Method, ms: number): string | null {
  const site = findCallSite(setTimer)
  if (activity.sources.locate(site) !== null) return null
  const origin = `${site.file}:${site.line}:${site.column}`
  if (ms > SLEEP_OF_PACKAGE_MS.max && activity.sources.isGenerated?.(site.file))
    assumeLateTimer(activity, origin)
  return origin
}

function startTimer(
  run: () => void,
  delay: unknown,
  isInterval: boolean,
  origin: string | null,
): Timer | undefined {
  const wanted = Math.trunc(Number(delay))
  const ms = wanted > 0 && wanted <= MAX_DELAY_MS ? wanted : 0
  return getCaller()?.startTimer?.({ ms, isInterval, origin, run: AsyncResource.bind(run) })
}

function virtualizeTimer(activity: Activity, original: Method, isInterval: boolean): Method {
  return function setTimer(callback, ms, ...args) {
    if (getCaller()?.startTimer === undefined) return original(callback, ms, ...args)
    return startTimer(() => callback(...args), ms, isInterval, findOrigin(activity, setTimer, ms))
  }
}

function virtualizeSleep(activity: Activity, original: Method): Method {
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
    const timer = startTimer(wake, ms, false, findOrigin(activity, setSleep, ms))!
    signal?.addEventListener('abort', abort)
    if (!ref) timer.unref()
    return promise
  }
}
