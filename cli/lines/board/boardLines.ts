/** Draws the board: the nodes' tiles, and below them the timers and messages, one of which may be selected. */
import { t, tn } from '../../../src/core/base/text/language.ts'
import type { LiveMessage, LiveNode, LiveValue, LiveView } from '../../../src/core/base/views/liveView.ts'
import { type Line, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { paintLinks } from '../../../src/core/draw/live/paintLinks.ts'
import { logColumns } from '../../../src/core/draw/live/paintState.ts'
import { type Places, paintTiles, placeTiles, TILE_HEIGHT } from '../../../src/core/draw/live/paintTiles.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { cell } from '../../../src/core/draw/pictures/cells.ts'
import { justify, lineWidth, textWidth } from '../../../src/core/draw/wrap.ts'
import type { Piece } from './pieces.ts'

export type BoardView = Pick<
  LiveView,
  'nodes' | 'timeUs' | 'hasClients' | 'blockedSide' | 'inFlight' | 'lost'
>

export interface Selection {
  readonly pieces: readonly Piece[]
  readonly selected: Piece | null
}

export interface BoardLook {
  readonly width: number
  /** The rows below the tiles, and how many of them are for timers. */
  readonly lanes: number
  readonly timers: number
  /** Whether time runs. The messages are then drawn on their way. */
  readonly isMoving?: boolean
  /** The rows of a tile, for its status and its values. Without it, a tile shows its next timer. */
  readonly values?: number | undefined
  /** Whether a tile that shows its timer has values in its other rows. */
  readonly isFilled?: boolean | undefined
  /** Whether a digit crashes or restarts the node. By default, it does. */
  hasDigit?(node: string): boolean
  /** The name of the clients' lane. */
  readonly client?: string | undefined
}

/** The value matters more than its name, so a name that would be cut shorter than this is left out. */
const MIN_NAME = 4
/** One tile always fits this width. A narrower terminal shows a message instead of any screen. */
const MIN_WIDTH = 20

export function tileHeight({ values }: Pick<BoardLook, 'values'>): number {
  return values === undefined ? TILE_HEIGHT : values + 2
}

export function boardLines(view: BoardView, selection: Selection, look: BoardLook): Line[] {
  const { selected } = selection
  const focus = { node: selected?.at ?? null, isTile: selected?.kind === 'node' }
  const places = placeAround(view, focus.node, look)
  const canvas = new Canvas(look.width, places.tileHeight + look.lanes)
  paintTiles(canvas, view, places, {
    focus,
    hasDigit: look.hasDigit,
    body: look.values === undefined ? undefined : valueLines,
    filler: look.isFilled ? valueLines : undefined,
  })
  paintMessages(canvas, view, selection, places, look)
  for (const node of places.tiles.keys()) paintTimers(canvas, node, selection, places, look.timers)
  const hidden = view.nodes.length - places.tiles.size
  if (hidden > 0) {
    const more = toned('dim', ` ${tn(hidden, 'Tab: {n} more node', 'Tab: {n} more nodes')} `)
    canvas.put(look.width - lineWidth(more), canvas.height - 1, more)
  }
  return canvas.lines()
}

/** Places as many tiles as fit around the node `focus`. The lanes of the others lie just beyond the edges. */
function placeAround({ nodes, hasClients }: BoardView, focus: string | null, look: BoardLook): Places {
  const sorted = nodes.toSorted((a, b) => a.side - b.side)
  const focusIndex = sorted.findIndex(({ name }) => name === focus)
  for (let count = sorted.length; ; count--) {
    const first = Math.max(0, Math.min(focusIndex - Math.floor(count / 2), sorted.length - count))
    const visible = sorted.slice(first, first + count)
    const places = placeTiles({ nodes: visible, hasClients }, Math.max(MIN_WIDTH, look.width))
    if (places === null) continue
    const beyondEdge = (index: number): number => (index < first ? -1 : look.width)
    const lanes = new Map(sorted.map(({ name }, i) => [name, places.lanes.get(name) ?? beyondEdge(i)]))
    const client = { x: places.client.x, name: places.client.name && (look.client ?? places.client.name) }
    return { ...places, client, lanes, tileHeight: tileHeight(look) }
  }
}

/** Draws the messages of the nodes that have a tile, and those for the selected client. */
function paintMessages(
  canvas: Canvas,
  view: BoardView,
  selection: Selection,
  places: Places,
  look: BoardLook,
): void {
  const { pieces, selected } = selection
  const focus = selected?.at ?? null
  const isInView = ({ from, to }: LiveMessage): boolean =>
    places.tiles.has(from) || places.tiles.has(to) || to === focus
  const lost = selected === null ? view.lost.filter(isInView) : []
  const links = { ...view, inFlight: view.inFlight.filter(isInView), lost }
  const blocked = pieces.filter((piece) => isBlocked(piece, selection)).flatMap(({ id }) => id ?? [])
  const still = { skip: look.timers, focus, selected: selected?.id ?? null, blocked }
  paintLinks(canvas, links, places, look.isMoving ? undefined : still)
}

/** Moves are listed only once something is selected, so no piece counts as blocked until then. */
function isBlocked({ main }: Piece, { selected }: Selection): boolean {
  return selected !== null && main === null
}

/** Draws a node's timers on its lane, in `rows` rows that scroll with the selection. */
function paintTimers(canvas: Canvas, node: string, selection: Selection, places: Places, rows: number): void {
  const timers = selection.pieces.filter(({ kind, at }) => kind === 'timer' && at === node)
  const selectedIndex = selection.selected === null ? -1 : timers.indexOf(selection.selected)
  const first = Math.max(0, selectedIndex - rows + 1)
  const hidden = timers.length - rows
  for (const [row, timer] of timers.slice(first, first + rows).entries()) {
    const more = row === rows - 1 && hidden > 0 ? toned('dim', ` +${hidden}`) : []
    const label = cell(
      timerTone(timer, selection),
      `○ ${timer.label}`,
      places.tileWidth - 1 - lineWidth(more),
    )
    const line = [...label, ...more]
    const x = Math.min(places.lanes.get(node)!, canvas.width - lineWidth(line))
    canvas.put(x, places.tileHeight + row, line)
  }
}

function timerTone(timer: Piece, selection: Selection): Tone {
  if (timer === selection.selected) return 'go'
  return isBlocked(timer, selection) ? 'dim' : 'warn'
}

/** Renders a node's log and values. Empty values get only the rows that are left over. */
function valueLines(node: LiveNode, width: number, rows: number): Line[] {
  const log = logLines(node, width)
  const empty = node.values.filter(({ text }) => text === '')
  const spareRows = rows - log.length - (node.values.length - empty.length)
  const omitted = empty.slice(Math.max(0, spareRows))
  const shown = node.values.filter((value) => !omitted.includes(value))
  return [...log, ...shown.map((value) => valueLine(value, width))]
}

/** Returns one line, with a heading if that fits, or none for an empty log. */
function logLines(node: LiveNode, width: number): Line[] {
  if (!node.log?.length) return []
  const entries = logColumns([node], width + 1).flatMap(({ cells }) => cells[0] ?? [])
  if (entries.length === 0) return []
  const withHeading = [...toned('dim', `${t('log')} `), ...entries]
  return [lineWidth(withHeading) <= width ? withHeading : entries]
}

function valueLine({ column, text, tone }: LiveValue, width: number): Line {
  const value = text === '' ? toned('dim', '·') : cell(tone, text, width)
  const nameWidth = width - lineWidth(value) - 1
  if (nameWidth < Math.min(MIN_NAME, textWidth(column))) return value
  return justify(cell('dim', column, nameWidth), value, width)
}
