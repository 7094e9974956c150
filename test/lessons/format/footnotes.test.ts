/** Tests that footnotes are rendered in every medium, and that `audit` reports those that aren't. */

import { expect, test } from 'vitest'
import { openingOf } from '../../../cli/lines/map/itemDetail.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { lessonMedia, mediaOf } from '../../../src/lessons/format/media/mediaOf.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { outlineOf } from '../../../src/lessons/format/structure/outline.ts'
import { replaceLesson } from '../../../src/lessons/translate/passages.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { previewTags } from '../../../src/teaching/export/linkPreview.ts'
import { withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'

const text = (markdown) => renderMarkdown(markdown, 80).map(lineText).join('\n').trim()
const problems = (markdown) => mediaOf([{ markdown }]).problems.map(({ raw }) => raw)

test.each([
  ['A[^x] b.\n\nNext.\n\n[^x]: Word', 'A¹ b.\n\n│ ¹ Word\n\nNext.'],
  ['A[^b][^a]\n\nB[^B]\n\n[^a]: One\n[^b]: Two\nlines', 'A¹ ²\n\n│ ¹ Two lines\n\n│ ² One\n\nB¹'],
  ['[^注]: *First*.\n\n    Second.\n\n- a[^注]\n- b', '• a¹\n• b\n\n│ ¹ First.\n│ \n│ Second.'],
  ['| a |\n|---|\n| **b[^1]** |\n\n[^1]: c\n## Next', 'a\n──\nb¹\n\n│ ¹ c\n\nNext'],
  ['`[^1]`, \\[^1] and a[^1]\n\n[^1]: b', '[^1], [^1] and a¹\n\n│ ¹ b'],
])('%j has its notes below the block that refers to them', (markdown, shown) => {
  expect(text(markdown)).toBe(shown)
  expect(htmlWriter().prose(markdown)).toContain('<blockquote>\n<p><sup>1</sup> ')
  expect(markdownForScreenReader(markdown, 80).map(lineText).join()).not.toContain(']:')
  expect(problems(markdown)).toEqual([])
})

test.each([
  ['no definition', 'A[^1]', 'A[^1]'],
  ['no reference', '[^1]: Word', '[^1]: Word'],
  ['two definitions', 'A[^1]\n\n[^1]: One\n[^1]: Two', '[^1]: Two'],
  ['its reference in a heading', '## A[^1]\n\n[^1]: Word', '[^1]: Word'],
  ['a reference to itself', 'A[^1]\n\n[^1]: See[^1]', 'See[^1]'],
])('a footnote with %s stays visible, and is reported', (_, markdown, shown) => {
  expect(text(markdown)).toContain(shown)
  expect(problems(markdown)).toContain('[^1]')
})

const lesson = parseLesson(
  '01-quorums.md',
  `---
title: Quorums
unit: Notes
---

Two majorities overlap.[^why]

## Failures

\`\`\`predict id=how-many
How many of five nodes may fail?
- [x] Two :: Three remain.
- [ ] Three :: Two remain.
\`\`\`

Two may fail.[^answer]

[^why]: Count the nodes.
[^answer]: Three are a majority.
`,
)

test.each([exportHtml, exportMarkdown, exportJupyter])('$name finds definitions beyond a cell', (write) => {
  const written = write({ lesson, cells: [] })
  expect(written).toMatch(
    /overlap\.<sup>1<.*<sup>1<\/sup> Count the nodes.*How many.*<sup>2<\/sup> Three are/s,
  )
  expect(written).not.toMatch(/\[\^(?:why|answer)/)
})

test('a worksheet has the notes of its own text, and not those of the answers', () => {
  const sheet = exportMarkdown(withoutAnswers({ lesson, cells: [] }))
  expect(sheet).toContain('<sup>1</sup> Count the nodes.')
  expect(sheet).not.toContain('Three are a majority')
})

test("a lesson's footnotes are no problem, and don't move the lines that `audit` names", () => {
  expect(lessonMedia(lesson).problems).toEqual([])
  expect(outlineOf(lesson.parts).find(({ role }) => role === 'heading').line).toBe(8)
})

test('a translation keeps its footnotes', () => {
  const translated = replaceLesson(lesson, ({ texts }) => texts.map((one) => one.toUpperCase()))
  expect(exportMarkdown({ lesson: translated, cells: [] })).toMatch(
    /COUNT THE NODES\.\n.*2<\/sup> THREE ARE/s,
  )
})

test.each([
  [
    'A[^flp-1985] b[^注一]\n\n[^flp-85]: One\n\n[^注1]: Two',
    ['[^flp-1985]', '[^注一]', '[^flp-85]', '[^注1]'],
  ],
  ['The classes [^a-z], [^a-zA-Z0-9_] and [^,;]', []],
  ['[^a-b]: Unused', ['[^a-b]']],
  ['[[Quorums]], [[Leases|leases]], `[[code]]` and [[1, 2]]', ['[[Quorums]]', '[[Leases|leases]]']],
])('in %j, `audit` reports %j', (markdown, labels) => {
  expect(problems(markdown)).toEqual(labels)
})

test.each(['- a[^1]\n\n  [^1]: b', '> a[^1]\n>\n> [^1]: b'])(
  'the advice for %j says where a note goes',
  (markdown) => {
    expect(mediaOf([{ markdown }]).problems[0].remedy).toContain('outside any list or quote')
  },
)

test("a lesson's summaries leave out the marks of its footnotes", () => {
  expect(openingOf({ kind: 'lesson', lesson })).toEqual(['Two majorities overlap.'])
  const main = [htmlWriter().prose('Ticket 1.[^a][^b] Of 10<sup>3</sup>.\n\n[^a]: One\n[^b]: Two')]
  const [description] = previewTags({ title: 'C' }, { name: 'a.html', title: 'T', main })
  expect(description).toContain('"Ticket 1. Of 10³."')
})
