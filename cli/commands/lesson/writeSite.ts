/** Runs every lesson and exports the course as a static website. */

import { join } from 'node:path'
import { loadPublicPhrases } from '../../../src/exercises/translate/publicPhrases.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { currentCourse } from '../../../src/lessons/format/currentCourse.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { HOME_PAGE } from '../../../src/lessons/format/pages/siteNames.ts'
import type { LessonResults } from '../../../src/lessons/notebook/kernel/kernelMessages.ts'
import { runInParallel } from '../../../src/lessons/notebook/kernel/lessonPool.ts'
import { beforeQuestions, builtFiles, numberedTitle } from '../../../src/teaching/export/index.ts'
import { setLanguage } from '../../course/chooseLanguage.ts'
import { SESSION_INPUT } from '../../course/newSession.ts'
import { isBuiltInLesson } from '../../course/readLessons.ts'
import type { SiteAddresses } from '../../course/readSite.ts'
import { runIssues, sourceIssues, warnOfProblems } from '../audit/checkCourse.ts'
import { EXIT, type Io } from '../command.ts'
import { contentsOf, type Edition, readEdition, siteLanguages } from './siteEdition.ts'

/** Writes the site and returns the exit code. */
export async function writeSite(
  io: Io,
  folder: string,
  hidesAnswers: boolean,
  addresses: SiteAddresses,
): Promise<number> {
  const languages = siteLanguages()
  const options = {
    languages,
    hidesAnswers,
    phrasesOf: await loadPublicPhrases(currentCourse().folder),
    ...addresses,
  }
  // Running the lessons can take minutes, so mistakes in the pages are reported first.
  const first = readEdition(options)
  const { lessons } = first.course
  io.requireWritable(join(folder, HOME_PAGE))
  for (const [name, contents] of builtFiles()) io.writeFile(join(folder, name), contents)
  // The invalid lessons are listed last.
  warnOfProblems(
    io,
    sourceIssues().filter(
      (issue) => !first.problems.some((one) => one.startsWith(`${issue.file}:${issue.line}:`)),
    ),
  )
  for (const note of first.notes()) io.err(`${note}\n`)
  const results = await runLessons(io, hidesAnswers ? lessons.map(beforeQuestions) : lessons)
  for (const lesson of hidesAnswers ? [] : lessons.filter((one) => !isBuiltInLesson(one)))
    warnOfProblems(io, runIssues(lesson, results.get(lesson.file)!))
  const write = (to: string, edition: Edition): void => {
    for (const file of edition.files(
      (lesson) => results.get(lesson.file)!,
      () => true,
    ))
      io.writeFile(join(to, file.name), contentsOf(file))
  }
  write(folder, first)
  try {
    for (const language of languages.slice(1)) {
      await setLanguage(language)
      write(join(folder, language), readEdition(options))
    }
  } finally {
    await setLanguage(languages[0]!)
  }
  for (const problem of first.problems) io.err(`left out, because it is not valid: ${problem}\n`)
  io.err(`Open ${join(folder, HOME_PAGE)} in a browser.\n`)
  return first.problems.length === 0 ? EXIT.good : EXIT.invalid
}

/** Returns the results by the file of each lesson. */
async function runLessons(io: Io, lessons: readonly Lesson[]): Promise<Map<string, LessonResults>> {
  let done = 0
  const results = await runInParallel(lessons, SESSION_INPUT, kitFile('kernel.js'), (lesson) =>
    io.err(`${++done} of ${lessons.length}  ${numberedTitle(lesson)}\n`),
  )
  return new Map(lessons.map(({ file }, i) => [file, results[i]!]))
}
