/** Tests that a timeline's labels are read as data, and as text only where an earlier release stored them. */
import { expect, test } from 'vitest'
import { withoutMarkings } from '../../../src/core/base/text/localizableText.ts'
import type { TimelineView } from '../../../src/core/base/views/view.ts'
import { timelineDiagram } from '../../../src/core/draw/spaceTime/timelineDiagram.ts'
import { numberLabel, type RowLabel, timeLabel } from '../../../src/core/draw/timeline/rowLabels.ts'
import { withLabelValues } from '../../../src/migrations/labelValues.ts'

function timeline(...labels: RowLabel[]): TimelineView {
  const rows = labels.map((label, step) => ({ ...label, step, what: { kind: 'note', text: 'hi' } as const }))
  return { kind: 'timeline', lanes: ['a'], rows }
}

test('a diagram finds waits and step numbers however their labels are worded', () => {
  const view = timeline({ ...timeLabel(50), label: 'later' }, { ...numberLabel(2), label: 'two' })
  expect(timelineDiagram(view).notes.map(({ label }) => label.text)).toEqual(['later', 'hi', 'two. hi'])
})

test('JSON output has only the text of a label, from which a stored timeline recovers its value', () => {
  const view = timeline(timeLabel(12.5), numberLabel(2))
  const stored = withoutMarkings(view)
  expect(stored).toEqual(timeline({ label: '12.5 ms' }, { label: '2' }))
  expect(withLabelValues(stored)).toEqual(view)
})
