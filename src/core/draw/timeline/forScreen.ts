/** Marks a timeline's picks and merges its idle steps. Only screens do so, because recordings must keep their form. */

import { joined, sentence } from '../../base/text/localizableText.ts'
import type { TimelineRow, TimelineView, View } from '../../base/views/view.ts'
import { handlerOwnerOf } from '../../world/actors.ts'
import type { StepRecord } from '../../world/draft.ts'

/** Returns what the first row of a step has to know for that. */
export function screenFieldsOf({ choice, arities }: StepRecord): Pick<TimelineRow, 'picked' | 'idleUntilUs'> {
  if (choice.kind === 'wait') return choice.rates ? {} : { idleUntilUs: choice.untilUs }
  const lane = handlerOwnerOf(choice)
  const picks = ('picks' in choice && choice.picks) || []
  const options = arities.flatMap((arity, i) =>
    arity > 1 ? sentence`picks option ${(picks[i] ?? 0) + 1} of ${arity}` : [],
  )
  return lane === null || options.length === 0 ? {} : { picked: { lane, ...joined(options) } }
}

/** Applies `withPicks` and `withoutIdleRepeats` to every timeline in a view. */
export function forScreen(view: View): View {
  if (view.kind === 'stack') return { ...view, views: view.views.map(forScreen) }
  if (view.kind === 'timeline') return withPicks(withoutIdleRepeats(view))
  if (view.kind !== 'verdict' || view.picture === null) return view
  return { ...view, picture: withPicks(withoutIdleRepeats(view.picture)) }
}

/** Adds a row below each event whose handler called `ctx.pick`. */
export function withPicks(view: TimelineView): TimelineView {
  const rows = view.rows.flatMap(({ picked, ...row }): TimelineRow[] =>
    picked ? [row, { label: '', step: row.step, what: { kind: 'mark', mark: 'log', ...picked } }] : [row],
  )
  return { ...view, rows }
}

/** Keeps only the last of consecutive idle steps, and none in which no time has passed since the one before. */
function withoutIdleRepeats(view: TimelineView): TimelineView {
  let reachedUs = 0
  const rows = view.rows.filter(({ idleUntilUs }, i) => {
    if (idleUntilUs === undefined) return true
    if (idleUntilUs <= reachedUs || view.rows[i + 1]?.idleUntilUs !== undefined) return false
    reachedUs = idleUntilUs
    return true
  })
  return { ...view, rows }
}
