/** Tests rendering views as Unicode text, ASCII text and screen reader sentences. */
import fc from 'fast-check'
import stringWidth from 'fast-string-width'
import { describe, expect, test } from 'vitest'
import { lineText, type TimelineView, type View } from '../../../src/core/base/views/view.ts'
import { renderView, timelineSentences, viewText } from '../../../src/core/draw/text.ts'

const lanes = ['client', 'tm', 'rm1', 'rm2', 'rm3'] as const
const lane = fc.constantFrom(...lanes)
const words = fc
  .string({ minLength: 1, maxLength: 40, unit: 'grapheme-ascii' })
  .map((text) => text.replace(/\s/g, '_'))

const row = fc.record({
  label: fc.constantFrom('', '1', '12 ms', '100000 ms'),
  step: fc.nat(9),
  what: fc.oneof(
    fc.record({
      kind: fc.constant('message' as const),
      from: lane,
      to: lane,
      text: words,
      fate: fc.constantFrom('received' as const, 'lost' as const),
    }),
    fc.record({
      kind: fc.constant('mark' as const),
      lane,
      mark: fc.constantFrom(
        'crash' as const,
        'restart' as const,
        'timer' as const,
        'output' as const,
        'doubt' as const,
        'pause' as const,
        'ask' as const,
        'within' as const,
        'answer' as const,
        'lie' as const,
      ),
      text: words,
    }),
    fc.record({ kind: fc.constant('note' as const), text: words }),
  ),
})
const timeline: fc.Arbitrary<TimelineView> = fc.record({
  kind: fc.constant('timeline' as const),
  lanes: fc.constant(lanes),
  rows: fc.array(row, { maxLength: 8 }),
})
const table: fc.Arbitrary<View> = fc.array(fc.tuple(words, words, words), { maxLength: 5 }).map((rows) => ({
  kind: 'table',
  columns: ['a', 'b', 'c'],
  rows: rows.map((cells) => cells.map((text) => ({ text }))),
}))
const lines: fc.Arbitrary<View> = fc
  .array(fc.array(words, { maxLength: 12 }), { maxLength: 4 })
  .map((all) => ({ kind: 'lines', lines: all.map((one) => [{ text: one.join(' '), tone: 'plain' }]) }))
const view: fc.Arbitrary<View> = fc.oneof(timeline, table, lines)
const width = fc.integer({ min: 20, max: 140 })

describe('renderView', () => {
  test('no line is wider than the width', () => {
    fc.assert(
      fc.property(view, width, fc.boolean(), fc.boolean(), (v, w, ascii, sentences) => {
        for (const line of renderView(v, { width: w, ascii, sentences }))
          expect(stringWidth(lineText(line))).toBeLessThanOrEqual(w)
      }),
    )
  })

  test('a table keeps all of its text', () => {
    fc.assert(
      fc.property(table, width, (v, w) => {
        const cells = v.kind === 'table' ? v.rows.flat().map(({ text }) => text) : []
        const letters = (text: string) => [...text.replace(/\s/g, '')].sort().join('')
        expect(letters(viewText(v, { width: w }))).toBe(letters(['a', 'b', 'c', ...cells].join('')))
      }),
    )
  })

  test('a long final cell moves below its row if the column would be too narrow', () => {
    const why = 'bob reads an old value'
    const verdicts: View = {
      kind: 'table',
      columns: ['', '', ''],
      rows: [[{ text: 'broken' }, { text: 'SequentiallyConsistent' }, { text: why }]],
    }
    expect(viewText(verdicts, { width: 36 })).toBe(`broken  SequentiallyConsistent\n  ${why}`)
    expect(viewText(verdicts, { width: 80 })).toBe(`broken  SequentiallyConsistent  ${why}`)
  })

  test('a long middle cell wraps while the cells after it stay on the first line', () => {
    const disk: View = {
      kind: 'table',
      columns: ['node', 'value', ''],
      rows: [
        [{ text: 'n1' }, { text: 'a history that is longer than the screen' }, { text: 'synced' }],
        [{ text: 'n2' }, { text: 'none' }, { text: 'synced' }],
      ],
    }
    expect(viewText(disk, { width: 40 }).split('\n')).toEqual([
      'node  value',
      'n1    a history that is longer  synced',
      '      than the screen',
      'n2    none                      synced',
    ])
  })

  test('with ascii, a timeline is ASCII', () => {
    fc.assert(
      fc.property(timeline, width, (v, w) => {
        expect(viewText(v, { width: w, ascii: true })).toMatch(/^[\x00-\x7f]*$/)
      }),
    )
  })

  test('wrapping a line keeps its words', () => {
    fc.assert(
      fc.property(
        fc.array(fc.stringMatching(/^[a-z]{1,12}$/), { minLength: 1, maxLength: 20 }),
        width,
        (list, w) => {
          const text = viewText(
            { kind: 'lines', lines: [[{ text: list.join(' '), tone: 'plain' }]] },
            { width: w },
          )
          expect(text.split(/\s+/)).toEqual(list)
        },
      ),
    )
  })
})

test('a node that is down has no line until it restarts', () => {
  const at = (mark: 'crash' | 'restart' | 'timer', lane: string) => ({
    label: '',
    step: 0,
    what: { kind: 'mark' as const, lane, mark, text: mark },
  })
  const text = viewText({
    kind: 'timeline',
    lanes: ['a', 'b'],
    rows: [at('crash', 'a'), at('timer', 'b'), at('restart', 'a'), at('timer', 'b')],
  })
  const column = text.split('\n')[0]!.indexOf('a')
  expect(
    text
      .split('\n')
      .slice(1)
      .map((line) => line[column]),
  ).toEqual(['✗', ' ', '↻', '│'])
})

test('screen reader sentences give the time, the node and the event', () => {
  const sentences = timelineSentences({
    kind: 'timeline',
    lanes: ['tm', 'rm1'],
    rows: [
      {
        label: '3 ms',
        step: 0,
        what: { kind: 'message', from: 'tm', to: 'rm1', text: 'prepare', fate: 'received' },
      },
      { label: '', step: 0, what: { kind: 'mark', lane: 'rm1', mark: 'crash', text: 'crash' } },
      { label: '4', step: 1, what: { kind: 'message', from: 'rm1', to: 'tm', text: 'yes', fate: 'lost' } },
      { label: '', step: 1, what: { kind: 'note', text: 'the partition heals' } },
    ],
  })
  expect(sentences).toEqual([
    'At 3 ms: rm1 receives prepare from tm.',
    'rm1: crash.',
    'Step 4: tm never receives yes from rm1.',
    'the partition heals.',
  ])
})
