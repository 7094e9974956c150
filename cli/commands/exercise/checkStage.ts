/** Runs the checks of a stage of the final project on every core, and can print each verdict as it arrives. */
import { toned } from '../../../src/core/base/views/view.ts'
import type { CheckOptions } from '../../../src/exercises/check/checker.ts'
import { checkInParallel } from '../../../src/exercises/check/checkInParallel.ts'
import type { CheckReport, CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import { maxJudges } from '../../../src/teaching/grade/index.ts'
import { checkLines } from '../../lines/exercise/reportOptions.ts'
import { type Io, print } from '../command.ts'

/** Before this stage, the random runs are too short to pay for starting more processes. */
const FIRST_LONG_STAGE = 4

interface StageOptions {
  /** Whether to print the checks that pass as they do, and to stop at the first that doesn't. */
  readonly isLive: boolean
  /** A time limit applies to each process, so it can bound only a check that has one. */
  readonly hasTimeLimit: boolean
}

export function checkStage(
  io: Io,
  exercise: Exercise,
  file: string,
  { isLive, hasTimeLimit, ...options }: CheckOptions & StageOptions,
): Promise<CheckReport> {
  const workers = hasTimeLimit || exercise.stage! < FIRST_LONG_STAGE ? 1 : maxJudges()
  if (!isLive) return checkInParallel(exercise, file, workers, options)
  print(io, [toned('strong', exercise.id), []])
  const onCheck = (check: CheckResult): void => {
    if (check.verdict === 'passed')
      print(io, checkLines(check, { width: io.columns, ascii: io.ascii, aloud: io.aloud }))
  }
  return checkInParallel(exercise, file, workers, { ...options, stopAtFirst: true, onCheck })
}
