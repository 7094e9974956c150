/** Tests that every medium finds the same sections, folds and links in a lesson, and leaves code alone. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { marked } from 'marked'
import { describe, expect, test } from 'vitest'
import { countedCells, piecesOf, sectionsOf } from '../../../cli/lines/lesson/pieces.ts'
import { findSection } from '../../../cli/lines/lesson/sectionStart.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { rulesOf } from '../../../src/exercises/audit/ruleCoverage.ts'
import { copyTask } from '../../../src/learner/workspace/taskCopy.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { joinSource } from '../../../src/lessons/format/structure/evidence.ts'
import { sectionParts } from '../../../src/lessons/format/structure/mainLine.ts'
import { previewedCell } from '../../../src/lessons/run/figure/firstFrame.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { lessonEntries } from '../../../src/lessons/search/entries.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { lessonHtml } from '../../../src/teaching/export/lessonHtml.ts'
import { withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { linearLesson } from '../../cli/printedLesson.ts'

const FRONT = '---\ntitle: Quorums\nunit: Tools\n---\n\n'
const lessonOf = (...blocks: string[]) => parseLesson('42-quorums.md', `${FRONT}${blocks.join('\n\n')}\n`)
const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\``
const fold = (title: string, ...blocks: string[]) =>
  [`<details>\n<summary>${title}</summary>`, ...blocks, '</details>'].join('\n\n')

const PREDICTION = fence('predict id=p', 'How many?\n- [ ] One :: Too few.\n- [x] Most :: They overlap.')
const CARD = fence(
  'algorithm id=card protocol=deposit',
  '# Title: Deposit\nOn pay | on.pay\n  pay | send pay',
)
const FIGURE = fence('scenario id=run', '# Figure: SPOILER\nhelp')

const notebookOf = (lesson: Lesson) =>
  new LessonRun(lesson, { protocols: [], alternatives: [], commands: [] })
const inputOf = (lesson: Lesson) => ({ lesson, cells: notebookOf(lesson).cells })
const terminal = (lesson: Lesson) => linearLesson(notebookOf(lesson), 100).map(lineText).join('\n')
const website = (lesson: Lesson) => lessonHtml(inputOf(lesson), htmlWriter()).join('\n')
const markdown = (lesson: Lesson) => exportMarkdown(inputOf(lesson))
const viewed = (text: string) => marked.parse(text, { async: false })
const jupyter = (lesson: Lesson): string =>
  JSON.parse(exportJupyter(inputOf(lesson)))
    .cells.map((cell: { source: string[] }) => cell.source.join(''))
    .join('\n\n')
const text = (source: string) => renderMarkdown(source, 100).map(lineText).join('\n').trim()

/** Returns the number of folds that are open where `words` appear, or at the end. */
function foldsAt(html: string, words?: string): number {
  if (words !== undefined) expect(html).toContain(words)
  const before = words === undefined ? html : html.slice(0, html.indexOf(words))
  return before.split('<details').length - before.split('</details>').length
}

const foldOf = (lesson: Lesson, words: string) =>
  piecesOf(lesson).find((piece) => piece.kind === 'prose' && piece.markdown.includes(words))?.fold

describe('code is left alone', () => {
  test.each([
    'Put traces in a `<details>` element.',
    'End it with ``</details>` ``, and `<!-- formerly: A -->`.',
    '    <details>\n    [a](01-a.md)',
    fence('text', ' n1\n~~~~~ partition\n n3'),
    fence('text', '[the first lesson](01-a.md)\n## Not a section\n<details>\n<!-- a comment -->'),
    '````md\n```\n## Not a section\n````',
    '- Write:\n\n  ```html\n  <details>\n  ```',
    'Write `[a](01-a.md)`.',
  ])('%j', (code) => {
    const lesson = lessonOf('## First', code, '## Second', FIGURE)
    expect(sectionsOf(piecesOf(lesson)).map(({ title }) => title)).toEqual(['', 'First', 'Second'])
    expect(sectionParts(lesson, 'First')).toMatchObject([{ markdown: expect.stringContaining(code) }])
    expect(lessonEntries(lesson).map(({ section }) => section)).toEqual(['', 'First', 'Second'])
    expect(countedCells(lesson)).toEqual(['run'])
    expect(markdown(lesson)).toContain(code)
    expect(jupyter(lesson)).toContain(code)
  })

  test('in a heading and in the title of a fold', () => {
    const lesson = lessonOf('## The `<details>` tag', fold('Why `</details>`?', 'BODY'), 'AFTER')
    expect(findSection(lesson, 'The <details> tag')?.title).toBe('The <details> tag')
    expect(findSection(lesson, 'Why </details>?')?.piece.kind).toBe('fold')
    for (const html of [website(lesson), viewed(markdown(lesson))])
      expect([foldsAt(html, 'BODY'), foldsAt(html, 'AFTER')]).toEqual([1, 0])
  })

  test('in a task', () => {
    const folder = mkdtempSync(join(tmpdir(), 'task-'))
    const link = '[Locks](../../lessons/08-locks.md)'
    copyTask(`See ${link}, written \`${link}\`.\n`, folder)
    expect(readFileSync(join(folder, 'task.md'), 'utf8')).toContain(`See Locks, written \`${link}\`.`)
    rmSync(folder, { recursive: true })
    expect(rulesOf('## Rules\n\n~~~\n## Example\n- code\n~~~\n\n- Sync first.')).toEqual(['Sync first.'])
  })
})

