/** Tests the layout of timelines, especially at narrow widths. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { lineText } from '../../../src/core/base/views/view.ts'
import { drawTimeline } from '../../../src/core/draw/spaceTime/text/timelineLines.ts'
import { timelineSentences, viewText } from '../../../src/core/draw/text.ts'

function paint(view, width: number): string[] {
  const { headings, lines } = drawTimeline(view, width)
  return [...headings, ...lines.map(({ line }) => line)].map(lineText)
}

const headings = (lanes: readonly string[], width: number): string[] =>
  paint({ kind: 'timeline', lanes, rows: [] }, width)

test('lane names are staggered if they do not fit on one line, and keep their digits if shortened', () => {
  expect(headings(['client', 'tm', 'rm1'], 76)).toEqual(['          client          tm              rm1'])
  expect(headings(['client', 'tm', 'rm1'], 34)).toEqual(['          client      rm1', '                tm'])
  expect(headings(['client', 'orders', 'inventory'], 34)).toEqual([
    '          client      inventory',
    '                orders',
  ])
  expect(headings(['a-very-long-service-1', 'b', 'c', 'a-very-long-service-4'], 34)).toEqual([
    '          a-very-long-ser…1 a-ve…4',
    '                b',
    '                      c',
  ])
})

test('every lane name is shown, at least in part, without overlapping or overflowing', {
  tags: 'full',
}, () => {
  const name = fc.stringMatching(/^[a-z]{1,12}[0-9]{0,2}$/)
  fc.assert(
    fc.property(
      fc.uniqueArray(name, { minLength: 1, maxLength: 7 }),
      fc.integer({ min: 34, max: 120 }),
      (lanes, width) => {
        const lines = headings(lanes, width)
        expect(lines.length).toBeLessThanOrEqual(3)
        for (const line of lines) expect(line.length).toBeLessThanOrEqual(width)
        const words = lines.flatMap((line) => line.split(' ').filter(Boolean))
        expect(words).toHaveLength(lanes.length)
        for (const word of words)
          expect(lanes.some((lane) => lane === word || lane.startsWith(word.split('…')[0]!))).toBe(true)
      },
    ),
    { seed: 1, numRuns: 1000 },
  )
})

test('a long note is truncated with an ellipsis', () => {
  const what = { kind: 'note', text: 'nothing happens until 1423.166 ms' } as const
  const view = { kind: 'timeline', lanes: ['a', 'b'], rows: [{ step: 1, label: '1', what }] } as const
  const [wide, narrow] = [76, 34].map((width) => paint(view, width).at(-1))
  expect(wide).toContain('nothing happens until 1423.166 ms')
  expect(narrow).toMatch(/nothing happens .*…$/)
})

test('the last lane is drawn at every width', () => {
  const lanes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7']
  for (let width = 34; width <= 80; width += 1) {
    const rows = [
      { step: 0, label: '#0', what: { kind: 'mark', lane: 'n1', mark: 'within', text: '' } },
    ] as const
    const line = paint({ kind: 'timeline', lanes, rows }, width).at(-1)
    expect(line.match(/[│|]/g), `at ${width} columns`).toHaveLength(lanes.length)
  }
})

test('lanes and notes do not overwrite a long time label', () => {
  for (const label of ['1 ms', '12.345 ms', '187.671 ms', '1039.671 ms', '123456.789 ms']) {
    const rows = [
      { step: 0, label, what: { kind: 'mark', lane: 'a', mark: 'timer', text: 'election' } },
      { step: 1, label, what: { kind: 'message', from: 'a', to: 'b', text: 'ask', fate: 'received' } },
      { step: 2, label, what: { kind: 'note', text: 'the partition heals' } },
    ] as const
    for (const width of [34, 76]) {
      const texts = paint({ kind: 'timeline', lanes: ['a', 'b'], rows }, width).slice(1)
      for (const text of texts) {
        expect(text.trimStart().startsWith(`${label} `), `${width} columns: ${text}`).toBe(true)
        expect(text.length).toBeLessThanOrEqual(width)
      }
      expect(texts[2]).toContain(width === 76 ? 'the partition heals' : 'the ')
    }
  }
})

describe('a label', () => {
  const arrow = (lanes: string, from: string, to: string, text: string): string => {
    const what = { kind: 'message', from, to, text, fate: 'received' }
    return paint({ kind: 'timeline', lanes: [...lanes], rows: [{ label: '1', step: 0, what }] }, 80).join(
      '\n',
    )
  }

  test('moves three lanes apart until it fits on its arrow', () => {
    expect(arrow('abc', 'a', 'b', 'attack signed by c and l2')).toMatch(/●─attack signed by c and l2▶│ +│$/)
  })

  test('goes beside its arrow among five lanes, and is never cut', () => {
    for (const from of 'abcde')
      for (const to of 'abcde'.replace(from, ''))
        expect(arrow('abcde', from, to, 'AppendEntries term 1, x=1')).toContain('AppendEntries term 1, x=1')
  })

  test('that is too long for that breaks at its comma', () => {
    const lines = arrow('abcde', 'c', 'd', 'ACKEPOCH currentEpoch 1, last zxid 1.2').split('\n')
    expect(lines.slice(1)).toEqual([
      expect.stringContaining('ACKEPOCH currentEpoch 1, '),
      expect.stringContaining(' last zxid 1.2 '),
    ])
  })
})

test('an empty timeline shows a placeholder, also for screen readers', () => {
  const view = { kind: 'timeline', lanes: ['a', 'b'], rows: [] } as const
  expect(viewText(view)).toBe('          a               b\n          (nothing has happened yet)')
  expect(timelineSentences(view)).toEqual(['Nothing has happened yet.'])
})
