/** The `start` command, which resumes the course or, without a terminal, prints the first lesson. */

import { t } from '../../../src/core/base/text/language.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { pathsOf } from '../../../src/lessons/format/course/paths.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles } from '../../errors.ts'
import { type CliCommand, EXIT, tell } from '../command.ts'
import { applyTimeout, TIMEOUT_OPTION } from '../options/timeoutOption.ts'
import { takeCourse, useCourse } from '../useCourse.ts'

export const start: CliCommand = {
  usage: 'start',
  says: 'open the course; without a terminal, print the first lesson',
  summary: 'open the course (the default command)',
  options: [['--plain', 'print the first lesson as text'], TIMEOUT_OPTION],
  async run(io, _, options) {
    applyTimeout(options)
    if (options['plain'] === true || !io.interactive) {
      const { lessons, problems } = readLessons()
      const first = lessons[0]
      if (io.aloud && pathsOf(lessons).length > 1)
        tell(
          io,
          `${t('This is the first lesson. To choose a shorter path through the course, run {program} path.', { program: programName() })}\n\n`,
        )
      if (first !== undefined) return (await import('./printLesson.ts')).printLesson(io, first)
      if (problems.length > 0) throw new InvalidFiles(problems)
      io.err('There is no lesson yet.\n')
      return EXIT.good
    }
    return useCourse(io, (course) => takeCourse(io, course))
  },
}
