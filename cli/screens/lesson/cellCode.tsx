/** A hook with the actions that look inside a cell: its figure, the debugger, its bug and its protocol's code. */

import { messageOf } from '../../../src/core/base/errors.ts'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import type { Algorithm, AlgorithmLine } from '../../../src/core/base/views/algorithm.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { brokenLineWords } from '../../../src/core/draw/algorithm/algorithmWords.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import type { BreakingFigure } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { withSwitches } from '../../../src/lessons/format/algorithm/figureAlgorithm.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { type ChallengeCell, isAppCell, isRecorded } from '../../../src/lessons/format/lesson.ts'
import { Reading } from '../../components/Reading.tsx'
import type { Course } from '../../course/course.ts'
import { useEditProtocol } from '../../hooks/editProtocol.ts'
import { useIsFront } from '../../hooks/front.ts'
import { type Navigation, useNavigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'
import { describeFigure } from '../../lines/figure/describeFigure.ts'
import { nameOf } from '../../lines/lesson/cellParts.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { Debugger } from '../Debugger.tsx'
import { showFigure } from '../figure/FigureScreen.tsx'
import { FigureModel } from '../figure/figureModel.ts'
import type { Opening } from '../figure/figureState.ts'
import { Repl } from '../Repl.tsx'
import { CellPrompt } from './cellPrompt.ts'
import { challengeScreen } from './challengeScreen.tsx'
import type { DocumentModel } from './documentModel.ts'

/** Each action takes the id of a cell, and first runs that cell if necessary. */
export interface CellCode {
  /** Opens the debugger. With `watches`, it plays the cell's own run instead of showing a counterexample. */
  walk(id: string, watches: boolean): void
  openFigure(id: string, opening: Opening): void
  /** Opens a `run` that is already recorded, so that its cell doesn't count as done. */
  openBrokenLine(
    card: Algorithm,
    line: AlgorithmLine,
    figure: BreakingFigure,
    run: FigureRun,
    opening: Opening,
  ): void
  /** With `types`, the challenge opens at its prompt. */
  openChallenge(id: string, types?: boolean): void
  openPrompt(id: string): void
  showFlaw(id: string): void
  edit(id: string): void
}

const NO_FIGURE = phrase('There is no figure to play here.')
const NO_CLUSTER = phrase('This history was written by hand. It has no steps to debug.')

/** The context of the screens that open on a cell. */
interface CellHost {
  readonly model: DocumentModel
  readonly course: Course
  readonly show: Navigation['show']
  /** Runs a cell if necessary, and then acts, unless the learner has left the lesson meanwhile. */
  whenRun(id: string, act: () => void): void
  isFront(): boolean
  readonly notify: Notify
}

export function useCellCode(model: DocumentModel, course: Course, notify: Notify): CellCode {
  const { show } = useNavigation()
  const isFront = useIsFront()
  const editProtocol = useEditProtocol(notify)
  const whenRun = (id: string, act: () => void): void => model.load(id, () => isFront() && act())
  const host: CellHost = { model, course, show, whenRun, isFront, notify }
  const editProtocolOf = (cell: string): void => {
    const protocol = model.kernel.notebook.session.run?.origin.program ?? ''
    editProtocol({ protocol, lesson: model.lesson, cell })
  }
  return {
    walk: (id, watches) =>
      isAppCell(model.state(id).cell)
        ? openAppFigure(host, id, watches ? 'byHand' : {})
        : whenRun(id, () => openDebugger(host, id, watches)),
    openFigure: (id, opening) => openFigure(host, id, opening),
    openBrokenLine: (...what) => openBrokenLine(host, ...what),
    openChallenge: (id, types = false) => openChallenge(host, id, types),
    openPrompt: (id) => openPrompt(host, id),
    showFlaw: (id) => whenRun(id, () => showFlaw(host, id)),
    edit: (id) => whenRun(id, () => editProtocolOf(id)),
  }
}

function openDebugger(host: CellHost, id: string, watches: boolean): void {
  const { model, course, show, notify } = host
  // The cell's own run comes last, after its counterexamples.
  const walks = model.walks(id)
  const [first, ...others] = watches ? walks.slice(-1) : walks
  if (first === undefined) return notify(t(NO_CLUSTER))
  show(
    <Debugger
      where={titleOf(model, id)}
      stories={[first, ...others]}
      lesson={model.lesson}
      spoiler={spoilerOf(host)}
      watches={watches}
      saveStory={course.saveStory}
    />,
  )
}

function openFigure(host: CellHost, id: string, opening: Opening): void {
  const { kind } = host.model.state(id).cell
  if (kind === 'challenge') return openChallenge(host, id, false)
  if (isAppCell(host.model.state(id).cell)) return openAppFigure(host, id, opening)
  if (kind !== 'scenario') return host.notify(t(NO_FIGURE))
  if (showRecording(host, id, opening)) return
  host.whenRun(id, () => {
    if (!showRecording(host, id, opening)) host.notify(t(NO_FIGURE))
  })
}

/** The results of a block's checks aren't saved, so a block from an earlier visit runs again first. */
function openAppFigure(host: CellHost, id: string, opening: Opening | 'byHand'): void {
  const { model, show, isFront, notify } = host
  const open = async (): Promise<void> => {
    const { cell, checks = [] } = model.state(id)
    if (!isAppCell(cell) || checks.length === 0) return notify(t(NO_FIGURE))
    const { showAppFigure } = await import('../app/showAppFigure.tsx')
    const request = { kernel: model.kernel, cell, checks, where: titleOf(model, id), opening }
    await showAppFigure((screen) => isFront() && show(screen), request)
  }
  if (model.state(id).checks === undefined) model.rerun(id, () => isFront() && open())
  else void open()
}

/** Returns false if the cell has no recording yet. */
function showRecording(host: CellHost, id: string, opening: Opening): boolean {
  const { model, course } = host
  const state = model.state(id)
  const figure = model.figureOf(state.cell)
  if (figure === null) return false
  model.markSeen(id)
  const hasCluster = !model.isHistory(id) && !isRecorded(state.cell)
  showFigure(host, {
    ...opening,
    model: figure,
    where: titleOf(model, id),
    spoiler: spoilerOf(host),
    saveStory: course.saveStory,
    openPrompt: hasCluster ? () => openPrompt(host, id) : undefined,
  })
  return true
}

function openBrokenLine(
  host: CellHost,
  card: Algorithm,
  line: AlgorithmLine,
  breaking: BreakingFigure,
  run: FigureRun,
  opening: Opening,
): void {
  const { model, course } = host
  const { id, setting } = breaking
  model.markBroken(breaking)
  const figure = describeFigure(model.text, model.state(id).cell)!
  const name = brokenLineWords(line)
  showFigure(host, {
    ...opening,
    model: new FigureModel(
      model.kernel,
      { ...figure, name, algorithm: withSwitches(card, figure.cell) },
      run,
    ),
    setting,
    // No prose introduces the run here, so it starts with its setup.
    step: 0,
    where: [titleOf(model, id)[0], figure.name ?? name],
    spoiler: spoilerOf(host),
    saveStory: course.saveStory,
  })
}

function openChallenge({ model, show, notify }: CellHost, id: string, types: boolean): void {
  try {
    show(challengeScreen(model, model.state(id).cell as ChallengeCell, types))
  } catch (error) {
    notify(t("This challenge can't begin: {problem}", { problem: messageOf(error).replace(/\s+/g, ' ') }))
  }
}

function openPrompt(host: CellHost, id: string): void {
  const { model, course, show } = host
  if (model.text.isNotebook) return model.select(END)
  const prompt = new CellPrompt(model, id)
  const [title, name] = titleOf(model, id)
  const cell = { name, lesson: model.lesson, spoiler: spoilerOf(host) }
  show(<Repl title={title} repl={prompt} saveStory={course.saveStory} cell={cell} />, prompt.close)
}

function showFlaw({ model, show, notify }: CellHost, id: string): void {
  const { session } = model.kernel.notebook
  if (session.run === null) return notify(t(NO_CLUSTER))
  if (session.run.origin.rules.length === 0) return notify(t('This cell uses no faulty rule.'))
  const view = session.execute('show flaw').view!
  const [, cell] = titleOf(model, id)
  show(<Reading title={t('The bug in {cell}', { cell })} linesAt={(width) => renderView(view, { width })} />)
}

function titleOf(model: DocumentModel, id: string): readonly [lesson: string, cell: string] {
  const { lesson } = model
  const name = model.figureName(id) ?? nameOf(model.state(id).cell, t('run'))
  return [lesson.isNotebook ? lesson.title : `${lessonNumber(lesson)} ${lesson.title}`, name]
}

/** Returns the warning for the code view, or null once the lesson's exercises are solved. */
function spoilerOf({ model, course }: CellHost): string | null {
  const exercise = model.lesson.exercises.find((id) => course.progress.exercises[id]?.passed !== true)
  if (exercise === undefined) return null
  return t('This code gives away much of the exercise {exercise}.', { exercise })
}
