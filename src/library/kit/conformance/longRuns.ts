/** Plans runs that reach a random state, stay in one situation for a long time, and usually end in a restart. */
import type { RandomStream } from '../../../core/base/random.ts'
import type { Seed } from './random.ts'
import { applyChanges, driverStep, legalStep, type NextStep, newSeed } from './randomSteps.ts'
import { type ConformanceContext, CRASH, PROBE, type RunningTrial, WAIT } from './trial.ts'

/** The situation lasts for this many handler calls, which takes a count of retries or requests past 128. */
const CALLS = 140
/** An outage also ends after this many waits, each half as long again as the last, because a timer may be far off. */
const MAX_WAITS = 30
const MAX_STEPS_BEFORE = 12
const STEPS_AFTER = 8
const RESTART_RATE = 0.75

/**
 * Yields the seed and the steps of each run, until they have made `calls` handler calls. The situation is an outage,
 * in which only timers fire, or else one move that repeats.
 */
export function* longRuns(
  context: ConformanceContext,
  nextRandom: () => RandomStream,
  calls: number,
): Generator<readonly [Seed, NextStep]> {
  for (let run = 0, end = context.work + calls; context.work < end; run++) {
    const random = nextRandom()
    let steps: Iterator<ReturnType<NextStep>, null> | undefined
    const next: NextStep = (trial) => {
      steps ??= stepsOf(context, trial, random, run % 2 === 0)
      return steps.next().value
    }
    yield [newSeed(random), next]
  }
}

function* stepsOf(
  context: ConformanceContext,
  trial: RunningTrial,
  random: RandomStream,
  prefersOutage: boolean,
): Generator<ReturnType<NextStep>, null> {
  const step = (move: string | null): ReturnType<NextStep> => legalStep(trial, random, newSeed(random), move)
  for (let left = random.integer(1, MAX_STEPS_BEFORE); left > 0; left--) yield step(null)

  const end = context.work + CALLS
  if (prefersOutage && WAIT in trial.moves && trial.node.timerCount > 0) {
    for (let i = 0; i < MAX_WAITS && context.work < end && trial.node.timerCount > 0; i++)
      yield applyChanges(step(WAIT)!, { gapMs: Math.round(10 * 1.5 ** i) })
  } else {
    const move = random.choose(Object.keys(trial.ownMoves))
    for (let i = 0; i < CALLS && context.work < end; i++) yield step(move)
  }

  if (context.specification.crashes && random.chance(RESTART_RATE)) yield driverStep(CRASH, newSeed(random))
  if (PROBE in trial.moves && random.chance(0.5)) yield step(PROBE)
  for (let left = STEPS_AFTER; left > 0; left--) yield step(null)
  return null
}
