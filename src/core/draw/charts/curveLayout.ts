/** Chooses the axes of a line chart, and places its lines in the unit square, for the terminal and for SVG. */
import { extent, pairs } from 'd3-array'
import { scaleLinear, scaleLog } from 'd3-scale'
import { say } from '../../base/text/language.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import type { Axis, CurveView } from '../../base/views/view.ts'
import { shortNumber } from '../chart.ts'
import { sharedFormat } from './sharedFormat.ts'

export type Series = CurveView['series'][number]

/** Both coordinates run from 0 to 1, from the bottom left corner. */
export type Place = readonly [x: number, y: number]

export interface Scale {
  readonly ticks: readonly { readonly at: number; readonly text: string }[]
  place(value: number): number
}

export interface CurveLayout {
  readonly x: Scale
  readonly y: Scale
  readonly lines: readonly PlacedLine[]
}

export interface PlacedLine {
  /** Lines of one group have the same color and marker, and differ in their `dash`, of which 0 is solid. */
  readonly group: number
  readonly dash: number
  /** The parts of the line that are within the axes. */
  readonly segments: readonly (readonly [from: Place, to: Place])[]
  /** The points to mark, unless there are too many. */
  readonly dots: readonly Place[]
}

const MAX_DOTS = 16

/** `xTicks` and `yTicks` are about the numbers of ticks that the axes have room for. */
export function layOutCurve(view: CurveView, xTicks: number, yTicks = 4): CurveLayout {
  const points = view.series.flatMap((one) => one.points)
  const xValues = [...points.map(([x]) => x), ...view.series.flatMap(({ gaps = [] }) => gaps)]
  const yValues = points.map(([, y]) => y)
  const x = scaleFor(view.x, xValues, xTicks, view.isSteps === true)
  const y = scaleFor(view.y, yValues, yTicks, true)
  const placeOf = ([px, py]: readonly [number, number]): Place => [x.place(px), y.place(py)]
  const lines = view.series.map(({ points, gaps = [], group, dash }, i): PlacedLine => {
    const joined = pairs(points).filter(([[from], [to]]) => !gaps.some((gap) => from < gap && gap < to))
    const segments = joined.flatMap(([first, second]) => {
      const [from, to] = [placeOf(first), placeOf(second)]
      return pairs<Place>(view.isSteps ? [from, [to[0], from[1]], to] : [from, to])
    })
    // A CDF with unfinished trials stays at the share that has finished.
    const last = segments.at(-1)?.[1]
    if (view.isSteps && last !== undefined && last[1] < 1) segments.push([last, [1, last[1]]])
    const hasDots = !view.isSteps && points.length <= MAX_DOTS
    const dotted = hasDots ? points : points.filter((point) => !joined.some((pair) => pair.includes(point)))
    return {
      group: group ?? i,
      dash: dash ?? i,
      segments: segments.flatMap(clip),
      dots: (view.isSteps ? [] : dotted).map(placeOf).filter((place) => place.every(isInside)),
    }
  })
  return { x, y, lines }
}

/** Returns the name of an axis in a translated view. */
export function axisName({ name, isLog }: Axis): string {
  return isLog ? say(sentence`${data(name)}, log scale`) : name
}

/** A bound that the axis leaves open is round. With `prefersZero`, it is 0 unless that would flatten the values. */
export function scaleFor(axis: Axis, values: readonly number[], count: number, prefersZero: boolean): Scale {
  const [lowest = 1, highest = 1] = extent(values)
  if (axis.isLog) return logScale(lowest, highest, count)
  const startsAtZero = lowest > 0 && (lowest === highest || (prefersZero && lowest <= highest / 2))
  const low = axis.from ?? (startsAtZero ? 0 : lowest)
  const high = (axis.to ?? highest) > low ? (axis.to ?? highest) : low + 1
  const [roundLow = low, roundHigh = high] = scaleLinear().domain([low, high]).nice(count).domain()
  const scale = scaleLinear().domain([axis.from ?? roundLow, axis.to === null ? roundHigh : high])
  const isWhole = values.length > 0 && values.every(Number.isInteger)
  const ticks = scale.ticks(count).filter((tick) => !isWhole || Number.isInteger(tick))
  return scaleWith(scale, ticks, sharedFormat(ticks))
}

function logScale(lowest: number, highest: number, count: number): Scale {
  const [first, last] = [Math.floor(Math.log10(lowest)) - 1, Math.ceil(Math.log10(highest)) + 1]
  const leadingDigits = highest / lowest > 200 ? [1] : [1, 2, 5]
  const round = Array.from({ length: last - first + 1 }, (_, i) =>
    leadingDigits.map((digit) => Number(`${digit}e${first + i}`)),
  ).flat()
  const from = round.findLastIndex((tick) => tick <= lowest)
  const to = round.findIndex((tick, i) => i > from && tick >= highest)
  const scale = scaleLog().domain([round[from]!, round[to]!])
  const ticks = to - from > 1 ? round.slice(from, to + 1) : scaleLinear().domain(scale.domain()).ticks(count)
  return scaleWith(scale, ticks, shortNumber)
}

function scaleWith(
  place: Scale['place'],
  ticks: readonly number[],
  format: (value: number) => string,
): Scale {
  return { place, ticks: ticks.map((tick) => ({ at: place(tick), text: format(tick) })) }
}

function isInside(share: number): boolean {
  return share >= 0 && share <= 1
}

/** Returns the part of a segment that is in the unit square, if any. */
function clip([from, to]: readonly [Place, Place]): (readonly [Place, Place])[] {
  let [enters, leaves] = [0, 1]
  for (const axis of [0, 1] as const) {
    const change = to[axis] - from[axis]
    if (change === 0 && !isInside(from[axis])) return []
    if (change === 0) continue
    const crossings = [-from[axis] / change, (1 - from[axis]) / change]
    enters = Math.max(enters, Math.min(...crossings))
    leaves = Math.min(leaves, Math.max(...crossings))
  }
  const along = (part: number): Place => [
    from[0] * (1 - part) + to[0] * part,
    from[1] * (1 - part) + to[1] * part,
  ]
  return enters <= leaves ? [[along(enters), along(leaves)]] : []
}
