/** Maps the points of a run to columns. The axis is to scale, except that crowded points are moved apart. */
import type { SpansPicture } from '../../base/statePicture.ts'

export interface TimeAxis {
  /** The column of each point. */
  readonly columns: readonly number[]
  readonly ticks: readonly { readonly column: number; readonly label: string }[]
}

/** Returns the axis of a picture. A declared drawing has only the marks that it names. */
export function axisOf({ timesMs, marks }: SpansPicture, width: number): TimeAxis {
  const axis = timeAxis(timesMs, width)
  if (marks === undefined) return axis
  return { ...axis, ticks: marks.map(({ at, text }) => ({ column: axis.columns[at]!, label: text })) }
}

const TICK_DISTANCE = 11

export function timeAxis(timesMs: readonly number[], width: number): TimeAxis {
  const gaps = timesMs.slice(1).map((ms, i) => ms - timesMs[i]!)
  const room = width - 1
  const isTimeless = gaps.every((gap) => gap === 0)
  const least = isTimeless
    ? room / gaps.length
    : Math.min(room / gaps.length, gaps.length * 4 <= room ? 2 : 1)
  const lengthAt = (scale: number): number => gaps.reduce((sum, gap) => sum + Math.max(least, gap * scale), 0)
  let [scale, tooLarge] = [0, isTimeless ? 0 : room / (timesMs.at(-1)! - timesMs[0]!)]
  for (let i = 0; i < 40; i++) {
    const middle = (scale + tooLarge) / 2
    if (lengthAt(middle) <= room) scale = middle
    else tooLarge = middle
  }
  const places = [0]
  for (const gap of gaps) places.push(places.at(-1)! + Math.max(least, gap * scale))
  const placeOf = (ms: number): number => {
    const next = timesMs.findIndex((one) => one >= ms)
    if (timesMs[next] === ms) return places[next]!
    return places[next]! - ((timesMs[next]! - ms) / gaps[next - 1]!) * (places[next]! - places[next - 1]!)
  }
  const ticks = roundTimes(timesMs[0]!, timesMs.at(-1)!, room / TICK_DISTANCE).map((ms) => ({
    column: Math.round(placeOf(ms)),
    label: String(ms),
  }))
  return { columns: places.map(Math.round), ticks }
}

/** Returns about `wanted` multiples of 1, 2 or 5 times a power of ten that lie in a range. */
function roundTimes(fromMs: number, toMs: number, wanted: number): number[] {
  const rough = Math.max(1, (toMs - fromMs) / Math.max(1, wanted))
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map((one) => one * power).find((one) => one >= rough)!
  const first = Math.ceil(fromMs / step)
  const times = Array.from({ length: Math.floor(toMs / step) - first + 1 }, (_, i) => (first + i) * step)
  return times.length > 0 ? times : [fromMs]
}
