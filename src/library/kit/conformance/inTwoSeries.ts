/** Gives an answer that has passed every check a second series of a specification's runs. */
import { currentRun } from '../checkRun.ts'

/**
 * Calls `play`, which tests specifications with `conforming`, and calls it again for the next series once all other
 * checks have passed. An answer that fails anywhere else therefore doesn't wait for the second series. One of the two
 * series combines disturbances: it interrupts moves where `mayInterrupt` allows it, and has long runs that end in a
 * restart.
 */
export function inTwoSeries(play: () => void): void {
  const run = currentRun()
  // A deep check plays every series, and a retest plays several.
  if (!run.request.deep && run.repeats === 1) run.planSecondSeries(play)
  run.series = 'first'
  try {
    play()
  } finally {
    run.series = 'only'
  }
}
