/** The `solution` command, which prints the reference solution once the learner passes or gives up. */

import { solutionText } from '../../../src/exercises/format/solution.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { whyNoSolution } from '../../course/exercises/whyNoSolution.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT } from '../command.ts'
import { findExercise } from '../findExercise.ts'

export const solution: CliCommand = {
  usage: 'solution <exercise>',
  says: 'print the reference solution after you have passed, or with --give-up',
  summary: 'print the reference solution',
  options: [['--give-up', 'print it before you have passed; this is recorded in your progress']],
  async run(io, [id], options) {
    const exercise = await findExercise(id!)
    const reason = whyNoSolution(exercise)
    if (reason !== null) throw new UsageProblem(reason, `for a hint: ${programName()} hint ${exercise.id}`)
    const progressFile = new ProgressFile(io.workspace)
    const result = progressFile.progress.exercises[exercise.id]
    const passed = result?.passed === true
    if (!passed && options['giveUp'] !== true && progressFile.problem !== null)
      throw new UsageProblem(`it is unknown whether you have passed ${exercise.id}`, progressFile.problem)
    if (!passed && options['giveUp'] !== true)
      throw new UsageProblem(
        `you have not passed ${exercise.id} yet, and the solution would spoil it`,
        `for a hint: ${programName()} hint ${exercise.id}; to see the solution anyway, add --give-up`,
      )
    const gaveUp = { gaveUp: true, gaveUpAt: result?.failing ?? null }
    if (!passed) progressFile.record((progress) => withExercise(progress, exercise.id, gaveUp))
    if (progressFile.warning !== null) io.err(`${progressFile.warning}\n`)
    io.out(solutionText(exercise))
    return EXIT.good
  },
}
