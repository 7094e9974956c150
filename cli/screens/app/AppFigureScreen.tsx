/** The figure of a `ts app` block, which steps through the run of one check at a time. */
import { useMemo, useState } from 'react'
import { cutPath } from '../../../src/core/base/app/playback.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { lineText, toned } from '../../../src/core/base/views/view.ts'
import { wrapCode } from '../../../src/core/draw/markdown/markdown.ts'
import { Frame } from '../../components/Frame.tsx'
import { Page } from '../../components/Page.tsx'
import { moreLines } from '../../components/Reading.tsx'
import { useIsFront } from '../../hooks/front.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { useScroll } from '../../hooks/scroll.ts'
import { useStore } from '../../hooks/store.ts'
import { type AppStep, drawAppFigure, findLine, listSteps } from '../../lines/app/appFigureLines.ts'
import { drawSource, MAX_WIDTH } from '../../lines/app/appPanes.ts'
import { progressLine } from '../../lines/progressLine.ts'
import { relabelBindings, withDigits } from '../../terminal/keys.ts'
import type { Opening } from '../figure/figureState.ts'
import { type Transport, useTransport } from '../figure/transport.ts'
import type { AppFigureModel } from './appFigureModel.ts'
import { TakeOverScreen } from './TakeOverScreen.tsx'

interface AppFigureProps {
  readonly model: AppFigureModel
  readonly where: readonly string[]
  readonly opening: Opening
}

export function AppFigureScreen({ model, where, opening }: AppFigureProps) {
  const { run, cell, checks, index: check, problem } = useStore(model)
  const steps = useMemo(() => (run === null ? [] : listSteps(run)), [run])
  const transport = useAppTransport(steps, opening)
  const { index, last, go } = transport
  const [showsCode, setShowsCode] = useState(false)
  const [notice, notify] = useNotice()
  const { show, back, leave } = useNavigation()
  const isFront = useIsFront()
  const room = useRoom()

  const width = Math.min(MAX_WIDTH, room.width - 2)
  const step = steps[index]
  const line = step === undefined ? null : findLine(step)
  const listing = showsCode ? drawSource(cell.source, line).map((one) => wrapCode(one, width, '')) : []
  const lines = showsCode
    ? listing.flat()
    : drawAppFigure({ source: cell.source, checks, check, steps, step: index }, width, room.height)
  const start = listing.slice(0, line ?? 0).flat().length - Math.floor(room.height / 2)
  const [top, scroll] = useScroll(lines.length, room.height, showsCode ? index : 'picture', start)
  const linesBelow = lines.findLastIndex((one) => lineText(one).trim() !== '') + 1 - top - room.height
  const hasUnread = !showsCode && index === last && linesBelow > 0

  const switchCheck = (): void =>
    checks.length === 1 ? notify(t('This block has only one check.')) : void model.switchCheck(1)
  const skip = (): void => {
    back()
    opening.readOn?.()
  }
  async function takeOver(): Promise<void> {
    if (run === null || step === undefined) return notify(t('This figure has no run to continue.'))
    go(index)
    // Nothing can follow the end of a run, so taking over there starts it again.
    await model.play(() => cutPath(run, index === last ? 0 : run.frames.indexOf(step.frame)))
    if (model.problem === null && isFront()) show(<TakeOverScreen model={model} where={where} />)
  }
  useKeys('appFigure', {
    proceed() {
      if (hasUnread) return scroll(room.height - 1)
      if (index < last) return go(index + 1)
      skip()
    },
    skip,
    play: transport.toggle,
    next: () => go(index + 1),
    previous: () => go(index - 1),
    first: () => go(0),
    last: () => go(last),
    number: (key) => (key.name === '1' ? switchCheck() : notify(t('No control has this number.'))),
    takeOver: () => void takeOver(),
    code: () => setShowsCode(!showsCode),
    up: () => scroll(-1),
    down: () => scroll(1),
    back,
    quit: leave,
  })

  const leaving = opening.readOn === undefined ? t('close') : t('read on')
  const keys = relabelBindings('appFigure', {
    proceed: index < last ? t('next step') : hasUnread ? t('read on') : leaving,
    number: checks.length > 1 ? t('next check') : '',
    ...(transport.isPlaying && { play: t('pause') }),
    ...(showsCode && { code: t('figure') }),
    ...(run === null && { next: '', takeOver: '' }),
  })
  const isViolated = run?.outcome.kind === 'violated'
  const marks = steps.map((_, i) => (i === last && isViolated ? 'broken' : i <= index ? 'done' : 'open'))
  return (
    <Frame
      where={where}
      status={run === null ? '' : t('step {at} of {all}', { at: index, all: last })}
      progress={progressLine(marks, index, room.width)}
      below={linesBelow > 0 ? moreLines(linesBelow) : ''}
      keys={withDigits(keys, 1)}
      notice={notice ?? (problem === null ? null : toned('warn', problem))}
    >
      <Page lines={lines} top={top} height={room.height} />
    </Frame>
  )
}

/** The figure rests on its last step. Another check opens at the same step, or at its end if this one had ended. */
function useAppTransport(steps: readonly AppStep[], { step, plays = false, stepsBack }: Opening): Transport {
  const rest = Math.max(0, steps.length - (stepsBack ? 2 : 1))
  return useTransport(
    {
      run: steps,
      count: steps.length,
      sentenceAt: (index) => say(steps[index]!.frame.caption),
      keep: (before, index) => (index >= before.length - 1 ? Math.max(0, steps.length - 1) : index),
    },
    { index: plays ? 0 : (step ?? rest), plays },
  )
}
