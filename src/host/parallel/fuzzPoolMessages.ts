/** The plain-data messages exchanged by `fuzzPool`, its supervisor and its workers. */

import type { MessagePort } from 'node:worker_threads'
import type { FuzzRun } from '../../core/run/fuzz/fuzzRuns.ts'
import type { FuzzJob } from '../../core/scenario/session.ts'
import { ProtocolMistake } from '../../core/world/protocolMistake.ts'

/** The index of the shared counter that holds the number of seeds claimed by workers. */
export const TAKEN_SEEDS = 0
/** The index of the shared counter that holds the number of messages sent. */
export const SENT_MESSAGES = 1
/**
 * The index of the first per-worker slot. Each slot holds the 1-based number of the worker's current run, or
 * 0 before its first run.
 */
export const CURRENT_RUNS = 2

export type Counters = Int32Array<SharedArrayBuffer>

/** The data that the supervisor passes to every worker. */
export interface WorkerStart {
  /** The worker's 0-based index. */
  readonly worker: number
  /** The shared counters, which are also used to wake the waiting thread. */
  readonly counters: Counters
  readonly port: MessagePort
}

/** The input of a fuzz worker. Its port carries `FromFuzzWorker` messages. */
export type FuzzWorkerStart = FuzzJob & WorkerStart

/** The input of the supervisor. */
export interface SupervisorStart {
  /** The URL of the module that runs on each worker. */
  readonly module: string
  readonly memoryMb: number
  readonly inputs: readonly WorkerStart[]
  /** The port for `WorkerEnding` messages. */
  readonly port: MessagePort
}

export type FromFuzzWorker =
  { readonly kind: 'run'; readonly run: FuzzRun } | { readonly kind: 'failed'; readonly failure: Failure }

/** A serialized error. */
export interface Failure {
  readonly message: string
  /**
   * Whether the error was a `RangeError`, which indicates an invalid request. Any other error is an internal
   * bug.
   */
  readonly range: boolean
  /** Whether it was a `ProtocolMistake`. */
  readonly isInProtocol?: boolean
}

/** A notice that a worker has exited. It is sent after all of that worker's own messages. */
export interface WorkerEnding {
  readonly worker: number
  readonly how:
    | { readonly kind: 'memory' }
    | { readonly kind: 'exit'; readonly code: number }
    | { readonly kind: 'failed'; readonly failure: Failure }
}

export function failureOf(error: unknown): Failure {
  if (!(error instanceof Error)) return { message: String(error), range: false }
  return {
    message: error.message,
    range: error instanceof RangeError,
    isInProtocol: error instanceof ProtocolMistake,
  }
}

/** Posts a message, and wakes the thread that is waiting for messages. */
export function post(
  { port, counters }: Pick<WorkerStart, 'port' | 'counters'>,
  message: FromFuzzWorker | WorkerEnding,
): void {
  port.postMessage(message)
  Atomics.add(counters, SENT_MESSAGES, 1)
  Atomics.notify(counters, SENT_MESSAGES)
}
