/** Truncates cell output that is too large to save, and adds a note saying how much was omitted. */

import { grouped } from '../../core/base/text/localizableText.ts'
import type { View } from '../../core/base/views/view.ts'
import type { SavedCell } from './savedResults.ts'

/**
 * The maximum saved size of a cell, in characters of JSON. The learner can rerun the cell to see the rest.
 */
export const MAX_CHARACTERS = 400_000

/** Returns the cell unchanged if it fits. Otherwise truncates its outputs, but never drops a typed line. */
export function truncateCell(cell: SavedCell, maxCharacters: number = MAX_CHARACTERS): SavedCell {
  if (sizeOf(cell) <= maxCharacters) return cell
  const bare = sizeOf({ ...cell, output: null, typed: cell.typed.map((one) => ({ ...one, output: null })) })
  let room = maxCharacters - bare - 1_000
  const fit = (view: View | null): View | null => {
    if (view === null || room <= 0) return null
    const head = headOf(view, room)
    room -= sizeOf(head)
    return head
  }
  const output = fit(cell.output)
  const latestFirst = cell.typed.toReversed().map((one) => ({ ...one, output: fit(one.output) }))
  return { ...cell, output, typed: latestFirst.toReversed() }
}

/** Returns the prefix of a view that fits in `room`, followed by a note about the omitted part. */
function headOf(view: View, room: number): View {
  if (sizeOf(view) <= room) return view
  const parts = view.kind === 'stack' ? view.views : view.kind === 'lines' ? linesOf(view) : []
  const kept: View[] = []
  let left = room
  for (const part of parts) {
    left -= sizeOf(part)
    if (left < 0) break
    kept.push(part)
  }
  const rest = sizeOf(view) - kept.reduce((sum, part) => sum + sizeOf(part), 0)
  const notice = `Cut here: the notebook does not store the other ${grouped(rest)} characters. Run the cell again to see them.`
  return {
    kind: 'stack',
    views: [...joinLines(kept), { kind: 'lines', lines: [[{ text: notice, tone: 'warn' }]] }],
  }
}

function linesOf({ lines }: Extract<View, { kind: 'lines' }>): View[] {
  return lines.map((line) => ({ kind: 'lines', lines: [line] }))
}

/** Merges consecutive lines into one view, because a stack puts a blank line between its views. */
function joinLines(views: readonly View[]): View[] {
  return views.every((view) => view.kind === 'lines') && views.length > 0
    ? [{ kind: 'lines', lines: views.flatMap((view) => view.lines) }]
    : [...views]
}

function sizeOf(value: unknown): number {
  return JSON.stringify(value).length
}
