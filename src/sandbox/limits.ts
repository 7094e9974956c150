/** Defines the time, memory and output limits for an answer. */

export interface Limits {
  /** The maximum loop iterations and calls per handler call or module load. It is machine-independent. */
  readonly fuel: number
  /** The maximum call depth. */
  readonly depth: number
  /**
   * The CPU time per handler call or module load. The clock restarts when memory grows by a quarter of
   * `heapMb`.
   */
  readonly enteredMs: number
  /** The CPU time per check, including its searches. */
  readonly checkMs: number
  /** The wall-clock time for the whole run, measured from when the fork receives the answer. */
  readonly totalMs: number
  readonly heapMb: number
  /** The total memory of the process, including memory outside the heap. */
  readonly rssMb: number
  /** The number of `console.log` lines and characters to retain. Further lines are only counted. */
  readonly logLines: number
  readonly logChars: number
}

export const DEFAULT_LIMITS: Limits = {
  fuel: 1_000_000,
  depth: 1_000,
  enteredMs: 1200,
  checkMs: 15_000,
  totalMs: 120_000,
  heapMb: 192,
  rssMb: 640,
  logLines: 200,
  logChars: 20_000,
}

/** The maximum size of one source file in an answer. */
export const MAX_SOURCE_BYTES = 64 * 1024
