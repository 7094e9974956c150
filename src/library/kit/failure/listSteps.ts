/**
 * Chooses the steps that a failure lists. A mistake often shows only later, but a short trace takes few paths
 * through the answer, so the last few different ones usually include it.
 */
import type { HandlerCall, ReplayedTrace } from '../trace.ts'

export interface StepList {
  /** Steps in which the answer ran, counted from 1. The code behind the marked step comes first. */
  readonly steps: readonly number[]
  /** The number of different sets of statements that the steps of the whole trace ran. */
  readonly paths: number
}

const MAX_LISTED = 4
/** The number of steps on either side of the marked one that a failure describes. The debugger has all of them. */
export const REACH = 300

/** Lists the `marked` and `named` steps, then earlier ones, and then later ones, skipping any that repeats a path. */
export function listSteps(
  { handlers }: Pick<ReplayedTrace, 'handlers'>,
  marked: number,
  named = 0,
): StepList {
  const calls = handlers.flatMap((call, i) => (call?.step === i + 1 ? call : [])).reverse()
  const start = handlers[marked - 1]?.step ?? marked
  const candidates = [
    handlers[marked - 1],
    handlers[named - 1],
    ...calls.filter(({ step }) => step < start),
    ...calls,
  ]
  const byPath = new Map<string, number>()
  for (const call of candidates) {
    if (byPath.size === MAX_LISTED) break
    if (call && Math.abs(call.step - marked) <= REACH && !byPath.has(pathOf(call)))
      byPath.set(pathOf(call), call.step)
  }
  return { steps: [...byPath.values()], paths: new Set(calls.map(pathOf)).size }
}

function pathOf({ probes }: HandlerCall): string {
  return probes.toSorted().join()
}
