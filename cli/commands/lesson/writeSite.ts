/** Runs every lesson and exports the course as a static website. */

import { join } from 'node:path'
import { currentLanguage } from '../../../src/core/base/language.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { readCourseFile } from '../../../src/host/files/courseFiles.ts'
import { currentCourse } from '../../../src/lessons/format/currentCourse.ts'
import { languagesIn } from '../../../src/lessons/format/languages.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { HOME_PAGE } from '../../../src/lessons/format/pages/siteNames.ts'
import type { ExportInput, SiteFile } from '../../../src/teaching/export/index.ts'
import {
  builtFiles,
  exportLessonPage,
  exportSiteFrame,
  type IndexedPage,
  isTranslated,
  numberedTitle,
  protocolScripts,
  type SiteCourse,
  withoutAnswers,
  wordingScript,
} from '../../../src/teaching/export/index.ts'
import { setLanguage } from '../../course/chooseLanguage.ts'
import { otherStages, readExercises } from '../../course/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { readSite } from '../../course/readSite.ts'
import { webExercises } from '../../course/webExercises.ts'
import { InvalidFiles } from '../../errors.ts'
import { EXIT, type Io } from '../command.ts'
import { publicProtocols } from './publicProtocols.ts'

/** Writes the site and returns the exit code. `run` executes a lesson and returns the results to show. */
export async function writeSite(
  io: Io,
  folder: string,
  run: (lesson: Lesson) => Promise<ExportInput>,
  hidesAnswers: boolean,
): Promise<number> {
  const languages = siteLanguages()
  const { course, exercises, files, problems } = readEdition(languages, hidesAnswers)
  const { lessons } = course
  io.requireWritable(join(folder, HOME_PAGE))
  for (const [name, source] of files) io.writeFile(join(folder, name), readCourseFile(source))
  for (const [name, contents] of builtFiles()) io.writeFile(join(folder, name), contents)
  const web = webExercises(course, exercises)
  const shown = hidesAnswers ? lessons.map((lesson) => withoutAnswers({ lesson, cells: [] }).lesson) : lessons
  const protocols = publicProtocols(shown, exercises)
  const write = (to: string, all: readonly SiteFile[]): void => {
    for (const { name, text } of all) io.writeFile(join(to, name), text)
  }
  const writeEdition = async (
    to: string,
    edition: SiteCourse,
    inputOf: (lesson: Lesson) => ExportInput | Promise<ExportInput>,
  ): Promise<void> => {
    const pages: IndexedPage[] = []
    for (const lesson of edition.lessons) {
      const page = exportLessonPage(await inputOf(lesson), edition, protocols.withheld)
      write(to, [page, page.script])
      pages.push(page)
    }
    write(to, [...exportSiteFrame(edition, pages), ...(currentLanguage() === 'en' ? [] : [wordingScript()])])
  }
  write(folder, [...web.scripts, ...protocolScripts(protocols.published)])
  for (const note of [...web.notes, ...protocols.notes]) io.err(`${note}\n`)
  const results = new Map<string, ExportInput>()
  await writeEdition(folder, web.course, async (lesson) => {
    const input = await run(lesson)
    results.set(lesson.file, input)
    io.err(`${results.size} of ${lessons.length}  ${numberedTitle(lesson)}\n`)
    return input
  })
  try {
    for (const language of languages.slice(1)) {
      await setLanguage(language)
      const edition = readEdition(languages, hidesAnswers)
      const { course, scripts } = webExercises(edition.course, edition.exercises)
      write(join(folder, language), scripts.filter(isTranslated))
      await writeEdition(join(folder, language), course, (lesson) =>
        withResults(lesson, results.get(lesson.file)!),
      )
    }
  } finally {
    await setLanguage(languages[0]!)
  }
  for (const problem of problems) io.err(`left out, because it is not valid: ${problem}\n`)
  io.err(`Open ${join(folder, HOME_PAGE)} in a browser.\n`)
  return problems.length === 0 ? EXIT.good : EXIT.invalid
}

/** The current language comes first. A course that has no translation or language of its own gets no other. */
function siteLanguages(): readonly string[] {
  const { folder, language } = currentCourse()
  const own = [...(language === undefined ? [] : [language]), ...languagesIn(join(folder, 'lessons'))]
  return [...new Set([currentLanguage(), ...(own.length === 0 ? [] : ['en', ...own])])]
}

/** The course in the current language. */
interface Edition {
  readonly course: SiteCourse
  readonly exercises: readonly Exercise[]
  readonly files: ReadonlyMap<string, string>
  readonly problems: readonly string[]
}

function readEdition(languages: readonly string[], hidesAnswers: boolean): Edition {
  const { lessons, problems } = readLessons()
  const own = readExercises()
  // An instructor's site has only the stages of the final project that the course assigns.
  const exercises = [...own, ...(currentCourse().id === null ? otherStages(own) : [])]
  const { course, files, issues } = readSite(lessons, exercises, hidesAnswers)
  // Running the lessons can take minutes, so mistakes in the pages are reported first.
  if (issues.length > 0)
    throw new InvalidFiles([
      ...problems,
      ...issues.map(({ file, line, message, remedy }) => `${file}:${line}: ${message}; ${remedy}`),
    ])
  return { course: { ...course, languages }, exercises, files, problems }
}

/** Gives a lesson the results that its cells had in another language. */
function withResults(lesson: Lesson, results: ExportInput): ExportInput {
  const { cells: states, isTaskSheet } = results
  const cells = cellsOf(lesson).flatMap((cell) => {
    const state = states.find((one) => one.cell.id === cell.id)
    return state === undefined ? [] : { ...state, cell }
  })
  return isTaskSheet === true ? withoutAnswers({ lesson, cells }) : { ...results, lesson, cells }
}
