/** Renders the diagram of a trace, collapsing the steps far from the violation if it is too tall. */

import { sayEvent, t } from '../../../src/core/base/text/language.ts'
import { repeated } from '../../../src/core/base/text/localizableText.ts'
import {
  type Line,
  lineText,
  plain,
  type TimelineRow,
  type TimelineView,
  toned,
  type View,
} from '../../../src/core/base/views/view.ts'
import { drawTimeline } from '../../../src/core/draw/spaceTime/text/timelineLines.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { withPicks } from '../../../src/core/draw/timeline/forScreen.ts'
import { lateSteps } from '../../../src/core/draw/timeline/lateSteps.ts'
import { cutLine } from '../../../src/core/draw/wrap.ts'
import { lanesOf } from './timeline.ts'

interface DiagramOptions {
  readonly width: number
  readonly ascii: boolean
  /** Whether to render one sentence per step for a screen reader. */
  readonly aloud: boolean
  /**
   * The maximum height, which is unlimited by default. A taller diagram is collapsed, except for its late
   * messages, which may exceed this height.
   */
  readonly rows?: number
  /** The step to mark and keep in view, counted from 1. */
  readonly wrongStep?: number | undefined
  /** Other steps to keep in view. */
  readonly pinned?: readonly number[]
}

/** The height of a diagram in a printed report, which then fits on two screens. `debug` shows all steps. */
export const REPORT_ROWS = 28

const MAX_LANES = 5
/** The distance between lanes below which labels overlap. */
const MIN_LANE_WIDTH = 9

/** The minimum height, below which a diagram would show too few steps to be useful. */
const MIN_ROWS = 8

/** The number of rows around the wrong step that are drawn even if late messages fill the height. */
const MIN_WINDOW = 6
/** The number of rows after the wrong step that take precedence over those before it. */
const MAX_LATER_ROWS = 4

export function tracePicture(whole: View, options: DiagramOptions): Line[] {
  const { wrongStep, pinned = [], aloud, ascii, rows } = options
  if (whole.kind !== 'timeline') return renderView(whole, { width: options.width, ascii, sentences: aloud })
  const kept = new Set([...lateSteps(whole.rows), ...pinned.map((step) => step - 1)])
  const view = withoutRepeats(withPicks(whole), new Set([...kept, (wrongStep ?? 0) - 1]))
  const wrong = aloud ? -1 : view.rows.findIndex(({ step }) => step + 1 === wrongStep)
  const width = options.width - (wrong < 0 ? 0 : 2)
  if (aloud || (rows === undefined && wrong < 0)) return renderView(view, { width, ascii, sentences: aloud })
  const maxLanes = Math.max(MAX_LANES, Math.floor(width / MIN_LANE_WIDTH))
  const draw = (shown: TimelineView): ReturnType<typeof drawTimeline> =>
    drawTimeline(shown, width, { ascii, hasRails: false })
  const complete = draw(view)
  const maxRows = Math.max(MIN_ROWS, rows ?? Number.POSITIVE_INFINITY) - complete.headings.length
  const heights = Array.from(
    Map.groupBy(complete.lines, ({ source }) => source).values(),
    ({ length }) => length,
  )
  const isShown = shownRows(view, heights, kept, wrong, maxRows, maxLanes)
  const isWhole = isShown.every(Boolean) && view.lanes.length <= maxLanes
  const { headings, lines } = isWhole ? complete : draw(withoutIdle(view, isShown))
  const bySource = Map.groupBy(lines, ({ source }) => source)
  const indent = (line: Line): Line => (wrong < 0 ? line : [...plain('  '), ...line])
  return [
    ...headings.map(indent),
    ...view.rows.flatMap((_, i): Line[] => {
      const own = bySource.get(i)!
      if (i === wrong)
        return own.map(({ line }, k) => toned('bad', `${k > 0 ? ' ' : ascii ? '>' : '▶'} ${lineText(line)}`))
      if (isShown[i]) return own.map(({ line }) => indent(line))
      if (isShown[i - 1] === false) return []
      return [indent(cutLine(foldedLine(view.rows.slice(i, isShown.indexOf(true, i))), width))]
    }),
  ]
}

/**
 * Chooses the rows to draw: the `kept` steps, the start of the wrong step, both ends of the last, and as many rows
 * around the wrong step as fit. `wrong` is that step's first row, or -1.
 */
