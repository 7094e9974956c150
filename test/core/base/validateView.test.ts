/** Tests that `isValidView` accepts every kind of view and rejects views with missing fields. */
import { expect, test } from 'vitest'
import { isValidView } from '../../../src/core/base/views/validateView.ts'
import type { View } from '../../../src/core/base/views/view.ts'

const timeline: View = {
  kind: 'timeline',
  lanes: ['a', 'b'],
  rows: [
    { label: '1', step: 0, what: { kind: 'message', from: 'a', to: 'b', text: 'hi', fate: 'received' } },
    { label: '', step: 1, what: { kind: 'mark', lane: 'b', mark: 'crash', text: 'crash' } },
    { label: '2', step: 2, what: { kind: 'note', text: 'and so on' } },
  ],
}

/** One view of each kind. The type makes the compiler report a missing kind. */
const VIEWS: { readonly [kind in View['kind']]: View } = {
  lines: { kind: 'lines', lines: [[{ text: 'a', tone: 'plain' }], []] },
  table: { kind: 'table', columns: ['name'], rows: [[{ text: 'a' }, { text: 'b', tone: 'dim' }]] },
  timeline,
  board: {
    kind: 'board',
    notes: [],
    nodes: [
      {
        name: 'a',
        up: true,
        status: 'leader',
        leads: true,
        side: 0,
        incoming: 1,
        log: [{ text: 'x', term: 1 }],
        logStart: 1,
        values: [['k', 'v']],
      },
    ],
  },
  verdict: {
    kind: 'verdict',
    verdict: 'broken',
    property: 'AC1',
    headline: 'violated: counterexample in 3 steps',
    why: 'two decisions',
    steps: 3,
    picture: timeline,
    token: null,
  },
  cycle: {
    kind: 'cycle',
    title: 'write skew',
    things: [{ name: 't1', says: 'reads x', edge: { label: 'rw', why: 't2 overwrites it' } }],
  },
  bars: { kind: 'bars', title: 'load', unit: 'ms', bars: [{ label: 'a', value: 1, note: 'more' }] },
  curve: {
    kind: 'curve',
    title: 'growth',
    x: { name: 'n', from: null, to: 3 },
    y: { name: 'ms', from: 0, to: null },
    series: [{ name: 'a', points: [[1, 2]] }],
  },
  ring: {
    kind: 'ring',
    title: 'keys',
    points: [{ at: 0.5, owner: 'a' }],
    keys: [{ at: 0.1, name: 'k', owner: 'a' }],
  },
  stack: { kind: 'stack', views: [timeline, { kind: 'lines', lines: [] }] },
}

test.each(Object.entries(VIEWS))('%s', (_, view) => {
  expect(isValidView(JSON.parse(JSON.stringify(view)))).toBe(true)
  for (const field of Object.keys(view)) {
    const { [field]: _gone, ...rest } = { ...view } as { [field: string]: unknown }
    expect(isValidView(rest), `without ${field}`).toBe(false)
  }
})

test.each([null, 3, 'lines', [], {}, { kind: 'constructor' }, { kind: 'stack', views: [{ kind: 'lines' }] }])(
  'rejects %j',
  (value) => expect(isValidView(value)).toBe(false),
)
