/** Runs the full-screen interface, and restores the terminal no matter how the program exits. */

import process from 'node:process'
import { render } from 'ink'
import { t } from '../../src/core/base/text/language.ts'
import type { CheckReport, Exercise } from '../../src/exercises/format/exercise.ts'
import type { ReviewSession } from '../../src/learner/review/reviewSession.ts'
import type { Progress } from '../../src/learner/workspace/progress.ts'
import { saveTrace } from '../../src/learner/workspace/saveTrace.ts'
import { chosenPath } from '../../src/lessons/format/course/paths.ts'
import type { GalleryEntry } from '../../src/lessons/gallery/galleryEntry.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import type { Cluster } from '../../src/systems/runtime/index.ts'
import type { Course } from '../course/course.ts'
import type { OpenIncident } from '../course/incidents/openIncident.ts'
import type { AnswerKernel } from '../course/kernels/answerKernel.ts'
import type { RecordingKernel } from '../course/kernels/recordingKernel.ts'
import { NotebookStorage } from '../course/notebookStorage.ts'
import type { LiveProtocols } from '../course/protocols/liveProtocols.ts'
import type { OpenTrace } from '../course/walk.ts'
import { UsageProblem } from '../errors.ts'
import { EditContext, type EditProtocol, type EditRequest } from '../hooks/editProtocol.ts'
import type { Place } from '../hooks/navigation.ts'
import { NotebookStorageContext } from '../hooks/notebookStorage.ts'
import { ScreenStack } from '../hooks/screenStack.ts'
import { onEndProcess } from '../limits/endProcess.ts'
import { lastItem } from '../lines/map/mapProgress.ts'
import { withKnownKeyCodes } from '../terminal/keyPresses.ts'
import { asciiText } from '../terminal/theme.ts'
import { App } from './App.tsx'
import { homeScreens } from './homeScreens.tsx'
import { crashCourseScreen, openExercise, placesOf } from './places.ts'

/** The settings that every screen needs. */
export interface Setting {
  readonly ascii: boolean
  /** The workspace folder, or undefined for the default. Reading it may throw `WorkspaceProblem`. */
  readonly workspace: string | undefined
}

interface CourseOptions {
  /** The lesson or exercise to open. Defaults to the one that the learner last visited. */
  readonly at?: Place
}

const SIGNALS = [
  ['SIGTERM', 143],
  ['SIGHUP', 129],
  ['SIGINT', 130],
] as const

/**
 * Shows the course and resolves with the exit code. On an internal error, restores the terminal and rejects.
 */
export async function showCourse(
  course: Course,
  setting: Setting,
  options: CourseOptions = {},
): Promise<number> {
  const stack = new ScreenStack(placesOf(course))
  const place = options.at ?? lastItem(course)
  const path = chosenPath(course.progress.path, course.lessons)
  const homes = homeScreens(course, stack, setting.ascii)
  stack.show(homes.map(place))
  // Open the lesson or exercise before the first render, so that the course map doesn't flash on the screen.
  if (options.at === undefined && path.digest !== undefined) stack.show(await crashCourseScreen(course, path))
  else if (place !== null) await stack.open(place)
  else if (isUntouched(course.progress)) stack.show(homes.welcome())
  return show(stack, setting)
}

function isUntouched({ lessons, exercises, incidents }: Progress): boolean {
  return Object.keys({ ...lessons, ...exercises, ...incidents }).length === 0
}

/** Shows a single exercise, checking it after every save, and immediately unless `checkNow` is false. */
export async function showExercise(
  course: Course,
  { id }: Exercise,
  setting: Setting,
  left: (report: CheckReport | null) => void,
  checkNow = true,
): Promise<number> {
  const stack = new ScreenStack(placesOf(course))
  const place = { kind: 'exercise', id } as const
  const open = await openExercise(course, place, stack, checkNow, left)
  if (open !== null) stack.push({ ...open, place })
  return show(stack, setting)
}

