/** Draws the lanes below the tiles, with the partition and an arrow for each message. */
import { t } from '../../base/text/language.ts'
import type { LiveMessage, LiveView } from '../../base/views/liveView.ts'
import { type Line, type Tone, termTone, toned } from '../../base/views/view.ts'
import type { Canvas } from '../paint/canvas.ts'
import { cell } from '../pictures/cells.ts'
import { lineWidth, textWidth } from '../wrap.ts'
import {
  type Arrow,
  type Direction,
  headColumn,
  labelGap,
  laneOf,
  type Route,
  routeOf,
} from './arrowGeometry.ts'
import type { Places } from './paintTiles.ts'

type Links = Pick<LiveView, 'nodes' | 'inFlight' | 'lost' | 'timeUs' | 'blockedSide'>

/** A cluster that stands still, in which every arrow reaches its receiver. */
export interface Still {
  /** The rows to leave free below the tiles. */
  readonly skip: number
  /** The node at which the selection is, and the ID of the selected message. */
  readonly focus: string | null
  readonly selected: number | null
  /** The IDs of the messages that can't be delivered now. */
  readonly blocked: readonly number[]
}

/** A broadcast shares a row. Each further copy for the same receiver starts another. */
export function arrowRows<One extends Pick<LiveMessage, 'from' | 'to' | 'label'>>(
  arrows: readonly One[],
): One[][] {
  const rows: One[][] = []
  for (const arrow of arrows) {
    const { from, to, label } = arrow
    const row = rows.find((one) => one.every((it) => it.from === from && it.label === label && it.to !== to))
    if (row === undefined) rows.push([arrow])
    else row.push(arrow)
  }
  return rows
}

/** Fills the canvas from the tiles down. If the arrows don't fit, shows those up to the selected one. */
export function paintLinks(canvas: Canvas, view: Links, places: Places, still?: Still): void {
  const { inFlight, lost, timeUs } = view
  const { skip = 0, focus = null, selected = null, blocked = [] } = still ?? {}
  paintLanes(canvas, view, places, focus)
  const top = places.tileHeight + skip
  const height = canvas.height - top - Math.min(1, places.walls.length)
  const arrows = inFlight.map(
    (one): Arrow => ({
      ...one,
      covered: still ? 1 : coveredAt(timeUs, one),
      isDim: blocked.includes(one.id),
    }),
  )
  // Overdue messages, such as those to a paused node, come last while time runs.
  const rows = arrowRows(arrows.sort((a, b) => Math.floor(a.covered) - Math.floor(b.covered)))
  const lostRows = arrowRows(lost.map((one) => ({ ...one, covered: 1, isDim: true })))

  // If the rows don't fit, the last line counts the hidden messages.
  const capacity = rows.length > height ? Math.max(1, height - 1) : height
  const selectedRow = rows.findIndex((row) => row.some(({ id }) => id === selected))
  const first = Math.max(0, Math.min(selectedRow - capacity + 1, rows.length - capacity))
  const topMargin = rows.length + lostRows.length < height - 1 ? 1 : 0
  for (const [i, row] of rows.slice(first, first + capacity).entries())
    paintRow(canvas, row, selected, top + topMargin + i, places)

  // Lost messages fill the spare rows from the bottom, so that they stay in place while others come and go.
  const lostFromBottom = lostRows.toSorted(([a], [b]) => (a!.from < b!.from ? 1 : -1))
  const spareRows = Math.max(0, height - rows.length)
  for (const [i, row] of lostFromBottom.slice(0, spareRows).entries())
    paintRow(canvas, row, null, top + height - 1 - i, places)

  const above = rows.slice(0, first).flat().length
  const below = rows.slice(first + capacity).flat().length
  const hidden = [above > 0 && t('↑ {n} more', { n: above }), below > 0 && t('↓ {n} more', { n: below })]
  if (capacity < height && above + below > 0)
    canvas.put(0, top + capacity, toned('dim', ` ${hidden.filter(Boolean).join('  ')} `))
}

function coveredAt(timeUs: number, { sentUs, dueUs }: LiveMessage): number {
  return dueUs <= timeUs ? 1 : Math.max(0, timeUs - sentUs) / (dueUs - sentUs)
}

/** Draws the lanes and the partitions, from the tiles down. The last row has the partition's label. */
function paintLanes(canvas: Canvas, view: Links, places: Places, focus: string | null): void {
  const { lanes, walls, client, tileHeight } = places
  const last = canvas.height - 1
  for (let y = tileHeight; y <= last; y++) {
    for (const { name, mood } of view.nodes)
      if (mood !== 'down') canvas.set(lanes.get(name)!, y, '│', name === focus ? 'you' : 'dim')
    if (client.name !== null) canvas.set(client.x, y, '│', 'dim')
  }
  for (const x of walls) {
    for (let y = 0; y < last; y++) canvas.set(x, y, '╎', 'fault')
    const label = view.blockedSide === null ? t('partition') : t('one-way partition')
    canvas.put(x - (label.length >> 1), last, toned('fault', label))
    if (view.blockedSide !== null) paintDirections(canvas, x, view.blockedSide === 0)
  }
}

