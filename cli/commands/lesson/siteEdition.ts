/** Lists the files of the website in one language. `export --all` writes them all, and `preview` picks single ones. */

import { existsSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { once } from '../../../src/core/base/once.ts'
import { currentLanguage, type Phrases } from '../../../src/core/base/text/language.ts'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { checksFile } from '../../../src/exercises/format/exerciseFolders.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { isBuiltIn } from '../../../src/exercises/translate/exerciseCatalogs.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { readPublicFile } from '../../../src/lessons/format/comments/fileComments.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { languagesIn } from '../../../src/lessons/format/language/languages.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { lessonPageName } from '../../../src/lessons/format/pages/siteNames.ts'
import { ownLessons } from '../../../src/lessons/format/rules/courseRules.ts'
import { galleryOf } from '../../../src/lessons/gallery/galleryOf.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { runPhrases } from '../../../src/lessons/translate/useLanguage.ts'
import {
  dataScript,
  type ExportInput,
  exportSiteFrame,
  type IndexedPage,
  isTranslated,
  lazyFile,
  lazyPage,
  localeScript,
  protocolScripts,
  type SiteCourse,
  type SiteFile,
  withoutAnswers,
  withThumbnail,
} from '../../../src/teaching/export/index.ts'
import { otherStages, readExercises } from '../../course/exercises/readExercises.ts'
import { bundledFiles } from '../../course/protocols/bundledFiles.ts'
import { isPrivateFile } from '../../course/protocols/privateProtocols.ts'
import { findUndecided } from '../../course/publish/findLeaks.ts'
import { publicProtocols } from '../../course/publish/publicProtocols.ts'
import { publicRunPhrases } from '../../course/publish/publicRunPhrases.ts'
import { readSite, type SiteAddresses } from '../../course/publish/readSite.ts'
import { isDraft, webExercises } from '../../course/publish/webExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles } from '../../errors.ts'
import { type PageContext, renderLesson } from './renderLesson.ts'

export interface SiteOptions extends SiteAddresses {
  /** The first one is at the root of the site, and each other one in a folder of its name. */
  readonly languages: readonly string[]
  readonly hidesAnswers: boolean
  /** Whether the site has the exercises that belong to no lesson or assignment, for their author to preview. */
  readonly showsDrafts?: boolean
  /** Returns the translations of an exercise's checks that the site may have. */
  phrasesOf(exercise: Exercise, language: string): Phrases
}

/** A file with a `source` is a copy of that file of the course. */
export type EditionFile = SiteFile | { readonly name: string; readonly source: string }

/** The course in the current language, which must still be current when its files are read. */
export interface Edition {
  readonly course: SiteCourse
  /** One message for each invalid lesson, which the site leaves out. */
  readonly problems: readonly string[]
  /** Warnings for the instructor about the protocols and exercises that the site has or lacks. */
  notes(): readonly string[]
  /** A sentence for each file that would give away a solution. The site must not be published while there is one. */
  undecided(): readonly string[]
  pageContext(): PageContext
  /** Yields the files that belong to no lesson. Only `SEARCH_INDEX` reads the lessons' pages. */
  frame(pages: readonly IndexedPage[]): Iterable<EditionFile>
  /**
   * Yields the files by their path in the edition's folder, with those that are slow to list last. Listing a lesson's
   * extra files renders its page, so they are left out unless `listsExtras` selects the lesson.
   */
  files(
    resultsOf: (lesson: Lesson) => LessonResults,
    listsExtras?: (lesson: Lesson) => boolean,
  ): Iterable<EditionFile>
}

/** The current language comes first. A course that has no translation or language of its own gets no other. */
export function siteLanguages(): readonly string[] {
  const { folder, language } = currentCourse()
  const own = [...(language === undefined ? [] : [language]), ...languagesIn(join(folder, 'lessons'))]
  return [...new Set([currentLanguage(), ...(own.length === 0 ? [] : ['en', ...own])])]
}

/** An instructor's site has only the stages of the final project that the course assigns. */
export function siteExercises(): readonly Exercise[] {
  const own = readExercises()
  return [...own, ...(currentCourse().id === null ? otherStages(own) : [])]
}

/** Throws `InvalidFiles` if the instructor's pages or assignments have a mistake. */
export function readEdition(
  { languages, hidesAnswers, showsDrafts, phrasesOf, ...addresses }: SiteOptions,
  all: readonly Exercise[] = siteExercises(),
): Edition {
  const { lessons, problems } = readLessons()
  const drafts = showsDrafts ? [] : all.filter((one) => isDraft(one, lessons))
  const exercises = all.filter((one) => !drafts.includes(one))
  const privateFiles = once(() =>
    publicProtocols(lessons, all, practiceIncidents())
      .privateFiles.filter(existsSync)
      .map((file) => realpathSync(file)),
  )
  const site = readSite(lessons, exercises, hidesAnswers, addresses, (file) => privateFiles().includes(file))
  if (site.issues.length > 0)
    throw new InvalidFiles([
      ...problems,
      ...site.issues.map(({ file, line, message, remedy }) => `${file}:${line}: ${message}; ${remedy}`),
    ])
  const web = webExercises({ ...site.course, languages }, exercises)
  const { course } = web
  const isRoot = languages[0] === currentLanguage()
  const shown = (input: ExportInput): ExportInput => (hidesAnswers ? withoutAnswers(input) : input)
  const protocols = once(() =>
    publicProtocols(
      lessons.map((lesson) => shown({ lesson, cells: [] }).lesson),
      all,
      course.incidents,
    ),
  )
  // A lesson's script doesn't depend on the results, so it outlasts the call of `files` that rendered its page.
  const lessonScripts = new Map<Lesson, SiteFile>()
  const exerciseScripts = once(web.scripts)
  const sourceScripts = once(() => protocolScripts(protocols().published))
  const gallery = () => galleryOf(lessons).filter(({ name }) => !protocols().withheld.includes(name))
  const ownRunPhrases = (language: string): Phrases =>
    publicRunPhrases(language, protocols().published, lessons, course.incidents ?? [])
  const pageContext = (): PageContext => ({ course, hidesAnswers, withheld: protocols().withheld })
  function* frame(pages: readonly IndexedPage[]): Iterable<EditionFile> {
    yield lazyFile('web/gallery.js', () => dataScript('gallery', gallery().map(withThumbnail)))
    if (currentLanguage() !== 'en') yield* localeFiles(exercises, course, phrasesOf, ownRunPhrases)
    yield* exportSiteFrame(course, pages)
    if (isRoot) {
      for (const [name, source] of site.files) yield { name, source }
      yield* sourceScripts()
    }
    yield* exerciseScripts().filter((script) => isRoot || isTranslated(script))
  }
  return {
    course,
    problems,
    notes: () => [
      ...drafts.map(({ id }) => `${id} is left out, because it belongs to no lesson or assignment`),
      ...web.notes(),
      ...protocols().notes,
    ],
    undecided: () => [
      ...protocols().undecided,
      ...undecidedFiles(course, [...site.files.keys()], exercises, protocols().publishedFiles),
    ],
    pageContext,
    frame,
    *files(resultsOf, listsExtras) {
      const pages = lessons.map((lesson) => {
        const render = once(() => {
          const page = renderLesson(lesson, resultsOf(lesson), pageContext())
          lessonScripts.set(lesson, page.script)
          return page
        })
        return {
          page: lazyPage(lessonPageName(lesson), render),
          script: lazyFile(`web/lessons/${lesson.id}.js`, () => lessonScripts.get(lesson) ?? render().script),
          extras: listsExtras?.(lesson) ? render().extras : [],
        }
      })
      for (const { page, script, extras } of pages) yield* [page, script, ...extras]
      yield* frame(pages.map(({ page }) => page))
    },
  }
}

/** Compares the solutions of the course's own homework with the text and the code that the site has. */
function undecidedFiles(
  { lessons, pages, assignments }: SiteCourse,
  linked: readonly string[],
  exercises: readonly Exercise[],
  reviewed: readonly string[],
): readonly string[] {
  const course = currentCourse()
  const own = exercises.filter((one) => !isBuiltIn(one))
  const assigned = own.filter(({ id }) => assignmentsWith(id, assignments).length > 0)
  if (assigned.length === 0) return []
  const paths = [
    ...linked.map((name) => name.replace(/^files\//, '')),
    ...pages.flatMap(({ file }) => file ?? []),
    ...ownLessons(course, lessons).map(({ file }) => `lessons/${file}`),
    ...own
      .flatMap((one) => [
        join(one.folder, 'task.md'),
        ...startFiles(one).map(({ path }) => path),
        ...bundledFiles(checksFile(one)),
      ])
      .filter((path) => !isPrivateFile(course.folder, path))
      .map((path) => portablePath(course.folder, path)),
  ]
  const files = new Map(paths.map((path) => [path, readPublicFile(join(course.folder, path))]))
  return findUndecided(files, assigned, reviewed)
}

/** Yields the scripts that translate the pages, the runs, and the checks of each exercise that has an editor. */
function* localeFiles(
  exercises: readonly Exercise[],
  course: SiteCourse,
  phrasesOf: SiteOptions['phrasesOf'],
  ownRunPhrases: (language: string) => Phrases,
): Iterable<SiteFile> {
  const language = currentLanguage()
  const script = (name: string, phrases: () => Phrases): SiteFile =>
    lazyFile(`web/${name}.js`, () => dataScript(name, phrases()))
  yield lazyFile('web/wording.js', localeScript)
  yield script('runs', () => ({ ...runPhrases(language, packageRoot()), ...ownRunPhrases(language) }))
  yield script('exercises/shared.checks', () => runPhrases(language, packageRoot(), ['checks']))
  for (const one of exercises)
    if (course.exercises.find(({ id }) => id === one.id)?.isLive)
      yield script(`exercises/${one.id}.wording`, () => phrasesOf(one, language))
}

export function contentsOf(file: EditionFile): string | Uint8Array {
  return 'source' in file ? readPublicFile(file.source) : file.text
}
