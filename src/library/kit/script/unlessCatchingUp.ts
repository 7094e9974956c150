/** Protects a right answer in a scenario that lets more time pass than its task promises. */
import { currentRun } from '../checkRun.ts'

/**
 * Runs `scenario`, which may pause a node for weeks. An answer with a fixed schedule then tries to make up for every
 * tick that it missed, so a handler that throws or loops, or a timer that fires without end, only ends the scenario.
 * Any other failure counts.
 */
export function unlessCatchingUp(scenario: () => void): void {
  const run = currentRun()
  try {
    scenario()
  } catch (error) {
    const { failure, fuelStop } = run
    if (fuelStop === null && failure?.threw === undefined && failure?.endless !== true) throw error
  }
  run.excuse()
}
