/** Keeps the late and duplicated messages of a failure's timeline in view when the rest is folded. */

import { counted, sentence } from '../../base/text/localizableText.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'

export function isLateNote(what: TimelineRow['what']): boolean {
  return what.kind === 'note' && what.about === 'late'
}

/** A trace that couldn't be shrunk may have hundreds of late messages, which would bury its end. */
const MAX_LATE_STEPS = 24

/** Returns the zero-based indexes of the steps that deliver a late or duplicated message. */
export function lateSteps(rows: readonly TimelineRow[]): ReadonlySet<number> {
  return new Set(rows.flatMap(({ step, what }) => (isLateNote(what) ? [step] : [])).slice(-MAX_LATE_STEPS))
}

/** Returns the last `maxRows` rows of the first `steps` steps, preceded by late messages and the `pinned` steps. */
export function foldedUpTo(
  view: TimelineView,
  steps: number,
  maxRows: number,
  pinned: readonly number[] = [],
): TimelineView {
  const all = view.rows.filter(({ step }) => step < steps)
  const late = lateSteps(all)
  const shown = all.filter(
    ({ step }, i) => late.has(step) || pinned.includes(step + 1) || i >= all.length - maxRows,
  )
  const rows = shown.flatMap((row, i): TimelineRow[] => {
    const folded = row.step - (shown[i - 1]?.step ?? -1) - 1
    const isAfterFold = folded > 0 && all[all.indexOf(row) - 1] !== shown[i - 1]
    const text = sentence`… ${counted(folded, 'step')}`
    return isAfterFold ? [{ label: '', step: row.step - 1, what: { kind: 'note', ...text } }, row] : [row]
  })
  return { ...view, rows }
}
