/** Shortens a long timeline by folding periodic traffic, such as heartbeats, after its first round. */

import { sentence } from '../../base/text/localizableText.ts'
import type { TimelineRow, TimelineView } from '../../base/views/view.ts'
import { MARKS } from './marks.ts'

/** The number of rows up to which a timeline is shown in full. */
const MAX_UNFOLDED = 24
const MIN_FOLDED = 4

/** Never folds a step that involves a client, or one that produced an output. */
export function foldRepeats(view: TimelineView): TimelineView {
  if (view.rows.length <= MAX_UNFOLDED) return view
  const clients = clientsOf(view.rows)
  const seen = new Set<string>()
  const rows: TimelineRow[] = []
  let repeats: TimelineRow[] = []
  for (const [i, row] of view.rows.entries()) {
    const { what, step } = row
    if (what.kind === 'note' || (what.kind === 'mark' && MARKS[what.mark].endsRoutine)) seen.clear()
    const isRoutine =
      what.kind === 'message' ? !clients.has(what.from) && !clients.has(what.to) : isTimer(what)
    const key = JSON.stringify(what)
    if (isRoutine && seen.has(key) && view.rows[i + 1]?.step !== step) repeats.push(row)
    else {
      rows.push(...foldRows(repeats), row)
      repeats = []
    }
    seen.add(key)
  }
  return { ...view, rows: [...rows, ...foldRows(repeats)] }
}

function foldRows(repeats: readonly TimelineRow[]): readonly TimelineRow[] {
  const timers = new Set(repeats.flatMap(({ what }) => (isTimer(what) ? [what.text] : [])))
  if (repeats.length < MIN_FOLDED || timers.size === 0) return repeats
  const text = sentence`… ${repeats.length} repeated steps (${[...timers].join(', ')}) until ${repeats.at(-1)!.label}`
  return [{ ...repeats[0]!, what: { kind: 'note', ...text } }]
}

function isTimer(what: TimelineRow['what']): boolean {
  return what.kind === 'mark' && what.mark === 'timer'
}

/** Recognizes a client as a lane that sends before it receives anything and that has no events of its own. */
function clientsOf(rows: readonly TimelineRow[]): ReadonlySet<string> {
  const isClient = new Map<string, boolean>()
  for (const { what } of rows) {
    if (what.kind === 'mark') isClient.set(what.lane, false)
    if (what.kind !== 'message') continue
    if (!isClient.has(what.from)) isClient.set(what.from, true)
    if (!isClient.has(what.to)) isClient.set(what.to, false)
  }
  return new Set([...isClient.keys()].filter((lane) => isClient.get(lane)))
}
