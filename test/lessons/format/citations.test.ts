/** Tests that a reader can get from a citation to its source, and from there to its address, in every medium. */
import { expect, test } from 'vitest'
import { sourceLines } from '../../../cli/lines/lesson/pageBlocks.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { linksOf } from '../../../src/lessons/format/links.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'

const ADDRESS = 'https://example.org/a_b_(1989)'
const PROSE = 'Leases expire ([section 2](#source-2)).'
const lesson = parseLesson(
  '01-leases.md',
  `---\ntitle: Leases\nunit: Time\nsources:\n  - Notes on Map<K>\n  - "Leases, 1989 <${ADDRESS}>"\n---\n\n${PROSE}\n`,
)

test('the terminal numbers the citation and its source, and shows the address', () => {
  expect(renderMarkdown(PROSE, 80).map(lineText)).toEqual(['Leases expire (section 2 [2]).'])
  const lines = sourceLines(lesson, 80)
  expect(lines.map(lineText)).toEqual([
    'Sources',
    '[1] Notes on Map<K>',
    '[2] Leases, 1989',
    `    ${ADDRESS}`,
  ])
  expect(lines.at(-1)?.at(-1)?.href).toBe(ADDRESS)
})

test('the list of links copies only the address of a source that has one', () => {
  expect(linksOf(lesson, [])).toEqual([
    { kind: 'source', text: 'Notes on Map<K>', words: null },
    { kind: 'source', text: ADDRESS, words: 'Leases, 1989' },
  ])
})

test('a page links the citation to its entry, and the entry to its address', () => {
  const html = exportHtml({ lesson, cells: [] })
  expect(html).toContain('<a href="#source-2">section 2</a>')
  expect(html).toContain(`<li id="source-2">Leases, 1989 <a href="${ADDRESS}">`)
})

test('a Markdown file, whose entries have no anchors, cites by number', () => {
  const markdown = exportMarkdown({ lesson, cells: [] })
  expect(markdown).toContain('(section 2 \\[2\\])')
  expect(markdown).toContain(`2. Leases, 1989 <${ADDRESS}>`)
})

test('an interview answer may point to a drawing', () => {
  const drawing = '```flow id=map\n# Figure: Two boxes\n[a] A | [b] B\n----\na -> b\n```'
  const question = '```question id=why see=map\nWhy?\n----\nBecause.\n```'
  const drawn = parseLesson('01-map.md', `---\ntitle: Map\nunit: Time\n---\n\n${drawing}\n\n${question}\n`)
  const html = exportHtml({ lesson: drawn, cells: [] })
  expect(html).toContain('<a href="#drawing-map">See Figure 1.1.</a>')
  expect(html).toContain('id="drawing-map"')
})
