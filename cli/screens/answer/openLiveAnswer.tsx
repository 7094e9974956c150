/** Opens the prompt and the live cluster on a learner's answer, and restarts them whenever it is saved. */

import { basename } from 'node:path'
import type { ReactNode } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { NoCluster } from '../../../src/exercises/live/portableProgram.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { promptHistory } from '../../../src/learner/workspace/historyFile.ts'
import type { Course } from '../../course/course.ts'
import { availableEditor, edit } from '../../course/editor.ts'
import { AnswerKernel } from '../../course/kernels/answerKernel.ts'
import { EditContext, type EditProtocol } from '../../hooks/editProtocol.ts'
import { useLend } from '../../hooks/keys.tsx'
import type { Navigation } from '../../hooks/navigation.ts'
import { answerGreeting } from '../../lines/replGreeting.ts'
import { Repl, watchScreen } from '../Repl.tsx'
import { ReplModel } from '../replModel.ts'

type Screens = Pick<Navigation, 'show' | 'depth' | 'backTo'>
type History = Pick<Course, 'history' | 'remember'>

const TITLE = phrase('Your answer')

/**
 * Opens the live cluster on top of the current screen, with the answer's prompt below it. `file` is the answer's
 * entry file. Resolves once the cluster is playing, or the prompt shows why it isn't.
 */
export function watchLiveAnswer(
  exercise: Exercise,
  file: string,
  screens: Screens,
  history: History = promptHistory(),
): Promise<void> {
  return new LiveAnswer(new AnswerKernel(exercise, file), screens, history).open(true)
}

/** Opens only the prompt. The kernel may have been loaded already, and is closed with the screen. */
export function openAnswerPrompt(kernel: AnswerKernel, screens: Screens, history: History): Promise<void> {
  return new LiveAnswer(kernel, screens, history).open(false)
}

class LiveAnswer {
  readonly #repl: ReplModel
  /** The number of screens up to and including the prompt, or 0 once it is closed. */
  #depth = 0
  #isWatching = false
  /** The length of the transcript when a mistake interrupted `watch`, which resumes unless the learner has moved on. */
  #interruptedAt: number | null = null
  #loading: Promise<void> = Promise.resolve()

  constructor(
    private readonly kernel: AnswerKernel,
    private readonly screens: Screens,
    history: History,
  ) {
    this.#repl = new ReplModel(kernel, history, true)
  }

  open(watches: boolean): Promise<void> {
    const { kernel, screens } = this
    const saves = kernel.watch(() => {
      this.#loading = this.#loading.then(() => (kernel.isStale ? this.#load(true) : undefined))
    })
    const answer = {
      greeting: (width: number) => answerGreeting(width, displayPath(kernel.file), kernel.advice),
      watch: () => this.#watch(null),
    }
    screens.show(
      <EditsAnswer file={kernel.file}>
        <Repl title={t(TITLE)} repl={this.#repl} saveStory={refuseToSave} answer={answer} />
      </EditsAnswer>,
      () => {
        this.#depth = 0
        saves.stop()
        kernel.close()
      },
    )
    this.#depth = screens.depth()
    this.#interruptedAt = watches ? 0 : null
    this.#loading = this.#load(false)
    return this.#loading
  }

  async #load(wasSaved: boolean): Promise<void> {
    const { kernel } = this
    const repl = this.#repl
    const mistake = kernel.cluster === null || wasSaved ? await kernel.load() : null
    if (this.#depth === 0) return
    const watches = this.#isWatching || this.#interruptedAt === repl.exchanges.length
    this.screens.backTo(this.#depth)
    const line = `# ${wasSaved ? 'reloading' : 'loading'} ${basename(kernel.file)}`
    const heading = { line, output: null, note: null, problem: null }
    if (mistake !== null) {
      repl.add({ ...heading, alarm: `${mistake.message}. ${this.#outlookAfter(mistake)}` })
    } else {
      if (wasSaved) repl.add({ ...heading, note: t('The cluster starts again, with your new code.') })
      await repl.start(kernel.cluster!)
    }
    const last = repl.exchanges.at(-1)
    const isRunning = mistake === null && last?.problem === null && last.alarm === undefined
    this.#interruptedAt = watches && !isRunning ? repl.exchanges.length : null
    if (watches && isRunning && this.#depth === this.screens.depth())
      this.#watch(wasSaved ? t('Reloaded {file}.', { file: basename(kernel.file) }) : kernel.advice.tip)
  }

  /** Says what still works after the answer has failed to load. */
  #outlookAfter(mistake: unknown): string {
    if (mistake instanceof NoCluster) return t('Its checks still run whenever you save. Esc goes back.')
    if (this.kernel.cluster === null) return t('The cluster starts when you save a correction.')
    return t('The cluster still runs the previous version.')
  }

  #watch(notice: string | null): void {
    const screen = watchScreen(this.#repl, t(TITLE), refuseToSave, notice)
    if (screen === null) return
    this.#isWatching = true
    this.screens.show(<EditsAnswer file={this.kernel.file}>{screen}</EditsAnswer>, () => {
      this.#isWatching = false
    })
  }
}

/** A trace file doesn't say which answer it ran on, so nothing could replay it. */
const refuseToSave: Course['saveStory'] = () =>
  toned('warn', t('To keep a run of your answer, write its commands in a .scenario file beside it.'))

/** Makes `edit` open the answer instead of a reference protocol. */
function EditsAnswer({ file, children }: { readonly file: string; readonly children: ReactNode }) {
  const lend = useLend()
  const editAnswer: EditProtocol = async () => {
    if (availableEditor() === null)
      return t('$EDITOR is not set: open {file} yourself. Saving it reloads it.', { file: displayPath(file) })
    let problem: string | null = null
    await lend(() => {
      problem = edit(file)
    })
    return problem
  }
  return <EditContext value={editAnswer}>{children}</EditContext>
}
