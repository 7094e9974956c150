/** Exported Markdown renders no scripts, and leaves code and ordinary text alone. */
import fc from 'fast-check'
import { marked } from 'marked'
import { expect, test } from 'vitest'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { safeMarkdown } from '../../../src/teaching/html/safeMarkdown.ts'

const ACTIVE = /<script|<img[^>]* onerror=|(?:href|src)="(?:java|&#)/i
const render = (markdown: string) => marked.parse(markdown, { async: false })

test.each([
  'Use `<script>` and `a[0](x:y)` here.',
  '```ts\nconst list: Array<string> = handlers[0](x)\n```',
  'a < b, x <= 3, <https://example.org>, [a paper](https://example.org/a?b=c&d), [up](#top), [file](../a.md)',
  '<details><summary>Why</summary>\n\nBecause.\n\n</details>',
])('leaves %j unchanged', (text) => expect(safeMarkdown(text)).toBe(text))

test.each([
  '`a\n<script>x</script>`',
  '> `a\n> <div><img src=x onerror=y>`',
  '[`b]: javascript:x`\n\n[\\`b] [`b]',
])('escapes %j, which only looks like code, and still leaves real code alone', (text) => {
  const safe = safeMarkdown(`${text}\n\nUse \`Array<string>\`.`)
  expect(render(safe)).not.toMatch(ACTIVE)
  expect(safe).toContain('`Array<string>`')
})

test.each([
  '> \t<script>x</script>',
  'https://example.org/`a `<script>x</script>`',
  '~~~<script>x</script>|a\n|-|-|\n~~~',
])('escapes %j, which only some viewers take for code', (text) => {
  const safe = safeMarkdown(`${text}\n\n\`\`\`ts\nArray<string>\n\`\`\``)
  expect(safe).not.toContain('<script>')
  expect(safe).toContain('Array<string>')
})

test('no combination of markup renders a script or a script link', { tags: 'full' }, () => {
  const piece = fc.constantFrom(
    ...[
      '<script>x</script>',
      '<img src=x onerror=y>',
      '[a](javascript:x)',
      '[a](<javascript:x>)',
      '<javascript:x>',
    ],
    ...[
      '[a](&#106;avascript:x)',
      '[b]: javascript:x',
      '[b]',
      '<',
      'script>',
      '\u001b',
      '<!--',
      '-->',
      '<details>',
    ],
    ...['`', '``', '```', '\n', '\n\n', '    ', '> ', '- ', '\\', ' '],
  )
  fc.assert(
    fc.property(fc.array(piece, { maxLength: 8 }), (pieces) => {
      expect(render(safeMarkdown(pieces.join('')))).not.toMatch(ACTIVE)
    }),
    { numRuns: 2000 },
  )
})

test('both exports sanitize the title, the prose and the sources', () => {
  const front = '---\ntitle: T <script>x</script>\nunit: U\nsources:\n  - <img src=x onerror=y>\n---\n'
  const input = {
    lesson: parseLesson('01-a.md', `${front}\n[a](javascript:x) <<!-- -->script>\n`),
    cells: [],
  }
  const cells = JSON.parse(exportJupyter(input)).cells.map((cell: { source: string[] }) =>
    cell.source.join(''),
  )
  for (const text of [exportMarkdown(input), cells.join('\n\n')]) {
    expect(render(text)).not.toMatch(ACTIVE)
    expect(render(text)).toContain('T &lt;script&gt;')
  }
})