/** Draws two arrows between the tiles: one that the partition at `x` stops, and one that passes through it. */
function paintDirections(canvas: Canvas, x: number, stopsRightward: boolean): void {
  canvas.put(x - 1, 1, toned('fault', stopsRightward ? '▶✗' : ' ✗◀'))
  canvas.put(x - 1, 3, toned('good', stopsRightward ? '◀──' : '──▶'))
}

const HEADS: Record<Direction, { readonly solid: string; readonly dim: string }> = {
  [-1]: { solid: '◀', dim: '◁' },
  0: { solid: '↻', dim: '↻' },
  1: { solid: '▶', dim: '▷' },
}

/** The characters of a line, between lanes and where it crosses one. */
interface Stroke {
  readonly plain: string
  readonly crossing: string
}

const STROKES = {
  ahead: { plain: '·', crossing: '│' },
  covered: { plain: '─', crossing: '┼' },
  selected: { plain: '━', crossing: '┿' },
}

/** Draws one sender's arrows, such as `●─ vote ──▶·····`, in layers that each cover the ones before. */
function paintRow(
  canvas: Canvas,
  row: readonly Arrow[],
  selected: number | null,
  y: number,
  places: Places,
): void {
  const { from, term, isRepeat } = row[0]!
  const start = laneOf(from, places)
  const routes = row.map((arrow) => routeOf(arrow, places))
  const chosen = routes.find(({ id }) => id === selected)
  const brightTone: Tone = term === null ? 'accent' : termTone(term)
  const rowTone = row.every(({ isDim }) => isDim) ? 'dim' : brightTone
  const labelTone = isRepeat ? 'dim' : rowTone

  const words = labelOf(row, places)
  const gap = labelGap(textWidth(words) + 2, start, routes, chosen, canvas.width)
  const label = paddedLabel(words, gap.size, chosen === undefined ? labelTone : 'go')
  const labelEnd = gap.from + gap.direction * lineWidth(label)
  const headOf = (route: Route): number => headColumn(route, start, labelEnd)

  // The lines: each whole route, the part that its message has covered, and the selected route.
  for (const { end, direction } of routes) paintLine(canvas, y, start, end + direction, STROKES.ahead, 'dim')
  for (const route of routes) paintLine(canvas, y, start, headOf(route), STROKES.covered, rowTone)
  if (chosen !== undefined) paintLine(canvas, y, start, chosen.end, STROKES.selected, 'you')

  canvas.put(Math.min(gap.from + 1, labelEnd), y, label)

  // The marks: the sender, the heads, and a cross that replaces the head of a message that ends without arriving.
  canvas.set(start, y, '●', chosen === undefined ? rowTone : 'you')
  for (const route of routes) {
    const { solid, dim } = HEADS[route.direction]
    canvas.set(headOf(route), y, route.isDim ? dim : solid, route.isDim ? 'dim' : brightTone)
  }
  for (const { end, fate } of routes) if (fate !== 'arrives') canvas.set(end, y, '✗', 'fault')
  // Whichever mark ends the selected route is highlighted.
  if (chosen !== undefined) canvas.set(chosen.end, y, canvas.at(chosen.end, y), 'go')
}

/** Draws the columns between `start` and `end`, without either of them. */
function paintLine(canvas: Canvas, y: number, start: number, end: number, stroke: Stroke, tone: Tone): void {
  for (let x = Math.min(start, end) + 1; x < Math.max(start, end); x++) {
    const crossesLane = '│┼'.includes(canvas.at(x, y))
    canvas.set(x, y, crossesLane ? stroke.crossing : stroke.plain, tone)
  }
}

/** A client, or a node beyond the edge, has no lane that names it, so the label does: `ann: put`, or `ok → ann`. */
function labelOf(row: readonly Arrow[], { tiles, client }: Places): string {
  const { from, label } = row[0]!
  const isUnnamed = (name: string): boolean => !tiles.has(name) && name !== client.name
  const unnamedReceivers = row.map(({ to }) => to).filter(isUnnamed)
  const prefix = isUnnamed(from) ? `${from}: ` : ''
  const suffix = unnamedReceivers.length === 1 ? ` → ${unnamedReceivers[0]}` : ''
  return prefix + label + suffix
}

function paddedLabel(words: string, width: number, tone: Tone): Line {
  return [...toned(tone, ' '), ...cell(tone, words, width - 2), ...toned(tone, ' ')]
}
