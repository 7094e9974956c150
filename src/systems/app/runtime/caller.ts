/** Tracks whose code is running. Node's async context follows a request through its ORM, its pool and its driver. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Reading } from '../../../core/base/app/race.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { Call, Choose } from './call.ts'
import type { Connections } from './connections.ts'
import type { Timer, TimerRequest } from './timer.ts'

/** One copy of the application. It stands for a Node process, although all copies run in ours. */
export interface AppProcess {
  /** Only the calls of a `running` process are scheduled. The code of a `dead` one is never resumed. */
  state: 'loading' | 'running' | 'closing' | 'dead'
  readonly connections: Connections
  readonly isShared?: boolean
  /** Null while its copy loads. */
  readonly loaded?: object | null
}

/**
 * The owner of the running code. The patched drivers and globals delegate to it. Without `startTimer` it has real
 * timers, without `readOffset` the real clock, and without `drawFraction` the real `Math.random()`.
 */
export interface Caller {
  /** The `checker` is our own code, and `api` is a method of a `fakeApi`. */
  readonly role: 'checker' | 'migration' | 'actor' | 'invariant' | 'api'
  readonly process?: AppProcess
  /** Picks the value of a `oneOf`. Only an `api` has it. */
  readonly choose?: Choose
  /** The number of connections that it is waiting to get from a pool. `gatePool` keeps the count. */
  borrowing?: number
  submit?(call: Call): Promise<unknown>
  noteLostRace?(): void
  startTimer?(request: TimerRequest): Timer
  /** Returns how far its clock is ahead of the real one. */
  readOffset?(): number
  /** `place` is null for a call in a package. */
  drawFraction?(place: SourceLine | null): number
  failAssertion?(text: string): void
  noteReading?(reading: Reading): void
  noteLog?(text: string): void
  /** Reports an error that a worker survives. */
  noteError?(error: unknown): void
}

const CHECKER: Caller = { role: 'checker' }

const callers = new AsyncLocalStorage<Caller>()

/** Returns undefined in code that no check has started, or that has lost its context. */
export function getCaller(): Caller | undefined {
  return callers.getStore()
}

/** Makes `caller` the result of `getCaller` in `work`, and in every callback and promise that `work` starts. */
export function runAs<Result>(caller: Caller, work: () => Result): Result {
  return callers.run(caller, work)
}

/** Runs our own code, whose calls the gates pass straight to the driver. */
export function runAsChecker<Result>(work: () => Result): Result {
  return callers.run(CHECKER, work)
}
