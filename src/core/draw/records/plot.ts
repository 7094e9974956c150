/** Draws a list of records as bars: the median of one column for each value of another, with its spread. */
import type { Value } from '../../base/canonical.ts'
import { type BarsView, type Line, linesView, type OfferedRun, toned, type View } from '../../base/view.ts'
import { data, sentence } from '../../base/worded.ts'
import { bars, shortNumber } from '../chart.ts'
import { cellText, columnsOf, isRecord, isRows, offeredRun, type Row, rowLabel } from './recordTable.ts'

const MAX_GROUPS = 60

/** The rows that make one bar. */
interface Group {
  readonly label: string
  /** The rows that have a value, from the lowest to the highest. */
  readonly known: readonly Row[]
  readonly values: readonly number[]
  readonly missing: readonly Row[]
}

/** Describes the latest sweep, so that `plot` can warn of a misleading chart. */
export interface Experiment {
  readonly settings: readonly string[]
  readonly outputTypes: readonly string[]
  readonly nodeFields: readonly string[]
  readonly hasRequests: boolean
}

/** Booleans give the percentage that is true. Throws `RangeError` for a wrong call. */
export function plot(rows: Value, names: Value, experiment: Experiment | null): View {
  if (Array.isArray(rows) && rows.length === 0) throw new RangeError('the list has no rows')
  if (!isRows(rows)) throw new RangeError('the first argument must be a list of records')
  const { y, keys } = readNames(rows, names)
  const groups = groupsOf(rows, keys, y)
  const isShare = rows.some((row) => typeof row[y] === 'boolean')
  // The median of a few finished runs says nothing about the many that didn't finish.
  const hasBar = ({ known, missing }: Group): boolean => known.length > missing.length
  const drawn = groups.filter(hasBar)
  const title = isShare
    ? `${y}: percent of rows that are true`
    : `${y}: the median, and a line to the highest`
  const warnings = [
    ...groups.flatMap((group) => missingLine(group, y, hasBar(group))),
    ...(experiment === null
      ? []
      : [...mixedLines(groups, y, experiment), ...constantLine(rows, y, experiment)]),
  ]
  const columns = [...new Set([...keys, y, 'seed'])].filter((name) => columnsOf(rows).includes(name))
  // The run that a reader wants first is the most extreme one.
  const byHighest = groups.toSorted((a, b) => (b.values.at(-1) ?? 0) - (a.values.at(-1) ?? 0))
  const runs = byHighest.flatMap((group) => runsOf(group, columns, isShare))
  return {
    kind: 'stack',
    views: [
      ...(drawn.length > 0 ? [bars(title, drawn.map(isShare ? shareBar : medianBar))] : []),
      ...(warnings.length > 0 ? [linesView(...warnings)] : []),
    ],
    ...(runs.length > 0 && { runs }),
  }
}

/** Returns the measured column, and those that make the groups. */
function readNames(
  rows: readonly Row[],
  names: Value,
): { readonly y: string; readonly keys: readonly string[] } {
  const columns = columnsOf(rows)
  const { x, y, by, ...others } = isRecord(names) ? names : ({} as Row)
  if (typeof y !== 'string' || Object.keys(others).length > 0)
    throw new RangeError(
      `the second argument names the columns x and y, and optionally by; the rows have ${columns.join(', ')}`,
    )
  const keys = [by, x].filter((name) => name !== undefined).map(String)
  const unknown = [...keys, y].find((name) => !columns.includes(name))
  if (unknown !== undefined)
    throw new RangeError(`no column is called "${unknown}"; the rows have ${columns.join(', ')}`)
  const wrong = rows.find(
    ({ [y]: value = null }) => value !== null && typeof value !== 'number' && typeof value !== 'boolean',
  )
  if (wrong !== undefined)
    throw new RangeError(`${y} must be a number, true, false or null, not ${cellText(wrong[y])}`)
  return { y, keys }
}

