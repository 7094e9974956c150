/** Removes the lanes of a timeline that none of its rows uses. */
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'

export function withInvolvedLanes(view: TimelineView): TimelineView {
  const used = new Set(view.rows.flatMap(lanesOf))
  return { ...view, lanes: view.lanes.filter((lane) => used.has(lane)) }
}

function lanesOf({ what }: TimelineRow): readonly string[] {
  if (what.kind === 'message') return [what.from, what.to]
  return what.kind === 'mark' ? [what.lane] : []
}
