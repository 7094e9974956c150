/** Turns samples into line charts: their cumulative distributions, or their percentiles against a setting. */

import { data, type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import type { Axis, CurveView } from '../../base/views/view.ts'
import type { Series } from '../charts/curveLayout.ts'
import type { PlotOptions } from './plotOptions.ts'
import { cellText } from './recordTable.ts'
import {
  countKnown,
  countTrue,
  percentileOf,
  resultFormat,
  type Sample,
  settingText,
  sizeOf,
  wordValue,
} from './sample.ts'

const DEFAULT_PERCENTILES = [50, 95]
const MAX_LINES = 18
/** The legend has a column for each value of x, up to this many. */
const MAX_COLUMNS = 8
const FINISHED = label('finished')

export function plotCdf(samples: readonly Sample[], options: PlotOptions): CurveView {
  const { measured, by, percentiles = DEFAULT_PERCENTILES, isLog } = options
  checkLineCount(samples.length)
  const results = samples.map((sample) => percentiles.map((percent) => percentileOf(sample, percent)))
  const format = resultFormat(samples, results.flat())
  const series = samples.map((sample, i): Series => {
    const { first, values } = sample
    const steps = values.flatMap((value, n) =>
      value === values[n + 1] ? [] : [[value, (100 * (n + 1)) / sizeOf(sample)] as const],
    )
    return {
      name: by === undefined ? measured : cellText(first[by]),
      points: values[0] === undefined ? [] : [[values[0], 0], ...steps],
      cells: [...results[i]!.map((value) => wordValue(value, format)), countKnown([sample])],
    }
  })
  return {
    kind: 'curve',
    title: '',
    x: { ...axisOf(nameOf(measured, options)), isLog },
    y: { ...axisOf(sentence`Trials (cumulative %)`), from: 0, to: 100 },
    isSteps: true,
    isData: true,
    headings: [nameOf(by ?? '', options), ...percentiles.map((percent) => data(`p${percent}`)), FINISHED],
    series,
  }
}

export function plotLines(samples: readonly Sample[], options: PlotOptions, isShare: boolean): CurveView {
  const { measured, setting = '', by, isLog } = options
  const xOf = ({ first }: Sample): number => Number(first[setting])
  const groups = [...Map.groupBy(samples, (sample) => (by === undefined ? '' : settingText(sample, by)))]
  const statistics = statisticsOf(samples, options, isShare)
  checkLineCount(groups.length * statistics.length)
  const lines = groups.flatMap(([name, some], group) =>
    statistics.map(({ suffix, of }, dash) => {
      const results = new Map(some.toSorted((a, b) => xOf(a) - xOf(b)).map((one) => [xOf(one), of(one)]))
      const fullName = [name, suffix].filter(Boolean).join(' ') || measured
      return { name: fullName, group, dash, results, count: countKnown(some) }
    }),
  )
  const format = resultFormat(
    samples,
    lines.flatMap(({ results }) => [...results.values()]),
    isShare,
  )
  const settings = [...new Set(samples.map(xOf))].sort((a, b) => a - b)
  const columns = settings.length <= MAX_COLUMNS ? settings : []
  const series = lines.map(({ name, group, dash, results, count }): Series => {
    const cellAt = (x: number): LocalizableText =>
      results.has(x) ? wordValue(results.get(x) ?? null, format) : data('-')
    return {
      name,
      group,
      dash,
      points: [...results].flatMap(([x, y]) => (y === null ? [] : [[x, y] as const])),
      gaps: [...results].flatMap(([x, y]) => (y === null ? x : [])),
      cells: [...columns.map(cellAt), count],
    }
  })
  const yName = nameOf(measured, options)
  return {
    kind: 'curve',
    title: '',
    x: axisOf(nameOf(setting, options)),
    y: isShare ? { ...axisOf(sentence`${yName} (% true)`), from: 0 } : { ...axisOf(yName), isLog },
    isData: true,
    headings: [
      nameOf(columns.length > 0 ? setting : '', options),
      ...columns.map((x) => data(cellText(x))),
      // Beside a share of successes, "finished" would read as a second, contradictory share.
      isShare ? label('with a value') : FINISHED,
    ],
    series,
  }
}

interface Statistic {
  readonly suffix: string
  of(sample: Sample): number | null
}

/** With a single row for each point, every percentile is that row's value. */
function statisticsOf(
  samples: readonly Sample[],
  { percentiles }: PlotOptions,
  isShare: boolean,
): Statistic[] {
  if (isShare) return [{ suffix: '', of: (sample) => (100 * countTrue(sample)) / sizeOf(sample) }]
  if (percentiles === undefined && samples.every((sample) => sizeOf(sample) === 1))
    return [{ suffix: '', of: ({ values }) => values[0] ?? null }]
  return (percentiles ?? DEFAULT_PERCENTILES).map((percent) => ({
    suffix: `p${percent}`,
    of: (sample) => percentileOf(sample, percent),
  }))
}

function nameOf(column: string, { labels }: PlotOptions): LocalizableText {
  return data(labels.get(column) ?? column)
}

function axisOf({ text, marking }: LocalizableText): Axis {
  return { name: text, marking, from: null, to: null }
}

function checkLineCount(count: number): void {
  if (count > MAX_LINES)
    throw new RangeError(`the chart would have ${count} lines, and ${MAX_LINES} fit; by is usually a setting`)
}
