/** Tests takeaways, interview questions, conclusions of claims and renamed headings, from source to export. */

import { describe, expect, test } from 'vitest'
import { countedCells } from '../../../cli/lines/lesson/pieces.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { currentHeading, headingsOf } from '../../../src/lessons/format/structure/headings.ts'
import { takeawaysOf } from '../../../src/lessons/format/structure/mainLine.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'
import { lessonAloud, linearLesson } from '../../cli/printedLesson.ts'

const lessonOf = (body: string) =>
  parseLesson('42-retries.md', `---\ntitle: Retries\nunit: Tools\n---\n${body}`)
const cell = (info: string, text: string) => `\n\`\`\`${info}\n${text}\n\`\`\`\n`
const search = (flaw: string) =>
  `cluster deposit shop bank ${flaw}\nrequest ann shop pay id=o1\nexplore EffectOnce dups=1`

const lesson = lessonOf(`
## Deduplication
<!-- formerly: Knowing it again -->
${cell('scenario id=careless', search('rule.isNew=always'))}
${cell('scenario id=careful', search(''))}
${cell('claim id=R-1 verdict=false literal=careless:EffectOnce fixed=careful:EffectOnce', '"Retries are free."\n----\nOnly with deduplication.')}
## Takeaways

- **Problem:** a retry repeats the effect.
${cell('question id=safe see=careless', 'When is a retry safe?\n----\nWhen it is idempotent.')}`)

const notebook = new LessonRun(lesson, { protocols, alternatives, commands })
notebook.runAll()
const input = { lesson, cells: notebook.cells }
const textOf = (lines: ReturnType<typeof linearLesson>) =>
  lines.map((line) => line.map(({ text }) => text).join('')).join('\n')

describe.each([
  ['plain text', () => textOf(linearLesson(notebook, 80, undefined, true))],
  ['a screen reader', () => textOf(lessonAloud(notebook, 80, undefined, true))],
  ['HTML', () => exportHtml(input)],
  ['Markdown', () => exportMarkdown(input)],
  ['Jupyter', () => exportJupyter(input)],
])('in %s', (_, render) => {
  test('a question is followed by its answer and by the figure that demonstrates it', () => {
    expect(render()).toMatch(/When is a retry safe\?.*When it is idempotent\..*See Figure 42\.1\./s)
  })

  test('a conclusion comes between the verdict and the evidence', () => {
    expect(render()).toMatch(
      /False\..*Only with deduplication\..*EffectOnce is violated in the run “careless”/s,
    )
  })

  test('a former heading is not displayed', () => {
    expect(render()).not.toContain('Knowing it again')
  })
})

test.each([linearLesson, lessonAloud])(
  'without the commands, a claim has its conclusion but no evidence',
  (render) => {
    const text = textOf(render(notebook, 80))
    expect(text).toContain('Only with deduplication.')
    expect(text).not.toContain('in the run “careless”')
  },
)

test('a worksheet asks the question but reveals no answer, conclusion or takeaway', () => {
  for (const sheet of [exportHtml(withoutAnswers(input)), exportMarkdown(withoutAnswers(input))]) {
    expect(sheet).toContain('When is a retry safe?')
    expect(sheet).not.toMatch(/idempotent|Only with deduplication|repeats the effect/)
  }
})

test('the takeaways are the parts below their heading', () => {
  expect(takeawaysOf(lesson)).toMatchObject([
    { markdown: expect.stringMatching(/^\s*- \*\*Problem/) },
    { cell: { id: 'safe' } },
  ])
  expect(takeawaysOf(lessonOf(cell('text', '## Takeaways\nin a code block')))).toEqual([])
})

test('a question is not needed to finish the lesson, and shifts no generated id', () => {
  expect(countedCells(lesson)).toEqual(['careless', 'careful'])
  const mixed = lessonOf(
    cell('question id=q', 'A?\n----\nB.') + cell('question', 'Text') + cell('scenario', 'help'),
  )
  expect(cellsOf(mixed).map(({ id }) => id)).toEqual(['q', 'cell-1'])
})

test('a question without an answer, or with an unknown cell, is reported with its line', () => {
  expect(() => lessonOf(cell('question id=q', 'Why?'))).toThrow(
    /42-retries.md:6: .*needs a question and an answer/,
  )
  expect(() =>
    lessonOf(cell('scenario id=calm', 'help') + cell('question id=q see=clam', 'A?\n----\nB.')),
  ).toThrow(/:10: .*see=clam/)
})

test('a former heading resolves to the current one, also as a link on the web page', () => {
  expect(headingsOf(lesson)).toEqual(['Deduplication', 'Takeaways'])
  expect(currentHeading(lesson, 'Knowing it again')).toBe('Deduplication')
  expect(currentHeading(lesson, 'Something else')).toBeNull()
  expect(exportHtml(input)).toContain('id="knowing-it-again"')
})

test('folded sections and takeaways add no minutes', { tags: 'full' }, () => {
  const words = '\n\nword'.repeat(1000)
  expect(lessonOf(`${words}\n\n<details>${words}\n\n</details>\n\n## Takeaways${words}`).minutes).toBe(10)
  expect(lessonOf(`## Takeaways${words}\n\n## Appendix${words}${words}`).minutes).toBe(20)
})