test('a heading is a section however it is written', () => {
  const lesson = lessonOf('One\n---', ' ## Two ##', '<!--\n## Hidden\n-->')
  expect(sectionsOf(piecesOf(lesson)).map(({ title }) => title)).toEqual(['', 'One', 'Two'])
})

test('an export replaces every form of link to a lesson', () => {
  const table = '| a |\n|---|\n| `x\\|y` [d](01-a.md) |'
  const lesson = lessonOf(
    '> [a\n> b](01-a.md "Title") and [`v[0]`](<01-a.md>) and [c][r]',
    table,
    '[r]: 01-a.md',
  )
  expect(markdown(lesson)).toContain('> a\n> b (lesson 01) and `v[0]` (lesson 01) and c (lesson 01)')
  expect(markdown(lesson)).toContain('| `x\\|y` d (lesson 01) |')
})

describe('folds', () => {
  test.each([
    '<details>\n<summary>R&amp;D</summary>\nThe *BODY*.\n</details>',
    '<details><summary>R&amp;D</summary>The *BODY*.</details>',
    '<DETAILS open>\n    <SUMMARY>R&amp;D</SUMMARY>\n    The *BODY*.\n</DETAILS>',
    '<br>\n<details>\n\n<summary>R&amp;D</summary>\n\n- The *BODY*.\n  </details>',
  ])('%j has its title and its body everywhere', (source) => {
    const lesson = lessonOf(source, 'AFTER')
    expect(text(source)).toMatch(/^R&D\s+(?:• )?The BODY\.$/)
    expect(markdownForScreenReader(source, 80).map(lineText).join(' ')).toMatch(/^R&D\s+The BODY\.\s*$/)
    expect(piecesOf(lesson).find(({ kind }) => kind === 'fold')).toMatchObject({ title: 'R&D' })
    expect([foldOf(lesson, 'BODY'), foldOf(lesson, 'AFTER')]).toEqual(['#fold-1', null])
    expect(website(lesson)).toContain('<summary>R&amp;D</summary><span id="fold-r-amp-d">')
    expect([foldsAt(website(lesson), '<em>BODY'), foldsAt(website(lesson), 'AFTER')]).toEqual([1, 0])
    expect([foldsAt(viewed(markdown(lesson)), 'BODY'), foldsAt(viewed(markdown(lesson)))]).toEqual([1, 0])
  })

  test('the end of an inner fold leaves the outer one open', () => {
    const lesson = lessonOf(fold('Hint', fold('Solution', 'INNER'), 'OUTER', FIGURE), 'AFTER')
    expect([foldOf(lesson, 'OUTER'), foldOf(lesson, 'AFTER')]).toEqual(['#fold-1', null])
    expect(countedCells(lesson)).toEqual([])
  })

  test('a block directly below a tag stays code, so that the ids of cells stay', () => {
    const lesson = lessonOf(`<details>\n${fence('scenario', 'help')}\n</details>`, fence('scenario', 'show'))
    expect(cellsOf(lesson)).toMatchObject([{ id: 'cell-1', source: 'show' }])
    expect(website(lesson)).toMatch(/<details>\s*<pre class="code">.*help/)
  })

  test("a worksheet's tasks are outside the fold that has the first question", () => {
    const sheet = withoutAnswers(inputOf(lessonOf(fold('Quiz', 'BEFORE', PREDICTION))))
    const html = viewed(exportMarkdown(sheet))
    expect([foldsAt(html, 'BEFORE'), foldsAt(html, 'Your tasks')]).toEqual([1, 0])
  })
})