function shownRows(
  view: TimelineView,
  heights: readonly number[],
  kept: ReadonlySet<number>,
  wrong: number,
  maxRows: number,
  maxLanes: number,
): boolean[] {
  const { rows } = view
  const ends = [wrong, rows.findIndex(({ step }) => step === rows.at(-1)!.step), rows.length - 1]
  const isPinned = rows.map(({ step }, i) => kept.has(step) || ends.includes(i))
  const within = (from: number, to: number) => isPinned.map((pinned, i) => pinned || (from <= i && i < to))
  const fits = (isShown: readonly boolean[]): boolean =>
    isShown.reduce((sum, shown, i) => sum + (shown ? heights[i]! : Number(isShown[i - 1] !== false)), 0) <=
      maxRows && withoutIdle(view, isShown).lanes.length <= maxLanes
  const afterWrong =
    wrong < 0 ? rows.length : rows.findLastIndex(({ step }) => step === rows[wrong]!.step) + 1
  let to = Math.min(rows.length, afterWrong + MAX_LATER_ROWS)
  let from = Math.max(0, to - MIN_WINDOW)
  while (from > 0 && fits(within(from - 1, to))) from--
  while (to < rows.length && fits(within(from, to + 1))) to++
  // A summary of one row would take as much room as the row.
  return within(from, to).map((shown, i, all) => shown || (all[i - 1] !== false && all[i + 1] !== false))
}

/** Merges three or more consecutive repeats of the same timer or message into one row, except at the `kept` steps. */
function withoutRepeats(view: TimelineView, kept: ReadonlySet<number>): TimelineView {
  const rows: TimelineRow[] = []
  for (let from = 0, to = 1; from < view.rows.length; from = to, to++) {
    const first = view.rows[from]!
    while (!kept.has(first.step) && isRepeat(first, view.rows[to]) && !kept.has(view.rows[to]!.step)) to++
    const times = to - from
    const what = first.what.kind === 'note' ? first.what : { ...first.what, ...repeated(first.what, times) }
    rows.push(...(times < 3 ? view.rows.slice(from, to) : [{ ...first, what }]))
  }
  return { ...view, rows }
}

function isRepeat({ what }: TimelineRow, next: TimelineRow | undefined): boolean {
  if (next === undefined || next.what.kind !== what.kind || next.what.text !== what.text) return false
  if (what.kind === 'message' && next.what.kind === 'message')
    return what.from === next.what.from && what.to === next.what.to && what.fate === next.what.fate
  if (what.kind !== 'mark' || next.what.kind !== 'mark' || what.mark !== 'timer') return false
  return next.what.mark === 'timer' && next.what.lane === what.lane
}

/** Removes lanes that no shown row uses, which leaves more room for labels. Stops once only `MAX_LANES` remain. */
function withoutIdle(view: TimelineView, isShown: readonly boolean[]): TimelineView {
  const used = new Set(view.rows.filter((_, i) => isShown[i]).flatMap(lanesOf))
  const idle = view.lanes.filter((lane) => !used.has(lane))
  const dropped = new Set(idle.slice(0, Math.max(0, view.lanes.length - MAX_LANES)))
  return { ...view, lanes: view.lanes.filter((lane) => !dropped.has(lane)) }
}

/** Summarizes rows in a line such as `1 to 6    begin, prepare x2, yes x2`. */
function foldedLine(folded: readonly TimelineRow[]): Line {
  const labels = folded.flatMap(({ label }) => (label === '' ? [] : [label]))
  const [first = '', last = first] = [labels[0], labels.at(-1)]
  const times = new Map<string, number>()
  for (const { what } of folded) {
    const words = wordsOf(what)
    if (words !== null) times.set(words, (times.get(words) ?? 0) + 1)
  }
  const parts = [...times].map(([words, n]) => (n === 1 ? words : `${words} x${n}`))
  return [
    ...toned('dim', (first === last ? first : t('{first} to {last}', { first, last })).padStart(8)),
    ...plain(`    ${parts.join(', ')}`),
  ]
}

/** Returns a row's text for the summary, or null for log output and disk contents, which are too detailed. */
function wordsOf(english: TimelineRow['what']): string | null {
  const what = sayEvent(english)
  switch (what.kind) {
    case 'message':
      return what.fate === 'lost' ? t('{message} lost', { message: what.text }) : what.text
    case 'mark':
      return what.mark === 'log' ? null : `${what.lane} ${what.text}`
    case 'note':
      return what.about === 'disk' ? null : what.about === 'late' ? t('late') : what.text
  }
}
