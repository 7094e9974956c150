/** A hook that lays out the debugger's body: the open view, between a tour's text and any violation. */
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import type { ListedFunction } from '../../../src/lessons/code/stepCode.ts'
import { beside } from '../../lines/panes.ts'
import { type LiveRoom, timelineRoom } from '../../lines/trace/livePage.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type BoardPage, useBoardPage } from './boardPage.ts'
import { useCodePage } from './codePage.ts'
import type { DebuggerState } from './debuggerState.ts'
import { cueAt, useGuidePanel } from './guidePanel.ts'
import { padToHeight, stepText, type TracePage, useStatePage, useTimeline } from './tracePage.ts'

export interface DebuggerBody {
  readonly lines: readonly Line[]
  /** The page of the open view, which may scroll. */
  readonly page: TracePage
  readonly board: BoardPage['board']
  /** Whether another process is still listing the moves of the selection. */
  readonly isWaiting: boolean
  /** The function in the code view. Null if there is none, or if another view is open. */
  readonly shownFunction: ListedFunction | null
  /** Opens the lesson that explains the protocol, or the property that is violated. */
  openLesson(): void
}

const NO_ROOM: LiveRoom = { width: 0, height: 0 }

export function useDebuggerBody(state: DebuggerState, { width, height }: LiveRoom): DebuggerBody {
  const { open, playback, views, filter, tour, notify } = state
  const { walk, at } = open.trace
  const view = views.current

  const guide = useGuidePanel({
    walk,
    at: view === 'state' || playback.isPlaying ? null : at,
    tour,
    narration: cueAt(open.trace, tour)?.sentence,
    isDetailed: !state.watches || view !== 'board',
    width,
    notify,
  })
  const isMarked = at === walk.wrongStep && (view === 'board' || view === 'timeline')
  const below = [
    ...(isMarked ? wrapAfter(' ', toned('bad', stepText(walk, at)), width - 1) : []),
    ...guide.below,
  ]
  const room = { width, height: Math.max(1, height - guide.above.length - below.length) }
  const panes = timelineRoom(room, tour?.hasTiles !== false)

  // Hooks can't be skipped, so every view is called, and those that are closed compute nothing.
  const boardPage = useBoardPage({
    open,
    playback,
    mark: views.mark,
    isShown: view === 'board',
    isJudged: below.length > 0,
    tour,
    notify,
    ...panes.board,
  })
  const pageProps = { walk, at, filter, ...room }
  const timelineSize = { board: panes.timeline, timeline: room, state: NO_ROOM, code: NO_ROOM }[view]
  const timeline = useTimeline({ ...pageProps, ...timelineSize }, playback.isPlaying)
  const codePage = useCodePage(pageProps, view === 'code')
  const statePage = useStatePage(pageProps, view === 'state')
  const page = statePage ?? codePage ?? boardPage.page ?? { lines: timeline }

  const main = padToHeight(page.lines, view === 'board' ? panes.board.height : room.height)
  const side = view === 'board' ? timeline : []
  const isSideBySide = panes.board.width < width
  const viewLines = isSideBySide ? beside(main, panes.board.width + 1, side) : [...main, ...side]
  return {
    lines: [...guide.above, ...viewLines, ...below],
    page,
    board: boardPage.board,
    isWaiting: boardPage.isWaiting,
    shownFunction: codePage?.code ?? null,
    openLesson: guide.openLesson,
  }
}
