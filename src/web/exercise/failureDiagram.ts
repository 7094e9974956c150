/** Turns the timeline of a failed check into a diagram that marks the wrong step, and what it hadn't received yet. */

import { t } from '../../core/base/text/language.ts'
import { data } from '../../core/base/text/localizableText.ts'
import type { Arrow, Note, SpaceTime } from '../../core/base/views/spaceTime.ts'
import type { TimelineView } from '../../core/base/views/view.ts'
import { timelineDiagram } from '../../core/draw/spaceTime/timelineDiagram.ts'
import type { MessageInFlight } from '../../library/kit/failure/walkthrough.ts'
import { withLabelValues } from '../../migrations/labelValues.ts'

/** Takes a timeline from `sayView` that ends with the `wrong` step. The events of step n lie between the times n - 1 and n. */
export function failureDiagram(
  view: TimelineView,
  wrong: number,
  inFlight: readonly MessageInFlight[] = [],
): SpaceTime {
  const diagram = timelineDiagram(withLabelValues(view))
  const open = inFlight
    .filter(({ from, to }) => view.lanes.includes(from) && view.lanes.includes(to))
    .map(
      ({ from, to, text, sent }): Arrow => ({
        from,
        to,
        label: data(t('{message} (not yet delivered)', { message: text })),
        sent: Math.max(sent, diagram.start),
        ended: null,
        fate: 'plain',
      }),
    )
  const marked = (note: Note): Note =>
    note.lane !== '' && note.at > wrong - 1 ? { ...note, hue: 'bad' } : note
  return {
    ...diagram,
    arrows: [...diagram.arrows, ...open].sort((a, b) => a.sent - b.sent),
    notes: diagram.notes.map(marked),
  }
}

/** Labels the lanes of the nodes that run the learner's code. */
export function withOwnLanes(diagram: SpaceTime, ownNodes: readonly string[] = []): SpaceTime {
  return { ...diagram, headings: new Map(ownNodes.map((node) => [node, `${node} ${t('(your code)')}`])) }
}
