/** Builds the files of the website one at a time, as the preview's server requests them. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { once } from '../../../src/core/base/once.ts'
import { currentLanguage } from '../../../src/core/base/text/language.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { allPhrases } from '../../../src/exercises/translate/publicPhrases.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { currentCourse, setCurrentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { INCIDENTS } from '../../../src/lessons/format/incident/incident.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { lessonPageName } from '../../../src/lessons/format/pages/siteNames.ts'
import { builtFiles } from '../../../src/teaching/export/index.ts'
import { setLanguage } from '../../course/chooseLanguage.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { loadOwnProtocols } from '../../course/protocols/protocolBuilds.ts'
import { readLessons } from '../../course/readLessons.ts'
import { guardMainThread } from '../../limits/guardMainThread.ts'
import { runIssues } from '../audit/checkCourse.ts'
import { EXIT } from '../command.ts'
import {
  contentsOf,
  type Edition,
  type EditionFile,
  readEdition,
  siteExercises,
  siteLanguages,
} from '../lesson/siteEdition.ts'
import type { BuildReply, BuildRequest, Mistake, Versions } from './builderMessages.ts'
import { CellResults } from './cellResults.ts'
import { mistakeOf, mistakesIn, mistakesOf, sourceMistakes, taskNotes } from './findMistakes.ts'
import { failurePage, withPanel } from './previewPage.ts'

/** How long a browser waits for a lesson's cells before it gets a draft without their output. */
const DRAFT_AFTER_MS = 300

/** Answers the parent process until it disconnects. */
export async function serveRequests(): Promise<number> {
  const problems = await loadOwnProtocols(async () => guardMainThread(kitFile('mainWatchdog.cjs'), EXIT))
  const builder = new SiteBuilder(mistakesOf(problems))
  process.on('message', async (request: BuildRequest) => {
    process.send!({ id: request.id, ...(await builder.build(request)) })
  })
  if (process.connected) await new Promise((resolve) => process.once('disconnect', resolve))
  return EXIT.good
}

/** Whether a page is missing only because its file has a mistake. */
function isInvalid(page: string): boolean {
  const { folder } = currentCourse()
  return existsSync(
    join(folder, 'lessons', page.replace(/^incident-/, `${INCIDENTS}/`).replace(/\.html$/, '.md')),
  )
}

