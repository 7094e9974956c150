/** Measures a learner's run against the goal of a challenge. */

import { lowerBound } from '../../core/base/collections.ts'
import { currentViolation } from '../../core/run/explore/evaluateProperties.ts'
import { judgeSoFar } from '../../core/scenario/judgeSoFar.ts'
import type { Session } from '../../core/scenario/session.ts'
import type { World } from '../../core/world/world.ts'
import type { ChallengeCell } from '../format/lesson.ts'
import type { ChallengeState } from './cellState.ts'

/** Caches verdicts by state, because judging a liveness property takes a search. */
const verdicts = new WeakMap<World, { readonly property: string; readonly isBroken: boolean }>()

const STANDINGS = { held: 'holds', gaveUp: 'is undecided', broken: 'was violated, but not within the goal' }

/** Counts the steps from position `start` to the first violation, or to the end if there is none. */
export function challengeProgress(cell: ChallengeCell, session: Session, start: number): ChallengeState {
  const { property, steps: limit, isUnlimited } = cell
  const { model, worlds, moments } = session.current
  const end = moments.length
  const stepsTo = (at: number): number =>
    moments.slice(start, at).filter(({ choice }) => choice.kind !== 'wait').length
  const judged = model.properties.find(({ name }) => name === property)
  // The learner may have started a cluster of another protocol.
  if (judged === undefined)
    return { steps: stepsTo(end), done: false, says: `this cluster has no property ${property}` }
  const isBrokenAt = (at: number): boolean => {
    const state = worlds[at]!
    if (verdicts.get(state)?.property !== property)
      verdicts.set(state, { property, isBroken: currentViolation(model, state, judged) !== null })
    return verdicts.get(state)!.isBroken
  }

  const solvedIn = (steps: number): ChallengeState => ({
    steps,
    done: true,
    says: `done: ${property} is violated after ${steps} steps`,
  })

  // An invariant is cheap to check, and may hold again by the end of the run.
  const checksEveryStep = isUnlimited && judged.judge.kind === 'always'
  let at = Math.min(start, end)
  for (; at <= end && (checksEveryStep || stepsTo(at) <= limit); at++)
    if (isBrokenAt(at)) return solvedIn(stepsTo(at))
  if (!isBrokenAt(end)) {
    const steps = stepsTo(end)
    const now = STANDINGS[judgeSoFar(session.current, judged).kind]
    return { steps, done: false, says: `${steps} of ${limit} steps; ${property} ${now}` }
  }
  // Beyond the limit the run may be long, so bisect it.
  const steps = stepsTo(lowerBound([...moments.keys()], (position) => !isBrokenAt(position), at))
  if (isUnlimited) return solvedIn(steps)
  return {
    steps,
    done: false,
    says: `${property} is violated, but after ${steps} steps: the goal is at most ${limit}`,
  }
}
