/** Lays out a flow in character cells, for both the terminal and SVG. A flow that is too wide is transposed. */
import { sum } from '../../base/collections.ts'
import type { Hue } from '../../base/views/scene.ts'
import { type Line, lineText, toned } from '../../base/views/view.ts'
import { unbreakablePieces } from '../cjk.ts'
import { widest } from '../pictures/cells.ts'
import { textWidth, wrapSpans } from '../wrap.ts'
import type { Flow, FlowArrow, FlowLabel } from './declaredDrawing.ts'
import { FlowGrid, type Point, type Rect, type Side, type Size, trace } from './flowGrid.ts'

export interface FlowLayout extends Size {
  /** In the order in which they are drawn, after the arrows. */
  readonly parts: readonly FlowPart[]
  /** Each path begins and ends on the border of a box. */
  readonly arrows: readonly {
    readonly arrow: FlowArrow
    readonly side: Side
    readonly path: readonly Point[]
  }[]
}

/** A rectangle with centered text, whose lines have the tone `strong` or `dim`. */
export interface FlowPart extends Rect {
  readonly kind: 'group' | 'box' | 'note' | 'label'
  readonly lines: readonly Line[]
  readonly hue: Hue
  readonly isDown?: boolean | undefined
}

/** The widths at which text wraps, and whether rows become columns, in order of preference. */
const ATTEMPTS = [
  ...[false, true].flatMap((isTransposed) => [26, 18, 14, 11].map((wrap) => ({ wrap, isTransposed }))),
  ...[false, true].map((isTransposed) => ({ wrap: 7, isTransposed })),
]
/** The extra rows between boxes that are tried if an arrow or a label finds no room. */
const SLACKS = [0, 1, 3]

type Axis = 'row' | 'column'

/** The cells that a box's border and spaces add to its text, and that an arrow adds to its label. */
const PADDING = { row: 2, column: 4 }
const MIN_BOX = { row: 3, column: 7 }
const MIN_NOTE_WIDTH = 5
/** A loop, or a pair of arrows, needs two rows on the side of a box. */
const TWO_ARROW_HEIGHT = 4
/** The most columns by which spare room widens a gap. */
const MAX_STRETCH = 6
/** A loop is routed after the arrows between neighbors, whose length is 1, and before all others. */
const LOOP_LENGTH = 1.5

/** A row or a column of boxes, and the gap after it. */
interface Track {
  readonly size: number
  readonly gap: number
}

/** Returns the first layout that fits into `width` columns, or null if there is none. */
export function layOutFlow(flow: Flow, width: number): FlowLayout | null {
  for (const { wrap, isTransposed } of ATTEMPTS) {
    const boxes = flow.boxes.map((box) => (isTransposed ? { ...box, row: box.column, column: box.row } : box))
    const layout = tightestLayout({ ...flow, boxes }, wrap, width)
    // Slack only adds space, so a layout that is too wide needs the next attempt rather than more slack.
    if (layout !== null && layout.width <= width) return layout
  }
  return null
}

/** Returns the layout with the least slack in which everything finds room. Arrows and labels may exceed `width`. */
function tightestLayout(flow: Flow, wrap: number, width: number): FlowLayout | null {
  for (const slack of SLACKS) {
    const boxes = placeBoxes(flow, wrap, slack, width)
    const layout = boxes && connect(flow, boxes, wrap)
    if (layout !== null) return layout
  }
  return null
}

function wrapLabel({ title, details }: FlowLabel, wrap: number): Line[] {
  const words = [title, ...details].flatMap(unbreakablePieces)
  const width = Math.max(wrap, ...words.map((word) => textWidth(word.trim())))
  return [title, ...details].flatMap((text, i) => {
    const wrapped = (part: string): Line[] => wrapSpans(toned(i === 0 ? 'strong' : 'dim', part), width)
    const lines = text === '' ? [] : wrapped(text)
    // A number that would be alone on the last line takes the word before it along.
    const [, head, tail, number] = /^(.+) (\S+ (\S?\d+))$/.exec(text) ?? []
    if (!head || !tail || lineText(lines.at(-1)!) !== number) return lines
    const balanced = [head, tail].flatMap(wrapped)
    return balanced.length > lines.length ? lines : balanced
  })
}

function sideOf(arrow: FlowArrow, { arrows }: Flow): Side {
  const { from, to } = arrow
  const parallel = arrows.filter(
    (one) => (one.from === from && one.to === to) || (one.from === to && one.to === from),
  )
  if (parallel.length === 1) return 0
  return parallel[0] === arrow ? -1 : 1
}

