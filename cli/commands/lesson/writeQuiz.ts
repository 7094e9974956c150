/** Writes the predictions and claims of a lesson or a course as a Moodle question bank. */

import { count } from '../../../src/core/base/verdict.ts'
import { everyVersion, flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { exportMoodle } from '../../../src/teaching/export/index.ts'
import { findLesson, readLessons } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { sourceIssues, warnOfProblems } from '../audit/checkCourse.ts'
import { EXIT, type Io, writeOutput } from '../command.ts'
import { withFormat } from '../formatOfFile.ts'

const MARK = 'add review=yes to the first line of each prediction that makes sense on its own'

/** Exports the whole course if `id` is undefined, and to standard output if `file` is null. */
export function writeQuiz(io: Io, id: string | undefined, file: string | null): number {
  const { lessons, problems } = id === undefined ? readLessons() : { lessons: [findLesson(id)], problems: [] }
  if (problems.length > 0) throw new InvalidFiles(problems)
  const flashcards = flashcardsOf(lessons).filter(({ options }) => options.length > 0)
  if (flashcards.length === 0)
    throw new UsageProblem(`${id ?? 'the course'} has no claim or prediction to put in a quiz`, MARK)
  warnOfProblems(
    io,
    sourceIssues((owner) => lessons.some(({ file }) => file === owner)),
  )
  const text = exportMoodle(flashcards, currentCourse().title)
  writeOutput(
    io,
    file,
    text,
    (name) =>
      `${count(flashcards.flatMap(everyVersion).length, 'question')} to ${withFormat(name, 'moodle')}`,
  )
  const unmarked = lessons
    .flatMap(cellsOf)
    .filter((cell) => cell.kind === 'predict' && cell.review !== true && !cell.generated)
  if (unmarked.length > 0) io.err(`left out ${count(unmarked.length, 'prediction')}; ${MARK}\n`)
  return EXIT.good
}
