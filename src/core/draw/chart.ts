/** Constructs chart views and validates their data, so that renderers can rely on it. */
import { byText } from '../base/canonical.ts'
import type { Axis, BarsView, CurveView, RingView, Tone } from '../base/views/view.ts'

const MAX_BARS = 60
const MAX_POINTS = 5_000

type Bar = BarsView['bars'][number]

/**
 * Creates a bar chart from a list or a record, preserving its order. Throws `RangeError` for invalid data.
 */
export function bars(
  title: string,
  values: readonly Bar[] | { readonly [label: string]: number },
  unit = '',
): BarsView {
  const list = isList(values) ? values : Object.entries(values).map(([label, value]) => ({ label, value }))
  if (list.length > MAX_BARS)
    throw new RangeError(
      `a bar chart of ${list.length} bars cannot be read: ${MAX_BARS} at most, or a histogram`,
    )
  for (const { label, value, range } of list as readonly Bar[]) {
    if (!Number.isFinite(value)) throw new RangeError(`the bar "${label}" is ${value}: use finite numbers`)
    if (range !== undefined && !(range.length === 2 && range.every(Number.isFinite)))
      throw new RangeError(`the range of the bar "${label}" must be two numbers`)
  }
  const known = list.map(({ label, value, tone, range, note }: Bar) => ({
    label,
    value,
    ...(tone !== undefined && { tone }),
    ...(range !== undefined && { range }),
    ...(note !== undefined && { note }),
  }))
  return { kind: 'bars', title, unit, bars: known }
}

function isList(values: readonly Bar[] | { readonly [label: string]: number }): values is readonly Bar[] {
  return Array.isArray(values)
}

/** Creates a histogram with up to `bins` equal-width bins between the minimum and maximum values. */
export function histogram(title: string, values: readonly number[], bins = 10, unit = ''): BarsView {
  if (values.length === 0) throw new RangeError('a histogram needs at least one value')
  if (!Number.isInteger(bins) || bins < 1 || bins > MAX_BARS)
    throw new RangeError(`a histogram has 1 to ${MAX_BARS} bins, not ${bins}`)
  const invalid = values.find((value) => !Number.isFinite(value))
  if (invalid !== undefined) throw new RangeError(`a histogram needs finite numbers, not ${invalid}`)
  const low = values.reduce((a, b) => Math.min(a, b))
  const high = values.reduce((a, b) => Math.max(a, b))
  // Use integer bin boundaries for integer data, so that every bin spans the same number of values.
  const whole = values.every(Number.isInteger)
  const step = whole ? Math.max(1, Math.ceil((high - low + 1) / bins)) : (high - low) / bins || 1
  const counts = new Array<number>(whole ? Math.ceil((high - low + 1) / step) : bins).fill(0)
  for (const value of values) counts[Math.min(counts.length - 1, Math.floor((value - low) / step))]!++
  return {
    kind: 'bars',
    title,
    unit,
    dataset: { columns: ['value'], rows: values.map((value) => [value]) },
    bars: counts.map((value, i) => {
      const from = low + i * step
      const label = whole
        ? step === 1
          ? String(from)
          : `${from}-${Math.min(high, from + step - 1)}`
        : `${shortNumber(from)}-${shortNumber(from + step)}`
      return { label, value }
    }),
  }
}

/** Creates a line chart. `x` and `y` are axis names, or `Axis` objects that also set the range. */
export function curve(
  title: string,
  x: string | Axis,
  y: string | Axis,
  series: { readonly [name: string]: readonly (readonly [number, number])[] },
): CurveView {
  const named = Object.entries(series)
  const points = named.flatMap(([, list]) => list)
  if (points.length === 0) throw new RangeError('a curve needs at least one point')
  if (points.length > MAX_POINTS)
    throw new RangeError(`a curve of ${points.length} points: ${MAX_POINTS} at most`)
  for (const [name, list] of named)
    for (const point of list)
      if (!Number.isFinite(point[0]) || !Number.isFinite(point[1]))
        throw new RangeError(
          `the curve "${name}" has a point at (${point[0]}, ${point[1]}): use finite numbers`,
        )
  return {
    kind: 'curve',
    title,
    x: axis(x),
    y: axis(y),
    series: named.map(([name, list]) => ({ name, points: [...list].sort((a, b) => a[0] - b[0]) })),
  }
}

function axis(given: string | Axis): Axis {
  return typeof given === 'string'
    ? { name: given, from: null, to: null }
    : { name: given.name, from: given.from ?? null, to: given.to ?? null }
}

/** Creates a hash ring diagram. Each key is assigned to the owner of the next point clockwise. */
export function ring(
  title: string,
  points: readonly { readonly at: number; readonly owner: string }[],
  keys: readonly { readonly at: number; readonly name: string }[] = [],
): RingView {
  for (const { at } of [...points, ...keys])
    if (!(at >= 0 && at < 1))
      throw new RangeError(`a position on the ring must be between 0 and 1, not ${at}`)
  const sorted = [...points].sort((a, b) => a.at - b.at || byText(a.owner, b.owner))
  const ownerOf = (at: number) => (sorted.find((point) => point.at >= at) ?? sorted[0])?.owner ?? 'nobody'
  return {
    kind: 'ring',
    title,
    points: sorted,
    keys: keys.map((key) => ({ ...key, owner: ownerOf(key.at) })).sort((a, b) => a.at - b.at),
  }
}

/** Returns each owner's share of the ring, sorted by owner. The shares sum to 1. */
export function ringShares(view: RingView): readonly { readonly owner: string; readonly share: number }[] {
  const shares = new Map<string, number>()
  view.points.forEach(({ at, owner }, i) => {
    const before = view.points[i - 1]?.at ?? view.points.at(-1)!.at - 1
    shares.set(owner, (shares.get(owner) ?? 0) + at - before)
  })
  return [...shares].sort(([a], [b]) => byText(a, b)).map(([owner, share]) => ({ owner, share }))
}

/**
 * Formats a number with commas as thousands separators, regardless of the locale. Non-integers are rounded to
 * four significant digits.
 */
export function shortNumber(value: number): string {
  if (Number.isInteger(value)) return String(value).replace(/\B(?=(\d{3})+$)/g, ',')
  const rounded = Number(value.toPrecision(4))
  const text = String(rounded)
  return /e/.test(text) ? text : text.replace(/^(-?\d+)/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','))
}

/**
 * The tones that distinguish chart series and ring owners. Each series or owner also has its own marker, so a
 * chart is readable without color.
 */
export const SERIES_TONES: readonly Tone[] = ['accent', 'warn', 'good', 'strong', 'bad', 'code']
