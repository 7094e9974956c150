/** Runs every lesson and exports the course as a static website. */

import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { serialize } from 'node:v8'
import { currentLanguage, pinLanguage } from '../../../src/core/base/text/language.ts'
import { loadPublicPhrases } from '../../../src/exercises/translate/publicPhrases.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { HOME_PAGE, lessonPageName } from '../../../src/lessons/format/pages/siteNames.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { LessonPool, locksThread } from '../../../src/lessons/run/kernel/lessonPool.ts'
import {
  beforeQuestions,
  builtFiles,
  type LessonPage,
  lazyPage,
  numberedTitle,
  SEARCH_INDEX,
} from '../../../src/teaching/export/index.ts'
import { setLanguage } from '../../course/chooseLanguage.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import type { SiteAddresses } from '../../course/publish/readSite.ts'
import { isBuiltInLesson } from '../../course/readLessons.ts'
import { InvalidFiles } from '../../errors.ts'
import { runIssues, sourceIssues, warnOfProblems } from '../audit/checkCourse.ts'
import { EXIT, type Io } from '../command.ts'
import { contentsOf, type Edition, type EditionFile, readEdition, siteLanguages } from './siteEdition.ts'
import type { PageJob } from './siteKernelThread.ts'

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
  const undecided = first.undecided()
  if (undecided.length > 0) throw new InvalidFiles(undecided)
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
  const pool = new LessonPool(lessons, SESSION_INPUT, kitFile('siteKernel.js'))
  try {
    const runs = startLessons(io, pool, hidesAnswers ? lessons.map(beforeQuestions) : lessons)
    const finished = awaitedLater(Promise.all(runs.values()))
    // This thread enforces the limits on an instructor's code, so it must stay idle while that runs.
    await (lessons.every(isBuiltInLesson) ? setImmediate() : finished)
    const editions = [await startEdition(first, pool, runs)]
    for (const language of languages.slice(1)) {
      await switchTo(language)
      editions.push(await startEdition(readEdition(options), pool, runs))
    }
    await switchTo(languages[0]!)
    await finished
    for (const lesson of hidesAnswers ? [] : lessons.filter((one) => !isBuiltInLesson(one)))
      warnOfProblems(io, runIssues(lesson, await runs.get(lesson.file)!))
    for (const [i, language] of languages.entries()) {
      await switchTo(language)
      for (const batch of editions[i]!)
        for (const file of await batch) {
          io.writeFile(join(folder, i === 0 ? '' : language, file.name), contentsOf(file))
          await setImmediate()
        }
    }
  } finally {
    pool.close()
    await switchTo(languages[0]!)
  }
  for (const problem of first.problems) io.err(`left out, because it is not valid: ${problem}\n`)
  const pages = first.course.pages.flatMap(({ file }) => file ?? [])
  if (pages.length > 0) io.err(`Published your pages: ${pages.join(', ')}\n`)
  io.err(`Open ${join(folder, HOME_PAGE)} in a browser.\n`)
  return first.problems.length === 0 ? EXIT.good : EXIT.invalid
}

/** The results by the file of each lesson. */
type Runs = ReadonlyMap<string, Promise<LessonResults>>

function startLessons(io: Io, pool: LessonPool, lessons: readonly Lesson[]): Runs {
  const inFirstLanguage = pinLanguage()
  let done = 0
  const run = async (lesson: Lesson): Promise<LessonResults> => {
    const results = await pool.run(lesson)
    inFirstLanguage(() => io.err(`${++done} of ${lessons.length}  ${numberedTitle(lesson)}\n`))
    return results
  }
  const ordered = lessons.toSorted((a, b) => Number(locksThread(a)) - Number(locksThread(b)))
  return new Map(ordered.map((lesson) => [lesson.file, run(lesson)]))
}

/**
 * Queues the lessons' pages behind their runs, and meanwhile renders the other files on this thread. Returns the
 * files in batches, which must be awaited in order, because the search index in the last one reads every page.
 */
async function startEdition(
  edition: Edition,
  pool: LessonPool,
  runs: Runs,
): Promise<readonly Promise<readonly EditionFile[]>[]> {
  const { course, ...rest } = edition.pageContext()
  const common = {
    course: currentCourse().id === null ? undefined : currentCourse().folder,
    language: currentLanguage(),
    programName: programName(),
    context: serialize({ ...rest, course: { ...course, dateOf: null } }),
  }
  const pages: LessonPage[] = []
  const render = async (lesson: Lesson, i: number): Promise<readonly EditionFile[]> => {
    const jobOf = (results: LessonResults): PageJob => ({ ...common, file: lesson.file, results })
    const request = runs.get(lesson.file)!.then((results) => ({ kind: 'job', job: jobOf(results) }) as const)
    const page = (await pool.ask(lesson, request)).product as LessonPage
    pages[i] = page
    return [page, page.script, ...page.extras]
  }
  const rendered = course.lessons.map(render).map(awaitedLater)
  const frame: EditionFile[] = []
  for (const file of edition.frame(
    course.lessons.map((one, i) => lazyPage(lessonPageName(one), () => pages[i]!)),
  )) {
    frame.push('source' in file || file.name === SEARCH_INDEX ? file : { name: file.name, text: file.text })
    // A thread that has finished gets its next request only when this one yields.
    await setImmediate()
  }
  return [...rendered, Promise.resolve(frame)]
}

async function switchTo(language: string): Promise<void> {
  if (language !== currentLanguage()) await setLanguage(language)
}

/** Keeps an early failure from counting as unhandled. */
function awaitedLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {})
  return promise
}