/** Shows a review or a mock interview, from which the learner can open lessons. */
export async function showReview(course: Course, session: ReviewSession, setting: Setting): Promise<number> {
  const { Review } = await import('./review/Review.tsx')
  const stack = new ScreenStack(placesOf(course))
  const path = chosenPath(course.progress.path, course.lessons)
  if (session.mode === 'placement') stack.show(await crashCourseScreen(course, path))
  stack.show(<Review first={session} />)
  return show(stack, setting)
}

/** Shows an incident, from which the learner can open its lesson. */
export async function showIncident(course: Course, opened: OpenIncident, setting: Setting): Promise<number> {
  const { IncidentScreen } = await import('./incident/IncidentScreen.tsx')
  const stack = new ScreenStack(placesOf(course))
  stack.show(<IncidentScreen course={course} first={opened} />)
  return show(stack, setting)
}

/** Shows the results of a search, from which the learner can open them. */
export async function showResults(course: Course, query: string, setting: Setting): Promise<number> {
  const { Search } = await import('./Search.tsx')
  const stack = new ScreenStack(placesOf(course))
  stack.show(<Search course={course} typed={query} />)
  return show(stack, setting)
}

/** Shows the gallery, or only the tour of the `chosen` protocol. */
export async function showGallery(
  course: Course,
  gallery: readonly GalleryEntry[],
  chosen: GalleryEntry | undefined,
  setting: Setting,
): Promise<number> {
  const { Gallery, Tour } = await import('./Gallery.tsx')
  const stack = new ScreenStack(placesOf(course))
  const { lessons, saveStory } = course
  stack.show(
    chosen ? (
      <Tour entry={chosen} saveStory={saveStory} />
    ) : (
      <Gallery gallery={gallery} lessons={lessons} saveStory={saveStory} />
    ),
  )
  return show(stack, setting)
}

/** Shows the notebook at `path`, or else the list of notebooks. */
export async function showNotebooks(course: Course, path: string | null, setting: Setting): Promise<number> {
  const { Notebooks, showNotebook } = await import('./notebook/Notebooks.tsx')
  const stack = new ScreenStack(placesOf(course))
  const storage = new NotebookStorage(setting)
  if (path === null) stack.show(<Notebooks course={course} />)
  else showNotebook(stack, course, storage, path)
  return show(stack, setting, storage)
}

/** Shows a single trace in the debugger. */
export async function showTrace(
  { where, walk, stopped, changed }: OpenTrace,
  setting: Setting,
): Promise<number> {
  const { Debugger } = await import('./Debugger.tsx')
  const stack = new ScreenStack(() => null)
  const traces = [{ name: t('the original'), walk }] as const
  stack.show(
    <Debugger where={where} stories={traces} saveStory={traceSaver(setting)} notice={stopped ?? changed} />,
  )
  return show(stack, setting)
}

/** Shows the standalone REPL. */
export async function showRepl(
  kernel: KernelClient,
  typed: Pick<Course, 'history' | 'remember'>,
  first: string | null,
  setting: Setting,
  recorder: RecordingKernel,
  code: LiveProtocols,
): Promise<number> {
  const [{ Repl }, { ReplModel }] = await Promise.all([import('./Repl.tsx'), import('./replModel.ts')])
  const stack = new ScreenStack(() => null)
  const repl = new ReplModel(kernel, typed)
  if (first !== null) repl.type([first])
  const saves = code.watch(() => repl.reload())
  stack.show(<Repl repl={repl} recorder={recorder} saveStory={traceSaver(setting)} />, () => {
    saves.stop()
    kernel.close()
  })
  return show(stack, setting, recorder.storage)
}

/** Shows a REPL whose cluster runs the learner's answer. */
export async function showAnswerRepl(
  kernel: AnswerKernel,
  typed: Pick<Course, 'history' | 'remember'>,
  setting: Setting,
): Promise<number> {
  const { openAnswerPrompt } = await import('./answer/openLiveAnswer.tsx')
  const stack = new ScreenStack(() => null)
  void openAnswerPrompt(kernel, stack, typed)
  return show(stack, setting)
}

