/**
 * Strategies for running handlers. They use structural sharing for speed, or rerun steps to detect
 * nondeterminism.
 */
import type { Value } from '../base/canonical.ts'
import { commitDraft, deepCopy, draftOf } from '../base/state/structuralSharing.ts'
import { stepUnlessIdle } from './idleSteps.ts'
import type { StepInput } from './input.ts'
import type { AnyNode } from './node.ts'
import {
  commitResult,
  differenceOf,
  type HandlerError,
  type RawResult,
  run,
  runsOnce,
  type StepResult,
  stepTwice,
} from './step.ts'

/** A strategy for running handlers. It may store states in its own representation between steps. */
export interface Stepping {
  step(input: StepInput): StepResult
  /** Converts a canonical state to the representation that `step` expects. */
  hold(state: Value): Value
}

/** Returns a strategy that uses structural sharing between each draft and the previous state. */
export function sharedStateStepping(): Stepping {
  return {
    step: (input) => (runsOnce(input) ? stepUnlessIdle(input, stepShared) : stepShared(input)),
    hold: (state) => commitDraft(state, null),
  }
}

/** Returns a strategy that runs every step twice, each time on a deep copy of the state. */
export function doubleRunStepping(): Stepping {
  return { step: stepTwice, hold: (state) => state }
}

/**
 * Runs one handler on a draft that shares its frozen records with the state. The state must come from
 * `commitDraft`. A handler that throws may have tried to modify a frozen record, so it is retried on a deep
 * copy. If the retry succeeds, all of that node's handlers get deep copies from then on.
 */
export function stepShared(input: StepInput): StepResult {
  const shared = needsDeepCopy.has(input.node) ? null : run(input, draftOf)
  const result: RawResult = shared === null || shared.kind === 'threw' ? run(input) : shared
  if (shared?.kind === 'threw' && result.kind !== 'threw') needsDeepCopy.add(input.node)
  return commitResult(result, input.event, (state) => commitDraft(state, input.state, 'state'))
}

/**
 * Runs `stepShared`, then repeats the step unless its handler is trusted. Any difference is reported as a
 * handler error, as in `stepTwice`.
 */
export function stepSharedTwice(input: StepInput): StepResult {
  if (runsOnce(input)) return stepUnlessIdle(input, stepShared)
  const first = stepShared(input)
  const again = run(input, needsDeepCopy.has(input.node) ? deepCopy : draftOf)
  const error = differenceOf(input.event, first, again)
  if (error === null) return first
  return { kind: 'threw', error, arities: first.arities, readClock: first.readClock }
}

/**
 * Nodes whose handlers have tried to modify a frozen, shared part of their state. These handlers run on deep
 * copies instead, which is slower but gives the same results.
 */
const needsDeepCopy = new WeakSet<AnyNode>()

/** Reruns a step. Returns an error describing the first difference, or null if the results match. */
export function runAgain(input: StepInput, first: StepResult): HandlerError | null {
  return differenceOf(input.event, first, run(input, deepCopy))
}

/**
 * Reruns a step with `step`, the function that produced `first`, and returns whether the result is the same.
 */
export function sameAgain(
  input: StepInput,
  first: StepResult,
  step: (input: StepInput) => StepResult,
): boolean {
  return differenceOf(input.event, first, step(input)) === null
}
