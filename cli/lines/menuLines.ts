/** Lays out a menu's entries under their headings, in one or two columns. */
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { cutLine, lineWidth, padLine, textWidth } from '../../src/core/draw/wrap.ts'
import type { MenuEntry } from '../terminal/menu.ts'
import { beside, markSelected } from './panes.ts'

/** An entry, a heading, or an empty string for the gap between two groups. */
type Row = MenuEntry | string

export type MenuColumns = readonly (readonly Row[])[]

const TWO_COLUMNS = 72
const GUTTER = 2
const MAX_COLUMN_WIDTH = 48
/** The number of rows up to which a menu stays in one column. */
const SHORT = 7

/** Divides the groups between the columns so that the taller one is as short as possible. */
export function menuColumns(entries: readonly MenuEntry[], width: number): MenuColumns {
  const groups = [...Map.groupBy(entries, ({ group = '' }) => group)]
  const rowsOf = (some: typeof groups): Row[] =>
    some.flatMap(([heading, members]) => ['', ...(heading === '' ? [] : [heading]), ...members]).slice(1)
  const all = rowsOf(groups)
  if (width < TWO_COLUMNS || all.length <= SHORT || groups.length === 1) return [all]
  const tallest = (columns: MenuColumns): number => Math.max(...columns.map(({ length }) => length))
  return groups
    .slice(1)
    .map((_, i) => [rowsOf(groups.slice(0, i + 1)), rowsOf(groups.slice(i + 1))])
    .reduce((best, next) => (tallest(next) <= tallest(best) ? next : best))
}

export function isEntry(row: Row): row is MenuEntry {
  return typeof row !== 'string'
}

export function menuLines(columns: MenuColumns, selected: MenuEntry | undefined, width: number): Line[] {
  const room = columns.length === 1 ? width : Math.min(MAX_COLUMN_WIDTH, Math.floor((width - GUTTER) / 2))
  const [left = [], right = []] = columns.map((rows) => {
    const keyWidth = Math.max(1, ...rows.filter(isEntry).map(({ key = '' }) => textWidth(key)))
    return rows.map((row): Line => {
      if (!isEntry(row)) return row === '' ? [] : headingLine(row, room)
      const key = padLine(toned('code', row.key ?? ''), keyWidth + 2)
      const line = cutLine([...key, ...plain(row.says)], room)
      return row === selected ? markSelected(line, room) : line
    })
  })
  return beside(left, room + GUTTER, right)
}

function headingLine(heading: string, width: number): Line {
  const text = cutLine(toned('strong', heading), width - 1)
  return [...text, ...toned('dim', ` ${'─'.repeat(width - 1 - lineWidth(text))}`)]
}
