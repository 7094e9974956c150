/** Breaks the long texts of a lab's timeline into several rows. */

import { sayView } from '../../base/text/language.ts'
import { lineText, plain, type TimelineRow, type TimelineView } from '../../base/views/view.ts'
import { hasCjk } from '../cjk.ts'
import { textWidth, wrapSpans } from '../wrap.ts'

/** The column of the first lane. */
const START = 10
/** The room that a text gets, if there is any, even though it then covers the next lane. */
const TEXT_WIDTH = 34

/** Returns a timeline whose texts fit into `width`. A timeline without `wraps` is returned unchanged. */
export function wrapTimeline(timeline: TimelineView, width: number): TimelineView {
  const view = sayView(timeline)
  if (view.wraps !== true || view.gap !== undefined) return view
  const longest = Math.max(
    12,
    ...view.rows.map(({ what }) => (what.kind === 'mark' ? textWidth(what.text) : 0)),
  )
  const room = width - START - Math.min(TEXT_WIDTH, Math.ceil((width - START) / 2))
  const gap = Math.max(2, Math.min(longest + 3, Math.floor(room / Math.max(1, view.lanes.length - 1))))
  const rows = view.rows.flatMap((row): TimelineRow[] => {
    const { what } = row
    if (what.kind !== 'mark')
      return pieces(what.text, width - START).map((text) => ({ ...row, what: { ...what, text } }))
    const toEdge = width - START - view.lanes.indexOf(what.lane) * gap - 2
    return pieces(what.text, Math.min(toEdge, Math.max(gap - 3, TEXT_WIDTH))).map((text, i) => ({
      ...row,
      what: { ...what, text, mark: i === 0 ? what.mark : 'within' },
    }))
  })
  return { ...view, rows, gap }
}

/** Splits text at spaces, and inside a word only if the word is longer than `room`. */
function pieces(text: string, room: number): readonly string[] {
  const most = Math.max(2, room)
  if (hasCjk(text)) return wrapSpans(plain(text), most).map(lineText)
  return text.match(new RegExp(`\\S(?:.{0,${most - 2}}\\S)?(?=\\s|$)|\\S{${most}}`, 'gu')) ?? ['']
}
