/** Lays out a run's board, and below it the state, the latest events and the verdicts. */
import { say, sayLive, t, tn } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type LiveEvent, type LiveView, roundedTime } from '../../../src/core/base/views/liveView.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { eventText } from '../../../src/core/draw/live/eventText.ts'
import { paintState } from '../../../src/core/draw/live/paintState.ts'
import { TILE_HEIGHT } from '../../../src/core/draw/live/paintTiles.ts'
import { cell } from '../../../src/core/draw/pictures/cells.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { cutLine, indentBy, safeLine } from '../../../src/core/draw/wrap.ts'
import type { Idea } from '../../../src/core/ideas/idea.ts'
import type { Now } from '../../../src/core/run/explore/evaluateProperties.ts'
import { type BoardLook, boardLines, type Selection } from '../board/boardLines.ts'
import { type CrashSlider, withCrashPane } from '../board/crashPane.ts'
import { beside } from '../panes.ts'

/** `wasBroken` is set if an earlier state of the run violated the property. */
export type LiveVerdict = Now & { readonly wasBroken?: boolean }

/** The picture of the family's `idea` comes before the state. */
export type ShownView = LiveView & { readonly idea?: Idea | null }

export interface LiveRoom {
  readonly width: number
  readonly height: number
}

export interface LiveLook extends Selection, Pick<BoardLook, 'isFilled' | 'client'> {
  readonly isMoving: boolean
  readonly hasTimers?: boolean
  /** Whether the tiles show values instead of their next timer. */
  readonly showsValues?: boolean
  /** Returns the lines that replace the cluster's state. */
  readonly details?: ((width: number) => Line[]) | undefined
  readonly slider?: CrashSlider | null
}

const PLAYING: LiveLook = { pieces: [], selected: null, isMoving: true }
/** The rows of the lanes in which messages travel, and their usual share of the rows below the tiles. */
const LANES = { least: 4, most: 12, share: 0.47 }
/** The fewest rows that are worth giving to the state and the events, and the rows from which they are stacked. */
const MIN_REST = 3
const STACKED_REST = 18
/** The rows that a stacked state leaves for the events. */
const STACKED_NEWS = 8
/** The width from which the state and the events fit side by side. */
const MIN_COLUMNS = 60

export function livePage(
  live: ShownView,
  properties: readonly LiveVerdict[],
  { width, height }: LiveRoom,
  look = PLAYING,
): { readonly lines: readonly Line[] } {
  const view: ShownView = sayLive(live)
  const free = Math.max(1, height - TILE_HEIGHT)
  const lanes = laneRows(free, view.nodes.length)
  const timers = look.hasTimers && lanes > 2 ? 1 + Math.floor(lanes / LANES.most) : 0
  const board = boardLines(view, look, {
    width,
    lanes,
    timers,
    isMoving: look.isMoving,
    isFilled: look.isFilled,
    client: look.client,
    values: look.showsValues ? TILE_HEIGHT - 2 : undefined,
  })
  if (look.slider) return { lines: withCrashPane([board.slice(0, TILE_HEIGHT)], look.slider, width, height) }
  const rows = free - lanes - 1
  if (rows < MIN_REST) return { lines: board }
  const rest = belowBoard({ view, properties, look }, { width, height: rows })
  return { lines: [...board, [], ...indentBy(1, rest)] }
}

/** The lanes take all the `free` rows if they would leave too few for anything else. */
function laneRows(free: number, nodes: number): number {
  const share = Math.min(LANES.most, Math.max(LANES.least, Math.floor(free * LANES.share)))
  const wanted = nodes === 1 ? LANES.least : share
  return free - wanted - 1 < MIN_REST ? free : wanted
}

interface LiveContent {
  readonly view: ShownView
  readonly properties: readonly LiveVerdict[]
  readonly look: LiveLook
}

/** Stacks the state and the news, or puts them side by side. A small page has room for only one of them. */
function belowBoard(content: LiveContent, { width, height }: LiveRoom): Line[] {
  // Each pane leaves a column free on either side.
  const inner = width - 2
  if (height >= STACKED_REST) {
    const state = statePane(content, inner, height - STACKED_NEWS)
    return [...state, [], ...newsPane(content, inner, height - state.length - 1)]
  }
  if (width >= MIN_COLUMNS) {
    const half = Math.floor(width / 2)
    return beside(statePane(content, half - 3, height), half, newsPane(content, inner - half, height))
  }
  return content.look.details ? statePane(content, inner, height) : newsPane(content, inner, height)
}

function statePane({ view, look }: LiveContent, width: number, height: number): Line[] {
  const all = look.details?.(width) ?? stateLines(view, width)
  const more = cell('dim', t('… {n} more lines', { n: all.length - height + 1 }), width)
  const shown = all.length > height ? [...all.slice(0, height - 1), more] : all
  const hasLegend = look.details === undefined && shown.length < height
  return [...shown, ...(hasLegend ? legend(view) : [])].map((line) => cutLine(line, width))
}

