/** The `review` command, which asks the flashcards that are due, holds a mock interview, or exports to Anki. */

import { t } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, writeOutput } from '../command.ts'
import { refuseOtherFormat } from '../formatOfFile.ts'
import { type Selection, selectLessons } from '../selectLessons.ts'
import { useCourse } from '../useCourse.ts'

export const review: CliCommand = {
  usage: 'review [path|lesson]',
  says: 'review the predictions, claims and interview questions that are due from the lessons you have taken',
  summary: 'review what is due, or take a mock interview',
  options: [
    ['--interview', 'ask ten questions across the topics of a path, and list the lessons to revisit'],
    ['--placement', 'take the test that orders the sections of the path crash-course'],
    ['--export <file>', "write every flashcard of a path in Anki's text format; use - for standard output"],
  ],
  async run(io, [word], { interview, placement, export: file }) {
    if (placement === true && (interview === true || file !== undefined || word !== undefined))
      throw new UsageProblem('--placement tests the topics of your own path', 'omit the other arguments')
    if (interview === true && file !== undefined)
      throw new UsageProblem('--interview asks questions, and --export writes them', 'omit one of them')
    const found = selectLessons(io, word)
    if (typeof file === 'string') return writeFlashcards(io, found, file)
    const { startReview } = await import('../../course/startReview.ts')
    return useCourse(io, async (course) => {
      const mode = placement === true ? 'placement' : interview === true ? 'interview' : 'due'
      const session = await startReview(course, mode, word === undefined ? null : found.lessons)
      if (mode === 'placement' && session.flashcards.length === 0)
        throw new UsageProblem(
          'your path has no placement test',
          `choose one that does: ${programName()} path crash-course`,
        )
      if (io.interactive) return (await import('../../screens/ui.tsx')).showReview(course, session, io)
      const { warning } = course.reviews()
      if (warning !== null) io.err(`${warning}\n`)
      await (await import('./plainReview.ts')).plainReview(io, session)
      return EXIT.good
    })
  },
}

async function writeFlashcards(io: Io, { name, lessons }: Selection, file: string): Promise<number> {
  refuseOtherFormat(file, ['table'], "the flashcards are in Anki's text format, so end the name with .txt")
  const flashcards = flashcardsOf(lessons)
  if (flashcards.length === 0)
    throw new UsageProblem(
      `"${name}" has no cards to export`,
      'cards come from claims, question cells, and predictions marked review=yes',
    )
  const { exportAnki } = await import('../../../src/teaching/export/index.ts')
  const what = `${count(flashcards.length, 'flashcard')} of "${name}" to ${file} in Anki's text format`
  writeOutput(
    io,
    file,
    exportAnki(flashcards, currentCourse()),
    () => `${what}; in Anki, choose File > Import`,
  )
  // Anki translates the name of the note type, and its media check takes an embedded picture for a file.
  const advice = t(
    "In Anki's import dialog, choose the note type Basic, or the flashcards may be blank. Check Media may list their pictures as missing, but they are part of the flashcards.",
  )
  if (file !== '-') io.err(`${advice}\n`)
  return EXIT.good
}
