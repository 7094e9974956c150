/** Tests screen reader output, which replaces diagrams with sentences and symbols with words. */

import { expect, test } from 'vitest'
import { newLessonRun, runAllCells } from '../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { reportLines } from '../../cli/lines/exercise/report.ts'
import { lineText, type View } from '../../src/core/base/views/view.ts'
import { markdownForScreenReader } from '../../src/core/draw/markdown/screenReader.ts'
import { spokenText } from '../../src/core/draw/spokenText.ts'
import { renderView } from '../../src/core/draw/text.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { EXERCISE, reportOf } from './fakes.ts'
import { lessonAloud } from './printedLesson.ts'

/** Matches the symbols that screen readers spell out or skip, such as arrows, boxes and bullets. */
const SIGNS = /[\u2190-\u23ff\u2500-\u27bf\u2b00-\u2bff•·…»]/

const LESSON = parseLesson(
  '09-aloud.md',
  `---
title: Aloud
unit: Tests
minutes: 5
exercises: [two-phase-commit]
sources: [Gray 1978]
---

# Why → how

Read [this](https://example.org/) · then:

| sign | means |
|---|---|
| ✓ | n ≥ 2 |

1. first
2. second

---

\`\`\`predict
Who ≠ who?
- [ ] nobody :: It is not.
- [x] **all** :: It is.
\`\`\`

\`\`\`scenario id=one
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
show timeline
show state
\`\`\`

\`\`\`ts id=two
bars("votes", { a: 1, b: 2 })
----
\`\`\`

\`\`\`scenario id=three
cluster two-phase-commit tm rm1 rm2 rule.mayCommit=majority
explore AC1 depth=2
\`\`\`
`,
)

function textOf(lines: ReturnType<typeof lessonAloud>): string {
  return lines.map((line) => lineText(line).trimEnd()).join('\n')
}

test('renders a lesson as sentences without symbols', { tags: 'full' }, async () => {
  const text = textOf(lessonAloud(await runAllCells(LESSON), 100))
  expect(text).not.toMatch(SIGNS)
  for (const part of [
    'Lesson 09: Aloud. Tests. 5 minutes.',
    'Section: Why to how',
    'Read this (https://example.org/), then:',
    'sign: check mark; means: n at least 2.',
    '1. first\n2. second',
    'Question: Who is not who?\nAnswer 1: nobody\nAnswer 2: all',
    '\n\nAnswer 1 is wrong: nobody\nIt is not.\nAnswer 2 is right: all\nIt is.\n\nFigure 9.2',
    'Run one.\nCommand: cluster two-phase-commit tm rm1 rm2\nCommand: request client tm begin tx=t1',
    'Step 1: client sends the request',
    'TypeScript two:\nbars("votes", { a: 1, b: 2 })\nIt prints:\nvotes.\na: 1.\nb: 2.',
    'Next, start the exercise:\nsplitbrain check two-phase-commit',
    'Source: [1] Gray 1978.',
  ])
    expect(text).toContain(part)
})

test('no lesson of the course contains symbols before it is run', { tags: 'full' }, () => {
  for (const lesson of readLessons().lessons) {
    const text = textOf(lessonAloud(newLessonRun(lesson), 80))
    expect(
      text.split('\n').filter((line) => SIGNS.test(line)),
      lesson.id,
    ).toEqual([])
  }
})

test('renders failing and passing reports without symbols', () => {
  const options = {
    width: 80,
    ascii: false,
    aloud: true,
    hints: 1,
    brief: false,
    keys: false,
    exercise: EXERCISE,
    next: [],
  }
  const failed = reportLines(reportOf(false), options).map(lineText).map(spokenText).join('\n')
  expect(failed).not.toMatch(SIGNS)
  expect(failed).toContain('Failed: ')
  expect(failed).toContain('Step 1: rm1 receives prepare from tm.')
  const passed = reportLines(reportOf(true), options).map(lineText).map(spokenText).join('\n')
  expect(passed).not.toMatch(SIGNS)
  expect(passed).toContain('Passed: ')
})

test('renders a table as one sentence per row', () => {
  const table: View = {
    kind: 'table',
    columns: ['node', 'state'],
    rows: [
      [{ text: 'n1' }, { text: 'term=1' }],
      [{ text: 'n2' }, { text: '' }],
    ],
  }
  expect(textOf(renderView(table, { width: 80, sentences: true }))).toBe(
    'node: n1; state: term=1.\nnode: n2.',
  )
})

test.each([
  ['  a → b', '  a to b'],
  ['The ✗ is', 'The cross is'],
  ['── wire ──', 'wire'],
  ['plain - words', 'plain - words'],
  ['3 held · 1 open', '3 held, 1 open'],
  ['Paxos — a vote', 'Paxos, a vote'],
  ['Grüße', 'Grüße'],
])('%j is read as %j', (text, spoken) => {
  expect(spokenText(text)).toBe(spoken)
})

test('renders block quotes and code blocks', () => {
  expect(textOf(markdownForScreenReader('> said\n\n```ts\nconst a = 1\n```\n', 80))).toBe(
    'said\n\nCode:\n  const a = 1\n',
  )
})

test("a lab's request is read once, in its timeline", () => {
  const lesson = readLessons().lessons.find(({ id }) => id === 'serializability')!
  const parts = lesson.parts.filter(({ cell }) => cell?.kind === 'lab' && cell.source.includes('dr_bob'))
  const text = lessonAloud(newLessonRun({ ...lesson, parts }), 200)
    .map(lineText)
    .join('\n')
  expect(text.match(/UPDATE duty SET oncall=0 WHERE who='dr_bob'/g)).toHaveLength(1)
})
