/** Removes from a problem's picture how `show state` marks the latest step, which is no part of the state. */
import type { TableCell, View } from './view.ts'

const MARKS = [' ', '+', '~', '-']

export function withoutChangeMarks(view: View): View {
  if (view.kind === 'stack') return { ...view, views: view.views.map(withoutChangeMarks) }
  if (view.kind !== 'table' || !view.rows.some(isMarked) || !view.rows.every(isMarked)) return view
  const present = view.rows.filter(([mark]) => mark!.text !== '-')
  const rows = present.map(([, ...cells]) =>
    cells.map((cell): TableCell => (cell.tone === 'accent' ? { ...cell, tone: 'plain' } : cell)),
  )
  return { ...view, columns: view.columns.slice(1), rows }
}

function isMarked([first]: readonly TableCell[]): boolean {
  return first !== undefined && MARKS.includes(first.text)
}
