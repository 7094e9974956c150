/** A hook for the debugger's board: what it shows at a step, and the node whose state it lists. */

import { useMemo, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { chronicleAt } from '../../../src/core/draw/live/chronicle.ts'
import { liveViewOf, withClocks } from '../../../src/core/draw/live/liveViewOf.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { paintWaves } from '../../../src/core/draw/spaceTime/paintWaves.ts'
import { saySpaceTime } from '../../../src/core/draw/spaceTime/spaceTimeWords.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Idea } from '../../../src/core/ideas/idea.ts'
import { ideaOf } from '../../../src/core/ideas/ideaOf.ts'
import { defaultProperties } from '../../../src/core/world/protocol.ts'
import type { PlayedPart } from '../../../src/lessons/gallery/playPart.ts'
import type { Walk } from '../../course/walk.ts'
import type { useBoard } from '../../hooks/board.ts'
import type { Piece } from '../../lines/board/pieces.ts'
import {
  type LiveLook,
  type LiveRoom,
  type LiveVerdict,
  livePage,
  picturePage,
  type ShownView,
} from '../../lines/trace/livePage.ts'
import { nodeFacts } from '../../lines/trace/sight.ts'
import { type BoardMovesProps, useBoardMoves } from './boardMoves.ts'
import type { TourPart } from './guidePanel.ts'
import { useLiveVerdicts } from './liveVerdicts.ts'
import { sightView } from './sightView.ts'
import type { TracePage } from './tracePage.ts'

interface BoardPageProps extends BoardMovesProps, LiveRoom {
  /** Whether the screen already explains a violation. */
  readonly isJudged: boolean
  readonly tour: TourPart | undefined
}

export interface BoardPage {
  readonly board: ReturnType<typeof useBoard>
  /** Whether another process is still listing the moves of the selection. */
  readonly isWaiting: boolean
  /** Null while another view is open. */
  readonly page: TracePage | null
}

export function useBoardPage(props: BoardPageProps): BoardPage {
  const { open, playback, isShown, tour, width, height } = props
  const { walk, at, isBranch } = open.trace
  const { run } = walk
  const room = { width, height }
  const [pictureTop, setPictureTop] = useState(0)

  const idea = useMemo(() => (isShown && run ? ideaOf(run, at) : null), [isShown, run?.worlds[at]])
  const view = useBoardView(props, idea)
  const verdicts = useLiveVerdicts(walk, at, view, playback.isPlaying)
  const { board, isWaiting } = useBoardMoves(props, view?.nodes ?? [])
  if (view === null) return { board, isWaiting, page: null }

  // Some tours show the protocol's own picture in place of the tiles, until the learner steps in.
  if (tour?.hasTiles === false && idea !== null && !isBranch && board.selected === null) {
    const picture = wavesAt(tour.played, at, room) ?? paintPicture(idea.picture, width - 2)
    const page = picturePage(picture, room, pictureTop)
    const scroll = (by: number): void => setPictureTop(Math.max(0, page.above + by))
    return { board, isWaiting, page: { ...page, scroll } }
  }

  const shownVerdicts = props.isJudged ? [] : verdictsInTour(verdicts, walk, tour)
  return { board, isWaiting, page: livePage(view, shownVerdicts, room, boardLook(props, board)) }
}

/** Returns what the board draws at the current step, or null while another view is open. */
function useBoardView(
  { open, playback, isShown, tour }: BoardPageProps,
  idea: Idea | null,
): ShownView | null {
  const { walk, at } = open.trace
  const { run } = walk
  // A part of a tour doesn't draw the messages that an earlier part has lost.
  const partStart = tour?.played.from ?? 0
  const lostEarlier = useMemo(
    () => (run ? chronicleAt(run, partStart).lost.map(({ id }) => id) : []),
    [partStart],
  )
  if (!isShown) return null
  if (run === undefined) return sightView(walk, at)
  const live = liveViewOf(run, at, playback.timeUs)
  return {
    ...withClocks(live, run.worlds[at]!),
    lost: live.lost.filter(({ id }) => at < partStart || !lostEarlier.includes(id)),
    idea: tour && idea?.isHistory ? null : idea,
  }
}

/**
 * Leaves out the properties that a tour ignores. A property that takes a search isn't judged during playback,
 * so it is left out too while it holds. Otherwise the count would change at every pause.
 */
function verdictsInTour(
  verdicts: readonly LiveVerdict[],
  { run }: Walk,
  tour: TourPart | undefined,
): readonly LiveVerdict[] {
  if (tour === undefined) return verdicts
  const searched = run ? defaultProperties(run.model).filter(({ judge }) => judge.kind !== 'always') : []
  return verdicts.filter(({ property, kind, wasBroken }) => {
    if (tour.ignored.includes(property)) return false
    const hasAlwaysHeld = kind === 'holds' && !wasBroken
    return !hasAlwaysHeld || !searched.some(({ name }) => name === property)
  })
}

function boardLook({ open, playback, tour }: BoardPageProps, board: BoardPage['board']): LiveLook {
  const { walk, at } = open.trace
  const node = detailedNode(walk, at, board.selected)
  const clients = Object.keys(walk.run?.worlds.at(-1)?.clients ?? {})
  return {
    ...board,
    isMoving: playback.isPlaying,
    hasTimers: !playback.isPlaying && (tour === undefined || board.selected !== null),
    showsValues: walk.run === undefined,
    details: node === null ? undefined : (width) => nodeDetails(walk, at, node, width),
    ...(tour && { isFilled: true, client: clients.length === 1 ? clients[0] : undefined }),
  }
}

function nodeDetails(walk: Walk, at: number, node: string, width: number): Line[] {
  if (!walk.scripted?.includes(node)) return nodeFacts(walk.sightAt(at), node, width)
  return wrapSpans(plain(t("The check sends {node}'s messages, so {node} has no state.", { node })), width)
}

/**
 * Returns the node whose state is listed below the board: the selected one or, because a trace from another
 * process has no picture of its state, the running one that acted last.
 */
function detailedNode(walk: Walk, at: number, selected: Piece | null): string | null {
  const { run, steps, nodes, scripted = [] } = walk
  if (selected?.kind === 'node') return selected.at
  if (run !== undefined) return null
  const running = walk
    .sightAt(at)
    .nodes.flatMap(({ name, status }) => (status === 'down' || scripted.includes(name) ? [] : name))
  const latest = steps.slice(0, at).findLast(({ node }) => node !== null && running.includes(node))
  return latest?.node ?? running[0] ?? nodes[0] ?? null
}

/** Returns null if the part has no diagram, or if that doesn't fit or doesn't cover the step. */
function wavesAt({ diagram, from, cues }: PlayedPart, at: number, room: LiveRoom): Line[] | null {
  if (diagram === null || at < from || at > from + cues.length) return null
  const since = cues[at - from]?.since ?? -1
  return paintWaves(saySpaceTime(diagram), { at, since }, room.width - 2, room.height - 1)
}
