/** Lays out a flow in character cells, for both the terminal and SVG. A flow that is too wide is transposed. */
import { sum } from '../../base/collections.ts'
import type { Hue } from '../../base/scene.ts'
import { type Line, toned } from '../../base/view.ts'
import { unbreakablePieces } from '../cjk.ts'
import { widest } from '../pictures/cells.ts'
import { textWidth, wrapSpans } from '../wrap.ts'
import type { Flow, FlowArrow, FlowLabel } from './declaredDrawing.ts'
import { FlowSheet, type Point, type Rect, type Side, type Size, trace } from './flowSheet.ts'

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
}

/** The widths at which text wraps, and whether rows become columns, in order of preference. */
const ATTEMPTS = [
  ...[false, true].flatMap((isTransposed) => [26, 18, 14, 11].map((wrap) => ({ wrap, isTransposed }))),
  ...[false, true].map((isTransposed) => ({ wrap: 7, isTransposed })),
]
/** The extra rows between boxes that are tried if an arrow or a label finds no room. */
const SLACKS = [0, 1, 3]

/** Returns the first layout that fits into `width` columns, or null if there is none. */
export function layOutFlow(flow: Flow, width: number): FlowLayout | null {
  for (const { wrap, isTransposed } of ATTEMPTS) {
    const boxes = flow.boxes.map((box) => (isTransposed ? { ...box, row: box.column, column: box.row } : box))
    for (const slack of SLACKS) {
      const placed = placeBoxes({ ...flow, boxes }, wrap, slack, width)
      const layout = placed && connect(flow, placed, wrap)
      if (layout === null) continue
      if (layout.width <= width) return layout
      break
    }
  }
  return null
}

function wrapLabel({ title, details }: FlowLabel, wrap: number): Line[] {
  const words = [title, ...details].flatMap(unbreakablePieces)
  const width = Math.max(wrap, ...words.map((word) => textWidth(word.trim())))
  return [title, ...details].flatMap((text, i) =>
    text === '' ? [] : wrapSpans(toned(i === 0 ? 'strong' : 'dim', text), width),
  )
}

function sideOf(arrow: FlowArrow, { arrows }: Flow): Side {
  const { from, to } = arrow
  const twins = arrows.filter(
    (one) => (one.from === from && one.to === to) || (one.from === to && one.to === from),
  )
  return twins.length === 1 ? 0 : twins[0] === arrow ? -1 : 1
}

/** Sizes each row and column for its boxes, and each gap for the labels and the borders of groups in it. */
function placeBoxes(flow: Flow, wrap: number, slack: number, room: number): FlowPart[] | null {
  const { boxes, arrows, groups } = flow
  const texts = boxes.map((box) => wrapLabel(box, wrap))
  const tracksOf = (
    axis: 'row' | 'column',
    sizeOf: (lines: readonly Line[]) => number,
    least: number,
    border: number,
  ) => {
    const other = axis === 'row' ? 'column' : 'row'
    const tracks = Array.from({ length: Math.max(...boxes.map((box) => box[axis])) + 1 }, () => ({
      size: 0,
      gap: least,
    }))
    const padding = axis === 'row' ? 2 : 4
    for (const [i, box] of boxes.entries())
      tracks[box[axis]]!.size = Math.max(
        tracks[box[axis]]!.size,
        sizeOf(texts[i]!) + padding,
        axis === 'row' ? 3 : 7,
      )
    for (const arrow of arrows) {
      const [a, b] = [boxes[arrow.from]!, boxes[arrow.to]!]
      const track = tracks[Math.min(a[axis], b[axis])]!
      if (a[other] === b[other] && Math.abs(a[axis] - b[axis]) === 1)
        track.gap = Math.max(track.gap, sizeOf(wrapLabel(arrow, wrap)) + padding)
      // A loop, or a pair of arrows, needs two rows on the side of a box.
      if (axis === 'row' && a.row === b.row && (a === b || sideOf(arrow, flow) !== 0))
        track.size = Math.max(track.size, 4)
    }
    const borders = groups.map(({ members }) => members.map((i) => boxes[i]![axis]))
    const gaps = [borders.map((all) => Math.min(...all) - 1), borders.map((all) => Math.max(...all))]
    return tracks.map(({ size, gap }, i) => ({
      size,
      gap: gap + border * gaps.filter((one) => one.includes(i)).length,
    }))
  }
  const columns = tracksOf('column', widest, 4 + 2 * slack, 2)
  const rows = tracksOf('row', ({ length }) => length, 2 + slack, 1 + Math.sign(slack))
  const startOf = (tracks: typeof rows, at: number): number =>
    sum(tracks.slice(0, at).map(({ size, gap }) => size + gap))
  const spare = room - startOf(columns, columns.length - 1) - columns.at(-1)!.size
  if (spare < 0) return null
  // The gaps get up to half of the spare room. The rest is left for arrows that go around the outside.
  const stretch = Math.min(6, Math.floor(spare / 2 / columns.length))
  return boxes.map(({ row, column, isNote, hue }, i) => {
    const { size } = columns[column]!
    const width = isNote ? Math.max(5, widest(texts[i]!) + 2) : size
    const x = startOf(columns, column) + column * stretch + (size >> 1) - (width >> 1)
    const kind = isNote ? 'note' : 'box'
    return { kind, hue, lines: texts[i]!, x, y: startOf(rows, row), width, height: rows[row]!.size }
  })
}

