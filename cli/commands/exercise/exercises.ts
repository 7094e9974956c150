/** The `exercises` command, which lists the exercises of the course. */

import { say } from '../../../src/core/base/text/language.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { pointsIn } from '../../../src/exercises/format/privateChecks.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { originalExercises, readExercises } from '../../course/exercises/readExercises.ts'
import { alignedLines, type CliCommand, EXIT, print, printJson } from '../command.ts'

export const exercises: CliCommand = {
  usage: 'exercises',
  says: 'list the exercises',
  options: [['--json', 'print JSON']],
  run(io, _, options) {
    const all = options['json'] === true ? originalExercises() : readExercises()
    if (options['json'] === true) {
      printJson(io, {
        exercises: all.map(({ id, number, title, lesson, checks, wrong, right }, i) => ({
          id,
          number,
          title,
          lesson,
          minutes: exerciseMinutes(all[i]!),
          checks: checks.map(({ name, rung, points }) => ({ name, rung, points })),
          wrong,
          right,
        })),
      })
      return EXIT.good
    }

    const rows = all.map((e) => [
      exerciseNumber(e),
      e.id,
      `${exerciseMinutes(e)} min`,
      e.title,
      `${e.checks.length} checks`,
      `${pointsIn(e.checks)} points`,
    ])
    print(
      io,
      alignedLines(
        io,
        rows.map((row) => row.map(say)),
      ),
    )
    return EXIT.good
  },
}
