/** A picture that is laid out for a phone fits its width and keeps all of its text. */
import { expect, test } from 'vitest'
import type { View } from '../../../src/core/base/views/view.ts'
import { sansPixels } from '../../../src/core/draw/charts/sansText.ts'
import { fittedSvg } from '../../../src/core/draw/svg/svg.ts'
import { textPixels } from '../../../src/core/draw/svg/svgParts.ts'

const LONG = 'alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo'
const axis = { name: 'round', from: null, to: null }
const log = Array.from({ length: 8 }, (_, i) => ({ text: `entry${i}`, term: 1 }))

const VIEWS: readonly View[] = [
  {
    kind: 'board',
    notes: [LONG],
    nodes: [
      {
        name: 'n1',
        up: true,
        status: 'leader',
        leads: true,
        side: 0,
        incoming: 2,
        log,
        logStart: 1,
        values: [['held', 'x'.repeat(26)]],
      },
    ],
  },
  { kind: 'bars', title: LONG, unit: 'ms', bars: [{ label: LONG, value: 3, note: 'slow' }] },
  {
    kind: 'curve',
    title: LONG,
    x: axis,
    y: axis,
    series: [
      {
        name: LONG,
        points: [
          [0, 0],
          [1, 1],
        ],
      },
    ],
  },
  {
    kind: 'ring',
    title: '',
    points: [{ at: 0.5, owner: 'n1' }],
    keys: [{ at: 0.2, name: 'key', owner: 'n1' }],
  },
]

function textsOf(svg: string): readonly { readonly left: number; readonly text: string }[] {
  return [...svg.matchAll(/<text x="([^"]+)"([^>]*)>([^<]*)/g)].map(([, x, attributes, text]) => {
    const share = attributes!.includes('"end"') ? 1 : attributes!.includes('"middle"') ? 0.5 : 0
    return { left: Number(x) - share * textPixels(text!), text: text! }
  })
}

test.each(VIEWS.map((view) => [view.kind, view] as const))('%s', (_, view) => {
  const [narrow, wide] = [fittedSvg(view, '', 370), fittedSvg(view, '', 10_000)]
  expect(wide.width).toBeGreaterThan(370)
  expect(narrow.width).toBeLessThanOrEqual(370)
  for (const { left, text } of textsOf(narrow.svg.replace(/<g transform="rotate.*?<\/g>/, ''))) {
    expect(left, text).toBeGreaterThanOrEqual(-1)
    expect(left + (view.kind === 'curve' ? sansPixels : textPixels)(text), text).toBeLessThanOrEqual(360)
  }
  const words = (svg: string): Set<string> =>
    new Set(textsOf(svg).flatMap(({ text }) => text.match(view.kind === 'curve' ? /[a-z]+/g : /\w+/g) ?? []))
  expect(words(narrow.svg)).toEqual(words(wide.svg))
})