/** Adds the groups, the arrows and their labels. Returns null if one of them finds no room. */
function connect(flow: Flow, boxes: readonly FlowPart[], wrap: number): FlowLayout | null {
  const sheet = new FlowSheet()
  for (const box of boxes) sheet.addBox(box)
  const frames = flow.groups.map(({ members, hue }): FlowPart => {
    const { x, y, width, height } = boundsOf(members.map((i) => boxes[i]!))
    return { kind: 'group', hue, lines: [], x: x - 2, y: y - 1, width: width + 4, height: height + 2 }
  })
  for (const frame of frames) sheet.addLine(outlineOf(frame))
  const labels: FlowPart[] = []
  /** Returns whether the label has found a place along the path. */
  const addLabel = (label: FlowLabel, path: readonly Point[], side: Side, limit = wrap): boolean => {
    const lines = wrapLabel(label, limit)
    if (lines.length === 0) return true
    const place = sheet.placeLabel(path, { width: widest(lines), height: lines.length }, side)
    if (place === null) return false
    sheet.addLabel(place)
    labels.push({ ...place, kind: 'label', lines, hue: label.hue })
    return true
  }
  const routeOf = (arrow: FlowArrow, side: Side): Point[] | null => {
    for (const path of sheet.routes(boxes[arrow.from]!, boxes[arrow.to]!, side))
      if (addLabel(arrow, path, side)) return path
    return null
  }
  // Short arrows have the fewest routes, so they choose first.
  const lengthOf = ({ from, to }: FlowArrow): number => {
    const [a, b] = [flow.boxes[from]!, flow.boxes[to]!]
    return Math.abs(a.row - b.row) + Math.abs(a.column - b.column) || 1.5
  }
  const arrows: FlowLayout['arrows'][number][] = []
  for (const arrow of flow.arrows.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const side = sideOf(arrow, flow)
    const path = routeOf(arrow, side)
    if (path === null) return null
    sheet.addLine(path)
    arrows.push({ arrow, side, path })
  }
  for (const [i, { x, y, width, height }] of frames.entries()) {
    const [group, right, bottom] = [flow.groups[i]!, x + width - 1, y + height - 1]
    const isLabelled =
      addLabel(group, trace([x, right], [y, y]), -1, width) ||
      addLabel(group, trace([x, right], [bottom, bottom]), 1, width) ||
      addLabel(group, trace([right, right], [y, bottom]), 1)
    if (!isLabelled) return null
  }
  const parts = [
    ...frames,
    ...boxes.filter(({ kind, lines }) => kind === 'box' || lines.length > 0),
    ...labels,
  ]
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
