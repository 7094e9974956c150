/** Labels a timeline's row with a time or a number, as text and as data. */
import type { TimelineRow } from '../../base/views/view.ts'

export type RowLabel = Pick<TimelineRow, 'label' | 'labelValue'>

/** Spreading this over a row removes its label. */
export const NO_LABEL: RowLabel = { label: '', labelValue: undefined }

export function timeLabel(ms: number): RowLabel {
  return { label: `${ms} ms`, labelValue: { kind: 'time', ms } }
}

export function numberLabel(number: number): RowLabel {
  return { label: String(number), labelValue: { kind: 'number', number } }
}
