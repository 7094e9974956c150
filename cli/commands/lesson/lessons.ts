/** The `lessons` command, which lists the lessons of the course. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import { dateOf, lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles } from '../../errors.ts'
import { alignedLines, type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'

export const lessons: CliCommand = {
  usage: 'lessons',
  says: 'list the lessons',
  options: [['--json', 'print JSON']],
  run(io, _, options) {
    const { lessons: all, problems } = readLessons()
    const isDated = all.some((lesson) => dateOf(lesson) !== null)
    if (options['json'] === true) {
      printJson(io, {
        lessons: all.map((lesson) => {
          const cells = cellsOf(lesson)
          return {
            id: lesson.id,
            number: lesson.number,
            title: lesson.title,
            unit: lesson.unit,
            minutes: lesson.minutes,
            ...(isDated && { date: dateOf(lesson) }),
            needs: lesson.needs,
            claims: cells.filter((cell) => cell.kind === 'claim').map((cell) => cell.id),
            exercises: lesson.exercises,
            cells: cells.map(({ id, kind, line }) => ({ id, kind, line })),
          }
        }),
      })
    } else list(io, all, isDated)
    // Report invalid files only after the valid lessons have been listed.
    if (problems.length > 0) throw new InvalidFiles(problems)
    return EXIT.good
  },
}

function list(io: Io, all: readonly Lesson[], isDated: boolean): void {
  const rows = all.map((l) => [
    lessonNumber(l),
    ...(isDated ? [dateOf(l) ?? ''] : []),
    l.id,
    l.unit,
    io.aloud ? tn(l.minutes, '{n} minute', '{n} minutes') : t('{n} min', { n: l.minutes }),
    l.title,
  ])
  print(
    io,
    io.aloud
      ? rows.map((row) => plain(`${row.filter((cell) => cell !== '').join(', ')}.`))
      : alignedLines(io, rows),
  )
}
