/** Tracks Node's background work for the application, such as reading a file, so that a move can wait for it. */
import { AsyncResource, createHook } from 'node:async_hooks'
import { getCaller } from './caller.ts'
import type { Method, Patches } from './patches.ts'
import { readRealClock, setRealImmediate, waitAtMost } from './realTime.ts'

/** The real time after which a wait counts as hung. It only ends a broken check, so it allows for a busy machine. */
export const LIMIT_MS = 60_000

/** Most jobs end within this many turns of the event loop. After that, we sleep between turns. */
const EAGER_TURNS = 10

/** Node's own types of resource are in capitals, apart from these. A native addon chooses a name. */
const BUILT_IN = /^(?:[A-Z\d_]+|Timeout|TickObject|Microtask)$/

interface Resource {
  readonly _destroyed?: boolean
  /** A synchronous job of `node:crypto` has no callback. */
  readonly ondone?: unknown
}

export class Jobs {
  /** For each resource of Node, a test of whether its callback is still to come. */
  private readonly resources = new Map<number, () => boolean>()
  private readonly promises = new Set<Promise<unknown>>()
  /** The resources of native addons that haven't called back. Some never do, so `waitUntilDone` can't wait for them. */
  readonly native = new Set<number>()
  private readonly turns: (() => void)[] = []

  /** Tracks the file operations, name lookups, immediates and cryptography that actors start, until the patches are restored. */
  watch(patches: Patches): void {
    const callbacks = {
      init: (id: number, type: string, _: number, resource: Resource) => this.add(id, type, resource),
      after: (id: number) => {
        this.resources.delete(id)
        this.native.delete(id)
      },
      trackPromises: false,
    }
    const hook = createHook(callbacks).enable()
    patches.onRestore(() => hook.disable())

    const track = <Result>(promise: Promise<Result>): Promise<Result> =>
      getCaller()?.role === 'actor' ? this.track(promise) : promise
    const webCrypto: object = Object.getPrototypeOf(crypto.subtle)
    for (const name of Object.keys(webCrypto))
      patches.replace<Method>(
        webCrypto,
        name,
        (original) =>
          function (...args) {
            return track(original.apply(this, args))
          },
      )
  }

  /** Makes `waitUntilDone` wait for a promise, which it returns unchanged. */
  track<Result>(promise: Promise<Result>): Promise<Result> {
    const forget = (): void => void this.promises.delete(promise)
    this.promises.add(promise)
    promise.then(forget, forget)
    return promise
  }

  /** Resolves inside `waitUntilDone`, once every job has ended and the code of all earlier turns has come to rest. */
  waitForTurn(): Promise<void> {
    return new Promise((resolve) => this.turns.push(resolve))
  }

  /** Waits until all promise callbacks have run and no job is left. Returns false if that takes too long. */
  async waitUntilDone(): Promise<boolean> {
    let turns = 0
    for (const limit = readRealClock() + LIMIT_MS; readRealClock() < limit;) {
      await new Promise(setRealImmediate)
      for (const [id, isPending] of this.resources) if (!isPending()) this.resources.delete(id)
      if (this.resources.size + this.promises.size === 0) {
        if (this.turns.length === 0) return true
        this.turns.shift()!()
      } else if (this.promises.size > 0) await waitAtMost(100, Promise.race(this.promises))
      else if (++turns > EAGER_TURNS) await waitAtMost(1)
    }
    return false
  }

  private add(id: number, type: string, resource: Resource): void {
    if (type === 'PROMISE' || getCaller()?.role !== 'actor') return
    if (/^FSREQ|^FILEHANDLECLOSEREQ$|^GETADDRINFO/.test(type)) this.resources.set(id, () => true)
    else if (type === 'Immediate') this.resources.set(id, () => !resource._destroyed)
    else if (/^[A-Z\d]+REQUEST$/.test(type)) this.resources.set(id, () => resource.ondone !== undefined)
    else if (!BUILT_IN.test(type) && !(resource instanceof AsyncResource)) this.native.add(id)
  }
}
