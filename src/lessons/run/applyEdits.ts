/** Applies a learner's edited and added cells to a lesson. */

import { isSameSource } from '../format/comments/cellComments.ts'
import { type Cell, isRun, type Lesson, type Part } from '../format/lesson.ts'
import { rebuildCell, runCell } from '../format/readCell.ts'
import type { SavedResults } from './savedResults.ts'

/** The anchor of a cell that comes before all of the lesson's own. */
export const INTRO = '#intro'

export function applyEdits(
  lesson: Lesson,
  { changed, scratch }: Pick<SavedResults, 'changed' | 'scratch'>,
): Lesson {
  if (changed.length === 0 && scratch.length === 0) return lesson
  const placed = new Set<string>()
  const below = (id: string): Part[] =>
    scratch.flatMap((one): Part[] => {
      if (one.below !== id || placed.has(one.id)) return []
      placed.add(one.id)
      const cell = { ...runCell(one.language, one.id, one.text, 0), expected: null, own: 'scratch' as const }
      return [{ kind: 'cell', cell, line: 0 }, ...below(one.id)]
    })
  const first = below(INTRO)
  const parts = lesson.parts.flatMap((part): Part[] =>
    part.kind === 'cell' ? [{ ...part, cell: editCell(part.cell, changed) }, ...below(part.cell.id)] : [part],
  )
  const orphans = scratch.flatMap((one) => (placed.has(one.id) ? [] : below(one.below)))
  return { ...lesson, parts: [...first, ...parts, ...orphans] }
}

function editCell(cell: Cell, changed: SavedResults['changed']): Cell {
  const own = changed.find((one) => one.id === cell.id)
  if (own === undefined || !isRun(cell)) return cell
  return {
    ...rebuildCell(cell, own.text),
    expected: null,
    own: isSameSource(cell.kind, own.source, cell.source) ? 'changed' : 'outdated',
  }
}
