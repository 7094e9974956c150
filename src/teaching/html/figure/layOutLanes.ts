/** Places the bars, events and labels of a picture of spans in rows, so that none of them overlap. */
import { type Hue, termHue } from '../../../core/base/views/scene.ts'
import type { LaneSpan, SpanLane } from '../../../core/base/views/statePicture.ts'
import { countLines, textPixels } from '../../../core/draw/svg/textPixels.ts'
import { cheapest } from './tileDiagram/geometry.ts'

/** A stretch of a row, in pixels from the start of the axis. */
interface Extent {
  readonly from: number
  readonly to: number
}

export interface LaneItem extends Extent {
  /** A label is `before` or `after` the bar or event that it couldn't be written in. */
  readonly look: 'bar' | 'hatched' | 'down' | 'event' | 'before' | 'after' | 'note'
  readonly text: string
  readonly hue: Hue
  /** The point of the axis at which the bar or event begins. */
  readonly point: number
  readonly isOpen?: boolean
  /** The label of an operation before the point of its response. */
  readonly pending?: { readonly text: string; readonly until: number } | undefined
  /** The part of a bar that its label may use, on one side of the line of the violation. */
  readonly room?: Extent
}

const PADDING = 6
/** The distance between a label and a bar that isn't its own. */
const CLEARANCE = 8
/** A label would rather cross the line of the violation than wrap in less room than this. */
const MIN_WRAPPING = 48
/** A span of any other kind has the color of its lane. */
const HUES: Partial<Record<LaneSpan['kind'], Hue>> = { down: 'bad', fault: 'warn', operation: 'plain' }

/** Returns the rows of the lane at `index`. `places` has the position of each point on an axis of `width`. */
export function layOutLane(
  { spans, events }: SpanLane,
  index: number,
  places: readonly number[],
  width: number,
  violation: number | undefined,
): LaneItem[][] {
  const bars = spans.map((span): LaneItem => {
    const [from, isOpen] = [places[span.from]!, span.to === null]
    const to = Math.max(from + 4, span.to === null ? width : places[span.to]!)
    const look = span.kind === 'down' ? 'down' : span.kind === 'fault' ? 'hatched' : 'bar'
    const hue = span.hue ?? HUES[span.kind] ?? termHue(index + 1)
    return {
      look,
      from,
      to,
      text: look === 'down' ? `✕ ${span.text}` : span.text,
      hue,
      point: span.from,
      pending: span.request && { text: span.request.text, until: span.to ?? 0 },
      isOpen,
    }
  })
  const ticks = events.map(({ at, text, hue = at === violation ? 'bad' : 'plain' }): LaneItem => {
    return { look: 'event', from: places[at]!, to: places[at]! + 2, text, hue, point: at }
  })
  const guide = places[violation ?? -1] ?? Number.NaN
  const things = [...bars, ...ticks].map((shape) => labellings(shape, width, guide))
  const below = bars.flatMap((bar, i): LaneItem[][][] => {
    const size = textPixels(bar.text) + PADDING
    const others = bars.filter((other) => other !== bar)
    const isHemmedIn = things[i]!.every(
      ([, label]) => label && others.some((other) => !isApart(label, other)),
    )
    const from = Math.min(bar.from, width - size)
    const isCrossed = from < guide && guide < from + size
    if (!isHemmedIn || isCrossed || size > Math.min(width, 2 * (bar.to - bar.from))) return []
    // The label goes under its bar, so that the bar can stay in line with its neighbors.
    things[i] = [[{ ...bar, text: '' }]]
    return [[[{ ...bar, look: 'note', isOpen: false, from, to: from + size }]]]
  })
  return packRows([...things, ...below])
}

const isApart = (a: Extent, b: Extent): boolean => Math.max(a.from - b.to, b.from - a.to) >= 0

/** Returns the places for a label, best first, and off the line at `guide` if possible. If none is wide enough, it wraps. */
function labellings(shape: LaneItem, width: number, guide: number): LaneItem[][] {
  const size = textPixels(shape.text) + PADDING
  const isCrossed = (from: number, to: number): boolean => from + 2 < guide && guide < to - 2
  const parts = [
    { from: shape.from, to: guide },
    { from: guide, to: shape.to },
  ]
  const isSplit = isCrossed(shape.from, Math.min(shape.to, shape.from + size + PADDING))
  const room = isSplit ? cheapest(parts, ({ from, to }) => from - to) : { from: shape.from, to: shape.to }
  const inside = room.to - room.from - PADDING
  const wraps = shape.text.split(' ').every((word) => textPixels(word) + PADDING <= inside + 2)
  if (shape.text === '' || (wraps && countLines(shape.text, inside) <= 2)) return [[{ ...shape, room }]]
  const label = { ...shape, isOpen: false }
  // A label steps over a line that is next to its shape, and stops at one that is further away.
  const from = guide > shape.to - 1 && guide < shape.to + MIN_WRAPPING ? guide : shape.to
  const to = guide < shape.from && guide > shape.from - MIN_WRAPPING ? guide : shape.from
  const [start, end] = [isCrossed(to - size, to) ? guide : 0, isCrossed(from, from + size) ? guide : width]
  const sidesWithin = (left: number, right: number): LaneItem[] => [
    { ...label, look: 'after', from, to: Math.min(right, from + size + CLEARANCE) },
    { ...label, look: 'before', from: Math.max(left, to - size - CLEARANCE), to },
  ]
  const roomOf = (all: readonly Extent[]): number =>
    Math.min(size, Math.max(...all.map(({ from, to }) => to - from)))
  const clear = sidesWithin(start, end)
  const sides = roomOf(clear) >= Math.min(size, MIN_WRAPPING) ? clear : sidesWithin(0, width)
  const most = roomOf(sides)
  if (inside >= most) return [[{ ...shape, room }]]
  return sides.filter(({ from, to }) => to - from > most - 1).map((side) => [{ ...shape, text: '' }, side])
}

/** Puts one of the alternatives of each thing into the first row in which all its parts are clear of the others. */
export function packRows<T extends Extent>(things: readonly (readonly (readonly T[])[])[]): T[][] {
  const rows: T[][] = []
  for (const alternatives of things) {
    const fitIn = (row: readonly T[]) =>
      alternatives.find((parts) => parts.every((part) => row.every((other) => isApart(part, other))))
    const free = rows.find(fitIn)
    if (free === undefined) rows.push([...alternatives[0]!])
    else free.push(...fitIn(free)!)
  }
  return rows
}
