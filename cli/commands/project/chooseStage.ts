/** Decides which stage of the final project a command means. */

import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { highestStage } from '../../../src/learner/workspace/progress.ts'
import { readStages } from '../../course/exercises/readExercises.ts'
import type { Io, Options } from '../command.ts'
import { openProgress } from '../openProgress.ts'
import { numberOf } from '../options/numberOption.ts'

export const STAGE_OPTION = [
  '--stage <n>',
  'the stage (default: the one after the last that you passed)',
] as const

/** The default is at most `last`. Throws `UsageProblem` if `--stage` names no stage. */
export function chooseStage(io: Io, options: Options, last = Number.POSITIVE_INFINITY): Exercise {
  const stages = readStages()
  const passed = highestStage(stages, openProgress(io).progress)
  return stages[numberOf(options, 'stage', Math.min(passed + 1, stages.length, last), 1, stages.length) - 1]!
}
