/** Binds the debugger's keys. Each function returns the handlers for one group of the key table `world`. */
import { phrase, t } from '../../../src/core/base/text/language.ts'
import {
  type LiveAction,
  sendRequest,
  toggleNode,
  toggleOneWay,
  togglePartition,
} from '../../../src/core/draw/live/liveActions.ts'
import { isPartitioned } from '../../../src/core/world/faults/links.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { Walk } from '../../course/walk.ts'
import { useEditProtocol } from '../../hooks/editProtocol.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useLectureKeys } from '../../hooks/lecture.ts'
import { type Navigation, useNavigation } from '../../hooks/navigation.ts'
import { ZOOMS } from '../../lines/trace/timeline.ts'
import type { KeyPress } from '../../terminal/keyPresses.ts'
import type { KeyLabels } from '../../terminal/keys.ts'
import { Choose } from '../Choose.tsx'
import { useAddToNotebook } from '../notebook/addToNotebook.tsx'
import { TraceFilter } from '../TraceFilter.tsx'
import { useCopyTrace } from './copyTrace.tsx'
import type { DebuggerBody } from './debuggerBody.ts'
import type { DebuggerState } from './debuggerState.ts'
import { Pictures } from './Pictures.tsx'
import type { Playback } from './playback.ts'
import { type TraceMoves, traceMoves } from './traceMoves.ts'

interface ActionOptions {
  /** False while a prompt or the power failure's slider takes the keys. */
  readonly isActive: boolean
  readonly isFull: boolean
  setFull(isFull: boolean): void
  /** Opens the "save as" prompt. */
  askName(): void
  /** The lesson that `edit` reruns. */
  readonly lesson: Lesson | undefined
  readonly leftOnBranch: ((branch: Walk) => void) | undefined
}

export function useDebuggerActions(state: DebuggerState, body: DebuggerBody, options: ActionOptions): void {
  const { where, open, playback, views, filter, notify } = state
  const { walk, at, isBranch } = open.trace
  const { isActive, isFull, setFull } = options
  const { show, back } = useNavigation()
  const editProtocol = useEditProtocol(notify)
  const { copyToken, copyMermaid } = useCopyTrace(walk, notify)
  const addToNotebook = useAddToNotebook(notify)
  const moves = traceMoves(open, filter, notify)

  const edit = (): void => {
    if (walk.run === undefined) return notify(t('This trace comes from your own code. Go back to edit it.'))
    const protocol = walk.run.origin.program
    editProtocol({ protocol, lesson: options.lesson, argument: body.shownFunction?.name })
  }
  const goBack = (key: KeyPress): void => {
    const isOnPlainBoard = views.current === 'board' && body.board.selected === null
    if (key.name === 'esc' && !isOnPlainBoard) return views.show('board')
    back()
    if (isBranch) options.leftOnBranch?.(walk)
  }

  useKeys(
    'world',
    {
      ...positionActions(state, moves),
      ...selectionActions(state, body, moves),
      ...liveActions(state),
      ...viewActions(state, show),
      lesson: pausing(playback, body.openLesson),
      edit: pausing(playback, edit),
      pictures: pausing(playback, () => show(<Pictures where={where} walk={walk} at={at} left={open.go} />)),
      branches: () => chooseTrace(state, show),
      original: () => open.switchTo(0),
      clip: pausing(playback, () => addToNotebook({ kind: 'trace', walk })),
      save: pausing(playback, options.askName),
      copy: () => copyToken(walk.steps.length, t('the token of this trace')),
      copyHere: () => copyToken(at, t('the token of this trace up to step {at}', { at })),
      mermaid: pausing(playback, () => copyMermaid(at, filter)),
      fullScreen: () => setFull(true),
      back: goBack,
    },
    { isActive, moves: body.board.moves, says: menuLabels(state) },
  )
  useLectureKeys({ isFull, setFull, ...lectureActions(state, moves) }, isActive)
}

/** Wraps an action that needs the trace to stand still. */
function pausing(playback: Playback, act: () => void): () => void {
  return () => {
    playback.pause()
    act()
  }
}

/** The keys that move to another step of the trace. */
function positionActions({ open, playback, notify }: DebuggerState, moves: TraceMoves) {
  const { walk, at } = open.trace
  const last = walk.steps.length
  const stepForward = (): void => {
    if (at < last) moves.stepBy(1)
    else notify(t('This is the last step. ← steps back, and Home goes to the start.'))
  }
  return {
    left: pausing(playback, () => moves.stepBy(-1)),
    right: pausing(playback, stepForward),
    pageUp: pausing(playback, () => moves.stepBy(-10)),
    pageDown: pausing(playback, () => moves.stepBy(10)),
    first: () => open.go(0),
    last: () => open.go(last),
    fault: () => moves.toFault(1),
    faultBack: () => moves.toFault(-1),
    own: () => moves.toSameNode(1),
    ownBack: () => moves.toSameNode(-1),
    breaking: pausing(playback, moves.toViolation),
  }
}

