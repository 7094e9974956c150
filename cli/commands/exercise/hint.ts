/** The `hint` command, which prints the next hint for the most recent run's first failed check. */

import { say } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { wordedFor } from '../../../src/exercises/format/programStore.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { lastFileCheck, saveFileCheck } from '../../../src/learner/workspace/fileChecks.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { answerFile, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { UsageProblem } from '../../errors.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type CliCommand, dimLine, EXIT, print, tell } from '../command.ts'
import { findExercise } from '../findExercise.ts'

export const hint: CliCommand = {
  usage: 'hint <exercise> [n]',
  says: 'show the next hint for the first failed check, or hint number n',
  summary: 'show the next hint for a failed check',
  async run(io, [id, word]) {
    const exercise = await findExercise(id!)
    const progressFile = new ProgressFile(io.workspace)
    const stored = progressFile.progress.exercises[exercise.id]
    const own = stored?.checks === 0 ? undefined : stored
    const last = lastFileCheck(io.workspace, exercise.id)
    // A file that passed has no hints, so it doesn't hide a failure of the learner's own answer.
    const other = last?.failing === null && own !== undefined ? null : last
    const result = other ?? own
    if (result === undefined && progressFile.problem !== null)
      throw new UsageProblem(`the last check of ${exercise.id} is unknown`, progressFile.problem)
    if (result === undefined)
      throw new UsageProblem(
        `${exercise.id} has not been checked yet, so there is no failed check to give a hint for`,
        `${programName()} check ${exercise.id}`,
      )
    if (result.failing === null) {
      tell(io, `No check failed in the last run of ${exercise.id}, so there is no hint to show.\n`)
      return EXIT.good
    }
    const file = other?.file ?? answerFile({ folder: workspaceFolder(io.workspace) }, exercise)
    const check = wordedFor(file, exercise).checks.find((one) => one.name === result.failing)
    if (check === undefined)
      throw new UsageProblem(
        `${exercise.id} no longer has the check "${result.failing}"`,
        `${programName()} check ${exercise.id}`,
      )
    const hints = [...new Set([...(result.ruleHint === undefined ? [] : [result.ruleHint]), ...check.hints])]
    const n = numberOf(word, hints.length, result.hints + 1)
    const shown = { hints: Math.max(n, result.hints) }
    if (other === null) progressFile.record((p) => withExercise(p, exercise.id, shown))
    else saveFileCheck(io.workspace, exercise.id, { ...other, ...shown })
    if (progressFile.warning !== null) io.err(`${progressFile.warning}\n`)
    print(io, [
      toned('strong', say(check.name)),
      ...(other === null ? [] : [dimLine(`failed by ${displayPath(other.file)}`)]),
      plain(''),
      ...wrapAfter(
        toned('accent', say(`hint ${n} of ${hints.length}   `)),
        plain(say(hints[n - 1]!)),
        io.columns,
      ),
    ])
    if (n < hints.length)
      print(io, [
        plain(''),
        dimLine(`the next one  ${programName()} hint ${exercise.id}${n < result.hints ? ` ${n + 1}` : ''}`),
      ])
    return EXIT.good
  },
}

/**
 * Returns the requested hint number. If none was given, returns `next`, or the number of the last hint if
 * `next` is past it.
 */
function numberOf(word: string | undefined, hints: number, next: number): number {
  if (hints === 0)
    throw new UsageProblem('this check has no hint', 'read what the check expected, and its trace')
  const n = word === undefined ? Math.min(next, hints) : Number(word)
  if (Number.isInteger(n) && n >= 1 && n <= hints) return n
  throw new UsageProblem(
    `there is no hint "${word}"`,
    hints === 1 ? 'this check has one' : `this check has hints 1 to ${hints}`,
  )
}