/** Returns null if the boxes need more than `room` columns. */
function placeBoxes(flow: Flow, wrap: number, slack: number, room: number): FlowPart[] | null {
  const texts = flow.boxes.map((box) => wrapLabel(box, wrap))
  const columns = tracksOf(flow, 'column', texts, wrap, slack)
  const rows = tracksOf(flow, 'row', texts, wrap, slack)
  const spare = room - startOf(columns, columns.length - 1) - columns.at(-1)!.size
  if (spare < 0) return null
  // The gaps get up to half of the spare room. The rest is left for arrows that go around the outside.
  const stretch = Math.min(MAX_STRETCH, Math.floor(spare / 2 / columns.length))
  return flow.boxes.map(({ row, column, isNote, isDown, hue }, i) => {
    const lines = texts[i]!
    const { size } = columns[column]!
    const width = isNote ? Math.max(MIN_NOTE_WIDTH, widest(lines) + 2) : size
    const center = startOf(columns, column) + column * stretch + Math.floor(size / 2)
    const x = center - Math.floor(width / 2)
    const kind = isNote ? 'note' : 'box'
    return { kind, hue, isDown, lines, x, y: startOf(rows, row), width, height: rows[row]!.size }
  })
}

/** Sizes each row or column for the `texts` of its boxes, and each gap for the labels and the borders of groups in it. */
function tracksOf(flow: Flow, axis: Axis, texts: readonly Line[][], wrap: number, slack: number): Track[] {
  const { boxes } = flow
  const across = axis === 'row' ? 'column' : 'row'
  const sizeOf = (lines: readonly Line[]): number =>
    (axis === 'row' ? lines.length : widest(lines)) + PADDING[axis]
  const { minGap, borderSize } = spacingOf(axis, slack)
  const count = Math.max(...boxes.map((box) => box[axis])) + 1
  const tracks = Array.from({ length: count }, () => ({ size: 0, gap: minGap }))
  for (const [i, box] of boxes.entries()) {
    const track = tracks[box[axis]]!
    track.size = Math.max(track.size, sizeOf(texts[i]!), MIN_BOX[axis])
  }
  for (const arrow of flow.arrows) {
    const from = boxes[arrow.from]!
    const to = boxes[arrow.to]!
    const track = tracks[Math.min(from[axis], to[axis])]!
    const joinsNeighbors = from[across] === to[across] && Math.abs(from[axis] - to[axis]) === 1
    if (joinsNeighbors) track.gap = Math.max(track.gap, sizeOf(wrapLabel(arrow, wrap)))
    const needsTwoRows = from.row === to.row && (from === to || sideOf(arrow, flow) !== 0)
    if (axis === 'row' && needsTwoRows) track.size = Math.max(track.size, TWO_ARROW_HEIGHT)
  }
  return tracks.map(({ size, gap }, i) => ({ size, gap: gap + borderSize * bordersAfter(flow, axis, i) }))
}

/** A cell is about twice as tall as it is wide, so a gap needs twice as many columns as rows. */
function spacingOf(axis: Axis, slack: number): { minGap: number; borderSize: number } {
  const minRows = 2 + slack
  if (axis === 'column') return { minGap: 2 * minRows, borderSize: 2 }
  return { minGap: minRows, borderSize: slack > 0 ? 2 : 1 }
}

/** Counts the borders in the gap after a track: one if any group ends there, and one if any begins. */
function bordersAfter({ boxes, groups }: Flow, axis: Axis, track: number): number {
  const tracksOfGroups = groups.map(({ members }) => members.map((i) => boxes[i]![axis]))
  const hasEnd = tracksOfGroups.some((tracks) => Math.max(...tracks) === track)
  const hasBeginning = tracksOfGroups.some((tracks) => Math.min(...tracks) === track + 1)
  return Number(hasEnd) + Number(hasBeginning)
}

function startOf(tracks: readonly Track[], index: number): number {
  return sum(tracks.slice(0, index).map(({ size, gap }) => size + gap))
}

/** A layout in progress. The `grid` records the cells that are taken, so the order of additions matters. */
interface Draft {
  readonly grid: FlowGrid
  readonly boxes: readonly FlowPart[]
  readonly wrap: number
  readonly labels: FlowPart[]
  readonly arrows: FlowLayout['arrows'][number][]
}

