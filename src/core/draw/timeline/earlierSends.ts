/** Finds the messages whose place in a timeline would mislead, because a timeline draws each one where it arrives. */
import { t } from '../../base/text/language.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'

/** Marks each message whose sender has done something else, or has crashed, since it sent the message. */
export function withEarlierSends(view: TimelineView): TimelineView {
  /** For each lane, the earliest step whose messages can still leave without seeming out of order. */
  const earliest = new Map<string, number>()
  const rows = view.rows.map((row): TimelineRow => {
    const { step, stepsInFlight, what } = row
    if (what.kind === 'mark') earliest.set(what.lane, what.mark === 'crash' ? step + 1 : step)
    if (what.kind !== 'message') return row
    const sentIn = step - (stepsInFlight ?? 0)
    const isSentEarlier = stepsInFlight !== undefined && sentIn < (earliest.get(what.from) ?? sentIn)
    if (!isSentEarlier) earliest.set(what.from, sentIn)
    if (what.fate !== 'lost') earliest.set(what.to, step)
    return isSentEarlier ? { ...row, what: { ...what, isSentEarlier } } : row
  })
  return { ...view, rows }
}

/** Takes a translated row, and returns its text with a remark if it is marked. */
export function withSendRemark(what: TimelineRow['what']): string {
  return what.kind === 'message' && what.isSentEarlier
    ? t('{message} (sent earlier)', { message: what.text })
    : what.text
}
