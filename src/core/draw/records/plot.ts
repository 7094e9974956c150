/** Draws a list of records as a chart, warns of what it may misrepresent, and offers the runs behind it. */
import type { Value } from '../../base/canonical.ts'
import { data, grouped, sentence } from '../../base/text/localizableText.ts'
import { type Line, type OfferedRun, toned, type View } from '../../base/views/view.ts'
import { adviceView } from './advice.ts'
import { plotBars } from './plotBars.ts'
import { plotCdf, plotLines } from './plotLines.ts'
import { type PlotOptions, readPlotOptions } from './plotOptions.ts'
import { cellText, columnsOf, commandsOf, datasetOf, isRows, offeredRun, type Row } from './recordTable.ts'
import { type Sample, samplesOf, sizeOf } from './sample.ts'

const MAX_OFFERED = 240

/** Describes the latest sweep, so that `plot` can warn of a misleading chart. */
export interface Experiment {
  readonly settings: readonly string[]
  readonly outputTypes: readonly string[]
  readonly nodeFields: readonly string[]
  readonly hasRequests: boolean
}

/** Answers questions about the trials that have run, which are identified by their commands. */
export interface KnownTrials {
  hasTimedOut(commands: string): boolean
  /** Returns commands that repeat the trial up to the event that ends a duration, if it has one of that length. */
  stopAfter(commands: string, ms: number): string
}

/** Booleans give the percentage that is true. Throws `RangeError` for a wrong call. */
export function plot(
  rows: Value,
  given: Value,
  experiment: Experiment | null,
  trials: KnownTrials,
): View & { readonly kind: 'stack' } {
  if (Array.isArray(rows) && rows.length === 0) throw new RangeError('the list has no rows')
  if (!isRows(rows)) throw new RangeError('the first argument must be a list of records')
  const options = readPlotOptions(rows, given)
  const { as, measured, setting, by } = options
  const keys = [by, setting].filter((name) => name !== undefined)
  const hasBooleans = rows.some((row) => typeof row[measured] === 'boolean')
  const isMixed = hasBooleans && rows.some((row) => typeof row[measured] === 'number')
  const isShare = hasBooleans && !(isMixed && as)
  const hasValue = (value: unknown): boolean =>
    Number.isFinite(value) || (isShare && typeof value === 'boolean')
  const samples = samplesOf(rows, keys, measured, hasValue)
  const chart =
    as === 'cdf'
      ? plotCdf(samples, options)
      : (as === 'lines' ? plotLines : plotBars)(samples, options, isShare)
  const warnings = [
    ...(isMixed ? [mixedTypesLine(measured, isShare)] : []),
    ...(as === undefined ? timedOutLines(samples, trials) : []),
    ...(experiment === null ? [] : sweepWarnings(rows, samples, options, experiment)),
  ]
  const columns = [...new Set([...keys, measured, 'seed'])].filter((name) => columnsOf(rows).includes(name))
  // The run that a reader wants first is the most extreme one.
  const runs = samples
    .toSorted((a, b) => (b.values.at(-1) ?? 0) - (a.values.at(-1) ?? 0))
    .slice(0, MAX_OFFERED)
    .flatMap((sample) => chooseRows(sample, isShare, as !== undefined))
    .flatMap(([rank, row]) => offeredRun(atMeasuredEvent(row, measured, trials), columns, rank))
  return {
    kind: 'stack',
    views: [{ ...chart, dataset: datasetOf(rows) }, ...(warnings.length > 0 ? [adviceView(warnings)] : [])],
    ...(runs.length > 0 && { runs }),
  }
}

/** `ok && ms` gives such a column. */
function mixedTypesLine(measured: string, isShare: boolean): Line {
  return toned(
    'warn',
    isShare
      ? sentence`! ${measured} mixes numbers with true or false, so every number but 0 counts as true; return null for no value`
      : sentence`! ${measured} mixes numbers with true or false, which count as unfinished; return null for no value`,
  )
}

function timedOutLines(samples: readonly Sample[], trials: KnownTrials): Line[] {
  const late = samples
    .flatMap(({ missing }) => missing)
    .filter((row) => trials.hasTimedOut(commandsOf(row) ?? ''))
  if (late.length === 0) return []
  const count = grouped(late.length)
  return [
    toned(
      'warn',
      sentence`! the bars leave out the trials that timed out (${count}); add as: 'bars' to rank them last`,
    ),
  ]
}

export function sweepWarnings(
  rows: readonly Row[],
  samples: readonly Sample[],
  { as, measured, by }: PlotOptions,
  experiment: Experiment,
): Line[] {
  const isMixed = (name: string): boolean =>
    samples.some(({ known }) => new Set(known.map((row) => cellText(row[name]))).size > 1)
  const mixed = experiment.settings.filter((name) => name !== 'seed' && name !== measured && isMixed(name))
  const lines = mixed.map((name) => {
    if (as !== undefined && by !== undefined)
      return sentence`! the chart mixes several values of ${name}; filter the rows, or give by a column that includes it`
    return as === 'lines' || as === 'cdf'
      ? sentence`! each line mixes several values of ${name}; add by: '${name}' or filter the rows`
      : sentence`! each bar mixes several values of ${name}; add by: '${name}' or filter the rows`
  })
  return [...lines.map((text) => toned('warn', text)), ...constantLines(rows, measured, experiment)]
}

/** A misspelled name matches nothing, and so gives the same number in every run. */
function constantLines(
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

type RankedRow<Chosen = Row> = readonly [OfferedRun['rank'], Chosen]

function chooseRows(sample: Sample, isShare: boolean, rankLast: boolean): RankedRow[] {
  const { known, values, missing } = sample
  const chosen: readonly RankedRow<Row | undefined>[] = isShare
    ? [
        ['true', known[values.indexOf(1)]],
        ['false', known[values.indexOf(0)]],
      ]
    : [
        ['highest', known.at(-1)],
        ['median', known[(rankLast ? sizeOf(sample) : known.length) >> 1]],
        ['lowest', known[0]],
      ]
  return [...chosen, ['missing', missing[0]] as const]
    .filter(([, row], i, all) => all.findIndex(([, other]) => other === row) === i)
    .filter((one): one is RankedRow => one[1] !== undefined)
}

/** A whole number is probably a count, unless the column's name says that it is a duration. */
function atMeasuredEvent(row: Row, measured: string, trials: KnownTrials): Row {
  const [commands, value] = [commandsOf(row), row[measured]]
  if (commands === null || typeof value !== 'number') return row
  const isDuration = !Number.isInteger(value) || /Ms$|(?:^|_)ms$/.test(measured)
  return isDuration ? { ...row, commands: trials.stopAfter(commands, value) } : row
}
