/** A timer of the application, which fires when the scheduler says so. It has the methods of Node's `Timeout`. */

export interface TimerRequest {
  readonly ms: number
  readonly isInterval: boolean
  /** The place in a package that has set it, as `file:line:column`. Null if the application's own code has. */
  readonly origin: string | null
  run(): void
}

/** Tracks the timers that have yet to fire. `arm` must set the timer's `at`. */
export interface TimerOwner {
  arm(timer: Timer): void
  disarm(timer: Timer): void
  /** The origins of the timers that are known not to be sleeps. */
  readonly housekeeping: ReadonlySet<string>
}

/** The delays for which a package's timer may be a sleep. Longer ones are timeouts, and shorter ones only yield. */
export const SLEEP_OF_PACKAGE_MS = { min: 2, max: 1000 }

export class Timer {
  /** The time at which it is due, since the run began. */
  at = 0
  private isReferenced = true

  constructor(
    readonly request: TimerRequest,
    private readonly owner: TimerOwner,
  ) {
    owner.arm(this)
  }

  /** A sleep ends in a `wake` move of its own. Any other timer fires as soon as some move has made it due. */
  get isSleep(): boolean {
    const { ms, isInterval, origin } = this.request
    const isShort = ms >= SLEEP_OF_PACKAGE_MS.min && ms <= SLEEP_OF_PACKAGE_MS.max
    const isAwaited = origin === null || (isShort && !this.owner.housekeeping.has(origin))
    return this.isReferenced && !isInterval && isAwaited
  }

  fire(): void {
    this.close()
    if (this.request.isInterval) this.refresh()
    this.request.run()
  }

  refresh(): this {
    this.owner.disarm(this)
    this.owner.arm(this)
    return this
  }

  close(): this {
    this.owner.disarm(this)
    return this
  }

  ref(): this {
    this.isReferenced = true
    return this
  }

  unref(): this {
    this.isReferenced = false
    return this
  }

  hasRef(): boolean {
    return this.isReferenced
  }
}
