/** Finds the data behind a chart or a table, and writes it as CSV. */
import type { Dataset, View } from '../../base/views/view.ts'
import { csvText, spreadsheetText } from './csvText.ts'

type Scalar = Dataset['rows'][number][number]

/** Returns the rows that a view was made from, or else those that it shows. Returns null if it has neither. */
export function dataBehind(view: View): Dataset | null {
  if ('dataset' in view && view.dataset !== undefined) return view.dataset
  if (view.kind === 'curve') {
    const rows = view.series.flatMap(({ name, points }) => points.map((point) => [name, ...point]))
    return { columns: ['series', view.x.name || 'x', view.y.name || 'y'], rows }
  }
  if (view.kind === 'bars')
    return {
      columns: ['label', view.unit || 'value'],
      rows: view.bars.map(({ label, value }) => [label, value]),
    }
  // A table of records may show only its first and last rows.
  if (view.kind !== 'table' || view.isData || view.columns.every((text) => text === '')) return null
  const scalarOf = (text: string): Scalar => (String(Number(text)) === text ? Number(text) : text)
  return { columns: view.columns, rows: view.rows.map((row) => row.map(({ text }) => scalarOf(text))) }
}

/** A null is an empty cell. */
export function datasetCsv({ columns, rows }: Dataset): string {
  const cellOf = (value: Scalar): string =>
    typeof value === 'string' ? spreadsheetText(value) : String(value ?? '')
  const lines = [columns, ...rows].map((row) => csvText([row.map(cellOf)], ','))
  // Readers skip a blank line, which is what a null in the only column would be.
  const text = lines.map((line) => (line === '\r\n' ? '""\r\n' : line)).join('')
  // Excel needs the byte order mark to recognize UTF-8, but NumPy would take it for part of the first name.
  return /[^\u0000-\u007f]/.test(text) ? `\ufeff${text}` : text
}
