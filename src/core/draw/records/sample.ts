/** Summarizes the rows behind one bar, one point or one CDF. */
import { quantileSorted } from 'd3-array'
import { data, grouped, type LocalizableText, label } from '../../base/text/localizableText.ts'
import { sharedFormat } from '../charts/sharedFormat.ts'
import { cellText, type Row } from './recordTable.ts'

export interface Sample {
  /** Any of its rows, for the settings that they share. */
  readonly first: Row
  /** The rows that have a value, from the lowest to the highest. */
  readonly known: readonly Row[]
  readonly values: readonly number[]
  readonly missing: readonly Row[]
}

export const UNFINISHED: LocalizableText = label('unfinished')

/** Groups the rows by the `keys`. The samples of one value of the first key are together, in the order of their rows. */
export function samplesOf(
  rows: readonly Row[],
  keys: readonly string[],
  measured: string,
  hasValue: (value: unknown) => boolean,
): Sample[] {
  const keyOf = (row: Row, names: readonly string[]): string =>
    JSON.stringify(
      names.map((name) => (typeof row[name] === 'number' ? String(row[name]) : cellText(row[name]))),
    )
  const outer = [...Map.groupBy(rows, (row) => keyOf(row, keys.slice(0, 1))).values()]
  return outer
    .flatMap((some) => [...Map.groupBy(some, (row) => keyOf(row, keys)).values()])
    .map((all) => {
      const known = all
        .filter((row) => hasValue(row[measured]))
        .sort((a, b) => Number(a[measured]) - Number(b[measured]))
      const missing = all.filter((row) => !hasValue(row[measured]))
      return { first: all[0]!, known, values: known.map((row) => Number(row[measured])), missing }
    })
}

export function sizeOf({ known, missing }: Sample): number {
  return known.length + missing.length
}

/**
 * Interpolates linearly between ranks, as NumPy does by default. The rows without a value rank last, and the result is
 * null if it depends on one of them.
 */
export function percentileOf(sample: Sample, percent: number): number | null {
  const { values } = sample
  const rank = ((sizeOf(sample) - 1) * percent) / 100
  if (rank > values.length - 1 + 1e-9) return null
  return quantileSorted([...values], rank / Math.max(1, values.length - 1)) ?? null
}

export function countTrue({ values }: Sample): number {
  return values.filter(Boolean).length
}

/** Returns a count such as `27/40`. */
export function countKnown(samples: readonly Sample[]): LocalizableText {
  const known = samples.reduce((sum, { known }) => sum + known.length, 0)
  const all = samples.reduce((sum, sample) => sum + sizeOf(sample), 0)
  return data(`${grouped(known)}/${grouped(all)}`)
}

/** Writes the statistics of `samples` with one precision, except that zero and whole counts have no decimals. */
export function resultFormat(
  samples: readonly Sample[],
  results: readonly (number | null)[],
  isShare = false,
): (value: number) => string {
  const format = sharedFormat(results.filter((value) => value !== null))
  const areCounts = !isShare && samples.every(({ values }) => values.every(Number.isInteger))
  return (value) =>
    (value === 0 || (areCounts && Number.isInteger(value)) ? sharedFormat([value]) : format)(value)
}

/** A word such as `raft` explains itself, but a number or `true` needs the `prefix` that names its column. */
export function settingText({ first }: Sample, column: string, prefix = `${column}=`): string {
  const value = first[column]
  return (typeof value === 'string' && /^\p{L}/u.test(value) ? '' : prefix) + cellText(value)
}

export function wordValue(value: number | null, format: (value: number) => string): LocalizableText {
  return value === null ? UNFINISHED : data(format(value))
}