function groupsOf(rows: readonly Row[], keys: readonly string[], y: string): Group[] {
  const grouped = [...Map.groupBy(rows, (row) => rowLabel(row, keys))]
  if (grouped.length > MAX_GROUPS)
    throw new RangeError(
      `${keys.join(' and ')} would make ${grouped.length} bars, and ${MAX_GROUPS} fit; x is usually a setting`,
    )
  const isKnown = (row: Row): boolean => typeof row[y] === 'boolean' || Number.isFinite(row[y])
  // The bars of one `by` stand together, in the order of their first rows.
  const outer = [...new Set(rows.map((row) => rowLabel(row, keys.slice(0, 1))))]
  const placeOf = ([, [first]]: [string, Row[]]): number => outer.indexOf(rowLabel(first!, keys.slice(0, 1)))
  return grouped
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map(([label, all]) => {
      const known = all.filter(isKnown).sort((a, b) => Number(a[y]) - Number(b[y]))
      return {
        label: label || y,
        known,
        values: known.map((row) => Number(row[y])),
        missing: all.filter((row) => !isKnown(row)),
      }
    })
}

function medianBar({ label, values }: Group): BarsView['bars'][number] {
  const { length } = values
  const median = (values[(length - 1) >> 1]! + values[length >> 1]!) / 2
  const mean = values.reduce((sum, value) => sum + value, 0) / length
  const [low, high, average] = [values[0]!, values.at(-1)!, mean].map((value) =>
    shortNumber(Number(value.toPrecision(value < 10 ? 3 : 4))),
  )
  return {
    label,
    value: median,
    range: [values[0]!, values.at(-1)!],
    note: `(${low}–${high}, mean ${average}, n=${length})`,
  }
}

function shareBar({ label, values }: Group): BarsView['bars'][number] {
  const trues = values.filter(Boolean).length
  return { label, value: (100 * trues) / values.length, note: `(${trues}/${values.length})` }
}

function missingLine({ label, known, missing }: Group, y: string, hasBar: boolean): Line[] {
  if (missing.length === 0) return []
  const [name, all] = [data(label), known.length + missing.length]
  const text = hasBar
    ? sentence`${name}: the bar leaves out ${missing.length} of ${all} rows, which have no ${y}`
    : sentence`${name}: no bar, because ${missing.length} of ${all} rows have no ${y}`
  return [toned('warn', text)]
}

/** Warns of each setting, other than the seed, that has several values within one bar. */
function mixedLines(groups: readonly Group[], y: string, { settings }: Experiment): Line[] {
  const isMixed = (name: string): boolean =>
    groups.some(({ known }) => new Set(known.map((row) => cellText(row[name]))).size > 1)
  return settings
    .filter((name) => name !== 'seed' && name !== y && isMixed(name))
    .map((name) =>
      toned(
        'warn',
        sentence`! each bar mixes several values of ${data(name)}; add by: '${data(name)}' or filter the rows`,
      ),
    )
}

/** A misspelled name matches nothing, and so gives the same number in every run. */
function constantLine(
  rows: readonly Row[],
  y: string,
  { outputTypes, nodeFields, hasRequests }: Experiment,
): Line[] {
  const values = new Set(rows.map((row) => cellText(row[y])))
  if (rows.length < 2 || values.size > 1) return []
  const [types, fields] = [outputTypes, nodeFields].map((names) => data(names.join(', ') || '-'))
  return [
    toned(
      'warn',
      sentence`! ${data(y)} is ${data([...values][0]!)} in every row, so check the names that you measure`,
    ),
    toned('dim', sentence`The last trial has outputs of type ${types!}, and its nodes have ${fields!}.`),
    ...(hasRequests
      ? [toned('dim', sentence`help trial lists the fields and outcomes of its requests.`)]
      : []),
  ]
}

function runsOf(
  { known, values, missing }: Group,
  columns: readonly string[],
  isShare: boolean,
): OfferedRun[] {
  const chosen: readonly (readonly [OfferedRun['rank'], Row | undefined])[] = isShare
    ? [
        ['true', known[values.indexOf(1)]],
        ['false', known[values.indexOf(0)]],
      ]
    : [
        ['highest', known.at(-1)],
        ['median', known[known.length >> 1]],
        ['lowest', known[0]],
      ]
  return [...chosen, ['missing', missing[0]] as const]
    .filter(([, row], i, all) => all.findIndex(([, other]) => other === row) === i)
    .flatMap(([rank, row]) => (row === undefined ? [] : offeredRun(row, columns, rank)))
}
