/** A grid of character cells that finds free routes for the arrows of a flow, and free places for its labels. */

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

export type Rect = Point & Size

/** Of two arrows between the same boxes, one keeps to the top or left (-1), and one to the other side (1). */
export type Side = -1 | 0 | 1

/** The contents of a cell. A line may cross another, but not run along it, or along the border of a box. */
const [ACROSS, DOWN, SOLID, ABOVE_BOX, BESIDE_BOX] = [1, 2, 4, 8, 16]
const INK = ACROSS | DOWN | SOLID

/** The costs of a route, in columns of length. */
const [BEND, CROSSING, OFF_CENTER] = [12, 20, 3]

export class FlowGrid {
  readonly #cells = new Map<number, number>()

  addBox({ x, y, width, height }: Rect): void {
    this.#fill({ x, y, width, height }, SOLID)
    this.#fill({ x, y: y - 1, width, height: height + 2 }, ABOVE_BOX)
    this.#fill({ x: x - 1, y, width: width + 2, height }, BESIDE_BOX)
  }

  addLine(path: readonly Point[]): void {
    for (const [i, cell] of path.entries()) this.#fill({ ...cell, width: 1, height: 1 }, directionAt(path, i))
  }

  addLabel(label: Rect): void {
    this.#fill(label, SOLID)
  }

  /** Yields the free routes with at most two bends, best first. Each begins and ends on the border of a box. */
  *routes(from: Rect, to: Rect, side: Side): Generator<Point[]> {
    // Most arrows are straight, and trying that first saves tracing hundreds of routes.
    const [start, end] = [portOf(from, side), portOf(to, side)]
    if (start.x === end.x || start.y === end.y)
      yield* this.#rank([trace([start.x, end.x], [start.y, end.y])], from, to, side)
    const around = (start: number, size: number, steps: readonly number[]): number[] =>
      steps.flatMap((step) => [start + size - 1 + step, start - step])
    const xs = [from, to].flatMap((box) => [...portColumns(box), ...around(box.x, box.width, [3, 6, 10, 16])])
    const ys = [from, to].flatMap((box) => [...portRows(box), ...around(box.y, box.height, [2, 3, 5, 8])])
    const [a, b] = [centerOf(from), centerOf(to)]
    const viaColumn = portRows(from).flatMap((y0) =>
      portRows(to).flatMap((y1) => [...new Set(xs)].map((x) => trace([a.x, x, x, b.x], [y0, y0, y1, y1]))),
    )
    const viaRow = portColumns(from).flatMap((x0) =>
      portColumns(to).flatMap((x1) => [...new Set(ys)].map((y) => trace([x0, x0, x1, x1], [a.y, y, y, b.y]))),
    )
    yield* this.#rank([...viaRow, ...viaColumn], from, to, side)
  }

  /** Cuts off the parts inside the boxes, drops the routes that are blocked, and sorts the rest by cost. */
  #rank(routes: readonly Point[][], from: Rect, to: Rect, side: Side): Point[][] {
    return routes
      .map((cells) => {
        const [first, last] = [
          cells.findIndex((one) => !contains(from, one)),
          cells.findLastIndex((one) => !contains(to, one)),
        ]
        const path = first < 1 || last < first ? [] : cells.slice(first - 1, last + 2)
        if (path.length === 0) return { path, cost: Infinity }
        const offsets = offCenter(from, path[0]!, side) + offCenter(to, path.at(-1)!, side)
        return { path, cost: this.#costOf(path) + OFF_CENTER * offsets }
      })
      .filter(({ cost }) => cost < Infinity)
      .sort((one, other) => one.cost - other.cost)
      .map(({ path }) => path)
  }

