/** Opens the learner's answer for `repl --answer`. */
import { existsSync } from 'node:fs'
import { NoCluster } from '../../../src/exercises/live/portableProgram.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { AnswerKernel } from '../../course/kernels/answerKernel.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { findExercise } from '../findExercise.ts'
import { ownAnswer } from './serveTarget.ts'

/**
 * Loads the workspace's answer, or `file`. Throws `UsageProblem` if it can't run, unless `canWait` is set and the
 * learner can correct it. `mistake` then says what to correct.
 */
export async function openAnswerKernel(
  io: Io,
  name: string,
  file: string | undefined,
  canWait: boolean,
): Promise<{ readonly kernel: AnswerKernel; readonly mistake: string | null }> {
  const exercise = await findExercise(name)
  if (file !== undefined && !existsSync(file))
    throw new UsageProblem(
      `there is no file "${file}"`,
      'name the file of an answer, or leave it out. To choose nodes and settings, type a cluster command at the prompt',
    )
  const kernel = new AnswerKernel(exercise, file ?? ownAnswer(io, exercise))
  const mistake = await kernel.load()
  if (mistake instanceof NoCluster)
    throw new UsageProblem(mistake.message, `run its checks instead: ${programName()} check ${exercise.id}`)
  if (mistake !== null && !canWait) throw new UsageProblem(mistake.message, null)
  return { kernel, mistake: mistake?.message ?? null }
}
