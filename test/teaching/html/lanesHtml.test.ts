/** Tests the layout and the playhead of lanes in HTML. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { SpansPicture } from '../../../src/core/base/views/statePicture.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { paintSpans } from '../../../src/core/draw/pictures/paintSpans.ts'
import { evenAxis } from '../../../src/core/draw/pictures/timeAxis.ts'
import { lanesHtml } from '../../../src/teaching/html/figure/lanesHtml.ts'
import { layOutLane } from '../../../src/teaching/html/figure/layOutLanes.ts'

const PICTURE: SpansPicture = {
  shape: 'spans',
  timesMs: [0, 10, 30, 40],
  lanes: [
    { name: 'ann', spans: [{ kind: 'holds', text: '<holds>', from: 0, to: 2 }], events: [] },
    { name: 'bob', spans: [{ kind: 'holds', text: 'too', from: 2, to: null }], events: [] },
  ],
  omitted: 0,
  violation: { at: 2, property: 'Exclusion' },
}

test('whatever follows the playhead is faint, and the violation appears once it is reached', () => {
  const [early, late] = [lanesHtml(PICTURE, 15), lanesHtml(PICTURE, 30)]
  expect(early).toMatch(/--done:(49|50)(\.\d+)?%"><span>&lt;holds&gt;/)
  expect(early).toMatch(/lanes-later"[^>]*><span>too/)
  expect(early).not.toContain('lanes-violation')
  expect(late).not.toContain('lanes-later')
  expect(late).toContain('lanes-violation')
  expect(lanesHtml(PICTURE, null)).not.toMatch(/lanes-now|lanes-later/)
})

const operations = (timesMs: number[]): SpansPicture => ({
  ...PICTURE,
  timesMs,
  lanes: [{ name: 'ann', spans: [{ kind: 'operation', text: 'get', from: 1, to: 2 }], events: [] }],
  violation: null,
})

test('the axis of a figure is to scale, however crowded its points are', () => {
  expect(evenAxis(operations([0, 0, 10, 10, 11, 40]), 41)).toMatchObject({
    columns: [0, 0, 10, 10, 11, 40],
    cuts: [],
  })
})

test('idle time that would hide the operations is cut out, and both front ends show the cut', () => {
  const picture = operations([0, 1000, 1001, 1004])
  const { columns, cuts } = evenAxis(picture, 101)
  expect([columns, cuts]).toEqual([[0, 9, 31.75, 100], [4.5]])
  expect(lanesHtml(picture, null)).toMatch(/lanes-cut.*time skipped/)
  expect(paintSpans(picture, 80, { layOut: evenAxis }).map(lineText).join()).toMatch(/─\/\/─.*time skipped/)
})

test('a long wait for the first span is cut out, even if the operations are wide enough', () => {
  expect(evenAxis(operations([0, 180, 190, 200]), 101).cuts).toEqual([4.5])
})

test('a bar stays in line with its neighbor if its label has to go below it', () => {
  const spans = ['a', 'committed'].map((text, i) => ({ kind: 'holds' as const, text, from: i, to: i + 1 }))
  const rows = layOutLane({ name: 'a', spans, events: [] }, 0, [0, 150, 200], 200, undefined)
  expect(rows.map((row) => row.map(({ look }) => look))).toEqual([['bar', 'bar'], ['note']])
})

test('every label of a lane is placed within the axis, and nothing overlaps', () => {
  const places = [0, 5, 10, 60, 130, 135, 220, 230]
  const point = fc.nat(places.length - 1)
  const text = fc.string({ minLength: 1, maxLength: 60, size: 'max' })
  fc.assert(
    fc.property(
      fc.array(fc.tuple(point, point, text)),
      fc.array(fc.record({ at: point, text })),
      (bars, events) => {
        const spans = bars.map(([a, b, text]) => ({
          kind: 'holds' as const,
          text,
          from: Math.min(a, b),
          to: Math.max(a, b),
        }))
        const rows = layOutLane({ name: 'a', spans, events }, 0, places, 240, undefined)
        const labels = rows
          .flat()
          .map(({ text }) => text)
          .filter(Boolean)
        expect(labels.sort()).toEqual([...spans, ...events].map(({ text }) => text).sort())
        for (const row of rows) {
          const edges = row.toSorted((a, b) => a.from - b.from).flatMap(({ from, to }) => [from, to])
          expect([0, ...edges, 240]).toEqual([0, ...edges, 240].sort((a, b) => a - b))
        }
      },
    ),
    { seed: 1 },
  )
})
