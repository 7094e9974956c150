/** Runs an answer through a failure's trace or a learner's scenario, and records every step for the debugger. */

import type { CompiledCode } from '../../host/compiler/compiledCode.ts'
import { programName } from '../../host/files/programName.ts'
import { describeSource } from '../../host/sandbox/answerSource.ts'
import type { Ending } from '../../host/sandbox/ending.ts'
import type { ScenarioFile, ScenarioResult } from '../../library/kit/checkFacts.ts'
import type { CheckMessage, RunRequest } from '../../library/kit/checkMessages.ts'
import type { StoryWalk } from '../../library/kit/trace.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { withCurrentCheck } from '../format/withCurrentCheck.ts'
import { explainEnding } from './report/explainEnding.ts'
import { Results } from './report/results.ts'

export interface WalkedAnswer {
  readonly exercise: Exercise
  readonly fileName: string
  readonly program: CompiledCode
  /** Runs one request in a fork. `problem` is set if the checks couldn't be loaded. */
  run(
    request: Partial<RunRequest>,
    onMessage: (message: CheckMessage, fork: { kill(): void }) => void,
  ): Promise<{ readonly ending: Ending; readonly problem: CheckReport['problem'] }>
}

export type WalkProblem = { readonly kind: 'problem'; readonly problem: NonNullable<CheckReport['problem']> }

/** A replayed trace, or the reason it couldn't be replayed. */
export type StoryReplay = { readonly kind: 'walked'; readonly walked: StoryWalk } | WalkProblem

/** The step-by-step result of running a scenario, or the reason the answer couldn't run. */
export type ScenarioWalk =
  | {
      readonly kind: 'played'
      readonly result: ScenarioResult
      /** Null if the scenario creates no cluster or the fork exited before the scenario finished. */
      readonly walked: StoryWalk | null
    }
  | WalkProblem

/** A name that matches no check. */
export const NO_CHECK = ''

export async function walkScenario(answer: WalkedAnswer, scenario: ScenarioFile): Promise<ScenarioWalk> {
  const { program, fileName, run } = answer
  const results = new Results([], program, fileName, undefined)
  let walked: StoryWalk | null = null
  const { ending, problem } = await run({ only: NO_CHECK, scenarios: [scenario], walk: true }, (message) => {
    if (message.kind === 'walked')
      walked = message.walked && { ...message.walked, source: describeSource(program) }
    results.receive(message)
  })
  results.unplayedScenarios([scenario], ending)
  const [result] = results.scenarios
  if (result !== undefined) return { kind: 'played', result, walked: withPlace(walked, result.place) }
  if (problem !== null) return { kind: 'problem', problem }
  throw new Error(`the fork has reported nothing about ${scenario.name}`)
}

export async function walkTrace(answer: WalkedAnswer, trace: string): Promise<StoryReplay> {
  const { exercise, program, fileName, run } = answer
  let walked: StoryWalk | null = null
  const { ending } = await run({ story: withCurrentCheck(exercise, trace) }, (message, fork) => {
    if (message.kind !== 'walked') return
    walked = message.walked && { ...message.walked, source: describeSource(program) }
    fork.kill()
  })
  if (walked !== null) return { kind: 'walked', walked }
  const ended = ending.kind !== 'dismissed' && ending.kind !== 'outOfFuel'
  const stopped = ended ? explainEnding(ending, fileName) : null
  return {
    kind: 'problem',
    problem: {
      message: stopped?.happened ?? 'this trace can no longer be replayed, because its check has changed',
      place: stopped?.place ?? null,
      next: `check the answer again: ${programName()} check ${exercise.id}`,
    },
  }
}

/** Appends the source location, if known, to the reason the trace stopped. */
function withPlace(walked: StoryWalk | null, place: string | null): StoryWalk | null {
  if (walked === null || walked.stopped === null || place === null) return walked
  return { ...walked, stopped: `${walked.stopped} (${place})` }
}
