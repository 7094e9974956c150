/** Rendered lines that record where their timelines are, so that a page can pin the lane names. */

import { type Line, plain, type View } from '../../src/core/base/views/view.ts'
import { wrapTimeline } from '../../src/core/draw/paint/wrapTimeline.ts'
import { timelineFrame } from '../../src/core/draw/spaceTime/text/laneFrame.ts'
import { renderView } from '../../src/core/draw/text.ts'
import { forScreen } from '../../src/core/draw/timeline/forScreen.ts'

/**
 * The place of a timeline: its lane names take `count` lines from index `at`, and its rows stop before `end`.
 */
export interface Heading {
  readonly at: number
  readonly count: number
  readonly end: number
}

export interface Passage {
  readonly lines: readonly Line[]
  readonly headings?: readonly Heading[]
}

/** Concatenates passages and plain lists of lines. */
export function passageOf(...parts: readonly (Passage | readonly Line[])[]): Passage {
  let lines: readonly Line[] = []
  const headings: Heading[] = []
  for (const part of parts) {
    const own: Passage = 'lines' in part ? part : { lines: part }
    for (const { at, count, end } of own.headings ?? [])
      headings.push({ at: at + lines.length, count, end: end + lines.length })
    lines = lines.concat(own.lines)
  }
  return { lines, headings }
}

/** Renders a view for a screen. */
export function viewPassage(whole: View, width: number): Passage {
  const view = forScreen(whole)
  if (view.kind === 'stack')
    return passageOf(...view.views.flatMap((part, i) => [i > 0 ? [plain('')] : [], viewPassage(part, width)]))
  if (view.kind === 'verdict' && view.picture !== null)
    return viewPassage({ kind: 'stack', views: [{ ...view, picture: null }, view.picture] }, width)
  const lines = renderView(view, { width })
  if (view.kind !== 'timeline' || view.rows.length === 0) return { lines }
  return {
    lines,
    headings: [
      { at: 0, count: timelineFrame(wrapTimeline(view, width), width).headings.length, end: lines.length },
    ],
  }
}
