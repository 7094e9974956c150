/** The states of a circuit breaker, and when it changes. */

/** `closed` lets all calls through, `open` none, `half-open` a few probes. */
export type Mode = 'closed' | 'open' | 'half-open'

/**
 * What the breaker becomes after these outcomes, true for a success; null if it stays as it is. `enough` is how many outcomes are
 * judged at a time. It opens if `percent` of them or more are failures.
 */
export function nextMode(
  mode: Mode,
  outcomes: readonly boolean[],
  { enough, percent }: { readonly enough: number; readonly percent: number },
): Mode | null {
  if (outcomes.length < enough) return null
  const failed = outcomes.filter((isSuccess) => !isSuccess).length
  if (100 * failed >= percent * enough) return 'open'
  return mode === 'closed' ? null : 'closed'
}
