/** Plans runs that keep a steady load for a long time and then restart the node. */
import type { RandomStream } from '../../../core/base/random.ts'
import type { Seed } from './random.ts'
import {
  applyChanges,
  driverStep,
  legalStep,
  MAX_CALLS_PER_RUN,
  type NextStep,
  newSeed,
} from './randomSteps.ts'
import { type ConformanceContext, CRASH, PROBE, type RunningTrial } from './trial.ts'

/** The handler calls of each default run, as a fraction of those of the random runs. */
const DEFAULT_SHARE = 0.04
const DEFAULT_TIMES = 150
/** Frequent timers end a load early, once it has made this many handler calls for each planned repetition. */
const MAX_CALLS_PER_REPETITION = 4
const STEPS_AFTER_RESTART = 4

/** Yields the seed and the steps of each run. They expose state that grows with uptime, such as an adaptive batch. */
export function* steadyLoads(
  context: ConformanceContext,
  nextRandom: () => RandomStream,
  calls: number,
): Generator<readonly [Seed, NextStep]> {
  const { steadyLoad, waitsMs, crashes } = context.specification
  if (steadyLoad === undefined && !crashes) return
  const times = steadyLoad?.times ?? DEFAULT_TIMES
  const budget = steadyLoad
    ? times * MAX_CALLS_PER_REPETITION
    : Math.min(MAX_CALLS_PER_RUN, calls * DEFAULT_SHARE)
  for (const gapMs of steadyLoad?.gapsMs ?? waitsMs.slice(0, 2)) {
    const random = nextRandom()
    const end = context.work + budget
    let [repeats, afterwards] = [0, 0]
    const next: NextStep = (trial) => {
      const move = steadyLoad?.move ?? heaviestMove(trial)
      if (move !== null && !Object.hasOwn(trial.moves, move))
        throw new RangeError(`steadyLoad: the environment has no move "${move}"`)
      const seed = newSeed(random)
      // The data that the node stores ahead of time, such as a reservation, is largest right after a sync.
      const awaitsSync = crashes && repeats < 2 * times && !trial.events.at(-1)?.hasSynced
      if (afterwards === 0 && (repeats++ < times || awaitsSync) && context.work < end) {
        const chosen = legalStep(trial, random, seed, move)
        return chosen && applyChanges(chosen, { gapMs })
      }
      if (++afterwards === 1 && crashes) return driverStep(CRASH, seed)
      if (afterwards > 1 + STEPS_AFTER_RESTART) return null
      return legalStep(trial, random, seed, afterwards === 2 && PROBE in trial.moves ? PROBE : move)
    }
    yield [newSeed(random), next]
  }
}

function heaviestMove({ ownMoves }: RunningTrial): string | null {
  return Object.keys(ownMoves).toSorted((a, b) => ownMoves[b]!.weight - ownMoves[a]!.weight)[0] ?? null
}