/** The news are the latest events and the verdicts. */
function newsPane({ view, properties }: LiveContent, width: number, height: number): Line[] {
  const verdict = verdictLines(properties, width)
  return [...eventLines(view.events, width, height - verdict.length), ...verdict]
}

/** The width from which the timeline fits beside the board, and the height from which it fits below. */
const TIMELINE_FROM = { width: 120, height: 30 }
/** The board's share of the width beside the timeline, and the timeline's share of the height below the board. */
const BOARD_WIDTH_SHARE = 0.55
const TIMELINE_HEIGHT_SHARE = 0.35

/** Divides the page between the board and the timeline, whose height is 0 if it has no room. */
export function timelineRoom(
  { width, height }: LiveRoom,
  isWanted: boolean,
): { readonly board: LiveRoom; readonly timeline: LiveRoom } {
  const boardWidth = Math.ceil(width * BOARD_WIDTH_SHARE)
  if (isWanted && width >= TIMELINE_FROM.width)
    return { board: { width: boardWidth, height }, timeline: { width: width - boardWidth - 1, height } }
  const rows = isWanted && height >= TIMELINE_FROM.height ? Math.floor(height * TIMELINE_HEIGHT_SHARE) : 0
  return { board: { width, height: height - rows }, timeline: { width, height: rows } }
}

/** Gives the whole page to one picture, which is scrolled by `top` lines. */
export function picturePage(picture: readonly Line[], { height }: LiveRoom, top: number) {
  const all = picture.length < height ? [[], ...picture] : picture
  const above = Math.max(0, Math.min(top, all.length - height))
  const lines = Array.from({ length: height }, (_, i) => all[above + i] ?? [])
  return { lines: indentBy(1, lines), above, below: Math.max(0, all.length - above - height) }
}

export function stateLines({ idea, ...view }: ShownView, width: number): Line[] {
  if (!idea) return paintState(view, width)
  return [
    cutLine(toned('strong', idea.title), width),
    ...paintPicture(idea.picture, width),
    [],
    ...paintState({ ...view, ring: null }, width),
  ]
}

function legend({ nodes }: LiveView): Line[] {
  const isOpen = nodes.some(({ log }) => log?.some((entry) => entry !== null && !entry.committed))
  return isOpen ? [toned('dim', t('( ) is not known to be committed'))] : []
}

/** Renders a heading and the events in exactly `height` lines. */
function eventLines(events: readonly LiveEvent[], width: number, height: number): Line[] {
  const shown = mostTelling(events, height - 1)
  const timeWidth = Math.max(0, ...shown.map(({ timeUs }) => roundedTime(timeUs).length))
  const rows = shown.map((event) =>
    cutLine(
      [
        ...toned('dim', `${roundedTime(event.timeUs).padStart(timeWidth)}  `),
        ...toned(event.tone, safeLine(eventText(event))),
      ],
      width,
    ),
  )
  const skipped = shown[0] === undefined ? 0 : events.length - events.indexOf(shown[0]) - shown.length
  const heading = [
    ...toned('strong', t('Just now')),
    ...toned(
      'dim',
      skipped > 0 ? `  ${tn(skipped, '({n} minor event hidden)', '({n} minor events hidden)')}` : '',
    ),
  ]
  const lines = [cutLine(heading, width), ...(rows.length > 0 ? rows : [toned('dim', t('Nothing yet.'))])]
  return Array.from({ length: height }, (_, i) => lines[i] ?? [])
}

/** How many later events it takes for one of each weight to lose its place in the list. */
const STAYING_POWER = [0, 6, 30] as const

/** Keeps the latest event, and otherwise prefers faults and turning points to progress and detail. */
function mostTelling(events: readonly LiveEvent[], room: number): readonly LiveEvent[] {
  const rank = (i: number): number =>
    i === events.length - 1 ? Number.MAX_VALUE : i + STAYING_POWER[events[i]!.weight]
  const kept = new Set([...events.keys()].sort((a, b) => rank(b) - rank(a)).slice(0, Math.max(0, room)))
  return events.filter((_, i) => kept.has(i))
}

/** Names the violated properties or, if there are none, counts those that hold. */
function verdictLines(properties: readonly LiveVerdict[], width: number): Line[] {
  const broken = properties.filter(({ kind }) => kind === 'broken').map(({ property }) => property)
  const held = properties.filter(({ kind }) => kind === 'holds').length
  if (broken.length > 0)
    return [
      cutLine(
        toned('bad', say(`✗ ${broken.join(', ')} ${broken.length === 1 ? 'is' : 'are'} violated`)),
        width,
      ),
    ]
  const earlier = properties.filter(({ wasBroken }) => wasBroken).map(({ property }) => property)
  if (earlier.length > 0)
    return [cutLine(toned('warn', say(`✗ violated earlier: ${earlier.join(', ')}`)), width)]
  const words = count(held, 'property holds', 'properties hold')
  return held === 0 ? [] : [cutLine([...toned('good', '✓'), ...plain(say(` ${words} in this state`))], width)]
}
