/** Finds the messages whose place in a timeline would mislead, because a timeline lists each one where it arrives. */
import { t } from '../../base/text/language.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'
import { endsStep } from './effectRows.ts'

/**
 * Returns the messages whose sender has done something else, or has crashed, since it sent them. It maps the index of each
 * one's row to that of the row below which it left, which is -1 at the top.
 */
export function findEarlierSends(rows: readonly TimelineRow[]): Map<number, number> {
  /** For each lane, the earliest step whose messages can still leave without seeming out of order. */
  const earliest = new Map<string, number>()
  const departures = new Map<number, number>()
  for (const [i, { step, stepsInFlight, what }] of rows.entries()) {
    if (what.kind === 'mark') earliest.set(what.lane, what.mark === 'crash' ? step + 1 : step)
    if (what.kind !== 'message') continue
    const sentIn = step - (stepsInFlight ?? 0)
    if (stepsInFlight !== undefined && sentIn < (earliest.get(what.from) ?? sentIn)) {
      let above = i - 1
      while (above >= 0 && rows[above]!.step > sentIn) above--
      // A handler sends before the crash that interrupts it.
      for (let k = above; rows[k]?.step === sentIn; k--) if (endsStep(rows[k]!)) above = k - 1
      departures.set(i, above)
    } else earliest.set(what.from, sentIn)
    if (what.fate !== 'lost') earliest.set(what.to, step)
  }
  return departures
}

/** Marks those messages, for a picture that has no room to show them leave. */
export function withEarlierSends(view: TimelineView): TimelineView {
  const departures = findEarlierSends(view.rows)
  const rows = view.rows.map((row, i) =>
    departures.has(i) ? { ...row, what: { ...row.what, isSentEarlier: true } } : row,
  )
  return { ...view, rows }
}

export function withSendRemark(message: string): string {
  return t('{message} (sent earlier)', { message })
}
