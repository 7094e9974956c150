/** Tests the data, width and output formats of charts. */
// @module-tag full

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type ChartView, lineText } from '../../../src/core/base/views/view.ts'
import { bars, curve, histogram, ring, ringShares, shortNumber } from '../../../src/core/draw/chart.ts'
import { svgFile } from '../../../src/core/draw/svg/svg.ts'
import { renderView, viewText } from '../../../src/core/draw/text.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'

const name = fc
  .string({ minLength: 1, maxLength: 30, unit: 'grapheme' })
  .map((text) => text.replace(/\s/g, '_'))
const amount = fc.oneof(fc.nat(1_000_000), fc.double({ min: 0, max: 1e6, noNaN: true }))
// Multiples of 1/1024 are exact in binary, which avoids rounding errors in the expected values.
const place = fc.nat(1023).map((n) => n / 1024)
const owner = fc.constantFrom('n1', 'n2', 'n3', 'n4')
const points = fc.array(fc.record({ at: place, owner }), { minLength: 1, maxLength: 12 })
const keys = fc.array(fc.record({ at: place, name }), { maxLength: 6 })
const chart: fc.Arbitrary<ChartView> = fc.oneof(
  fc
    .tuple(name, fc.array(fc.record({ label: name, value: amount }), { maxLength: 9 }))
    .map(([t, v]) => bars(t, v, 'keys')),
  fc
    .tuple(name, fc.array(amount, { minLength: 1, maxLength: 60 }), fc.integer({ min: 1, max: 20 }))
    .map(([t, v, n]) => histogram(t, v, n)),
  fc
    .tuple(name, fc.array(fc.tuple(amount, amount), { minLength: 1, maxLength: 20 }))
    .map(([t, p]) => curve(t, 'round', 'infected', { one: p, two: p.slice(1) })),
  fc.tuple(name, points, keys).map(([t, p, k]) => ring(t, p, k)),
)

describe('every chart', () => {
  test('fits the width in Unicode, ASCII and screen reader modes', () => {
    fc.assert(
      fc.property(
        chart,
        fc.integer({ min: 20, max: 140 }),
        fc.boolean(),
        fc.boolean(),
        (view, width, ascii, sentences) => {
          for (const line of renderView(view, { width, ascii, sentences }))
            expect(lineWidth(line)).toBeLessThanOrEqual(width)
        },
      ),
    )
  })

  test('uses only ASCII in ASCII mode', () => {
    const view = curve('growth', 'round', 'infected', {
      push: [
        [0, 1],
        [1, 2],
      ],
      pull: [
        [0, 1],
        [1, 4],
      ],
    })
    const all = [
      view,
      bars('load', { n1: 3, n2: 0 }),
      ring('ring', [{ at: 0.5, owner: 'n1' }], [{ at: 0.1, name: 'k' }]),
    ]
    for (const one of all) expect(viewText(one, { width: 80, ascii: true })).toMatch(/^[ -~\n]*$/)
  })

  test('renders as well-formed SVG', () => {
    fc.assert(
      fc.property(chart, (view) => {
        expect(openTags(svgFile(view, 'a <title> & more'))).toEqual([])
      }),
    )
  })
})

describe('bars', () => {
  test('have lengths proportional to their values', () => {
    const lengths = renderView(bars('', { a: 8, b: 4, c: 1, d: 0 }), { width: 40 }).map(
      (line) => [...lineText(line)].filter((c) => c === '█').length,
    )
    expect(lengths[0]).toBe(2 * lengths[1]!)
    expect(lengths[3]).toBe(0)
  })

  test('reject NaN', () => {
    expect(() => bars('', { a: Number.NaN })).toThrow('the bar "a" is NaN')
  })

  test('draw a negative value left of zero', () => {
    const [down, up] = viewText(bars('', { down: -30, up: 10 })).split('\n')
    expect([down, up]).toEqual([expect.stringMatching(/█│ +-30$/), expect.stringMatching(/ │█+ +10$/)])
    expect(down!.indexOf('│')).toBe(up!.indexOf('│'))
  })

  test.each([
    ['ms', '1 ms'],
    ['s', '1 s'],
    ['req/s', '1 req/s'],
    ['kbps', '1 kbps'],
    ['retries', '1 retries'],
    ['keys', '1 key'],
  ])('keep the unit %s', (unit, amount) => {
    expect(viewText(bars('', { a: 1 }, unit)).endsWith(` ${amount}`)).toBe(true)
  })

  test.each([30, 50, 80])('keep the end of a long label in %i columns', (width) => {
    const view = bars('', {
      'the network delay between any two nodes is 1': 1,
      'the network delay between any two nodes is 20': 2,
    })
    expect(viewText(view, { width }).replace(/\s+/g, ' ')).toMatch(/nodes is 1 .* nodes is 20 /)
  })
})