/** Adds the groups, the arrows and their labels. Returns null if one of them finds no room. */
function connect(flow: Flow, boxes: readonly FlowPart[], wrap: number): FlowLayout | null {
  const draft: Draft = { grid: new FlowGrid(), boxes, wrap, labels: [], arrows: [] }
  const frames = flow.groups.map((group) => frameOf(group, boxes))
  for (const box of boxes) draft.grid.addBox(box)
  for (const frame of frames) draft.grid.addLine(outlineOf(frame))

  for (const arrow of shortestFirst(flow)) {
    const side = sideOf(arrow, flow)
    const route = findRoute(draft, arrow, side)
    if (route === null) return null
    addLabels(draft, route.labels)
    draft.grid.addLine(route.path)
    draft.arrows.push({ arrow, side, path: route.path })
  }
  for (const [i, group] of flow.groups.entries()) {
    const labels = findGroupLabel(draft, group, frames[i]!)
    if (labels === null) return null
    addLabels(draft, labels)
  }
  const drawnBoxes = boxes.filter(({ kind, lines }) => kind === 'box' || lines.length > 0)
  return cropped([...frames, ...drawnBoxes, ...draft.labels], draft.arrows, boxes)
}

function frameOf({ members, hue }: Flow['groups'][number], boxes: readonly Rect[]): FlowPart {
  const { x, y, width, height } = boundsOf(members.map((i) => boxes[i]!))
  return { kind: 'group', hue, lines: [], x: x - 2, y: y - 1, width: width + 4, height: height + 2 }
}

/** Short arrows have the fewest routes, so they choose first. */
function shortestFirst({ arrows, boxes }: Flow): FlowArrow[] {
  const lengthOf = ({ from, to }: FlowArrow): number => {
    const [a, b] = [boxes[from]!, boxes[to]!]
    return Math.abs(a.row - b.row) + Math.abs(a.column - b.column) || LOOP_LENGTH
  }
  return arrows.toSorted((a, b) => lengthOf(a) - lengthOf(b))
}

/** Returns the best free path that also has room for the arrow's label. */
function findRoute(
  { grid, boxes, wrap }: Draft,
  arrow: FlowArrow,
  side: Side,
): { path: Point[]; labels: FlowPart[] } | null {
  for (const path of grid.routes(boxes[arrow.from]!, boxes[arrow.to]!, side)) {
    const labels = findLabel(grid, arrow, path, side, wrap)
    if (labels !== null) return { path, labels }
  }
  return null
}

/** Tries the top of the group's frame, then its bottom, and then its right side. */
function findGroupLabel({ grid, wrap }: Draft, group: FlowLabel, frame: Rect): FlowPart[] | null {
  const { x, y, width, height } = frame
  const [right, bottom] = [x + width - 1, y + height - 1]
  return (
    findLabel(grid, group, trace([x, right], [y, y]), -1, width) ??
    findLabel(grid, group, trace([x, right], [bottom, bottom]), 1, width) ??
    findLabel(grid, group, trace([right, right], [y, bottom]), 1, wrap)
  )
}

/** Returns the label at a free place along the path, no part if it has no text, or null if there is no room. */
function findLabel(
  grid: FlowGrid,
  label: FlowLabel,
  path: readonly Point[],
  side: Side,
  wrap: number,
): FlowPart[] | null {
  const lines = wrapLabel(label, wrap)
  if (lines.length === 0) return []
  const place = grid.placeLabel(path, { width: widest(lines), height: lines.length }, side)
  return place === null ? null : [{ ...place, kind: 'label', lines, hue: label.hue }]
}

function addLabels(draft: Draft, labels: readonly FlowPart[]): void {
  for (const label of labels) draft.grid.addLabel(label)
  draft.labels.push(...labels)
}

/** Moves everything to the top left corner. A flow that draws nothing takes the size of its empty `boxes`. */
function cropped(
  parts: readonly FlowPart[],
  arrows: FlowLayout['arrows'],
  boxes: readonly Rect[],
): FlowLayout {
  const cells = arrows.flatMap(({ path }) => path.map((cell) => ({ ...cell, width: 1, height: 1 })))
  const { x, y, width, height } = boundsOf(parts.length + cells.length === 0 ? boxes : [...parts, ...cells])
  const moved = <T extends Point>(one: T): T => ({ ...one, x: one.x - x, y: one.y - y })
  return {
    width,
    height,
    parts: parts.map(moved),
    arrows: arrows.map((one) => ({ ...one, path: one.path.map(moved) })),
  }
}

function boundsOf(areas: readonly Rect[]): Rect {
  const [x, y] = [Math.min(...areas.map((one) => one.x)), Math.min(...areas.map((one) => one.y))]
  const width = Math.max(...areas.map((one) => one.x + one.width)) - x
  return { x, y, width, height: Math.max(...areas.map((one) => one.y + one.height)) - y }
}

/** Returns the cells of a border. The path overshoots its start, so that all four corners are bends. */
export function outlineOf({ x, y, width, height }: Rect): Point[] {
  const [right, bottom] = [x + width - 1, y + height - 1]
  return trace([x, right, right, x, x, x + 1], [y, y, bottom, bottom, y, y])
}