  /** Returns a free place for a label along a path, near the middle of its longest straight part, or null. */
  placeLabel(path: readonly Point[], { width, height }: Size, side: Side): Rect | null {
    const corners = [...path.keys()].filter((i) => i === 0 || i === path.length - 1 || isCorner(path, i))
    const legs = corners.slice(1).map((end, i) => path.slice(corners[i]! + 1, end))
    for (const leg of legs.sort((a, b) => b.length - a.length)) {
      const others = path.filter((cell) => !leg.includes(cell))
      const middle = (leg.length - 1) / 2
      for (const i of [...leg.keys()].sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))) {
        const { x, y } = leg[i]!
        const [left, top] = [x - ((width - 1) >> 1), y - ((height - 1) >> 1)]
        const isAcross = directionAt(path, path.indexOf(leg[i]!)) === ACROSS
        const beside = isAcross
          ? [
              { x: left, y: y - height },
              { x: left, y: y + 1 },
            ]
          : [
              { x: x - width - 1, y: top },
              { x: x + 2, y: top },
            ]
        const prefersFirst = (side || (isAcross && y <= path[0]!.y ? -1 : 1)) < 0
        const showsAt = (row: number): boolean => leg.some((cell) => cell.y === row)
        const canInterrupt = side === 0 && showsAt(top - 1) && showsAt(top + height)
        const spots = [
          ...(canInterrupt ? [{ x: left, y: top }] : []),
          ...(prefersFirst ? beside : beside.reverse()),
        ]
        const spot = spots.find((one) =>
          this.#isFree({ x: one.x - 1, y: one.y, width: width + 2, height }, others),
        )
        if (spot !== undefined) return { ...spot, width, height }
      }
    }
    return null
  }

  #costOf(path: readonly Point[]): number {
    let cost = 0
    for (let i = 1; i < path.length - 1; i++) {
      const [direction, cell] = [directionAt(path, i), this.#cells.get(keyOf(path[i]!)) ?? 0]
      const blocked =
        SOLID | direction | (direction & ACROSS ? ABOVE_BOX : 0) | (direction & DOWN ? BESIDE_BOX : 0)
      if (cell & blocked || keyOf(path[i - 1]!) === keyOf(path[i + 1]!)) return Infinity
      cost += (isCorner(path, i) ? BEND : direction === DOWN ? 2 : 1) + (cell & INK ? CROSSING : 0)
    }
    return cost
  }

  #isFree(area: Rect, path: readonly Point[]): boolean {
    return (
      keysIn(area).every((key) => !((this.#cells.get(key) ?? 0) & INK)) &&
      !path.some((one) => contains(area, one))
    )
  }

  #fill(area: Rect, content: number): void {
    for (const key of keysIn(area)) this.#cells.set(key, (this.#cells.get(key) ?? 0) | content)
  }
}

/** Returns every cell along straight lines through the given corners. */
export function trace(xs: readonly number[], ys: readonly number[]): Point[] {
  const cells = [{ x: xs[0]!, y: ys[0]! }]
  for (const [i, endX] of xs.entries())
    for (let { x, y } = cells.at(-1)!; x !== endX || y !== ys[i];) {
      x += Math.sign(endX - x)
      y += Math.sign(ys[i]! - y)
      cells.push({ x, y })
    }
  return cells
}

export function isCorner(path: readonly Point[], i: number): boolean {
  return directionAt(path, i) === (ACROSS | DOWN)
}

function directionAt(path: readonly Point[], i: number): number {
  const [before, after] = [path[i - 1] ?? path[i]!, path[i + 1] ?? path[i]!]
  return (before.x === after.x ? 0 : ACROSS) | (before.y === after.y ? 0 : DOWN)
}

/** Returns how far a cell of a box's border is from the place where an arrow of that side should meet it. */
function offCenter(box: Rect, { x, y }: Point, side: Side): number {
  const port = portOf(box, side)
  if (portRows(box).includes(y)) return 2 * Math.abs(y - port.y)
  return portColumns(box).includes(x) ? Math.abs(x - port.x) : Infinity
}

/** Returns the column and the row in which an arrow of that side prefers to meet a box. */
function portOf(box: Rect, side: Side): Point {
  const { x, y } = centerOf(box)
  return { x: x + 2 * side, y: side === 0 ? y : portRows(box).at(side < 0 ? 0 : -1)! }
}

const keyOf = ({ x, y }: Point): number => y * 10_000 + x
const centerOf = ({ x, y, width, height }: Rect): Point => ({
  x: x + (width >> 1),
  y: y + ((height - 1) >> 1),
})
const portRows = ({ y, height }: Rect): number[] => Array.from({ length: height - 2 }, (_, i) => y + 1 + i)
const portColumns = (box: Rect): number[] => [0, -2, 2].map((offset) => centerOf(box).x + offset)

function contains(area: Rect, { x, y }: Point): boolean {
  return x >= area.x && x < area.x + area.width && y >= area.y && y < area.y + area.height
}

function keysIn({ x, y, width, height }: Rect): number[] {
  return Array.from({ length: width * height }, (_, i) =>
    keyOf({ x: x + (i % width), y: y + Math.floor(i / width) }),
  )
}
