/** The debugger's screen for the pictures of state, each drawn from the trace up to the current step. */

import { useMemo, useState } from 'react'
import { say, sayLabel, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { PictureProblem } from '../../../src/core/draw/pictures/recordedRun.ts'
import { type PictureKind, pictureKinds, runPicture } from '../../../src/core/draw/pictures/runPicture.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { cutLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { Frame, Lines } from '../../components/Frame.tsx'
import { Page } from '../../components/Page.tsx'
import { moreLines } from '../../components/Reading.tsx'
import type { Walk } from '../../course/walk.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useRoom } from '../../hooks/room.ts'
import { useScroll } from '../../hooks/scroll.ts'
import { KEYS } from '../../terminal/keys.ts'
import { stepText } from './tracePage.ts'

interface PicturesProps {
  readonly where: readonly string[]
  readonly walk: Walk
  readonly at: number
  /** Receives the position at which the learner leaves. */
  readonly left: (at: number) => void
}

/** The tabs, the step and the blank line below them. */
const HEAD = 3

export function Pictures({ where, walk, at: first, left }: PicturesProps) {
  const { back } = useNavigation()
  const { width, height } = useRoom(HEAD)
  const [at, setAt] = useState(first)
  const kinds = useMemo(() => (walk.run === undefined ? [] : pictureKinds(walk.run)), [walk])
  const [tab, setTab] = useState(0)
  const kind = kinds[tab]
  const lines = useMemo(() => pictureLines(walk, kind, at, width - 2), [walk, kind, at, width])
  const [top, scroll] = useScroll(lines.length, height, tab)
  const last = walk.steps.length
  const move = (by: number) => (): void => setAt(Math.max(0, Math.min(last, at + by)))
  const turn = (by: number) => (): void => setTab((tab + by + kinds.length) % Math.max(1, kinds.length))

  useKeys('pictures', {
    next: turn(1),
    previous: turn(-1),
    right: move(1),
    left: move(-1),
    pageDown: move(10),
    pageUp: move(-10),
    first: move(-last),
    last: move(last),
    up: () => scroll(-1),
    down: () => scroll(1),
    back() {
      left(at)
      back()
    },
  })

  const tabs = kinds.flatMap((one) =>
    one === kind ? toned('you', ` ▸ ${sayLabel(one)}`) : toned('dim', `   ${sayLabel(one)}`),
  )
  const below = lines.length - top - height
  return (
    <Frame
      where={[...where, t('pictures')]}
      status={t('step {at} of {last}', { at, last })}
      below={below > 0 ? moreLines(below) : ''}
      keys={KEYS.pictures}
    >
      <Lines lines={[tabs, cutLine(toned('dim', ` ${stepText(walk, at)}`), width), plain(' ')]} />
      <Page lines={lines} top={top} height={height} />
    </Frame>
  )
}

function pictureLines({ run }: Walk, kind: PictureKind | undefined, at: number, width: number): Line[] {
  if (run === undefined || kind === undefined)
    return wrapSpans(plain(t('This trace comes from your own code, so it has no pictures.')), width)
  // Slicing would recompute the discarded states of a long run, and the pictures don't read past the last step.
  const soFar = { model: run.model, worlds: run.worlds, moments: run.moments.slice(0, at) }
  try {
    return renderView(runPicture(kind, soFar), { width })
  } catch (error) {
    if (error instanceof PictureProblem)
      return wrapSpans(toned('warn', t('No picture: {reason}.', { reason: say(error.message) })), width)
    throw error
  }
}
