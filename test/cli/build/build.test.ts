/** Checks that the build's replacement modules behave like the libraries they replace. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { afterAll, expect, test } from 'vitest'
import { ALIAS } from '../../../cli/build/build.mjs'
import { LazySegmenter } from '../../../cli/build/lazySegmenter.mjs'
import InkOutput from '../../../node_modules/ink/build/output.js'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true }))
const outfile = join(folder, 'aliased.mjs')
await build({
  stdin: {
    contents: `export { default as Output } from '../../../node_modules/ink/build/output.js'`,
    resolveDir: import.meta.dirname,
  },
  bundle: true,
  outfile,
  format: 'esm',
  platform: 'node',
  alias: ALIAS,
})
const { Output } = await import(pathToFileURL(outfile).href)

test('Ink draws the same frames with and without the line cache', { tags: 'full' }, () => {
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

test.each(['', 'n1 ─▶ ★ é · ✓', 'a\r\nb', 'e\u0301', '★\ufe0f', '1\u20e3', '👩‍👩‍👧 🇫🇮', '\u1100\u1161'])(
  'the lazy segmenter splits %j like the real one',
  (text) => {
    expect([...new LazySegmenter().segment(text)]).toEqual(
      [...new Intl.Segmenter().segment(text)].map((one) => ({ ...one })),
    )
  },
)
