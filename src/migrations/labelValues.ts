/** Serves the timelines whose labels are only text, because an earlier release stored them or a program built them. */
import type { TimelineRow, TimelineView } from '../core/base/views/view.ts'

export function withLabelValues(view: TimelineView): TimelineView {
  const rows = view.rows.map((row) => ({ ...row, labelValue: row.labelValue ?? readLabel(row.label) }))
  return { ...view, rows }
}

function readLabel(label: string): TimelineRow['labelValue'] {
  if (/^\d+$/.test(label)) return { kind: 'number', number: Number(label) }
  return label.endsWith(' ms') ? { kind: 'time', ms: Number.parseFloat(label) } : undefined
}
