/** Maps the points of a run to columns. Figures have an even axis, and the text of `show spans` moves crowded points apart. */
import { sum } from '../../base/collections.ts'
import type { SpansPicture } from '../../base/views/statePicture.ts'

export interface TimeAxis {
  /** The column of each point. */
  readonly columns: readonly number[]
  readonly ticks: readonly { readonly column: number; readonly label: string }[]
  /** The middle column of each stretch of time that has been cut out. */
  readonly cuts?: readonly number[]
}

const MAX_CUTS = 4
/** The share of the axis that each cut takes. */
const CUT_SHARE = 0.09
/** Idle stretches are cut until the median operation gets this many columns. */
const MIN_OPERATION_COLUMNS = 2
const TICK_DISTANCE = 11
const BISECTION_ROUNDS = 40

/** A way to fit a run on an axis. */
interface CutPlan {
  /** The points, in order, before which the time is cut out. */
  readonly cuts: readonly number[]
  readonly columnsPerMs: number
}

/** Returns an axis that is to scale, apart from its cuts, in unrounded columns. A run without time gets no ticks. */
export function evenAxis(picture: SpansPicture, width: number): TimeAxis {
  const { timesMs, marks } = picture
  const gapsMs = timesMs.map((ms, i) => ms - (timesMs[i - 1] ?? ms))
  if (marks !== undefined) return axisOf(picture, width)
  if (sum(gapsMs) === 0) return { ...timeAxis(timesMs, width), ticks: [] }

  const cutWidth = CUT_SHARE * (width - 1)
  const plan = choosePlan(picture, gapsMs, width, cutWidth)
  const lengths = gapsMs.map((gapMs, i) => (plan.cuts.includes(i) ? cutWidth : gapMs * plan.columnsPerMs))
  const columnOf = (point: number): number => sum(lengths.slice(0, point + 1))
  return {
    columns: timesMs.map((_, point) => columnOf(point)),
    ticks: evenTicks(timesMs, plan, columnOf),
    cuts: plan.cuts.map((point) => columnOf(point) - cutWidth / 2),
  }
}

/** Cuts as few of the longest gaps as it takes to make the operations legible, or none if no number of cuts does. */
function choosePlan(
  picture: SpansPicture,
  gapsMs: readonly number[],
  width: number,
  cutWidth: number,
): CutPlan {
  const longestFirst = gapsMs.map((ms, point) => ({ ms, point })).sort((a, b) => b.ms - a.ms)
  const planWith = (count: number): CutPlan => {
    const cuts = longestFirst.slice(0, count).map(({ point }) => point)
    const keptMs = sum(longestFirst.slice(count).map(({ ms }) => ms))
    return { cuts: cuts.sort((a, b) => a - b), columnsPerMs: (width - 1 - count * cutWidth) / keptMs }
  }
  const medianMs = medianOperationMs(picture)
  const legible = Array.from({ length: MAX_CUTS + 1 }, (_, count) => planWith(count)).filter(
    ({ columnsPerMs }) => columnsPerMs < Infinity && medianMs * columnsPerMs >= MIN_OPERATION_COLUMNS,
  )
  // The wait for the first span or event is also cut, if it would take up half of the axis.
  const first = firstPoint(picture)
  const waitMs = gapsMs[first] ?? Infinity
  const startsSoon = ({ cuts, columnsPerMs }: CutPlan): boolean =>
    cuts.includes(first) || waitMs * columnsPerMs < width / 2
  return legible.find(startsSoon) ?? legible[0] ?? planWith(0)
}

/** Ignores the operations that take no time or never end. Returns infinity if there are no others. */
function medianOperationMs({ lanes, timesMs }: SpansPicture): number {
  const durationsMs = lanes
    .flatMap(({ spans }) => spans.filter(({ kind }) => kind === 'operation'))
    .map(({ from, to }) => timesMs[to ?? from]! - timesMs[from]!)
    .filter((ms) => ms > 0)
    .sort((a, b) => a - b)
  return durationsMs[Math.floor(durationsMs.length / 2)] ?? Infinity
}

