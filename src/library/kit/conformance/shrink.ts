/** Shrinks a conformance counterexample to fewer steps, fewer crashes and simpler values. */
import type { Seed } from './random.ts'
import { type Counterexample, replay } from './search.ts'
import { type ConformanceContext, CRASH, type TrialStep } from './trial.ts'

/** The number of handler calls after which shrinking stops, so that a failure is reported quickly. */
const MAX_CALLS = 15_000
/** The number of draws of each step that shrinking tries to simplify. */
const DRAWS_PER_STEP = 4

/**
 * Returns a simpler counterexample. It breaks the same rule as `found`, unless it needs fewer crashes: a monitor
 * may blame a rule about crashes only because the run happened to contain one.
 */
export function shrink(context: ConformanceContext, found: Counterexample): Counterexample {
  let lastCall = context.work + MAX_CALLS
  const lengthOf = ({ trial }: Counterexample): number => trial.node.trace.length
  let best = found
  const isSimpler = (other: Counterexample): boolean =>
    crashesOf(other) === crashesOf(best)
      ? ruleOf(other) === ruleOf(best) && lengthOf(other) <= lengthOf(best)
      : crashesOf(other) < crashesOf(best)
  const accepts = (steps: readonly TrialStep[], seed = best.seed, isWanted = isSimpler): boolean => {
    const again = context.work < lastCall ? replay(context, seed, steps) : null
    if (again === null || !isWanted(again)) return false
    best = again
    return true
  }
  const removeCrashes = (): void => {
    if (crashesOf(best) > 1) accepts(best.steps.filter(({ move }) => move !== CRASH).map(withoutCrashes))
    for (let at = best.steps.length - 1; at >= 0; at--) {
      const step = best.steps[at]
      if (step === undefined || !best.trial.events[at]?.crashes) continue
      if (
        step.move === CRASH
          ? accepts(best.steps.toSpliced(at, 1))
          : accepts(best.steps.with(at, withoutCrashes(step)), best.seed, hasFewerCrashes)
      )
        continue
      // A move may rely on its own crash, so only the very same violation shows that the crash played no part.
      accepts(
        best.steps.with(at, { ...withoutCrashes(step), ignoresCrash: true }),
        best.seed,
        (other) => hasFewerCrashes(other) && other.violation.happened === best.violation.happened,
      )
    }
  }
  const hasFewerCrashes = (other: Counterexample): boolean => crashesOf(other) < crashesOf(best)
  for (let before: Counterexample | null = null; before !== best;) {
    before = best
    removeCrashes()
    for (let size = best.steps.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
      for (let at = 0; at < best.steps.length;) if (!accepts(best.steps.toSpliced(at, size))) at += size
    for (const position of best.trial.setupDraws.simplifiable)
      accepts(best.steps, simpler(best.seed, position))
    for (let at = 0; at < best.steps.length; at++) {
      const change = (changed: (step: TrialStep) => Partial<TrialStep>): void => {
        const step = best.steps[at]
        if (step !== undefined) accepts(best.steps.with(at, { ...step, ...changed(step) }))
      }
      if (best.steps[at]!.interruptedAfter !== undefined) change(() => ({ interruptedAfter: undefined }))
      for (const position of best.simplifiable[at]?.slice(0, DRAWS_PER_STEP) ?? [])
        change(({ seed }) => ({ seed: simpler(seed, position) }))
    }
  }
  // Long runs can use up the budget, but a crash that plays no part must never stay.
  lastCall = context.work + MAX_CALLS / 3
  removeCrashes()
  return best
}

/** One rule may have several hints, and the simplest run selects the most accurate. */
function ruleOf({ violation: { rule } }: Counterexample): string {
  return typeof rule === 'string' ? rule : rule.says
}

function crashesOf({ trial }: Counterexample): number {
  return trial.events.reduce((sum, { crashes }) => sum + crashes, 0)
}

/** Removes the crashes that the driver adds to a step. */
function withoutCrashes(step: TrialStep): TrialStep {
  return { ...step, crashesIn: [], crashesIfRisky: false, crashesAt: undefined }
}

function simpler({ value, simplified }: Seed, position: number): Seed {
  return { value, simplified: [...simplified, position] }
}
