/** Shrinks a random run that an answer failed, without leaving the conditions that the check promises. */

import { canonicalText } from '../../../core/base/canonical.ts'
import type { Verdict } from '../../../core/base/verdict.ts'
import { observeHandlers } from '../../../core/node/handlerObserver.ts'
import { shrink } from '../../../core/run/fuzz/shrink.ts'
import { judgeOf, NO_THROW } from '../../../core/run/judgeRun.ts'
import { simulate } from '../../../core/run/simulate/simulate.ts'
import type { SimulateOptions } from '../../../core/run/simulate/simulator.ts'
import { begin } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { isFault } from '../../../core/world/choiceKinds.ts'
import { hasInputs } from '../../../core/world/inputs.ts'
import type { Model } from '../../../core/world/model.ts'
import { assumesAccurateTimeouts } from '../../../core/world/timing.ts'
import { startWorkClock } from '../../../host/sandbox/watchdog.ts'

export interface RandomFailure {
  readonly model: Model
  readonly verdict: Verdict<Choice>
  /** The options that reproduce the run. */
  readonly options: SimulateOptions
  /** The number of scripted steps that precede the random ones in the verdict's trace. */
  readonly scripted: number
}

type Broken = Verdict<Choice> & { readonly kind: 'broken' }

/** The work after which shrinking stops, about a second. It is a count so that the result is deterministic. */
const MAX_HANDLER_CALLS = 16_000
const MAX_REPLAYS = 1500

const FAULT_KINDS = ['crashes', 'crashInside', 'partitions', 'pauses', 'duplicate', 'loss', 'lateMs'] as const

/**
 * First repeats the run without each kind of fault, which always gives a run that the check could have drawn.
 * Then removes single steps. That delays messages and timers at will, so it is done only if no timing can
 * excuse the violation. Otherwise the result could blame a step that a correct answer takes too.
 */
export function shrinkRandomRun(failure: RandomFailure): Verdict<Choice> {
  const { model, verdict, options, scripted } = failure
  if (verdict.kind !== 'broken') return verdict
  // The check has already failed. Running out of time now would also cost the answer the later checks.
  startWorkClock()
  let calls = 0
  let readsClock = false
  const observer = {
    enter: () => calls++,
    leave(_input: unknown, _effects: unknown, readClock: boolean) {
      readsClock ||= readClock
    },
    usedLate() {},
  }
  return observeHandlers(observer, (): Broken => {
    const start = verdict.trace.slice(0, scripted)
    const random = { ...verdict, trace: verdict.trace.slice(scripted) }
    let best = withFewerFaultKinds(failure, random, () => calls < MAX_HANDLER_CALLS / 2)
    const requests = new Set(best.trace.flatMap(requestIn))
    const { loss = 0, partitions = 0, lateMs = 0, attack = false } = options.faults ?? {}
    const isTimely = lateMs > 0 ? assumesAccurateTimeouts(model) : attack
    const onlyFaults = isTimely || hasInputs(model.protocol)
    const shrinkUpTo = (maxReplays: number, goesOn: () => boolean) =>
      shrink(model, options.from ?? begin(model).world, best.trace, verdict.property, {
        maxReplays,
        goesOn,
        onlyFaults,
      })
    // A single replay tells whether the answer reads its clock.
    shrinkUpTo(0, () => false)
    const isAsynchronous = !readsClock && loss + partitions + lateMs > 0
    // For a liveness property, `shrink` itself keeps the run fair.
    if (
      onlyFaults ||
      isAsynchronous ||
      verdict.property === NO_THROW ||
      judgeOf(model, verdict.property).needsEnding
    ) {
      let shrunk = shrinkUpTo(MAX_REPLAYS, () => calls < MAX_HANDLER_CALLS)
      // The later passes lower the numbers in requests, which could make them invalid for the task.
      while (shrunk?.trace.flatMap(requestIn).some((request) => !requests.has(request)))
        shrunk = shrinkUpTo(shrunk.replays >> 1, () => true)
      if (shrunk !== null) best = { ...best, trace: shrunk.trace, why: shrunk.why }
    }
    return { ...best, trace: [...start, ...best.trace] }
  })
}

function withFewerFaultKinds(
  { model, options }: RandomFailure,
  found: Broken,
  goesOn: () => boolean,
): Broken {
  let [best, { faults }] = [found, options]
  const faultsIn = ({ trace }: Broken): number => trace.filter(isFault).length
  for (const kind of FAULT_KINDS) {
    if (faults === undefined || !faults[kind] || faultsIn(best) === 0 || !goesOn()) continue
    const fewer = { ...faults, [kind]: 0 }
    const verdict = simulate(model, { ...options, faults: fewer }).verdicts.find(
      ({ property }) => property === found.property,
    )
    if (verdict?.kind === 'broken' && faultsIn(verdict) < faultsIn(best)) [best, faults] = [verdict, fewer]
  }
  return best
}

function requestIn(choice: Choice): string[] {
  return choice.kind === 'request' ? [canonicalText(choice.body)] : []
}