function firstPoint({ lanes }: SpansPicture): number {
  return Math.min(
    ...lanes.flatMap(({ spans, events }) => [
      ...spans.map(({ from }) => from),
      ...events.map(({ at }) => at),
    ]),
  )
}

/** Each stretch between two cuts has ticks of its own. */
function evenTicks(
  timesMs: readonly number[],
  { cuts, columnsPerMs }: CutPlan,
  columnOf: (point: number) => number,
): TimeAxis['ticks'] {
  return [0, ...cuts].flatMap((first, i) => {
    const last = (cuts[i] ?? timesMs.length) - 1
    const fromMs = timesMs[first]!
    return roundTimes(fromMs, timesMs[last]!, TICK_DISTANCE / columnsPerMs).map((ms) => ({
      column: columnOf(first) + (ms - fromMs) * columnsPerMs,
      label: String(Math.round(ms)),
    }))
  })
}

/** Returns the axis of a picture. A declared drawing has only the marks that it names. */
export function axisOf({ timesMs, marks }: SpansPicture, width: number): TimeAxis {
  const axis = timeAxis(timesMs, width)
  if (marks === undefined) return axis
  return { ...axis, ticks: marks.map(({ at, text }) => ({ column: axis.columns[at]!, label: text })) }
}

/** Returns an axis that is to scale, except that it moves crowded points apart. */
export function timeAxis(timesMs: readonly number[], width: number): TimeAxis {
  const room = width - 1
  const [firstMs = 0] = timesMs
  const lastMs = timesMs.at(-1) ?? 0
  const gapsMs = timesMs.slice(1).map((ms, i) => ms - timesMs[i]!)
  const lengths = gapLengths(gapsMs, lastMs - firstMs, room)
  const places = [0]
  for (const length of lengths) places.push(places.at(-1)! + length)

  const placeOf = (ms: number): number => {
    const next = timesMs.findIndex((one) => one >= ms)
    const nextPlace = places[next]!
    const earlyMs = timesMs[next]! - ms
    if (earlyMs === 0) return nextPlace
    return nextPlace - (earlyMs / gapsMs[next - 1]!) * (nextPlace - places[next - 1]!)
  }
  const apartMs = (lastMs - firstMs) / Math.max(1, room / TICK_DISTANCE)
  const ticks = roundTimes(firstMs, lastMs, apartMs).map((ms) => ({
    column: Math.round(placeOf(ms)),
    label: String(ms),
  }))
  return { columns: places.map(Math.round), ticks }
}

/** Gives each gap a minimum of columns, and finds by bisection the largest scale at which all fit into `room`. */
function gapLengths(gapsMs: readonly number[], totalMs: number, room: number): number[] {
  const evenShare = room / gapsMs.length
  if (totalMs === 0) return gapsMs.map(() => evenShare)
  const minLength = Math.min(evenShare, evenShare >= 4 ? 2 : 1)
  const lengthsAt = (scale: number): number[] => gapsMs.map((ms) => Math.max(minLength, ms * scale))
  let fitting = 0
  let tooLarge = room / totalMs
  for (let round = 0; round < BISECTION_ROUNDS; round++) {
    const middle = (fitting + tooLarge) / 2
    if (sum(lengthsAt(middle)) <= room) fitting = middle
    else tooLarge = middle
  }
  return lengthsAt(fitting)
}

/** Returns the multiples of 1, 2 or 5 times a power of ten that lie in a range, at least `apartMs` apart. */
export function roundTimes(fromMs: number, toMs: number, apartMs: number): number[] {
  const rough = Math.max(1, apartMs)
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map((one) => one * power).find((one) => one >= rough)!
  const first = Math.ceil(fromMs / step)
  const times = Array.from({ length: Math.floor(toMs / step) - first + 1 }, (_, i) => (first + i) * step)
  return times.length > 0 ? times : [fromMs]
}

/** Returns the last point that a playhead has reached. Several steps can share a time, so its `step` counts too. */
export function lastReached(
  { timesMs, steps }: SpansPicture,
  nowMs: number | null,
  step = Number.POSITIVE_INFINITY,
): number {
  return timesMs.findLastIndex(
    (ms, point) => nowMs === null || ms < nowMs || (ms === nowMs && (steps?.[point] ?? 0) <= step),
  )
}
