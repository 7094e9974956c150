/** Lays out a puzzle: the task, the board, and what the last move did. */
import { t } from '../../../src/core/base/text/language.ts'
import type { LiveMessage, LiveNode, LiveValue } from '../../../src/core/base/views/liveView.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { arrowRows } from '../../../src/core/draw/live/paintLinks.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { cell } from '../../../src/core/draw/pictures/cells.ts'
import { cutLine, indentBy, justify } from '../../../src/core/draw/wrap.ts'
import type { PuzzlePosition } from '../../../src/lessons/run/puzzle/puzzle.ts'
import { dimLine } from '../figure/playing.ts'
import { toneOf } from '../figure/sceneLines.ts'
import { padRows } from '../figure/tallestStep.ts'
import { problemText } from '../lesson/cellOutput.ts'
import { packLines } from '../panes.ts'
import { statusLines, storyLines } from '../puzzleLines.ts'
import { type BoardView, boardLines, type Selection, tileHeight } from './boardLines.ts'
import { type CrashSlider, withCrashPane } from './crashPane.ts'

export interface PuzzlePage extends Selection {
  /** Markdown, as is the hint, which may be empty. */
  readonly goal: string
  readonly hint: string
  readonly slider: CrashSlider | null
}

/** Beyond this width, the arrows would only get longer. */
const MAX_WIDTH = 120
const MAX_VALUES = 4
const MAX_TIMERS = 3
const MIN_LANES = 3
/** The rows that are kept for the last step, so that the lanes don't move. */
const STATUS_ROWS = 2
/** On a lower screen, a tile has only one row, for its status. */
const MIN_HEIGHT_FOR_VALUES = 16
/** The rows that a tile's border, the status and a few lanes need, before the tiles may grow. */
const RESERVED_ROWS = 9
/** The lanes extend at most this far below the last arrow. */
const MAX_SPARE_LANES = 6

/** The rows that each part of the board wants. */
interface BoardRows {
  /** The rows inside a tile. */
  readonly values: number
  readonly timers: number
  readonly arrows: number
}

export function puzzlePage(
  position: PuzzlePosition,
  page: PuzzlePage,
  room: { readonly width: number; readonly height: number },
): Line[] {
  const width = Math.min(MAX_WIDTH, room.width)
  const lines = pageLines(position, page, width, room.height)
  return indentBy(Math.floor((room.width - width) / 2), lines.slice(0, room.height))
}

function pageLines(position: PuzzlePosition, page: PuzzlePage, width: number, height: number): Line[] {
  const textWidth = width - 2
  const view = viewOf(position)
  const wholeTask = renderMarkdown(page.goal, textWidth)
  const rows = boardRows(position, page, view, height, wholeTask.length)
  const footer = footerLines(position, page, textWidth)
  const shared = height - tileHeight(rows) - footer.length

  // Once the learner has read the task, it gives way to the timers and arrows. Until then, only to the fewest lanes.
  const hasReadTask = position.moves.length > 0 || page.hint !== ''
  const wantedLanes = rows.timers + rows.arrows
  const fitsTask = wholeTask.length + (hasReadTask ? wantedLanes : MIN_LANES) <= shared
  const task = (fitsTask ? wholeTask : shortTask(page.goal, textWidth)).slice(
    0,
    Math.max(0, shared - MIN_LANES),
  )
  const header = indentBy(1, task.length + wantedLanes < shared ? [...task, []] : task)

  const lanes = Math.max(1, shared - header.length)
  const board = boardLines(view, page, {
    width,
    values: rows.values,
    lanes: Math.min(lanes, wantedLanes + MAX_SPARE_LANES),
    timers: Math.min(rows.timers, lanes - 1),
    client: position.extent.clients.length === 1 ? position.extent.clients[0] : t('clients'),
    hasDigit: (node) => page.pieces.some(({ kind, at, breaks }) => kind === 'node' && at === node && breaks),
  })
  const tiles = board.slice(0, tileHeight(rows))
  if (page.slider !== null) return withCrashPane([header, tiles], page.slider, width, height)
  if (!position.done) return [...header, ...board, ...indentBy(1, footer)]
  // The outcome stands right under the tiles that show it, and the steps only recall how it came about.
  return [
    ...header,
    ...tiles,
    [],
    ...indentBy(1, [...footer, ...latestSteps(position, textWidth, lanes - 1)]),
  ]
}

