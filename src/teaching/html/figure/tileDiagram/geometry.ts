/** The boxes and curves of the tile diagram, in pixels. */

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly w: number
  readonly h: number
}

/** `x` and `y` are the center. */
export interface Box extends Point, Size {}

/** A quadratic Bézier curve: its start, its control point and its end. */
export type Curve = readonly [Point, Point, Point]

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value))
}

/** Returns the cheapest item, or the first of several. There must be at least one. */
export function cheapest<Item>(items: readonly Item[], costOf: (item: Item) => number): Item {
  const costs = items.map(costOf)
  return items[costs.indexOf(Math.min(...costs))]!
}

/** Lists offsets from zero outward, in both directions. */
export function outward(sizes: readonly number[]): number[] {
  return [0, ...sizes.flatMap((size) => [-size, size])]
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

export function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share }
}

export function pointOn([start, control, end]: Curve, share: number): Point {
  return between(between(start, control, share), between(control, end, share), share)
}

/** Returns the direction of a curve in radians. */
export function angleOn([start, control, end]: Curve, share: number): number {
  const [a, b] = [between(start, control, share), between(control, end, share)]
  return Math.atan2(b.y - a.y, b.x - a.x)
}

export function overlaps(a: Box, b: Box, margin = 0): boolean {
  return Math.abs(a.x - b.x) < (a.w + b.w) / 2 + margin && Math.abs(a.y - b.y) < (a.h + b.h) / 2 + margin
}

export function contains(outer: Box, { x, y, w, h }: Box): boolean {
  return Math.abs(x - outer.x) <= (outer.w - w) / 2 && Math.abs(y - outer.y) <= (outer.h - h) / 2
}

/** Returns whether the straight line from `a` to `b` passes through a box. */
export function crosses(a: Point, b: Point, box: Box): boolean {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const offLine = Math.abs(dx * (box.y - a.y) - dy * (box.x - a.x))
  const reach = (Math.abs(dx) * box.h + Math.abs(dy) * box.w) / 2
  return offLine < reach && overlaps(boxAround(a, b), box)
}

export function boxAround(a: Point, b: Point): Box {
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, w: Math.abs(a.x - b.x), h: Math.abs(a.y - b.y) }
}

export function boundsOf(boxes: readonly Box[]): Box {
  const corner = (pick: typeof Math.min, sign: number): Point => ({
    x: pick(...boxes.map(({ x, w }) => x + (sign * w) / 2)),
    y: pick(...boxes.map(({ y, h }) => y + (sign * h) / 2)),
  })
  return boxAround(corner(Math.min, -1), corner(Math.max, 1))
}
