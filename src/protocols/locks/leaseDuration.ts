/** safeLeaseMs: how long a holder may use a lease if its clock is slow and the clock of the server is fast. */

/**
 * How long a holder may use a lease, by its own clock, counted from the moment when it *asked*. At the server the lease ends
 * `termMs` after the grant, by the clock of the server. Both clocks run at 1 - drift to 1 + drift of true time. So the term of the
 * server lasts at least termMs / (1 + drift), and the result at most result / (1 - drift). The grant comes after the request, so the
 * holder always stops first. Throws `RangeError` for a drift outside [0, 1).
 */
export function safeLeaseMs(termMs: number, drift: number): number {
  if (!(drift >= 0 && drift < 1))
    throw new RangeError(
      `the drift of a clock is a fraction from 0 to less than 1, such as 0.1 for a tenth, not ${drift}`,
    )
  return (termMs * (1 - drift)) / (1 + drift)
}
