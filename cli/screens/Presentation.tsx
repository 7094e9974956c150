/** The presentation screen, which shows a lesson as slides that advance with a single key. */
import { messageOf } from '../../src/core/base/errors.ts'
import { t } from '../../src/core/base/text/language.ts'
import { lessonNumber } from '../../src/lessons/format/course/currentCourse.ts'
import type { ChallengeCell } from '../../src/lessons/format/lesson.ts'
import { Frame } from '../components/Frame.tsx'
import { Page } from '../components/Page.tsx'
import { moreLines } from '../components/Reading.tsx'
import { useInterrupt, useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useNotice } from '../hooks/notice.ts'
import { useRoom } from '../hooks/room.ts'
import { useStore } from '../hooks/store.ts'
import { slideLayout } from '../lines/lesson/slideLayout.ts'
import { nextOf } from '../lines/lesson/slides.ts'
import { progressLine } from '../lines/progressLine.ts'
import { relabelBindings } from '../terminal/keys.ts'
import type { DebuggerProps } from './Debugger.tsx'
import { showFigure } from './figure/FigureScreen.tsx'
import { challengeScreen } from './lesson/challengeScreen.tsx'
import type { PresentationModel } from './presentationModel.ts'

interface PresentationProps extends Pick<DebuggerProps, 'saveStory'> {
  readonly model: PresentationModel
}

export function Presentation({ model, saveStory }: PresentationProps) {
  useStore(model)
  const { show, back } = useNavigation()
  const [notice, notify] = useNotice()
  const { width, height } = useRoom()
  const { slides, slide, at, figure } = model
  const { lesson } = model.kernel.notebook
  const where = [`${lessonNumber(lesson)} ${lesson.title}`, ...(slide.section === '' ? [] : [slide.section])]

  const { length, page, linesAt } = slideLayout(slide, model.result, { width, height }, model.step)
  const top = Math.max(0, Math.min(model.top, length - page))
  const below = Math.max(0, length - top - page)
  const readOn = { label: t('read on'), act: () => model.scroll(top + Math.max(1, page - 1)) }
  const advance = below > 0 ? readOn : advanceOf(model, back)

  const openFigure = (plays: boolean): void => {
    if (figure === null) notify(t('There is no figure to play here.'))
    else showFigure({ show }, { model: figure, plays, where, saveStory })
  }
  const openChallenge = (cell: ChallengeCell): void => {
    try {
      // A presenter's moves are not saved.
      show(
        challengeScreen(
          { lesson, typed: () => [], reveal() {}, isRevealed: () => false, setMoves() {} },
          cell,
          false,
        ),
      )
    } catch (error) {
      notify(messageOf(error))
    }
  }
  const challenge = challengeOn(model)
  useKeys(
    'present',
    {
      next({ name }) {
        // Enter passes a figure's steps, while the arrow and a remote go through them one by one.
        const isStepping = name !== 'enter'
        if (model.isRunning || (isStepping && model.stepBy(1))) return
        advance.act(isStepping)
      },
      previous() {
        if (model.isRunning || model.stepBy(-1) || model.back()) return
        notify(t('This is the beginning.'))
      },
      figure: () => (challenge === null ? openFigure(false) : openChallenge(challenge)),
      play: () => openFigure(true),
      run: () => model.rerun() || notify(t('Nothing runs here.')),
      up: () => model.scroll(top - 1),
      down: () => model.scroll(Math.min(top + 1, length - page)),
      first: () => model.go(0),
      last: () => model.go(slides.length - 1),
      back: () => model.stop() || back(),
    },
    { says: model.isOpen && model.hasRun ? {} : { run: '' } },
  )
  useInterrupt(() => model.stop())

  const marks = slides.map((_, i) => (i <= at ? 'done' : 'open'))
  return (
    <Frame
      where={where}
      status={t('{part} of {all}', { part: at + 1, all: slides.length })}
      progress={progressLine(marks, at, width)}
      below={model.activity ?? (below > 0 ? moreLines(below) : '')}
      keys={relabelBindings('present', {
        next: advance.label,
        figure: figureLabel(model),
        play: figure === null ? '' : t('play'),
      })}
      notice={notice}
    >
      <Page lines={linesAt(top)} top={0} height={height} margin={0} />
    </Frame>
  )
}

interface Advance {
  readonly label: string
  /** With `isStepping`, a figure that is revealed starts at its first step. */
  act(isStepping: boolean): void
}

/** Returns what the forward keys do once the slide has been read: reveal its result, or go on. */
function advanceOf(model: PresentationModel, leave: () => void): Advance {
  const { slides, slide, at, isOpen } = model
  const reveal = nextOf(slide, isOpen)
  if (reveal !== null) return { label: reveal, act: (isStepping) => model.open(isStepping ? 0 : null) }
  if (at === slides.length - 1) return { label: t('leave'), act: () => leave() }
  return { label: t('next'), act: () => model.go(at + 1) }
}

function challengeOn({ slide }: PresentationModel): ChallengeCell | null {
  return slide.kind === 'cell' && slide.cell.kind === 'challenge' ? slide.cell : null
}

function figureLabel(model: PresentationModel): string {
  if (challengeOn(model) !== null) return t('play')
  if (model.figure === null) return ''
  return model.figure.figure.controls.length > 0 ? t('steps and controls') : t('steps')
}
