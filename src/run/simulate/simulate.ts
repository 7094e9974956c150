/** simulate: one run in virtual time, chosen by a seed. The same seed gives the same trace on every machine. */
import type { Verdict } from '../../base/verdict.ts'
import type { StepInput } from '../../node/input.ts'
import { type HandlerError, isDifference, type StepResult } from '../../node/step.ts'
import {
  doubleRunStepping,
  runAgain,
  type Stepping,
  sameAgain,
  sharedStateStepping,
} from '../../node/stepStrategies.ts'
import type { Choice } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'
import { NO_THROW } from '../judgeRun.ts'
import { MutableWorld } from './mutableWorld.ts'
import { BOUND, type SimulateOptions, type Simulation, Simulator } from './simulator.ts'

/**
 * One random run in virtual time. The same seed gives the same run on every machine.
 *
 * ```ts
 * import { makeModel, protocols, requestBody, simulate } from 'splitbrain'
 *
 * const twoPhaseCommit = protocols.find(({ name }) => name === 'two-phase-commit')!
 * const body = requestBody(twoPhaseCommit, 'begin', { tx: 't1' })
 * const requests = [{ atMs: 0, client: 'ann', to: 'tm', body }]
 * const run = simulate(makeModel(twoPhaseCommit), { seed: 7, requests, faults: { untilMs: 500, crashes: 1 } })
 * console.log(run.verdicts.every(({ kind }) => kind === 'held')) // true
 * ```
 *
 * Makes one run, and then runs every handler again on the same input. The first step that differs breaks `NoThrow`.
 * On a `set` wire each copy is still delivered once, because duplication is a fault here.
 */
export function simulate(model: Model, options: SimulateOptions = {}): Simulation {
  const quick = record(model, options, sharedStateStepping())
  const difference = quick.runAgain()
  if (difference === null) return quick.run
  const careful = record(model, options, doubleRunStepping())
  if (careful.run.moments.some(({ threw }) => threw !== null && isDifference(threw))) return careful.run
  if (!difference.ofSharing) return withDifference(quick.run, difference)
  // The handler caught the error that it got for editing a shared record. It must not notice that records are shared.
  const another = careful.runAgain()
  return another === null ? careful.run : withDifference(careful.run, another)
}

/** `ofSharing` is true if the step goes the same way on the same kind of draft. */
type Found = Difference & { readonly ofSharing: boolean }

/** Makes one run and keeps every call of a handler, so that `runAgain` can compare. */
function record(model: Model, options: SimulateOptions, stepping: Stepping) {
  const calls: { readonly input: StepInput; readonly result: StepResult; readonly steps: number }[] = []
  const simulator: Simulator = new Simulator(model, options, (whole, first, draw) => {
    const step = (input: StepInput) => {
      const result = stepping.step(input)
      calls.push({ input, result, steps: simulator.steps + 1 })
      return result
    }
    return new MutableWorld(whole, first, { ...stepping, step }, draw)
  })
  return {
    run: simulator.run(),
    runAgain(): Found | null {
      for (const { input, result, steps } of calls) {
        const error = runAgain(input, result)
        if (error !== null) return { steps, error, ofSharing: sameAgain(input, result, stepping.step) }
      }
      return null
    },
  }
}

/** A step that gave another result when it was run again. */
interface Difference {
  /** The length of the trace with the step. */
  readonly steps: number
  readonly error: HandlerError
}

/** The run with `NoThrow` broken by the difference, unless something was thrown before. */
function withDifference(run: Simulation, { steps, error }: Difference): Simulation {
  const verdict: Verdict<Choice> = {
    kind: 'broken',
    property: NO_THROW,
    why: error.message,
    trace: run.trace.slice(0, steps),
    bound: BOUND,
  }
  const moments = run.moments.map((moment, i) => (i === steps - 1 ? { ...moment, threw: error } : moment))
  const others = run.verdicts.filter(
    (other) => other.property !== NO_THROW || (other.kind === 'broken' && other.trace.length < steps),
  )
  return {
    ...run,
    moments,
    verdicts: others.some((v) => v.property === NO_THROW) ? others : [verdict, ...others],
  }
}