describe('histogram', () => {
  test('counts every value once', () => {
    fc.assert(
      fc.property(
        fc.array(amount, { minLength: 1, maxLength: 200 }),
        fc.integer({ min: 1, max: 30 }),
        (values, bins) => {
          const counted = histogram('', values, bins).bars.reduce((sum, bar) => sum + bar.value, 0)
          expect(counted).toBe(values.length)
        },
      ),
    )
  })

  test('uses integer bin boundaries for integer data', () => {
    expect(histogram('', [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 9], 5).bars).toEqual([
      { label: '0-1', value: 2 },
      { label: '2-3', value: 2 },
      { label: '4-5', value: 2 },
      { label: '6-7', value: 2 },
      { label: '8-9', value: 3 },
    ])
  })
})

describe('ring', () => {
  test('has shares that sum to 1', () => {
    fc.assert(
      fc.property(points, (list) => {
        const total = ringShares(ring('', list)).reduce((sum, { share }) => sum + share, 0)
        expect(total).toBeCloseTo(1, 9)
      }),
    )
  })

  test('assigns each key to the next point clockwise', () => {
    fc.assert(
      fc.property(points, keys, (list, all) => {
        const view = ring('', list, all)
        for (const key of view.keys) {
          const ahead = (at: number) => (at - key.at + 1) % 1
          const nearest = Math.min(...list.map((point) => ahead(point.at)))
          const owners = list.filter((point) => ahead(point.at) === nearest).map((point) => point.owner)
          expect(owners).toContain(key.owner)
        }
      }),
    )
  })
})

test('numbers are rounded and grouped independently of the locale', () => {
  expect([0, 12, 1234567, 0.123456, 1234.5, 99.99].map(shortNumber)).toEqual([
    '0',
    '12',
    '1,234,567',
    '0.1235',
    '1,235',
    '99.99',
  ])
})

test('screen reader text gives the first, peak and last values of a curve', () => {
  const view = curve('Messages', 'round', 'messages', {
    push: [
      [0, 1],
      [1, 9],
      [2, 3],
    ],
  })
  expect(viewText(view, { width: 100, sentences: true })).toBe(
    'Messages.\npush (messages) starts with 1 at round 0, is greatest with 9 at round 1, ends with 3 at round 2.',
  )
})

/** Returns the unbalanced tags and unescaped characters in an XML string. */
function openTags(xml: string): string[] {
  const open: string[] = []
  for (const [, close, tag, rest] of xml.matchAll(/<(\/?)([a-z]+)((?:[^<>"]|"[^"<]*")*)>/g)) {
    if (close === '/') {
      if (open.pop() !== tag) return [`</${tag}>`]
    } else if (!rest!.endsWith('/')) open.push(tag!)
  }
  const stray = xml.replace(/<(\/?)([a-z]+)((?:[^<>"]|"[^"<]*")*)>/g, '').replace(/&(amp|lt|gt|quot);/g, '')
  return /[<>&]/.test(stray) ? [...open, 'a bare < > or &'] : open
}

describe('series that coincide', () => {
  const seriesOf = (length: number) => Array.from({ length }, (_, x): [number, number] => [x, x])
  const twins = (length: number) => curve('', 'x', 'y', { a: seriesOf(length), b: seriesOf(length) })
  const plot = (view: ChartView): string => viewText(view).split('╰┬')[0]!

  test('share their points, which are never moved aside', () => {
    expect(plot(twins(10)).match(/\*/g)).toHaveLength(10)
    expect(plot(twins(10))).not.toMatch(/[AB]/)
  })

  test('have markers of different shapes in SVG', () => {
    const firstMarkers = svgFile(twins(3), '').match(/(?<=stroke-width="1.3"[^>]* d="M[\d. ]+)m[^M"]+/g)!
    expect(new Set(firstMarkers).size).toBe(2)
  })
})
