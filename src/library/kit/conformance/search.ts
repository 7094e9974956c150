/** Searches for a conformance run that breaks a rule, and replays recorded ones. */
import { type RandomStream, randomStream } from '../../../core/base/random.ts'
import { startWorkClock } from '../../../host/sandbox/watchdog.ts'
import { currentRun } from '../checkRun.ts'
import { CheckFailed } from '../failure/checkFailure.ts'
import { CrashSweep } from './crashSweep.ts'
import { longRuns } from './longRuns.ts'
import type { Seed } from './random.ts'
import { type NextStep, newSeed, randomSteps } from './randomSteps.ts'
import { steadyLoads } from './steadyLoad.ts'
import { type ConformanceContext, CRASH, RunningTrial, type TrialStep, Violation } from './trial.ts'

const LONG_RUN_SHARE = 0.2

/** A run that broke a rule. `seed` and `steps` determine the whole run. */
export interface Counterexample {
  readonly seed: Seed
  readonly steps: readonly TrialStep[]
  /** For each step, the positions of the draws that shrinking could simplify. */
  readonly simplifiable: readonly (readonly number[])[]
  readonly trial: RunningTrial
  readonly violation: Violation
}

/**
 * Plays runs until one breaks a rule: random ones that make `calls` handler calls, then steady loads, and then
 * a crash at each risky point that the random runs came across. A series with overlaps spends some of the calls
 * on long runs.
 */
export function search(
  context: ConformanceContext,
  series: number,
  calls: number,
): { readonly runs: number; readonly found: Counterexample | null } {
  let runs = 0
  const nextRandom = (): RandomStream => randomStream(series, `conformance ${runs}`)
  const sweep = new CrashSweep(context)
  function* plans(): Generator<readonly [Seed, NextStep]> {
    const longCalls = context.overlaps ? calls * LONG_RUN_SHARE : 0
    for (const end = context.work + calls - longCalls; context.work < end;) {
      const random = nextRandom()
      const seed = newSeed(random)
      yield [seed, sweep.watching(seed, randomSteps(context, random, runs))]
    }
    yield* longRuns(context, nextRandom, longCalls)
    yield* steadyLoads(context, nextRandom, calls)
    yield* sweep.runs(nextRandom, calls)
  }
  for (const [seed, next] of plans()) {
    runs++
    const found = attempt(context, seed, next)
    if (found !== null) return { runs, found }
  }
  return { runs, found: null }
}

/**
 * Plays recorded steps again, skipping those whose option is no longer legal. If that run breaks no rule, tries
 * again with the options in the same positions instead, since removing a step may only have renumbered them.
 * `continuation` creates the steps that follow.
 */
export function replay(
  context: ConformanceContext,
  seed: Seed,
  steps: readonly TrialStep[],
  continuation?: () => NextStep,
): Counterexample | null {
  // Replays only explain a failure, and their callers bound them by a count. If they shared the check's time limit,
  // a slow machine would report a timeout in place of the broken rule.
  startWorkClock()
  let hasSkipped = false
  const play = (substitutes: boolean): Counterexample | null => {
    const remaining = steps.toReversed()
    let next: NextStep | undefined
    return attempt(context, seed, (trial) => {
      for (let step = remaining.pop(); step !== undefined; step = remaining.pop()) {
        if (step.move === CRASH) return { step, option: null }
        const options = trial.moves[step.move]?.options() ?? []
        const same = options.findLastIndex((option) => JSON.stringify(option) === step.option)
        if (same >= 0) return { step, option: options[same] }
        if (options.length === 0) continue
        const option = options[Math.max(0, options.length - 1 - step.fromEnd)]
        if (substitutes) return { step: { ...step, option: JSON.stringify(option) }, option }
        hasSkipped = true
      }
      next ??= continuation?.()
      return next?.(trial) ?? null
    })
  }
  return play(false) ?? (hasSkipped ? play(true) : null)
}

/** Plays one run. If the specification itself throws, the run proves nothing, and the context keeps the error. */
function attempt(context: ConformanceContext, seed: Seed, next: NextStep): Counterexample | null {
  const trial = new RunningTrial(context, seed)
  const steps: TrialStep[] = []
  const simplifiable: (readonly number[])[] = []
  try {
    trial.boot('first')
    for (let chosen = next(trial); chosen !== null; chosen = next(trial)) {
      steps.push(chosen.step)
      try {
        trial.play(chosen.step, chosen.option)
      } finally {
        simplifiable.push(trial.draws.simplifiable)
      }
    }
    trial.wait(context.specification.restMs)
  } catch (thrown) {
    if (thrown instanceof Violation) return { seed, steps, simplifiable, trial, violation: thrown }
    if (isAnswerAtFault(thrown)) throw thrown
    context.errors.push(thrown)
  }
  return null
}

function isAnswerAtFault(thrown: unknown): boolean {
  const isAssertion = thrown instanceof Error && thrown.name === 'AssertionError'
  return isAssertion || thrown instanceof CheckFailed || currentRun().fuelStop !== null
}
