/** Tests that oversized cell output is truncated to fit, with a note about the omission. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { View } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import { MAX_CHARACTERS, truncateCell } from '../../../src/lessons/run/truncateCell.ts'

const line = (text: string): View => ({ kind: 'lines', lines: [[{ text, tone: 'plain' }]] })

function cellWith(output: View | null, typed: SavedCell['typed'] = []): SavedCell {
  const still = { verdicts: [], problem: null, answer: null, goal: null }
  return { id: 'one', source: 'show state', above: '', status: 'done', output, typed, ...still }
}

const exchange = (n: number, length: number): SavedCell['typed'][number] => ({
  line: `line ${n}`,
  output: line('x'.repeat(length)),
  note: null,
  problem: null,
})

test('leaves a cell under the limit unchanged', () => {
  const cell = cellWith(line('x'.repeat(MAX_CHARACTERS - 1_000)), [exchange(1, 100)])
  expect(truncateCell(cell)).toBe(cell)
})

test('truncates a large output at a line boundary and reports how much is missing', () => {
  const output: View = {
    kind: 'lines',
    lines: Array.from({ length: 5_000 }, (_, i) => [{ text: `${i} ${'x'.repeat(95)}`, tone: 'plain' }]),
  }
  const kept = truncateCell(cellWith(output))
  const lines = viewText(kept.output!, { width: 200 }).split('\n')
  expect(lines[0]).toMatch(/^0 x+$/)
  expect(lines.at(-1)).toMatch(
    /^Cut here: the notebook does not store the other \d\d\d,\d\d\d characters. Run the cell again to see them.$/,
  )
  expect(lines.length).toBeGreaterThan(2_000)
  expect(JSON.stringify(kept).length).toBeLessThanOrEqual(MAX_CHARACTERS)
})

test('keeps the output of the latest prompt lines and marks earlier output as truncated', () => {
  const typed = Array.from({ length: 10 }, (_, i) => exchange(i, 100_000))
  const kept = truncateCell(cellWith(null, typed)).typed
  expect(kept.map((one) => one.line)).toEqual(typed.map((one) => one.line))
  expect(kept.slice(-3)).toEqual(typed.slice(-3))
  for (const { output } of kept.slice(0, -3)) expect(viewText(output!, { width: 200 })).toMatch(/^Cut here: /)
})

test('the result always fits the limit, and has every typed line', () => {
  const size = fc.integer({ min: 0, max: 3_000 })
  const stack = fc
    .array(size)
    .map((sizes): View => ({ kind: 'stack', views: sizes.map((n) => line('y'.repeat(n))) }))
  fc.assert(
    fc.property(stack, fc.array(size, { maxLength: 20 }), (output, sizes) => {
      const typed = sizes.map((n, i) => exchange(i, n))
      const kept = truncateCell(cellWith(output, typed), 5_000)
      expect(JSON.stringify(kept).length).toBeLessThanOrEqual(5_000)
      expect(kept.typed.map((one) => one.line)).toEqual(typed.map((one) => one.line))
    }),
    { seed: 1 },
  )
})
