/** Simulates Node's timers. The search decides when each one fires. */
import { refuse } from '../refusal.ts'
import { requireValid } from '../requireOptions.ts'
import { type EventLoop, getLoop, type Pending } from './eventLoop.ts'
import { isObject } from './heap.ts'
import { LoopTracker } from './loop.ts'
import type { Effects, Timer } from './program.ts'
import { SyncPromise } from './syncPromise.ts'

type Callback = (...args: unknown[]) => void

/** Node fires a longer timer at once. */
const MAX_DELAY_MS = 2 ** 31 - 1

const armed = new WeakMap<object, Pending>()
/** Each starts its timer again, from now. A timer that has been cleared has none. */
const restarts = new WeakMap<object, () => void>()
/** The timers that the application has passed to `unref`. It changes nothing here, since a server keeps running. */
const unreferenced = new WeakSet<object>()
/** The timers of `setImmediate`, each with the event that started it. */
const immediates = new WeakMap<Pending, Effects>()
/** For each event in which a timer has fired, the `chain` of the timers that it starts. */
const chains = new WeakMap<Effects, number>()

export class Timeout {
  ref(): this {
    unreferenced.delete(this)
    return this
  }

  unref(): this {
    unreferenced.add(this)
    return this
  }

  hasRef(): boolean {
    return !unreferenced.has(this)
  }

  refresh(): this {
    restarts.get(this)?.()
    return this
  }

  close(): this {
    clearTimer(this)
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
  // Node rounds 0 up to 1, so such a timer doesn't overtake one of 1 ms.
  const least = loop.pending.some(({ operation }) => operation.kind === 'timeout' && operation.ms === 1)
    ? 1
    : 0
  const ms = wanted > 0 && wanted <= MAX_DELAY_MS ? wanted : kind === 'timeout' ? least : 0
  const timer: Timer = { kind, ms, actor: loop.actor, site: loop.site }
  const handle = new Timeout()
  const repeats = new LoopTracker(loop)
  let due = 0
  const fire = (): void => {
    loop.slept = Math.max(loop.slept, due)
    if (kind !== 'round') chains.set(loop.effects, findFreeChain(loop))
    if (kind === 'interval') {
      repeats.passHead(() => args)
      arm()
    }
    callback(...args)
  }
  const arm = (): void => {
    due = loop.slept + ms
    const chain = kind === 'round' ? undefined : chains.get(loop.effects)
    armed.set(handle, loop.wait(chain === undefined ? timer : { ...timer, chain }, fire))
  }
  restarts.set(handle, () => {
    disarm(handle)
    arm()
  })
  arm()
  return handle
}

/** Returns the lowest free number, so that a loop of sleeps returns to the same state. */
function findFreeChain({ pending }: EventLoop): number {
  let chain = 0
  while (pending.some(({ operation }) => operation.kind !== 'call' && operation.chain === chain)) chain++
  return chain
}

export function startImmediate(callback: Callback, ...args: unknown[]): Timeout {
  const handle = startTimer('timeout', callback, 0, ...args)
  const pending = armed.get(handle)!
  const loop = getLoop()
  const previous = loop.pending.findLast((other) => immediates.has(other))?.operation as Timer | undefined
  pending.operation = { ...(pending.operation as Timer), ms: previous?.ms ?? 0 }
  immediates.set(pending, loop.effects)
  return handle
}

/**
 * Call this after each event. Timers that tie fire in the order of `pending`, so it moves the new immediates before or
 * behind the timers of 0 or 1 ms. After I/O, Node runs an immediate first, and otherwise either order is possible.
 */
export function orderImmediates(loop: EventLoop, { isAfterIo }: { isAfterIo: boolean }): void {
  const isNew = (pending: Pending): boolean => immediates.get(pending) === loop.effects
  const isRival = (pending: Pending): boolean =>
    pending.operation.kind !== 'call' && pending.operation.ms <= 1 && !immediates.has(pending)
  if (!loop.pending.some(isNew) || !loop.pending.some(isRival)) return
  const isLast = isAfterIo || !loop.chooseEither() ? isRival : isNew
  if (isLast === isNew) {
    const ms = Math.max(...loop.pending.filter(isRival).map(({ operation }) => (operation as Timer).ms))
    for (const pending of loop.pending.filter(isNew))
      pending.operation = { ...(pending.operation as Timer), ms }
  }
  loop.pending = loop.pending.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)))
}

/** Like Node's, it ignores a timer that has already fired, and any value that isn't a timer. */
export function clearTimer(handle: unknown): void {
  if (!isObject(handle)) return
  restarts.delete(handle)
  disarm(handle)
}

function disarm(handle: object): void {
  const loop = getLoop()
  loop.pending = loop.pending.filter((pending) => pending !== armed.get(handle))
}

export function sleep(ms = 0, value?: unknown, options?: { readonly signal?: unknown }): SyncPromise {
  getLoop().guard(() => {
    requireValid(typeof ms === 'number' && ms <= MAX_DELAY_MS, 'ms', '1000')
    if (options?.signal) refuse('AbortSignal')
  })
  return new SyncPromise((resolve) => startTimer('timeout', resolve, ms, value))
}
