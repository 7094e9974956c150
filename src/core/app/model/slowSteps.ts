/**
 * With a clock, a step normally takes no time, so a short sleep that it starts would always end before an older, longer
 * timer of its process. But a slow reply or a late request lets that timer, such as a timeout, fire during the sleep.
 */
import { applyMove } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { type Firing, findNextTimer } from './processMoves.ts'
import type { AppState, Move } from './state.ts'

/** Of a longer series of sleeps, the rest is left to `stoppedClock.ts`. */
const MAX_SLEEPS = 8

/**
 * Given a firing that may overtake the moves `steps`, returns those of them that start an earlier timer in its process,
 * delayed so that the firing comes before that timer, or before one that follows it. The move is wide unless it lets a
 * timeout fire during the first sleep.
 */
export function listSlowSteps(
  model: AppModel,
  state: AppState,
  firing: Firing,
  steps: readonly Move[],
): Move[] {
  const { index, at, isSpare } = firing
  const { name, slot, operations, isShared } = firing.process.snapshot
  const isTimeout = operations[index]!.kind === 'timeout'
  if (!model.isTimed || at <= state.now || !(isTimeout || (isSpare && model.isWide))) return []
  return steps.flatMap((step): Move[] => {
    if (step.kind !== 'receive' && step.kind !== 'start') return []
    const isOwn = step.kind === 'start' ? isShared : step.process === firing.process
    const [first, ...later] = isOwn ? listWakes(model, state, step, name, at) : []
    if (first === undefined) return []
    const delay = (wake: number): Move => ({ ...step, at: state.now + at - wake })
    const usual = Array.from(new Set([first, state.now]), delay)
    const rest = later.filter((wake) => wake > first).map(delay)
    if (isTimeout) return [...usual, ...rest.map((move): Move => ({ ...move, isWide: true }))]
    const facts = state.facts.add(`spareRounds ${slot}`)
    return [...usual, ...rest].map((move) => ({ ...move, facts, isWide: true }))
  })
}

/** Returns the times at which a process's timers would fire after a step, while one that is due at `limit` is pending. */
function listWakes(model: AppModel, from: AppState, step: Move, name: string, limit: number): number[] {
  const context = { model, observer: {}, isTrial: true }
  const wakes = new Set<number>()
  let [state, move] = [from, step]
  for (let sleeps = 0; sleeps < (model.isWide ? MAX_SLEEPS : 1); sleeps++) {
    const after = applyMove(context, state, move)
    const process = after.findProcess(name)
    // The step may have cleared the timer, as a reply does to its own timeout.
    const next = after.problem === null && process?.statuses.includes(limit) ? findNextTimer(process)! : null
    if (next === null || next.at >= limit) break
    wakes.add(next.at)
    ;[state, move] = [after, next]
  }
  return [...wakes]
}