describe('an unbalanced tag is shown as text', () => {
  test.each([
    ['<details>\n<summary>An aside</summary>', '<details>'],
    ['Use the <details> element.', '<details>'],
    ['> <details>\n\n</details>', '</details>'],
    ['A cluster of 10<sup>3 nodes.', '10<sup>3'],
    ['Press <kbd>Enter.', '<kbd>Enter'],
  ])('%j hides nothing', (source, shown) => {
    const lesson = lessonOf(source, '## Second', 'REST', FIGURE)
    expect(terminal(lesson)).toContain(shown)
    expect([foldOf(lesson, 'REST'), countedCells(lesson)]).toEqual([null, ['run']])
    for (const html of [website(lesson), viewed(markdown(lesson)), viewed(jupyter(lesson))]) {
      expect(html).not.toMatch(/<su[bp]>|<kbd>|<!--|<summary>An/)
      expect(foldsAt(html, '<p>REST')).toBe(0)
    }
  })

  test.each([
    '</details>',
    'An aside.</DETAILS>',
    '<div>\n</details>',
    fence('question id=q', 'Why? </details>\n----\nBecause.'),
  ])("%j doesn't reveal an answer", (source) => {
    expect(foldsAt(website(lessonOf(PREDICTION, 'Well.', source, 'ANSWER')).toLowerCase(), '<p>answer')).toBe(
      1,
    )
  })

  test("and doesn't end the fold around the evidence", () => {
    const lesson = parseLesson('42-a.md', joinSource(`${FRONT}Text.\n`, '# Evidence\n\n</details>\n\nMORE\n'))
    expect([foldOf(lesson, 'MORE'), foldsAt(website(lesson), 'MORE')]).toEqual(['#fold-1', 1])
  })

  test('whatever surrounds it', { tags: 'full' }, () => {
    const tags = [
      '<details>',
      '</details>',
      '<summary>',
      '</summary>',
      '<sup>',
      '</sup>',
      '<div>',
      '<!--',
      '-->',
    ]
    const piece = fc.constantFrom(
      ...tags,
      '`',
      '\n',
      '\n\n',
      '> ',
      '- ',
      '    ',
      '## ',
      'a',
      '*',
      '|\n|-|\n|',
    )
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 10 }), (pieces) => {
        const lesson = lessonOf(pieces.join(''), 'REST')
        expect([foldOf(lesson, 'REST'), foldsAt(website(lesson), 'REST')]).toEqual([null, 0])
      }),
      { numRuns: 500, seed: 1 },
    )
  })
})

describe("a prediction's answer", () => {
  test.each([
    ['a card', [CARD, '## Ties', FIGURE]],
    ['a sentence in the same section', ['Three sites.', '### Ties', FIGURE]],
    ['a card, if it has no figure', [CARD, '## Ties', 'SPOILER']],
  ])('stays hidden when a heading follows %s', (_, blocks) => {
    const lesson = lessonOf('## Question', PREDICTION, ...blocks, '## Next', 'LATER')
    expect([foldsAt(website(lesson), 'SPOILER'), foldsAt(website(lesson), 'LATER')]).toEqual([1, 0])
    // Without a figure in the same section, plain text answers at once.
    expect(terminal(lesson)).toMatch(/They overlap.*Ties.*SPOILER/s)
  })

  test("ends with the question's section, even if its figure comes later", () => {
    const lesson = lessonOf('## Question', PREDICTION, 'REASON', '## Ties', FIGURE)
    expect([foldsAt(website(lesson), 'REASON'), foldsAt(website(lesson), 'SPOILER')]).toEqual([1, 0])
  })

  test('is not quoted by the search when a heading precedes it', () => {
    const entries = lessonEntries(lessonOf(PREDICTION, '## Ties', 'SPOILER'))
    expect(entries.at(-1)).toMatchObject({ paragraphs: [], spoilers: ['SPOILER'] })
  })

  test.each([
    ['a card', [CARD]],
    ['a card and a heading', [CARD, '## Ties']],
    ['a comment in code', ['Run this:', fence('sh', 'make\n# twice')]],
  ])('has its first frame beside the question, after %s', (_, blocks) => {
    const lesson = lessonOf(PREDICTION, ...blocks, FIGURE)
    expect(previewedCell(lesson, cellsOf(lesson)[0]!)?.id).toBe('run')
  })
})

test('a line break in a table reaches other programs', () => {
  expect(jupyter(lessonOf('| a |\n|---|\n| one<br/>two<BR />three |'))).toContain('one<br/>two<BR />three')
})

/** These took minutes or ran out of memory. */
test('many tags within the limits are rendered', { tags: 'full' }, () => {
  const lines = (piece: string, count: number) => `${piece.repeat(count / 50)}\n`.repeat(50)
  expect(text(lines('x<sup>2</sup> ', 12_000)).match(/x²/g)).toHaveLength(12_000)
  const comments = lessonOf(`<div>\n${lines('<!--', 100_000)}\nThe end.`)
  for (const shown of [terminal(comments), website(comments)]) {
    expect(shown).toContain('The end.')
    expect(shown).not.toContain('!--')
  }
})
