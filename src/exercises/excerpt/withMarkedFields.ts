/** Spells out the messages that matter in a failure's timeline, whose labels may omit the wrong field. */

import { data, sentence } from '../../core/base/text/localizableText.ts'
import type { TimelineRow, TimelineView } from '../../core/base/views/view.ts'
import type { Walkthrough } from '../../library/kit/failure/walkthrough.ts'
import type { CheckResult } from '../format/exercise.ts'

export function withMarkedFields(view: TimelineView, { scene, trace }: CheckResult): TimelineView {
  if (scene === undefined || trace?.wrongStep === undefined) return view
  const marked = withMessage(view, trace.wrongStep - 1, scene.sent)
  return withMessage(marked, view.rows.at(-1)?.step ?? 0, scene.lastSent)
}

function withMessage(view: TimelineView, step: number, message: Walkthrough['sent']): TimelineView {
  if (message === undefined) return view
  const { from, to, text } = message
  const isArrow = ({ what }: TimelineRow): boolean =>
    what.kind === 'message' && what.from === from && what.to === to
  const index = view.rows.findLastIndex((row) => row.step === step && isArrow(row))
  const drawn = view.rows[index]
  if (drawn !== undefined)
    return { ...view, rows: view.rows.with(index, { ...drawn, what: { ...drawn.what, ...data(text) } }) }
  if (!view.lanes.includes(from)) return view
  // A timeline draws a message only where it arrives, which may be never.
  const what = {
    kind: 'mark',
    lane: from,
    mark: 'output',
    ...sentence`sends ${data(text)} to ${to}`,
  } as const
  const after = view.rows.findLastIndex((row) => row.step <= step) + 1
  return { ...view, rows: view.rows.toSpliced(after, 0, { label: '', step, what }) }
}
