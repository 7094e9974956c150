/** Finds out whether a scripted check has failed because every `ctx.pick` returned its first option. */
import { startWorkClock, stopWorkClock } from '../../../host/sandbox/watchdog.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'

const FIRST_PICKS =
  'the check passes if picks are random, but here ctx.pick always returns its first option, because the script does not call drawPicks()'

/** Runs `play`, the body of the check that has just failed, with random picks. Returns the cause if it then passes. */
export async function blameFirstPicks(run: CheckRun, play: () => unknown): Promise<string | undefined> {
  // If a search or a random run has failed, it has tried other options already.
  const isScripted = run.hasFirstPicks && run.bounds.length === 0
  if (run.check === null || !isScripted || run.isReplay || run.fuelStop !== null) return undefined
  const restore = run.repeat('drawnPicks')
  startWorkClock()
  try {
    await play()
    return run.failure === null ? FIRST_PICKS : undefined
  } catch {
    return undefined
  } finally {
    stopWorkClock()
    restore()
  }
}
