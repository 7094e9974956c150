/** A promise whose callbacks run in the standard order, but on the simulated event loop, which drains synchronously. */
import { sentence } from '../../base/text/localizableText.ts'
import { getLoop, type Job } from './eventLoop.ts'
import { isObject } from './heap.ts'

type Settle = (value?: unknown) => void
type Executor = (resolve: Settle, reject: Settle) => void
type Handler = ((value: never) => unknown) | undefined

/** Returns a promise's number, or null for any other value. It isn't a method, which the application could call. */
export let findPromiseNumber: (value: unknown) => number | null

export class SyncPromise {
  #status: 'pending' | 'fulfilled' | 'rejected' = 'pending'
  #value: unknown
  readonly #waiters: Job[] = []
  readonly #number = getLoop().promiseCount++

  static {
    findPromiseNumber = (value) => (isObject(value) && #number in value ? value.#number : null)
  }

  constructor(executor: Executor) {
    getLoop().heap.reveal(this, () => [this.#status, this.#value, ...this.#waiters.map(({ run }) => run)])
    this.#execute(executor)
  }

  #execute(executor: Executor): void {
    let isResolved = false
    const allowOnce =
      (settle: Settle): Settle =>
      (value) => {
        getLoop().effects.hasLostRace ||= isResolved
        if (isResolved) return
        isResolved = true
        settle(value)
      }
    const reject = allowOnce((error) => this.#settle('rejected', error))
    try {
      executor(
        allowOnce((value) => this.#resolve(value)),
        reject,
      )
    } catch (error) {
      reject(error)
    }
  }

  #resolve(value: unknown): void {
    const loop = getLoop()
    const then: unknown = isObject(value) ? Reflect.get(value, 'then') : undefined
    if (typeof then !== 'function') return this.#settle('fulfilled', value)
    loop.touched.push(this.#number)
    loop.jobs.push(loop.makeJob(() => this.#execute((...settlers) => Reflect.apply(then, value, settlers))))
  }

  #settle(status: 'fulfilled' | 'rejected', value: unknown): void {
    const loop = getLoop()
    this.#status = status
    this.#value = value
    if (status === 'rejected') loop.inspectError(value)
    if (this.#waiters.length > 0) loop.touched.push(this.#number)
    else if (status === 'rejected') loop.unhandled.set(this, { error: value, site: loop.site })
    loop.jobs.push(...this.#waiters.splice(0))
  }

  // biome-ignore lint/suspicious/noThenProperty: This is a promise.
  then(onFulfilled?: Handler, onRejected?: Handler): SyncPromise {
    const loop = getLoop()
    loop.unhandled.delete(this)
    return new SyncPromise((resolve, reject) => {
      const job = loop.makeJob(() => {
        const [handler, passOn] = this.#status === 'fulfilled' ? [onFulfilled, resolve] : [onRejected, reject]
        if (typeof handler !== 'function') return passOn(this.#value)
        try {
          resolve(handler(this.#value as never))
        } catch (error) {
          reject(error)
        }
      })
      if (this.#status !== 'pending') return void loop.jobs.push(job)
      this.#waiters.push(job)
      loop.touched.push(this.#number)
    })
  }

  catch(onRejected: Handler): SyncPromise {
    return this.then(undefined, onRejected)
  }

  finally(cleanUp: () => unknown): SyncPromise {
    if (typeof cleanUp !== 'function') return this.then()
    return this.then(
      (value) => SyncPromise.resolve(cleanUp()).then(() => value),
      (error) =>
        SyncPromise.resolve(cleanUp()).then(() => {
          throw error
        }),
    )
  }

  /** This and the next three members catch a missing await, as in `db.query(...).rows`. */
  get rows(): never {
    return refuseUnawaited()
  }

  get rowCount(): never {
    return refuseUnawaited()
  }

  [Symbol.toPrimitive](): never {
    return refuseUnawaited()
  }

  toJSON(): never {
    return refuseUnawaited()
  }

  static resolve(value?: unknown): SyncPromise {
    return value instanceof SyncPromise ? value : new SyncPromise((resolve) => resolve(value))
  }

  static reject(error: unknown): SyncPromise {
    return new SyncPromise((_, reject) => reject(error))
  }

  static try(run: (...args: unknown[]) => unknown, ...args: unknown[]): SyncPromise {
    return new SyncPromise((resolve) => resolve(run(...args)))
  }

  static withResolvers(): object {
    let resolvers = {}
    const promise = new SyncPromise((resolve, reject) => {
      resolvers = { resolve, reject }
    })
    return { promise, ...resolvers }
  }

  static race(items: Iterable<unknown>): SyncPromise {
    return new SyncPromise((resolve, reject) => {
      for (const item of items) SyncPromise.resolve(item).then(resolve, reject)
    })
  }

  static all(items: Iterable<unknown>): SyncPromise {
    return new SyncPromise((resolve, reject) => gather(items, (keep) => [keep, reject], resolve))
  }

  static allSettled(items: Iterable<unknown>): SyncPromise {
    const keepBoth = (keep: Settle): [Settle, Settle] => [
      (value) => keep({ status: 'fulfilled', value }),
      (reason) => keep({ status: 'rejected', reason }),
    ]
    return new SyncPromise((resolve) => gather(items, keepBoth, resolve))
  }

  static any(items: Iterable<unknown>): SyncPromise {
    return new SyncPromise((resolve, reject) =>
      gather(
        items,
        (keep) => [resolve, keep],
        (errors) => reject(new AggregateError(errors, 'All promises were rejected')),
      ),
    )
  }
}

export function refuseUnawaited(): never {
  return getLoop().refuse(sentence`a promise is used as a value; is an await missing?`)
}

/** Implements `all`, `allSettled` and `any`. Calls `finish` once a handler of every item has called `keep`. */
function gather(
  items: Iterable<unknown>,
  makeHandlers: (keep: Settle) => [Settle, Settle],
  finish: (kept: unknown[]) => void,
): void {
  const kept = [...items]
  let left = kept.length
  if (left === 0) finish(kept)
  for (const [i, item] of kept.entries()) {
    const keep: Settle = (value) => {
      kept[i] = value
      if (--left === 0) finish(kept)
    }
    SyncPromise.resolve(item).then(...makeHandlers(keep))
  }
}
