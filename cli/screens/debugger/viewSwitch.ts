/** A hook for the view that the debugger shows: the board, the timeline, the state or the code. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import type { Walk } from '../../course/walk.ts'
import type { Mark } from '../../hooks/board.ts'
import type { Notify } from '../../hooks/notice.ts'
import type { Piece } from '../../lines/board/pieces.ts'
import type { Playback } from './playback.ts'

const VIEWS = ['board', 'timeline', 'state', 'code'] as const
export type ViewName = (typeof VIEWS)[number]

export interface ViewSwitch {
  readonly current: ViewName
  /** The selection on the board, which `show` clears. */
  readonly mark: Mark
  show(view: ViewName): void
  /** Shows a view, or the board if that view is already open. */
  toggle(view: ViewName): void
  showNext(): void
  /** Returns to the board, unless the open view can follow a playing trace. */
  prepareToPlay(): void
}

interface ViewSwitchProps {
  readonly walk: Walk
  readonly playback: Playback
  /** A warning to show when the code view first opens. */
  readonly spoiler: string | null
  readonly notify: Notify
}

export function useViewSwitch({ walk, playback, spoiler, notify }: ViewSwitchProps): ViewSwitch {
  const [current, setCurrent] = useState<ViewName>('board')
  const [piece, setPiece] = useState<Piece | null>(null)
  const [hasSeenCode, setSeenCode] = useState(false)
  const available = VIEWS.filter((view) => view !== 'code' || walk.codeAt !== undefined)

  const show = (view: ViewName): void => {
    if (!available.includes(view))
      return notify(t('This trace comes from another process, so it has no code view.'))
    if (view === 'code' && !hasSeenCode) {
      if (spoiler !== null) notify(toned('warn', spoiler))
      setSeenCode(true)
    }
    if (!canPlay(view)) playback.pause()
    setPiece(null)
    setCurrent(view)
  }

  return {
    current,
    mark: [piece, setPiece],
    show,
    toggle: (view) => show(view === current ? 'board' : view),
    showNext: () => show(available[available.indexOf(current) + 1] ?? 'board'),
    prepareToPlay() {
      if (!canPlay(current)) setCurrent('board')
    },
  }
}

/** The other views redraw the whole trace at every step, which is too slow for playback. */
function canPlay(view: ViewName): boolean {
  return view === 'board' || view === 'code'
}
