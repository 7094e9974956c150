/** Defines the options of `checkApp`. */
import type { AppGap } from '../../base/doubts.ts'

/** Functions by name. Each runs as one actor. */
export type Actors = { readonly [name: string]: () => unknown }

/** What each request returned, or an `Error` if it threw or crashed. */
export type Results<Requests extends Actors> = {
  readonly [Name in keyof Requests]: Awaited<ReturnType<Requests[Name]>> | Error
}

export type Invariants<Seen> = { readonly [name: string]: (results: Seen) => boolean | Promise<boolean> }

export const FAULT_KINDS = ['crashes', 'timeouts', 'pauses', 'duplicates'] as const
export type FaultKind = (typeof FAULT_KINDS)[number]

/** The most faults of each kind that one run may have. Each defaults to 0. */
export interface Faults {
  /** A process dies at an `await`. No `finally` runs, and a call that it has sent may still arrive. */
  readonly crashes?: number
  /** A call fails with `ETIMEDOUT`, but may take effect at any time. `ioredis` may instead send it twice. */
  readonly timeouts?: number
  /** Time passes in the middle of a request, up to a deadline such as a TTL or the end of a lease. */
  readonly pauses?: number
  /** A queue delivers a message again. */
  readonly duplicates?: number
  /** The requests, workers and services that may crash. Default: all. */
  readonly mayCrash?: readonly string[]
  /** The servers whose calls may time out, by the names of their variables. Default: all. */
  readonly mayTimeOut?: readonly string[]
}

/** The options of `checkApp`. */
export interface CheckOptions<Requests extends Actors = Actors, Later extends Actors = Actors> {
  /** Runs first, without faults. While it sleeps, time passes and the workers run. */
  readonly setup?: () => unknown
  /** Async functions by name, such as `{ ann: () => book('ann') }`. Each runs once, and may start at any time. */
  readonly requests: Requests
  /** Each runs again and again in a process of its own, and restarts after a crash. */
  readonly workers?: Actors
  /** These start once the requests have ended and the workers have nothing to do. */
  readonly afterwards?: { readonly requests?: Later; readonly workers?: Actors }
  /** These must hold after every step. A request's result is undefined until it ends. */
  readonly always?: Invariants<Partial<Results<Requests & Later>>>
  /** These must hold once all requests have ended and the workers have nothing to do. */
  readonly atEnd?: Invariants<Results<Requests & Later>>
  /** The faults to allow, such as `{ crashes: 1 }`. Default: none. */
  readonly faults?: Faults
  /** How often a client resends a request that threw or crashed. Default: 0. */
  readonly clientRetries?: number
  /** Whether the requests share one process, with its variables and connections. By default, each has its own. */
  readonly processes?: 'one' | 'many'
  /** Assumes that every request and retry starts within this time of the race's beginning. */
  readonly startWithinMs?: number
  /** Assumes that a sleep ends only when nothing else can run, or in a pause. This can hide races. */
  readonly fastCalls?: boolean
  /** The gaps that may remain, such as `['addresses']`. A pass then lists them among its assumptions. */
  readonly accept?: readonly AppGap[]
  /** `'held'`, which is the default, `'violated'`, or the name of the invariant that must fail. */
  readonly expect?: string
  /** The number of states at which the search gives up. Default: 500,000. */
  readonly maxStates?: number
  /**
   * On real servers, the number of schedules to try. Default: 1,000, or up to 10,000 if that completes all schedules
   * that switch between running requests at most twice.
   */
  readonly maxSchedules?: number
}
