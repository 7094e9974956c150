/** Warns of an answer that passes a scripted check only because the engine sorts its state. */
import { startWorkClock, stopWorkClock } from '../../../host/sandbox/watchdog.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'
import { programOf, storyOf } from '../../../library/kit/trace.ts'
import { differsBetweenOrders } from './dependsOnOrder.ts'

/** Repeating the few longer checks too would add a fifth to a pass of `raft-log`. */
const MAX_STEPS = 500
const CONDITIONS = "in JavaScript's own order of Maps, Sets and keys, which the simulator sorts"

/** `play` is the body of the check that has just passed. Grading skips this, because a warning costs no points. */
export async function warnOfSorting(run: CheckRun, play: () => unknown): Promise<void> {
  const { check, request, module, failure } = run
  const isScripted = run.latestRun !== null && run.bounds.length === 0 && run.scriptedSteps <= MAX_STEPS
  if (check === null || !isScripted || module === null || module.keepsOrder) return
  if (!request.illustrates || run.isReplay || run.hasFailedCheck || run.hasWarned || failure !== null) return
  const restore = run.repeat('insertionOrder')
  startWorkClock()
  try {
    await play()
  } catch {
    // The run has recorded the failure, if it is the answer's.
  }
  stopWorkClock()
  const { story, happened = '' } = run.failure ?? {}
  // A check that isn't meant to run twice may fail for another reason.
  const isDue = story !== undefined && run.fuelStop === null && differsBetweenOrders(run, story)
  const trace = isDue && storyOf(story.model, story.trace, programOf(request.exercise, check), run.watcher)
  restore()
  if (trace) run.noteWarning({ conditions: CONDITIONS, happened, token: trace.token })
}
