/** Holds a learner to the timing that a puzzle's protocol assumes. */
import { catchError } from '../../../core/base/errors.ts'
import { earlyTimer } from '../../../core/run/earlyTimer.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { assumesAccurateTimeouts } from '../../../core/world/timing.ts'

/**
 * Makes the session refuse, from now on, to fire a timer early, unless that is the point of the solution.
 * Returns whether the learner may lose messages that could arrive, which makes a timeout just as wrong.
 */
export function obeyTiming(session: Session, solution: readonly string[]): boolean {
  const { current: opening, script } = session
  if (!assumesAccurateTimeouts(opening.model)) return true
  const start = opening.moments.length
  for (const line of solution) catchError(ScenarioProblem, () => session.execute(line))
  const solved = session.current
  session.run = opening
  session.script = script
  if (earlyTimer(solved, start) !== null) return true
  session.guard = (run) => {
    if (run.model === opening.model && earlyTimer(run, start) !== null)
      throw new ScenarioProblem(
        0,
        'timeouts are accurate here, so that timer waits for what is due before it',
      )
  }
  const isLoss = ({ choice }: (typeof solved.moments)[number], at: number): boolean =>
    at >= start && choice.kind === 'drop' && solved.worlds[at]!.nodes[choice.parcel.to]?.up !== false
  return solution.length === 0 || solved.moments.some(isLoss)
}