/** Uses the extent of the whole solution rather than the current position, so that the board keeps its size. */
function boardRows(
  { extent, scene }: PuzzlePosition,
  { pieces }: Selection,
  view: BoardView,
  height: number,
  taskHeight: number,
): BoardRows {
  const hasTimer = pieces.some(({ kind }) => kind === 'timer')
  const timers = Math.min(MAX_TIMERS, Math.max(extent.timers, Number(hasTimer)))
  const partitionLabel = Number(scene.cuts.length > 0)
  const arrows = Math.max(extent.arrows, arrowRows(view.inFlight).length) + partitionLabel
  const minValues = height < MIN_HEIGHT_FOR_VALUES ? 1 : Math.min(Math.max(2, extent.values), MAX_VALUES)
  const roomForValues = height - taskHeight - timers - extent.arrows - RESERVED_ROWS
  return { values: Math.max(minValues, Math.min(extent.values, roomForValues)), timers, arrows }
}

/** Renders what follows the board: the other moves, the clients' replies, the hint, and the status. */
function footerLines(position: PuzzlePosition, page: PuzzlePage, width: number): Line[] {
  const showsHint = !position.done && page.hint !== ''
  return [
    ...extraLines(page, width),
    ...clientLines(position, width),
    ...(showsHint ? renderMarkdown(page.hint, width) : []),
    ...padRows(statusOrProblem(position, page, width), STATUS_ROWS),
  ]
}

function statusOrProblem(position: PuzzlePosition, { pieces }: Selection, width: number): Line[] {
  if (position.problem !== null) return problemText(position.problem, width)
  const needsTip = position.moves.length === 0 && pieces.some(({ kind }) => kind === 'node')
  const tips = needsTip ? [cell('plain', t('You can select a node too.'), width)] : []
  return statusLines(position, width, tips)
}

/** Returns the task's bold sentence, or else its first. */
function shortTask(goal: string, width: number): Line[] {
  const [sentence = goal] = /\*\*.+?\*\*/s.exec(goal) ?? /^.+?[.。]/s.exec(goal) ?? []
  const lines = renderMarkdown(sentence, width)
  const more = [...toned('code', '?'), ...toned('dim', ` ${t('whole task')}`)]
  return lines.with(-1, justify(lines.at(-1)!, more, width))
}

/** Returns as many of the last steps as fit in `height` lines, after a blank line. */
function latestSteps(position: PuzzlePosition, width: number, height: number): Line[] {
  const steps = storyLines(position, width)
  while (steps.length > 0 && steps.flat().length > height - 1) steps.shift()
  return [[], ...steps.flat().map(dimLine)]
}

function extraLines({ pieces, selected }: Selection, width: number): Line[] {
  const extras = pieces.filter(({ kind }) => kind === 'extra')
  const items = extras.map((piece) => cell(piece === selected ? 'go' : 'fault', `▸ ${piece.label}`, width))
  return packLines(items, plain('   '), width)
}

function clientLines({ scene }: PuzzlePosition, width: number): Line[] {
  const answered = scene.clients.flatMap(({ name, request, reply }) =>
    reply === null
      ? []
      : [[...cell('strong', name), ...cell('dim', ` ${request} → `), ...cell('plain', reply)]],
  )
  return packLines(answered, plain('   '), width).map((line) => cutLine(line, width))
}

function viewOf({ scene, before, offers, extent }: PuzzlePosition): BoardView {
  const nodes = scene.nodes.map((node, i): LiveNode => {
    const isNew = (column: string, text: string): boolean =>
      !before.nodes[i]?.values.some((old) => old.column === column && old.text === text)
    const values = node.values.map(
      ({ column, text, hue, isDeleted }): LiveValue => ({
        column,
        text: isDeleted ? t('deleted') : text,
        tone: hue === 'plain' && isNew(column, text) ? 'accent' : toneOf(hue),
      }),
    )
    return { ...node, values, timer: null, records: [] }
  })
  const inFlight = scene.messages.flatMap(({ id, from, to, sentAt, fate }): LiveMessage[] => {
    const label = offers.find((offer) => offer.id === id)?.label
    if (label === undefined || fate === 'lost') return []
    return [{ id, from, to, label, fate, term: null, isRepeat: false, sentAt, sentUs: 0, dueUs: 0 }]
  })
  const oneWay = scene.cuts.find(({ isOneWay }) => isOneWay)
  const blockedSide = nodes.find(({ name }) => name === oneWay?.from)?.side ?? null
  return { nodes, inFlight, blockedSide, lost: [], timeUs: 0, hasClients: extent.clients.length > 0 }
}