/** Whether a name can be among a page's `extras`, which need the results of its cells. Its script doesn't. */
function isExtraOf({ id }: Lesson, name: string): boolean {
  const rest = name.replace(/^web\/lessons\//, '')
  return rest !== `${id}.js` && (rest.startsWith(`${id}.`) || rest.startsWith(`${id}/`))
}

/** The parsed sources and built pages of one version of the course. */
interface Snapshot {
  readonly versions: Versions
  readonly languages: readonly string[]
  /** In the first language, because the cells run in that one for every edition. */
  readonly lessons: readonly Lesson[]
  readonly editions: Map<string, Edition>
  readonly replies: Map<string, BuildReply>
}

class SiteBuilder {
  private readonly firstLanguage = currentLanguage()
  private readonly builtFiles = once(builtFiles)
  private readonly cells = new CellResults()
  private readonly exercises = new Map<string, { readonly key: string; readonly all: readonly Exercise[] }>()
  private snapshot!: Snapshot
  private turn: Promise<unknown> = Promise.resolve()

  constructor(private readonly protocolMistakes: readonly Mistake[]) {}

  async build({ path, acceptsDraft, versions }: BuildRequest): Promise<BuildReply> {
    try {
      // In a clone, this also refreshes the phrases from which each language's `web/wording.js` is made.
      const built = /(?:^|\/)web\//.test(path) ? this.builtFiles().get(path) : undefined
      if (built !== undefined) return { status: 200, contents: built, mistakes: [] }
      await this.inTurn(() => this.update(versions))
      await this.runCells(path, acceptsDraft)
      return await this.inTurn(() => this.render(path))
    } catch (error) {
      return failurePage(500, [...this.protocolMistakes, ...mistakesIn(error)], versions.course)
    }
  }

  /** The language is global, so requests take turns with whatever depends on it. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.turn.then(work)
    this.turn = result.catch(() => {})
    return result
  }

  private async update(versions: Versions): Promise<void> {
    if (this.snapshot?.versions.course === versions.course) return
    // Selecting the course and the language again drops what they have cached.
    setCurrentCourse(currentCourse())
    await setLanguage(this.firstLanguage)
    const { lessons } = readLessons()
    this.snapshot = { versions, languages: siteLanguages(), lessons, editions: new Map(), replies: new Map() }
  }

  /** Looks the lesson up anew after every run, because it may have been saved in the meantime. */
  private async runCells(path: string, acceptsDraft: boolean): Promise<void> {
    for (;;) {
      const { lesson } = this.locate(path)
      const running = lesson === undefined ? null : this.cells.run(lesson)
      if (running === null) return
      if (!acceptsDraft) await running
      else if (await Promise.race([running, delay(DRAFT_AFTER_MS, true)])) return
    }
  }

  private locate(path: string): { language: string; name: string; lesson: Lesson | undefined } {
    const { languages, lessons } = this.snapshot
    const folder = languages.slice(1).find((tag) => path.startsWith(`${tag}/`))
    const name = folder === undefined ? path : path.slice(folder.length + 1)
    const lesson =
      lessons.find((one) => lessonPageName(one) === name) ?? lessons.find((one) => isExtraOf(one, name))
    return { language: folder ?? this.firstLanguage, name, lesson }
  }

  private async render(path: string): Promise<BuildReply> {
    const { versions, replies } = this.snapshot
    if (replies.has(path)) return replies.get(path)!
    const { language, name, lesson } = this.locate(path)
    if (language !== currentLanguage()) await setLanguage(language)
    const isDraft = lesson !== undefined && this.cells.isPending(lesson)
    const isPage = name.endsWith('.html')
    const mistakes = isPage
      ? [...this.protocolMistakes, ...sourceMistakes(name), ...this.runMistakes(lesson)]
      : []
    try {
      const { edition, exercises } = this.read(language)
      const file = this.find(edition, name, lesson)
      if (file === null) return failurePage(isPage && isInvalid(name) ? 500 : 404, mistakes, versions.course)
      if (!isPage || 'source' in file) return { status: 200, contents: contentsOf(file), mistakes: [] }
      mistakes.push(...taskNotes(name, exercises, edition))
      const contents = withPanel(file.text, mistakes, isDraft ? null : versions.course)
      const reply: BuildReply = { status: 200, contents, mistakes }
      if (!isDraft) replies.set(path, reply)
      return reply
    } catch (error) {
      const more = mistakesIn(error).filter(({ text }) => !mistakes.some((one) => one.text.endsWith(text)))
      return failurePage(500, [...mistakes, ...more], versions.course)
    }
  }

  private runMistakes(lesson: Lesson | undefined): readonly Mistake[] {
    // A protocol that doesn't load would be reported again for each of its cells and claims.
    if (lesson === undefined || this.protocolMistakes.length > 0) return []
    const failure = this.cells.failureOf(lesson)
    return [
      ...(failure === undefined ? [] : mistakesIn(failure)),
      ...runIssues(lesson, this.cells.of(lesson)).map(mistakeOf),
    ]
  }

  private read(language: string): { edition: Edition; exercises: readonly Exercise[] } {
    const { languages, editions } = this.snapshot
    if (!editions.has(language))
      editions.set(
        language,
        readEdition(
          { languages, hidesAnswers: false, showsDrafts: true, phrasesOf: allPhrases },
          this.readExercises(language),
        ),
      )
    return { edition: editions.get(language)!, exercises: this.exercises.get(language)!.all }
  }

  private find(edition: Edition, name: string, owner: Lesson | undefined): EditionFile | null {
    const { lessons } = this.snapshot
    const resultsOf = ({ file }: Lesson) => this.cells.of(lessons.find((one) => one.file === file)!)
    for (const file of edition.files(resultsOf, (one) => one.file === owner?.file))
      if (file.name === name) return file
    return null
  }

  /** Compiling their checks is slow, so the exercises outlast a change to the lessons. */
  private readExercises(language: string): readonly Exercise[] {
    const key = [this.snapshot.versions.exercises, ...listExercises().map(({ folder }) => folder)].join('\n')
    if (this.exercises.get(language)?.key !== key) this.exercises.set(language, { key, all: siteExercises() })
    return this.exercises.get(language)!.all
  }
}
