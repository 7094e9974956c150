/** The `open` command, which opens the learner's answer in their editor. */

import { say } from '../../../src/core/base/text/language.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { openAnswer, openWorkspace, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { edit } from '../../course/editor.ts'
import { startFromEarlier } from '../../course/exercises/earlierAnswer.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, tell } from '../command.ts'
import { findExercise } from '../findExercise.ts'
import { findEarlierAnswer } from './findEarlierAnswer.ts'

export const open: CliCommand = {
  usage: 'open <exercise>',
  says: 'open your answer in $EDITOR',
  options: [['--continue', 'start from your passing answer to the exercise that this one extends']],
  async run(io, [id], options) {
    const exercise = await findExercise(id!)
    const workspace = openWorkspace(workspaceFolder(io.workspace))
    const file = openAnswer(workspace, exercise)
    const offer = findEarlierAnswer(io.workspace, exercise)
    const isWanted = options['continue'] === true
    if (offer.kind === 'unavailable' && isWanted) throw new UsageProblem(offer.why, offer.next)
    if (offer.kind === 'offered' && (isWanted || (await accepts(io, exercise, offer.earlier)))) {
      await startFromEarlier(workspace, exercise, offer.earlier)
      tell(io, `Copied your answer to ${offer.earlier.id} into ${displayPath(file)}\n`)
    }
    const problem = edit(file)
    if (problem !== null) throw new UsageProblem(problem, `your answer is ${displayPath(file)}`)
    return EXIT.good
  },
}

/** Asks whether to start from the earlier answer. Outside a terminal, it only mentions the flag. */
async function accepts(io: Io, { id }: Exercise, earlier: Exercise): Promise<boolean> {
  io.err(`${id} extends ${earlier.id}, which you have passed.\n`)
  if (!io.interactive) {
    io.err(`To start from a copy of your own answer: ${programName()} open ${id} --continue\n`)
    return false
  }
  for await (const line of io.lines(say('Start from a copy of your own answer? [Y/n] '), () => [])) {
    if (/^(?:y|yes)?$/i.test(line.trim())) return true
    if (/^no?$/i.test(line.trim())) return false
    io.err('Type y for your own answer, or n for the starter code.\n')
  }
  return false
}
