/** A node's timers, which share one timeout of the event loop. */
import type { JsonText } from './jsonText.ts'

export interface Timer {
  readonly timer: string
  readonly arg: JsonText
  readonly dueMs: number
}

/** `setTimeout` treats a longer delay as 1 ms. */
const MAX_DELAY_MS = 2 ** 31 - 1

export class Timers {
  readonly #armed = new Map<string, Timer>()
  /** The timers that `collectDue` has returned, and that have been neither fired nor cancelled. */
  readonly #due = new Map<string, Timer>()
  #timeout: NodeJS.Timeout | undefined
  /** No armed timer is due before this time. Resetting a timer to a later time therefore costs nothing. */
  #wakeMs = Number.POSITIVE_INFINITY

  /** `wake` is called when a timer may be due. */
  constructor(
    private readonly now: () => number,
    private readonly wake: () => void,
  ) {}

  arm(timer: string, arg: JsonText, [min, max]: readonly [number, number]): void {
    this.disarm(timer, arg)
    const dueMs = this.now() + min + Math.random() * (max - min)
    this.#armed.set(idOf(timer, arg), { timer, arg, dueMs })
    if (dueMs < this.#wakeMs) this.#wakeAt(dueMs)
  }

  disarm(timer: string, arg: JsonText): void {
    const id = idOf(timer, arg)
    this.#armed.delete(id)
    this.#due.delete(id)
  }

  /** Returns the timers that have become due, earliest first. */
  collectDue(): Timer[] {
    const nowMs = this.now()
    if (nowMs < this.#wakeMs) return []
    const due: Timer[] = []
    let nextMs = Number.POSITIVE_INFINITY
    for (const [id, timer] of this.#armed) {
      if (timer.dueMs > nowMs) nextMs = Math.min(nextMs, timer.dueMs)
      else {
        this.#armed.delete(id)
        this.#due.set(id, timer)
        due.push(timer)
      }
    }
    this.#wakeAt(nextMs)
    return due.sort((a, b) => a.dueMs - b.dueMs)
  }

  /** Removes a due timer. Returns false if an earlier event has reset or cancelled it in the meantime. */
  take(timer: Timer): boolean {
    const id = idOf(timer.timer, timer.arg)
    return this.#due.get(id) === timer && this.#due.delete(id)
  }

  #wakeAt(timeMs: number): void {
    this.#wakeMs = timeMs
    clearTimeout(this.#timeout)
    const delayMs = Math.min(MAX_DELAY_MS, Math.ceil(timeMs - this.now()))
    // A timeout can end slightly early, so this method runs again to check.
    if (delayMs > 0) this.#timeout = setTimeout(() => this.#wakeAt(timeMs), delayMs).unref()
    else this.wake()
  }
}

function idOf(timer: string, arg: JsonText): string {
  return `${arg}\n${timer}`
}
