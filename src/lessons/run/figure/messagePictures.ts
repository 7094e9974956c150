/** Records the two pictures of a figure's messages over time: its timeline, and its space-time diagram. */

import type { FigureStep } from '../../../core/base/views/figure.ts'
import type { SpaceTime } from '../../../core/base/views/spaceTime.ts'
import type { TimelineView } from '../../../core/base/views/view.ts'
import { shownTimeline } from '../../../core/draw/shown/shownEvents.ts'
import { foldRepeats } from '../../../core/draw/timeline/foldRepeats.ts'
import { timelineOf } from '../../../core/draw/timeline/timeline.ts'
import { isWrittenAsFigure } from '../../format/figure/figureSpec.ts'
import type { PictureChoice } from './choosePicture.ts'
import { figureDiagram } from './figureDiagram.ts'
import type { FigureSource } from './figureSource.ts'
import type { Culprit } from './figureVerdicts.ts'

/** Returns null unless the figure's stage is drawn as a diagram. */
export function diagramOf(
  source: FigureSource,
  { picture, selection, options }: PictureChoice,
  steps: readonly FigureStep[],
  violation: Culprit | null,
): SpaceTime | null {
  const { cell, run, subject, variation } = source
  if (picture !== 'stage') return null
  const plan = { ...rangeOf(steps), selection, options, isTimed: subject.search === null, violation }
  const diagram = figureDiagram(run, plan, variation?.asWritten)
  if (
    diagram === null ||
    selection !== null ||
    options.form !== null ||
    variation !== null ||
    isWrittenAsFigure(cell)
  )
    return diagram
  // A timeline folds its heartbeats, which in a diagram would push everything else off the screen.
  const timeline = wholeTimeline(source, steps)
  return timeline !== null && foldRepeats(timeline).rows.length < timeline.rows.length / 2 ? null : diagram
}

/** Returns null for a picture that isn't about messages: a search's levels, or the idea of a protocol without faults. */
export function timelineOfFigure(
  source: FigureSource,
  { picture, selection }: PictureChoice,
  steps: readonly FigureStep[],
): TimelineView | null {
  const { run } = source
  if (picture === 'levels' || (picture === 'idea' && run.model.protocol.tolerates?.length === 0)) return null
  return selection === null ? wholeTimeline(source, steps) : shownTimeline(selection, run, steps)
}

/** Reuses a timeline that the cell has drawn, if that covers the figure's steps. */
function wholeTimeline(
  { run, subject, outputs }: FigureSource,
  steps: readonly FigureStep[],
): TimelineView | null {
  const { search, counterexample } = subject
  const { drawn } = outputs
  const { from, to } = rangeOf(steps)
  if (search !== null && counterexample?.picture && !subject.isContinued && from >= search.steps)
    return shifted(counterexample.picture, search.steps)
  if (search === null && drawn?.view.kind === 'timeline' && drawn.command.steps >= to) return drawn.view
  if (from === to) return null
  const labels = search === null ? 'time' : 'step'
  return shifted(timelineOf(run.model, run.moments.slice(from, to), { labels }), from)
}

/** Renumbers the rows of a timeline that begins after the run's first `skipped` steps. */
function shifted(view: TimelineView, skipped: number): TimelineView {
  return { ...view, rows: view.rows.map((row) => ({ ...row, step: row.step + skipped })) }
}

/** Returns how many of the run's steps have been taken in the figure's opening state, and in its last. */
function rangeOf(steps: readonly FigureStep[]): { from: number; to: number } {
  return { from: steps[0]?.at ?? 0, to: steps.at(-1)?.at ?? 0 }
}
