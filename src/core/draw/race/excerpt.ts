/** Selects the part of a race's picture that a player shows. */
import type { RaceRow, RaceView } from '../../base/app/raceView.ts'
import { counted } from '../../base/text/localizableText.ts'
import { renderView, type TextOptions } from '../text.ts'

/** Leaves out the later rows, and whatever is said about them. */
export function showUpTo(view: RaceView, current: number): RaceView {
  const { rows } = view
  const bottom = rows.findLastIndex(({ bracket }) => bracket !== undefined)
  const isExplained = current >= (bottom < 0 ? rows.length - 1 : bottom)
  return {
    ...view,
    rows: rows.slice(0, current + 1),
    current,
    explanation: isExplained ? view.explanation : [],
    conclusion: current >= rows.length - 1 ? view.conclusion : [],
  }
}

/**
 * Folds rows until the view fits in `height` lines, or only the current row is left. Rows that are far from it go
 * first, and the bracket's rows and the faults go last.
 */
export function foldToFit(view: RaceView, height: number, options: TextOptions): RaceView {
  const { rows, current = rows.length - 1 } = view
  const isMarked = (i: number): number => Number(rows[i]!.label !== undefined || rows[i]!.sign === 'fault')
  const order = [...rows.keys()]
    .filter((i) => i !== current)
    .sort((a, b) => isMarked(a) - isMarked(b) || Math.abs(b - current) - Math.abs(a - current))
  let folded = view
  // Every row takes a line, so folding fewer would be in vain.
  for (let count = Math.max(1, rows.length - height); count <= order.length; count++) {
    if (renderView(folded, options).length <= height) break
    folded = foldRows(view, new Set(order.slice(0, count)))
  }
  return folded
}

export function foldRows(view: RaceView, hidden: ReadonlySet<number>): RaceView {
  const rows: RaceRow[] = []
  let current = view.current
  let count = 0
  for (const [i, row] of view.rows.entries()) {
    count = hidden.has(i) ? count + 1 : 0
    if (i === view.current) current = rows.length
    if (count === 0) rows.push(row)
    else if (!hidden.has(i + 1)) rows.push(summarizeRows(row, count))
  }
  return { ...view, rows, current }
}

function summarizeRows({ step, rails, bracket }: RaceRow, count: number): RaceRow {
  return {
    step,
    actor: null,
    lane: null,
    place: null,
    sign: 'fold',
    rails,
    parts: [{ ...counted(count, 'hidden row'), role: 'quiet' }],
    bracket: bracket === 'top' || bracket === 'inside' ? 'inside' : undefined,
  }
}
