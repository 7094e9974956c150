/** Draws a list of records as a table. */
import { canonicalText, type Value } from '../../base/canonical.ts'
import { data, grouped, sentence } from '../../base/text/localizableText.ts'
import { type Dataset, type OfferedRun, type TableCell, toned, type View } from '../../base/views/view.ts'
import { adviceView } from './advice.ts'

/** A row of a sweep also has its number in `row`, and the `commands` of its trial. */
export type Row = { readonly [column: string]: Value }

/** A longer list shows only this many rows at each end. */
const [MAX_ROWS, END_ROWS] = [20, 5]
/** The length at which a nested value is cut. */
const MAX_NESTED = 40

export function isRecord(value: unknown): value is Row {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}

export function isRows(value: unknown): value is readonly Row[] {
  return Array.isArray(value) && value.length > 0 && value.every(isRecord)
}

export function isSweep(rows: readonly Row[]): boolean {
  return rows.every((row) => typeof row['row'] === 'number' && typeof row['commands'] === 'string')
}

/** Lists the columns in the order in which they first occur. Commands are for opening a run, and would fill the table. */
export function columnsOf(rows: readonly Row[]): string[] {
  const hasRuns = rows.every((row) => commandsOf(row) !== null)
  return [...new Set(rows.flatMap(Object.keys))].filter((name) => !hasRuns || name !== 'commands')
}

export function commandsOf(row: Row): string | null {
  const { commands } = row
  return typeof commands === 'string' && /^(?:cluster|replay) /.test(commands) ? commands : null
}

/** With `isWhole`, even a long list shows every row. */
export function recordTable(rows: readonly Row[], isWhole = false): View {
  const columns = columnsOf(rows)
  const cellsOf = (row: Row): TableCell[] => columns.map((column) => data(cellText(row[column])))
  const isCut = !isWhole && rows.length > MAX_ROWS
  const shown = isCut ? [...rows.slice(0, END_ROWS), ...rows.slice(-END_ROWS)] : rows
  const cells = shown.map(cellsOf)
  if (isCut)
    cells.splice(
      END_ROWS,
      0,
      columns.map(() => data('…')),
    )
  const count = adviceView([toned('dim', sentence`${grouped(rows.length)} rows; table(rows) shows them all`)])
  const runs = shown.flatMap((row) => offeredRun(row, columns))
  return {
    kind: 'stack',
    views: [
      { kind: 'table', columns, rows: cells, isData: true, dataset: datasetOf(rows) },
      ...(isCut ? [count] : []),
    ],
    ...(runs.length > 0 && { runs }),
  }
}

/** Keeps every row and every digit. A nested value becomes its JSON. */
export function datasetOf(rows: readonly Row[]): Dataset {
  const columns = columnsOf(rows)
  const scalarOf = (value: Value = null): Dataset['rows'][number][number] =>
    typeof value === 'object' && value !== null ? canonicalText(value) : value
  return { columns, rows: rows.map((row) => columns.map((column) => scalarOf(row[column]))) }
}

/** Returns no run if the row has no commands. */
export function offeredRun(row: Row, columns: readonly string[], rank?: OfferedRun['rank']): OfferedRun[] {
  const commands = commandsOf(row)
  const { row: number } = row
  return commands === null
    ? []
    : [
        {
          label: rowLabel(row, columns),
          commands,
          ...(typeof number === 'number' && { row: number }),
          ...(rank && { rank }),
        },
      ]
}

export function rowLabel(row: Row, columns: readonly string[]): string {
  return columns.map((column) => `${column}=${cellText(row[column])}`).join(' ')
}

export function cellText(value: Value | undefined): string {
  if (value === undefined || value === null) return '-'
  if (typeof value === 'number' && !Number.isInteger(value)) return String(Number(value.toPrecision(7)))
  if (typeof value !== 'object') return String(value).replace(/\s*\n\s*/g, ' ')
  const text = canonicalText(value)
  return text.length > MAX_NESTED ? `${text.slice(0, MAX_NESTED - 1)}…` : text
}

/** Returns the runs behind all the tables and charts of an output. */
export function runsIn(view: View | null): OfferedRun[] {
  return view?.kind === 'stack' ? [...(view.runs ?? []), ...view.views.flatMap(runsIn)] : []
}
