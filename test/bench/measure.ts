/** Measures CPU time and peak memory. */

/** Results by label. A label may include its target in brackets. */
export type Figures = { readonly [what: string]: number | string }

/**
 * Returns the result of `work` and its CPU time in seconds across all threads, including compilation and
 * garbage collection.
 */
export function timed<T>(work: () => T): { readonly result: T; readonly seconds: number } {
  const before = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(before)
  return { result, seconds: (user + system) / 1e6 }
}

/** Returns the current memory use. Subtract it from `peakBytes` to find what some work needed. */
export function heldBytes(): number {
  ;(globalThis as { gc?: () => void }).gc?.()
  return process.memoryUsage().rss
}

/** Returns the peak memory use so far. */
export function peakBytes(): number {
  return process.resourceUsage().maxRSS * 1024
}

/** Returns a quantile, such as the median for 0.5. */
export function quantile(values: readonly number[], part: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(part * sorted.length))] ?? Number.NaN
}