/** Shows a lesson as slides, without touching the presenter's notebook or progress. */
export async function showPresentation(kernel: KernelClient, setting: Setting): Promise<number> {
  const [{ Presentation }, { PresentationModel }, { readGlossary }] = await Promise.all([
    import('./Presentation.tsx'),
    import('./presentationModel.ts'),
    import('../../src/lessons/format/glossary.ts'),
  ])
  const stack = new ScreenStack(() => null)
  const model = new PresentationModel(kernel, readGlossary())
  stack.show(<Presentation model={model} saveStory={traceSaver(setting)} />, () => kernel.close())
  return show(stack, setting)
}

/** Shows the learner's version of a protocol. Throws `UsageProblem` if it can't be opened. */
export async function showVersion(request: EditRequest, setting: Setting): Promise<number> {
  const stack = new ScreenStack(() => null)
  const problem = await editorIn(setting)(request, stack)
  if (problem !== null) throw new UsageProblem(problem)
  return show(stack, setting)
}

/** Starts a cluster of real processes, and shows it. `choice` says how many servers it has, and why. */
export async function showStore(cluster: Cluster, choice: string, setting: Setting): Promise<number> {
  const [{ RunningStore }, { StoreModel }] = await Promise.all([
    import('./store/RunningStore.tsx'),
    import('./store/storeModel.ts'),
  ])
  const stack = new ScreenStack(() => null)
  const model = new StoreModel(cluster)
  void cluster.start()
  stack.show(<RunningStore model={model} choice={choice} />, () => model.close())
  return show(stack, setting)
}

function editorIn(setting: Setting): EditProtocol {
  return async (request, navigation) => {
    const { openVersion } = await import('./version/openVersion.tsx')
    return openVersion(request, navigation, () => setting.workspace)
  }
}

function traceSaver(setting: Setting): Course['saveStory'] {
  return (name, text) => saveTrace(() => setting.workspace, name, text)
}

/** The exit code of an unusable folder. */
const NOT_SAVED = 2

async function show(
  stack: ScreenStack,
  setting: Setting,
  storage = new NotebookStorage(setting),
): Promise<number> {
  // From now on, a signal must first close the screens, so that they save their position before the terminal
  // is restored.
  for (const [signal] of SIGNALS) process.removeAllListeners(signal)
  // Keys typed during startup were echoed and moved the cursor. Disable echo and return to the first column.
  process.stdin.setRawMode(true)
  process.stdout.write('\r')
  const originalWrite = process.stdout.write
  if (setting.ascii) process.stdout.write = asciiWrite(process.stdout)
  const originalRead = process.stdin.read
  process.stdin.read = (size) => withKnownKeyCodes(originalRead.call(process.stdin, size))
  const instance = render(
    <EditContext value={editorIn(setting)}>
      <NotebookStorageContext value={storage}>
        <App stack={stack} />
      </NotebookStorageContext>
    </EditContext>,
    {
      alternateScreen: true,
      incrementalRendering: true,
      interactive: true,
      maxFps: 60,
      exitOnCtrlC: false,
      patchConsole: false,
    },
  )
  stack.ended = instance.unmount
  for (const [signal, code] of SIGNALS) process.once(signal, () => stack.end(code))
  onEndProcess(() => stack.end(0))
  const crash = (error: Error): void => {
    instance.unmount()
    throw error
  }
  process.once('uncaughtException', crash)
  try {
    await instance.waitUntilExit()
    if (storage.partingText !== '') process.stderr.write(storage.partingText)
    return stack.exitCode || (storage.unsaved.length > 0 ? NOT_SAVED : 0)
  } finally {
    onEndProcess(null)
    process.removeListener('uncaughtException', crash)
    process.stdout.write = originalWrite
    process.stdin.read = originalRead
  }
}

/** Returns a `write` that converts symbols to ASCII. Escape sequences are already ASCII and pass through. */
function asciiWrite(stdout: NodeJS.WriteStream): NodeJS.WriteStream['write'] {
  const write = stdout.write.bind(stdout) as (data: unknown, ...rest: unknown[]) => boolean
  return (data: unknown, ...rest: unknown[]) =>
    write(typeof data === 'string' ? asciiText(data) : data, ...rest)
}
