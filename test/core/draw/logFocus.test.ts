/** Tests that a picture of long logs includes the index that a failure is about. */
import { expect, test } from 'vitest'
import type { ClusterView } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'

function logsWith(focus: number): ClusterView {
  const log = Array.from({ length: 30 }, (_, i) => ({ text: `ann#${i + 1}`, term: 1, isUnsynced: i >= 28 }))
  const node = { name: 'n1', up: true, status: 'term 1', leads: false, side: 0, incoming: 0, values: [] }
  return { kind: 'board', nodes: [{ ...node, log, logStart: 1 }], notes: [], focus }
}

test.each([36, 60, 76])('any index is marked above its entry in %i columns', (width) => {
  for (let focus = 1; focus <= 30; focus++) {
    const [indexes, entries] = viewText(logsWith(focus), { width }).split('\n')
    const entry = `(1 ann#${focus}${focus > 28 ? '*' : ''})`
    expect(entries!.slice(indexes!.indexOf(`▼${focus}`)).slice(0, entry.length)).toBe(entry)
    expect(indexes).toMatch(/30$/)
  }
})

test('a screen reader hears that entry, and which ones a restart could lose', () => {
  expect(viewText(logsWith(2), { width: 9999, sentences: true })).toMatch(/entry 2 is .*could lose: 29, 30/)
})
