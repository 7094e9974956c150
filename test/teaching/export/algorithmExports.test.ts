/** Tests that algorithm cards reach the documents, the cheat sheet and the search. */

import { marked } from 'marked'
import { expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { lessonEntries } from '../../../src/lessons/search/entries.ts'
import { cheatSheetDocument, cheatSheetOf, cheatSheetPage } from '../../../src/teaching/export/cheatSheet.ts'
import { homeCardHtml } from '../../../src/teaching/export/home/homeCard.ts'
import {
  exportHtml,
  exportJupyter,
  exportMarkdown,
  withoutAnswers,
} from '../../../src/teaching/export/index.ts'
import { ALGORITHM_LESSON, FOLDED_LESSON } from '../algorithmLesson.ts'

const lesson = parseLesson('09-votes.md', ALGORITHM_LESSON)
const notebook = newLessonRun(lesson)
notebook.runAll()
const input = { lesson, cells: notebook.cells }

function notebookMarkdown(): string {
  const { cells } = JSON.parse(exportJupyter(input)) as { cells: { cell_type: string; source: string[] }[] }
  return cells.flatMap((cell) => (cell.cell_type === 'markdown' ? cell.source.join('') : [])).join('\n\n')
}

test.each([
  ['Markdown', () => exportMarkdown(input)],
  ['Jupyter', notebookMarkdown],
])("%s keeps the card's numbers and signs, and quotes a figure's broken line", (_, write) => {
  const [card, figure] = (marked.parse(write()) as string).split('The promise')
  expect(card).toContain('Voting &lt;b&gt;twice&lt;/b&gt;')
  expect(card).toMatch(/<ol start="2">\s*<li>send PREPARE to \*every\* participant/)
  expect(card).toContain('fsync before voting <em>(break it: Figure 9.2)</em>')
  expect(figure).toContain('Switched off: “fsync before voting”. Instead: skip the disk.')
  expect(figure).not.toContain('repeat its vote')
})

test('a page without scripts has the card, and lights it beside the figure', () => {
  const html = exportHtml(input)
  expect(html).toContain(
    '<a href="#run-promise" title="Breaking line 6" data-setting="never" data-question="">Break it</a>',
  )
  expect(html).toMatch(
    /is-lit[^>]*is-off[^>]*><i>6<\/i>.*?<del>fsync before voting<\/del> <ins>skip the disk/,
  )
  expect(html).not.toContain('<b>twice')
})

test('a worksheet leaves out a card that follows a question', () => {
  expect(exportHtml(withoutAnswers(input))).not.toMatch(/on BEGIN|fsync/)
})

test('the cheat sheet has the card', () => {
  const sheet = cheatSheetOf('Votes', [lesson])
  expect(cheatSheetDocument(sheet)).toContain('6. fsync before voting\n')
  expect(cheatSheetPage(sheet)).toMatch(/\.algo-whole \{.*<i>6<\/i> <span class="algo-text">fsync/s)
})

test('a search finds a line in the section of its card, except on a worksheet', () => {
  const sections = (hidesAnswers: boolean): string[] =>
    lessonEntries(lesson, hidesAnswers)
      .filter(({ paragraphs }) => paragraphs.some((text) => text.includes('write phase = prepared')))
      .map(({ section }) => section)
  expect(sections(false)).toEqual(['The algorithm'])
  expect(sections(true)).toEqual([])
})

test('the home page has a card with the verdicts of both settings of its switch, if the course has one', {
  tags: 'full',
}, () => {
  const html = homeCardHtml(readLessons().lessons).join('')
  for (const part of ['model checker', 'fig-algo', 'Ann was charged twice.', 'Holds in all'])
    expect(html).toContain(part)
  expect(homeCardHtml([])).toEqual([])
})

test.each([exportMarkdown, exportJupyter, exportHtml])(
  'an export has a core, and the source to read first (%#)',
  (write) => {
    const text = write({ lesson: parseLesson('09-votes.md', FOLDED_LESSON), cells: notebook.cells })
    expect(text).toMatch(/1–7.*durable promise.*vote Yes.*A book.*Read this first:.*short/s)
  },
)

test.each(['0', '3', 'first'])('readFirst: %s is refused at its line', (value) => {
  const source = FOLDED_LESSON.replace('readFirst: 2', `readFirst: ${value}`)
  expect(() => parseLesson('09-votes.md', source)).toThrow('09-votes.md:4: "readFirst" is not')
})
