/** Lays out the legend of a line chart for any width, in columns of a terminal or in pixels. */
import { say } from '../../base/text/language.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import type { CurveView } from '../../base/views/view.ts'

export interface LegendItem {
  readonly row: number
  /** The left edge. */
  readonly x: number
  /** An item without text is the key of its series, which is a letter or a piece of its line. */
  readonly text?: string
  /** The index of the series, or null for a heading or a remark. */
  readonly series: number | null
  /** If set, the text is aligned with this right edge. */
  readonly right?: number
}

/** All sizes are in one unit. */
export interface Medium {
  readonly width: number
  readonly keyWidth: number
  readonly gap: number
  measure(text: string): number
  wrap(text: string, width: number): readonly string[]
}

/** A single series needs no legend unless it has a name or numbers. No text is ever cut. */
export function layOutLegend(view: CurveView, medium: Medium): LegendItem[] {
  if (view.headings !== undefined) return layOutTable(view, medium)
  return view.series.length === 1 && view.series[0]!.name === '' ? [] : layOutList(view, medium)
}

function layOutList({ series }: CurveView, { width, keyWidth, gap, measure, wrap }: Medium): LegendItem[] {
  let [row, x] = [0, 0]
  return series.flatMap(({ name }, i) => {
    if (x > 0 && x + keyWidth + measure(name) > width) [row, x] = [row + 1, 0]
    const lines = wrap(name, width - keyWidth)
    const items = namedKey(i, lines, row, x, keyWidth)
    row += lines.length - 1
    x += lines.length > 1 ? width : keyWidth + measure(name) + gap
    return items
  })
}

/**
 * The columns that don't fit continue in another table below, which repeats the names. A series that has no line gets
 * a sentence instead of a row.
 */
function layOutTable({ headings = [], series, isSteps }: CurveView, medium: Medium): LegendItem[] {
  const { width, keyWidth, gap, measure, wrap } = medium
  const [corner = '', ...titles] = headings.map(({ text }) => text)
  const all = series.map(({ name, cells = [] }, i) => ({
    series: i,
    name,
    cells: cells.map(({ text }) => text),
  }))
  const drawn = all.filter((one) => series[one.series]!.points.length > 0)
  const rows = [...(drawn.length > 0 ? [{ series: null, name: corner, cells: titles }] : []), ...drawn]
  const widths = titles.map((_, i) => gap + Math.max(0, ...rows.map(({ cells }) => measure(cells[i] ?? ''))))
  const longestName = Math.max(0, ...rows.map(({ name }) => measure(name)))
  const nameWidth = Math.min(
    longestName,
    Math.max(width / 2, width - widths.reduce((a, b) => a + b, keyWidth)),
  )
  const start = keyWidth + Math.floor(nameWidth)
  const items: LegendItem[] = []
  let row = 0
  for (const edges of splitColumns(widths, start, width))
    for (const { series, name, cells } of rows) {
      const lines = wrap(name, start - keyWidth)
      items.push(...namedKey(series, lines, row, 0, keyWidth))
      for (const [column, right] of edges) {
        const text = cells[column] ?? ''
        items.push({ row, x: right - measure(text), right, text, series })
      }
      row += lines.length
    }
  for (const { name, cells } of all.filter((one) => !drawn.includes(one))) {
    const subject = isSteps ? `${corner} ${name}`.trim() : name
    const reason = sentence`${data(subject)} has no line, because too few trials finished (${data(cells.at(-1) ?? '')})`
    const lines = wrap(say(reason), width - keyWidth)
    items.push(...namedKey(null, lines, row, 0, keyWidth))
    row += lines.length
  }
  return items
}

/** Returns the right edge of each column, for each table. */
function splitColumns(widths: readonly number[], start: number, width: number): Map<number, number>[] {
  const tables = [new Map<number, number>()]
  let right = start
  for (const [column, own] of widths.entries()) {
    if (right > start && right + own > width) {
      tables.push(new Map())
      right = start
    }
    right += own
    tables.at(-1)!.set(column, right)
  }
  return tables
}

function namedKey(
  series: number | null,
  lines: readonly string[],
  row: number,
  x: number,
  keyWidth: number,
): LegendItem[] {
  const names = lines.map((text, i) => ({ row: row + i, x: x + keyWidth, text, series }))
  return series === null ? names : [{ row, x, series }, ...names]
}
