/**
 * Exports the helpers for writing hidden checks. `splitbrain/checks` provides them in addition to the core
 * library.
 */
import type { Protocol } from '../../core/world/model.ts'
import { currentRun } from './checkRun.ts'
import type { Diagnose } from './failure/diagnosis.ts'

export { answer } from './answer.ts'
export { conforming } from './conformance/conforming.ts'
export { inTwoSeries } from './conformance/inTwoSeries.ts'
export type { Random } from './conformance/random.ts'
export type { Shape } from './conformance/shapes.ts'
export {
  type Environment,
  type Move,
  move,
  type Specification,
  type Trial,
} from './conformance/specification.ts'
export type { Advice, TaskRule } from './failure/checkFailure.ts'
export type { Diagnosis, FailedTrace } from './failure/diagnosis.ts'
export type { DriverResult } from './matchers.ts'
export type { Pattern, ScriptedRun } from './script/scriptedRun.ts'
export { runStage } from './stages/runStage.ts'
export type { StageOptions } from './stages/stageOptions.ts'

/** Returns the seed of the current run. Checks should derive their own seeds from it. */
export function runSeed(): number {
  return currentRun().request.seed
}

/**
 * Registers the protocols that the learner's scenarios run on. Their roles should come from `answer()`. The
 * callback is called once per scenario, and a scenario selects a protocol with `cluster NAME`. The `serve`
 * command uses the first protocol.
 */
export function scenariosOn(protocols: () => readonly Protocol[]): void {
  currentRun().protocols = protocols
}

/**
 * Registers the function that chooses the first hint, and the wrong step, of a failed trace. It isn't called if the
 * failure has a hint of its own, or if the checker recognizes the cause, such as a livelock or an unsynced write.
 */
export function diagnoseWith(diagnose: Diagnose): void {
  currentRun().diagnose = diagnose
}
