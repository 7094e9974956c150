/** Simulates Node's timers. The search decides when each one fires. */
import { refuse } from '../refusal.ts'
import { requireValid } from '../requireOptions.ts'
import { getLoop, type Pending } from './eventLoop.ts'
import { isObject } from './heap.ts'
import { LoopTracker } from './loop.ts'
import type { Timer } from './program.ts'
import { SyncPromise } from './syncPromise.ts'

type Callback = (...args: unknown[]) => void

/** Node fires a longer timer at once. */
const MAX_DELAY_MS = 2 ** 31 - 1

const armed = new WeakMap<object, Pending>()

export class Timeout {
  ref(): this {
    return this
  }

  unref(): this {
    return this
  }
}

/** Starts a timer, and returns its handle. `delay` is in milliseconds, and counts as 0 if it is out of range. */
export function startTimer(
  kind: Timer['kind'],
  callback: Callback,
  delay: unknown = 0,
  ...args: unknown[]
): Timeout {
  const loop = getLoop()
  loop.guard(() => requireValid(typeof callback === 'function', 'callback', '() => ...'))
  const wanted = Math.trunc(Number(delay))
  const ms = wanted > 0 && wanted <= MAX_DELAY_MS ? wanted : 0
  const timer: Timer = { kind, ms, actor: loop.actor, site: loop.site }
  const handle = new Timeout()
  const repeats = new LoopTracker(loop)
  const fire = (): void => {
    if (kind === 'interval') {
      repeats.passHead(() => args)
      arm()
    }
    callback(...args)
  }
  const arm = (): void => void armed.set(handle, loop.wait(timer, fire))
  arm()
  return handle
}

/** Like Node's, it ignores a timer that has already fired, and any value that isn't a timer. */
export function clearTimer(handle: unknown): void {
  const loop = getLoop()
  if (isObject(handle)) loop.pending = loop.pending.filter((pending) => pending !== armed.get(handle))
}

export function sleep(ms = 0, value?: unknown, options?: { readonly signal?: unknown }): SyncPromise {
  getLoop().guard(() => {
    requireValid(typeof ms === 'number' && ms <= MAX_DELAY_MS, 'ms', '1000')
    if (options?.signal) refuse('AbortSignal')
  })
  return new SyncPromise((resolve) => startTimer('timeout', resolve, ms, value))
}
