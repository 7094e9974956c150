/**
 * With a clock, a step normally takes no time, so a short sleep that it starts would always end before an older, longer
 * timer of its process. But a slow reply or a late request lets that timer, such as a timeout, fire during the sleep.
 */
import { applyMove } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { type Firing, findNextTimer } from './processMoves.ts'
import type { AppState, Move } from './state.ts'

/**
 * Given a firing that may overtake the moves `steps`, returns those of them that start an earlier timer in its process,
 * with the shortest and the longest delay that let the firing come between the step and that timer. We try no other delay, and
 * none for an interval, which the manual lists as an assumption.
 */
export function listSlowSteps(
  model: AppModel,
  state: AppState,
  firing: Firing,
  steps: readonly Move[],
): Move[] {
  const { index, at } = firing
  const { name, operations, isShared } = firing.process.snapshot
  if (!model.isTimed || at <= state.now || operations[index]!.kind !== 'timeout') return []
  return steps.flatMap((step): Move[] => {
    const isOwn =
      (step.kind === 'receive' && step.process === firing.process) || (step.kind === 'start' && isShared)
    if (!isOwn) return []
    const after = applyMove({ model, observer: {}, isTrial: true }, state, step).findProcess(name)
    // The step may have cleared the timer, as a reply does to its own timeout.
    if (!after?.statuses.includes(at)) return []
    const shortestDelay = at - findNextTimer(after)!.at
    if (shortestDelay === 0) return []
    return Array.from(new Set([state.now + shortestDelay, at]), (time) => ({ ...step, at: time }))
  })
}
