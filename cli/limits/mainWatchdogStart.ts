/** The contract between the main thread and its watchdog thread. */
import type { WatchedThread } from '../../src/sandbox/watchedThread.ts'

/** The name of the main thread's global function that takes an exit code and a message, and exits. */
export const END_HOOK = 'splitbrainEndProcess'

export interface MainWatchdogStart {
  readonly thread: WatchedThread
  /** Identifies the current turn of the event loop if it has run guest code in raw mode. Otherwise 0. */
  readonly screenTurn: Int32Array
  readonly exitCodes: { readonly invalid: number; readonly interrupted: number }
}
