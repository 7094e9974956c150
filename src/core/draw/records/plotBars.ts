/** Turns samples into bars: their medians, or the percentages that are true. */
import { quantileSorted } from 'd3-array'
import {
  data,
  grouped,
  joined,
  type LocalizableText,
  label,
  sentence,
} from '../../base/text/localizableText.ts'
import type { BarsView } from '../../base/views/view.ts'
import type { Bar } from '../charts/barFacts.ts'
import type { PlotOptions } from './plotOptions.ts'
import {
  countTrue,
  percentileOf,
  resultFormat,
  type Sample,
  settingText,
  sizeOf,
  UNFINISHED,
  wordValue,
} from './sample.ts'

const MAX_BARS = 60

export function plotBars(samples: readonly Sample[], options: PlotOptions, isShare: boolean): BarsView {
  const { as, measured, setting, by, labels } = options
  const keys = [by, setting].filter((name) => name !== undefined)
  if (samples.length > MAX_BARS)
    throw new RangeError(
      `${keys.join(' and ')} would make ${samples.length} bars, and ${MAX_BARS} fit; x is usually a setting`,
    )
  const name = labels.get(measured) ?? measured
  const percentiles = options.percentiles?.filter((percent) => percent !== 50) ?? []
  const heights = samples.map((sample) => heightOf(sample, as !== undefined, isShare))
  const others = samples.map((sample) => percentiles.map((percent) => percentileOf(sample, percent)))
  const format = resultFormat(samples, [...heights, ...others.flat()], isShare)
  const isComplete = samples.every(({ missing }) => missing.length === 0)
  // A size that all samples share is stated once, in the title.
  const isSameSize = new Set(samples.map(sizeOf)).size === 1
  const prefixOf = (key: string): string => {
    if (!labels.has(key)) return `${key}=`
    return key === keys.at(-1) ? '' : `${labels.get(key)}: `
  }
  const bars = samples.map((sample, i): Bar => {
    const { values, missing } = sample
    const names = keys.map((key) => settingText(sample, key, prefixOf(key)))
    const height = heights[i] ?? null
    const remarks = [
      ...(isShare ? [data(`(${countTrue(sample)}/${as ? sizeOf(sample) : values.length})`)] : []),
      ...(missing.length === 0 && (isShare || isSameSize)
        ? []
        : [countOf(sample, as !== undefined, isComplete)]),
      ...percentiles.map((percent, n) => sentence`p${percent} ${wordValue(others[i]![n] ?? null, format)}`),
    ]
    return {
      ...(names.length > 1 && { group: names[0]! }),
      label: names.at(-1) ?? name,
      value: height ?? 0,
      shown: height !== null ? data(format(height)) : as ? UNFINISHED : label('no value'),
      ...(height !== null && !isShare && { range: [values[0]!, values.at(-1)!] }),
      ...(as && missing.length > 0 && { isOpenEnded: true }),
      remarks,
    }
  })
  const subject = subjectOf(
    name,
    keys.map((key) => labels.get(key) ?? key),
  )
  const size =
    isSameSize && sizeOf(samples[0]!) > 1 ? [sentence`(${grouped(sizeOf(samples[0]!))} rows each)`] : []
  const title = isShare
    ? sentence`${subject}: percent of rows that are true`
    : joined([sentence`${subject}: median and range`, ...size], ' ')
  return { kind: 'bars', title: title.text, titleMarking: title.marking, unit: '', bars, isData: true }
}

function subjectOf(name: string, [first, second]: readonly string[]): LocalizableText {
  if (first === undefined) return data(name)
  return second === undefined
    ? sentence`${data(name)} for each ${data(first)}`
    : sentence`${data(name)} for each ${data(first)} and ${data(second)}`
}

/** Unless the rows without a value `rankLast`, they are left out. */
function heightOf(sample: Sample, rankLast: boolean, isShare: boolean): number | null {
  const { values, missing } = sample
  if (rankLast) return isShare ? (100 * countTrue(sample)) / sizeOf(sample) : percentileOf(sample, 50)
  // The median of a few finished runs says nothing about the many that didn't finish.
  if (values.length <= missing.length) return null
  return isShare ? (100 * countTrue(sample)) / values.length : quantileSorted([...values], 0.5)!
}

function countOf(sample: Sample, rankLast: boolean, isComplete: boolean): LocalizableText {
  const [known, all] = [grouped(sample.known.length), grouped(sizeOf(sample))]
  if (rankLast) return sentence`${known} of ${all} finished`
  return isComplete ? data(`n=${all}`) : sentence`${known} of ${all} have a value`
}
