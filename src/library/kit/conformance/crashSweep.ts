/**
 * Crashes the node at every risky point of its handlers, such as between two syncs. Random runs show where
 * those points are. Each is then reached again by replaying one of those runs, which continues after the crash.
 */
import { push } from '../../../core/base/collections.ts'
import type { RandomStream } from '../../../core/base/random.ts'
import type { Seed } from './random.ts'
import { applyChanges, legalStep, type NextStep, newSeed } from './randomSteps.ts'
import { type ConformanceContext, PROBE, type RunningTrial, type TrialStep } from './trial.ts'

/** A step of a random run in which a handler passed a risky point. */
interface Visit {
  readonly seed: Seed
  readonly steps: readonly TrialStep[]
  readonly at: number
  /** The number of times that the step passed the point before its last time. */
  readonly skips: number
  /** The handler calls that it takes to get there. */
  readonly calls: number
}

/** The budget for each risky point, and for all of them, as fractions of the calls of the random runs. */
const [SHARE_PER_POINT, MAX_SHARE] = [0.05, 0.3]
const STEPS_AFTER_CRASH = 6

export class CrashSweep {
  private readonly visits = new Map<string, Visit[]>()

  constructor(private readonly context: ConformanceContext) {}

  /** Returns a generator of the same steps as `next` that also records the risky points that they pass. */
  watching(seed: Seed, next: NextStep): NextStep {
    if (!this.context.specification.crashes) return next
    const firstCall = this.context.calls
    const steps: TrialStep[] = []
    return (trial) => {
      const { risks = [], crashes = 0 } = trial.events.at(-1) ?? {}
      for (const point of new Set(risks)) {
        const skips = crashes > 0 ? 0 : risks.filter((other) => other === point).length - 1
        const visit = { seed, steps, at: steps.length - 1, skips, calls: this.context.calls - firstCall }
        push(this.visits, point, visit)
      }
      const chosen = next(trial)
      if (chosen !== null) steps.push(chosen.step)
      return chosen
    }
  }

  /** Yields the seed and the steps of each run. Every point gets one run, and more while the budget lasts. */
  *runs(nextRandom: () => RandomStream, calls: number): Generator<readonly [Seed, NextStep]> {
    const { context } = this
    const points = [...this.visits]
    const end = context.work + calls * Math.min(MAX_SHARE, SHARE_PER_POINT * points.length)
    for (let i = 0; i < points.length || context.work < end; i++) {
      const [point, visits] = points[i % points.length]!
      const random = nextRandom()
      // Early visits are cheap to reach, but the damage often needs some history, such as an earlier vote.
      const [visit] = Array.from({ length: 3 }, () => random.choose(visits)).sort((a, b) => a.calls - b.calls)
      yield [visit!.seed, stepsThrough(point, visit!, random)]
    }
  }
}

/** Replays a run up to a visit, crashes there, and goes on with the probe and some random moves. */
function stepsThrough(point: string, { steps, at, skips }: Visit, random: RandomStream): NextStep {
  return (trial) => {
    const played = trial.events.length
    if (played <= at) {
      const step = steps[played]!
      const chosen = { step, option: optionOf(trial, step) }
      if (played < at) return chosen
      return applyChanges(chosen, { crashesIn: [], crashesIfRisky: false, crashesAt: { point, skips } })
    }
    const probes = trial.events.at(-1)!.crashes > 0 && PROBE in trial.moves
    if (played > at + STEPS_AFTER_CRASH + (probes ? 1 : 0)) return null
    const chosen = legalStep(trial, random, newSeed(random), probes ? PROBE : null)
    // Crashing there again tests the point in more states, without the cost of another replay.
    return (
      chosen &&
      (probes || played === at + 1 ? chosen : applyChanges(chosen, { crashesAt: { point, skips: 0 } }))
    )
  }
}

function optionOf({ moves }: RunningTrial, { move, fromEnd }: TrialStep): unknown {
  return moves[move]?.options().at(-1 - fromEnd) ?? null
}
