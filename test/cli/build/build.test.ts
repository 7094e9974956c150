/** The modules that the build puts in place of libraries: they do what the libraries do. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import fc from 'fast-check'
import stringWidth from 'string-width'
import { afterAll, describe, expect, test } from 'vitest'
import wrapAnsi from 'wrap-ansi'
import { ALIAS } from '../../../cli/build/build.mjs'
import { LazySegmenter } from '../../../cli/build/lazySegmenter.mjs'
import InkOutput from '../../../node_modules/ink/build/output.js'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true }))
const outfile = join(folder, 'aliased.mjs')
await build({
  stdin: {
    contents: `export { default as width } from 'string-width'
      export { default as wrap } from 'wrap-ansi'
      export { default as Output } from '../../../node_modules/ink/build/output.js'`,
    resolveDir: import.meta.dirname,
  },
  bundle: true,
  outfile,
  format: 'esm',
  platform: 'node',
  alias: ALIAS,
})
const { width, wrap, Output } = (await import(pathToFileURL(outfile).href)) as {
  width: typeof stringWidth
  wrap: typeof wrapAnsi
  Output: typeof InkOutput
}

test('Ink draws the same frames, whatever it drew before', () => {
  const frames = Array.from({ length: 400 }, (_, i) => [
    `\u001b[1;36mline ${i}\u001b[0m \u001b[31m한글\u001b[39m`,
    `${i % 2 ? '\u001b[2m' : ''}│ the same │\u001b[0m`,
    'plain',
  ])
  const draw = (Kind: typeof InkOutput, lines: readonly string[]): string => {
    const output = new Kind({ width: 30, height: lines.length })
    for (const [y, line] of lines.entries()) output.write(0, y, line, { transformers: [] })
    return output.get().output
  }
  for (const frame of frames) expect(draw(Output, frame)).toBe(draw(InkOutput, frame))
})

test('a text is cut into the same characters', () => {
  const [lazy, segmenter] = [new LazySegmenter(), new Intl.Segmenter()]
  const unit = fc.oneof(
    fc.integer({ min: 0, max: 0x3ff }),
    fc.integer({ min: 0x2000, max: 0x2c00 }),
    fc.constantFrom(0xd, 0xa, 0x1b, 0x200d, 0x20e3, 0xfe0f, 0x1f468, 0x1f1e9),
  )
  const text = fc.array(unit, { maxLength: 6 }).map((units) => String.fromCodePoint(...units))
  fc.assert(
    fc.property(text, (text) => {
      expect([...lazy.segment(text)]).toEqual([...segmenter.segment(text)])
      for (let at = 0; at <= text.length; at++)
        expect(lazy.segment(text).containing(at)).toEqual(segmenter.segment(text).containing(at))
    }),
    { numRuns: 2_000 },
  )
  const words = new LazySegmenter(undefined, { granularity: 'word' }).segment('one word')
  expect(Array.from(words, ({ segment }) => segment)).toEqual(['one', ' ', 'word'])
})

describe('the width of a text', () => {
  test('is the same for Latin, Greek and Cyrillic letters, punctuation, arrows, boxes, and CJK', () => {
    const ranges = [
      [0x20, 0xac],
      [0xae, 0x5ff],
      [0x2010, 0x2027],
      [0x2190, 0x2319],
      [0x2500, 0x25ff],
      [0x3000, 0x3163],
      [0x4e00, 0x9fff],
      [0xac00, 0xd7a3],
    ] as const
    const wrong: string[] = []
    for (const [from, to] of ranges)
      for (let code = from; code <= to; code++)
        for (const text of [String.fromCharCode(code), `a${String.fromCharCode(code)}`])
          if (width(text) !== stringWidth(text)) wrong.push(`${code.toString(16)} ${text}`)
    expect(wrong).toEqual([])
  })

  test.each(['👩‍👩‍👧', '🇩🇪 ok', '1️⃣', '你好，世界', 'e\u0301', '\u001b[31mred\u001b[39m', ''])(
    'of %j',
    (text) => {
      expect(width(text)).toBe(stringWidth(text))
    },
  )
})

test.each(['●──prepare─▶│ 👩‍👩‍👧👩‍👩‍👧 aaaaaaaaaaaaa', 'plain words only', '한글한글한글'])(
  'text wraps at the same places: %j',
  (text) => {
    expect(wrap(text, 8, { hard: true })).toBe(wrapAnsi(text, 8, { hard: true }))
  },
)
