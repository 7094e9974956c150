/** The application and the check to run on it, whether they come from a file of checks or from a test. */
import type { Check } from '../../../core/app/check/readCheck.ts'
import type { Server } from '../runtime/call.ts'

/** One evaluation of the application's modules, with its own variables, pools and clients. */
export interface Copy {
  /** Calls the check's function of this name: its setup, a request, a worker or an invariant. */
  call(name: string, ...args: unknown[]): unknown
  /** Calls a method of an `ownService`. */
  serve?(server: Server, method: string, args: readonly unknown[]): unknown
  close?(): unknown
}

export interface Subject {
  readonly check: Check
  /** The file of the checks. */
  readonly file: string
  readonly servers: readonly Server[]
  /** The names of its `ownService`s. */
  readonly services: readonly string[]
  /** Set for a test without `app`, which can't load another copy, so all runs share memory and connections. */
  readonly isKept: boolean
  /** A test's invariants, which live outside the application. Null for a file, whose invariants are in each copy. */
  readonly invariants: Copy | null
  /** Returns a fresh copy, unless the application `isKept`. */
  load(): Copy | Promise<Copy>
}