/** The keys that select a piece of the board and act on it. In the other views, they scroll or step. */
function selectionActions(state: DebuggerState, { board, page, isWaiting }: DebuggerBody, moves: TraceMoves) {
  const { open, playback, views, tour, notify } = state
  const { walk, at } = open.trace
  const last = walk.steps.length
  const isOnBoard = views.current === 'board'

  const moveVertically = (by: 1 | -1, select: () => void): void => {
    if (page.scroll !== undefined) return page.scroll(by)
    playback.pause()
    if (isOnBoard) select()
    else moves.stepBy(by)
  }
  const moveAcross = (by: 1 | -1, select: () => void): void => {
    if (!isOnBoard) return page.nextSection?.(by)
    playback.pause()
    select()
  }
  const actOnSelection = (act: () => void): void => {
    if (isWaiting) notify(t('Listing the possible steps ...'))
    else act()
  }
  const pressEnter = (): void => {
    if (board.selected !== null) return actOnSelection(board.actions.act)
    if (tour !== undefined) return state.isPartOver ? tour.next() : open.go(last)
    if (at < last) return moves.stepBy(1)
    // The trace has ended, so the learner chooses the next step on the board.
    if (isOnBoard) board.actions.down()
    else views.show('board')
  }
  return {
    act: pausing(playback, pressEnter),
    break: () => actOnSelection(board.actions.break),
    up: () => moveVertically(-1, board.actions.up),
    down: () => moveVertically(1, board.actions.down),
    next: () => moveAcross(1, board.actions.next),
    previous: () => moveAcross(-1, board.actions.previous),
  }
}

/** The keys that play the trace, and that inject faults and requests into it. */
function liveActions({ open, playback, views, tour }: DebuggerState) {
  const { walk, at, isBranch } = open.trace
  const [, setMark] = views.mark
  const inject = (action: LiveAction): void => {
    views.prepareToPlay()
    playback.inject(action)
  }
  return {
    play(): void {
      views.prepareToPlay()
      setMark(null)
      playback.toggle()
    },
    faster: () => playback.changeSpeed(1),
    slower: () => playback.changeSpeed(-1),
    power(key: KeyPress): void {
      const digit = Number(key.name)
      const isAtRecordedEnd = !isBranch && at === walk.steps.length
      // If the tour's next part begins with this very crash, the tour goes on instead of branching.
      if (isAtRecordedEnd && tour?.crashes(walk.nodes[digit - 1] ?? '')) tour.next()
      else inject(toggleNode(digit))
    },
    partition: () => inject(togglePartition),
    oneWay: () => inject(toggleOneWay),
    request: () => inject(sendRequest),
  }
}

/** The keys that choose the view, and the steps that it shows. */
function viewActions({ where, open, views, filter, setFilter }: DebuggerState, show: Navigation['show']) {
  const { walk } = open.trace
  const zoomBy = (by: 1 | -1): void =>
    setFilter({ ...filter, zoom: ZOOMS[ZOOMS.indexOf(filter.zoom) + by] ?? filter.zoom })
  return {
    board: () => views.show('board'),
    timeline: () => views.toggle('timeline'),
    code: () => views.toggle('code'),
    state: () => views.toggle('state'),
    nextView: views.showNext,
    filter: () =>
      show(<TraceFilter where={[...where, t('filter')]} walk={walk} filter={filter} changed={setFilter} />),
    faultsOnly: () => setFilter({ ...filter, faultsOnly: !filter.faultsOnly }),
    zoomIn: () => zoomBy(1),
    zoomOut: () => zoomBy(-1),
  }
}

/** The keys of a presenter's remote, which move by steps in a trace, and by parts in a tour. */
function lectureActions({ open, playback, tour, isPartOver }: DebuggerState, moves: TraceMoves) {
  return {
    step(by: 1 | -1): void {
      playback.pause()
      if (tour === undefined) moves.stepBy(by)
      else if (by > 0 && !isPartOver) open.go(open.trace.walk.steps.length)
      else tour.turn(by)
    },
    rewind: () => (tour === undefined ? open.go(0) : tour.turn(-Infinity)),
  }
}

function chooseTrace({ where, open }: DebuggerState, show: Navigation['show']): void {
  const items = open.traces.map(({ name, walk }, i) => {
    const text = t('{name}, {n} steps', { name, n: walk.steps.length })
    return i === open.current ? `${text} ${t('(here)')}` : text
  })
  show(
    <Choose
      where={[...where, t('branches')]}
      says={t('Which trace?')}
      items={items}
      choose={open.switchTo}
    />,
  )
}

/** The menu entries that a trace from another process lacks. */
const NEEDS_RUN = { request: '', partition: '', oneWay: '', edit: '', lesson: '', pictures: '' }

/** Returns the menu entries that differ from the key table's. An empty text leaves the entry out. */
function menuLabels({ open, views }: DebuggerState): KeyLabels<'world'> {
  const { walk, at } = open.trace
  const state = walk.run?.worlds[at]
  return {
    [views.current]: '',
    ...(state && isPartitioned(state) && { partition: phrase('Heal the partition'), oneWay: '' }),
    ...(open.traces.length === 1 && { branches: '' }),
    ...(open.current === 0 && { original: '' }),
    ...(walk.codeAt === undefined && { code: '' }),
    ...(walk.run === undefined && NEEDS_RUN),
  }
}
