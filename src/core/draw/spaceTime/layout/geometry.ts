/** Tests whether the arrows and labels of a diagram touch. All sizes are in pixels. */

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Box extends Point {
  readonly w: number
  readonly h: number
  /** The unit vector along the box's width, if it is rotated around its center. */
  readonly tilt?: Point | undefined
}

export interface Segment {
  readonly a: Point
  readonly b: Point
  /** For a curve, the height of its control point as a share of its fall. Between 0 and 1, it never turns upward. */
  readonly bow?: number | undefined
}

const STRAIGHT = 0.5
const LEVEL: Point = { x: 1, y: 0 }
/** A curve is tested as this many straight pieces. */
const PIECES = 6

export function along({ a, b, bow = STRAIGHT }: Segment, share: number): Point {
  const fall = 2 * share * (1 - share) * bow + share * share
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * fall }
}

/** Returns the unit vector in which a segment runs at a share of its length. */
export function heading({ a, b, bow = STRAIGHT }: Segment, share: number): Point {
  const x = b.x - a.x
  const y = (b.y - a.y) * 2 * (bow * (1 - 2 * share) + share)
  const length = Math.sqrt(x * x + y * y)
  return length === 0 ? LEVEL : { x: x / length, y: y / length }
}

export function lengthOf({ a, b }: Segment): number {
  return Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2)
}

/** Returns the smallest upright box around a box. */
export function boundsOf(box: Box): Box {
  if (box.tilt === undefined) return box
  const w = 2 * reach(box, LEVEL)
  const h = 2 * reach(box, normalOf(LEVEL))
  return { x: box.x + (box.w - w) / 2, y: box.y + (box.h - h) / 2, w, h }
}

/** `margin` extends the box upward and downward. */
export function crosses(segment: Segment, box: Box, margin = 1): boolean {
  const { a, b, bow } = segment
  const { y, h } = boundsOf(box)
  if (Math.min(a.y, b.y) > y + h + margin || Math.max(a.y, b.y) < y - margin) return false
  if (bow !== undefined) {
    for (let i = 0; i < PIECES; i++)
      if (crosses({ a: along(segment, i / PIECES), b: along(segment, (i + 1) / PIECES) }, box, margin))
        return true
    return false
  }
  const w = lengthOf(segment)
  const line = { x: (a.x + b.x - w) / 2, y: (a.y + b.y) / 2, w, h: 0, tilt: heading(segment, 0) }
  return overlaps(line, { x: box.x, y: box.y - margin, w: box.w, h: box.h + 2 * margin, tilt: box.tilt })
}

/** Two rectangles overlap unless one of their four axes separates them. */
export function overlaps(p: Box, q: Box): boolean {
  const x = p.x + p.w / 2 - (q.x + q.w / 2)
  const y = p.y + p.h / 2 - (q.y + q.h / 2)
  const meetOn = (axis: Point): boolean => Math.abs(x * axis.x + y * axis.y) < reach(p, axis) + reach(q, axis)
  const first = p.tilt ?? LEVEL
  const second = q.tilt ?? LEVEL
  return meetOn(normalOf(first)) && meetOn(normalOf(second)) && meetOn(first) && meetOn(second)
}

/** Returns how far a box extends from its center along a unit vector. */
export function reach({ w, h, tilt = LEVEL }: Box, { x, y }: Point): number {
  return (w * Math.abs(tilt.x * x + tilt.y * y) + h * Math.abs(tilt.x * y - tilt.y * x)) / 2
}

/** For a vector that points to the right, the result points up. */
export function normalOf({ x, y }: Point): Point {
  return { x: y, y: -x }
}
