/** Tests that a worksheet reveals no answers, for every lesson and format. */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { plain } from '../../../src/core/base/views/view.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { cellsOf, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { IDLE } from '../../../src/lessons/run/cellState.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import type { ExportInput } from '../../../src/teaching/export/exportInput.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { beforeQuestions, withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'

const FORMATS = { html: exportHtml, md: exportMarkdown, ipynb: exportJupyter }

/** Fakes a completed lesson in which every run has printed a unique marker. */
function played(lesson: Lesson): ExportInput {
  const cells = cellsOf(lesson).map((cell) => ({
    cell,
    ...IDLE,
    status: 'done' as const,
    output: isRun(cell) ? { kind: 'lines' as const, lines: [plain(`printed-by-${cell.id}.`)] } : null,
  }))
  return { lesson, cells }
}

/** Strips markup, quotes and line breaks, leaving only the words. */
function wordsOf(text: string): string {
  return text
    .replace(/\\n",\s+"|\\n/g, ' ')
    .replace(/<\/?[a-z][a-z0-9]*(?: [^<>]*)?>/g, '')
    .replace(/&#?\w+;|[^\p{L}\p{N}.-]+/gu, ' ')
}

const { lessons } = loadCourse('lessons')
/** The lessons that `npm test` exports. */
const SAMPLE = ['first-faults', 'two-phase-commit']

/** The answers that a lesson's worksheet must hide. */
interface Secrets {
  readonly count: number
  revealedIn(text: string): readonly string[]
}

function secretsOf(whole: ExportInput): Secrets {
  const seen = beforeQuestions(whole.lesson)
  const read = wordsOf(exportMarkdown({ ...whole, lesson: seen }))
  const secrets = cellsOf(whole.lesson).flatMap((cell) => {
    if (cell.kind === 'predict') return cell.answers.map(({ reason }) => reason)
    if (isRun(cell) && !cellsOf(seen).some(({ id }) => id === cell.id)) return [`printed-by-${cell.id}.`]
    return cell.kind === 'challenge' ? [cell.solution.join('\n')] : []
  })
  // Ignore very short secrets, which could appear in any text by chance.
  const long = secrets.map((secret) => wordsOf(secret).trim()).filter((words) => words.length > 12)
  return {
    count: long.length,
    revealedIn: (text) => long.filter((words) => text.includes(words) && !read.includes(words)),
  }
}

for (const lesson of lessons)
  describe(lesson.file, { tags: SAMPLE.includes(lesson.id) ? [] : ['full'] }, () => {
    let whole: ExportInput
    let secrets: Secrets
    beforeAll(() => {
      whole = played(lesson)
      secrets = secretsOf(whole)
    })

    test.each(Object.entries(FORMATS))('as %s', (_, format) => {
      const text = wordsOf(format(withoutAnswers(whole)))
      expect(secrets.revealedIn(text)).toEqual([])
      expect(text).not.toMatch(/Evidence:|For the corrected statement/)
      // As a control, the full export must contain most of the secrets.
      expect(secrets.revealedIn(wordsOf(format(whole))).length).toBeGreaterThan(secrets.count * 0.8)
    })
  })

const SMALL = parseLesson(
  '01-small.md',
  `---
title: Small
unit: Tools
sources: []
---

A story.

\`\`\`scenario id=first
cluster deposit shop bank
\`\`\`

## The answer is lost

\`\`\`predict
How often?
- [x] Twice :: It asks again.
- [ ] Once :: It does not.
\`\`\`

So it was twice.

\`\`\`scenario id=twice
request ann shop pay id=o1
deliver all
\`\`\`

\`\`\`scenario id=thrice
deliver all
\`\`\`
`,
)

test('keeps the text before the first question, then only the questions and the runs that answer them', () => {
  expect(exportMarkdown(withoutAnswers(played(SMALL)))).toBe(`# Small

*Tools · ${SMALL.minutes} minutes*

A story.

Run \`first\`:

\`\`\`text
> cluster deposit shop bank

printed-by-first.
\`\`\`

## Your tasks

What follows in the lesson tells the answers, so it is not on this sheet. Work with the lesson open: \`npx --no-install splitbrain learn small\`.

### Task 1

**What do you expect?** How often?

- Twice
- Once

To see it, run this:

\`\`\`text
> cluster deposit shop bank
> request ann shop pay id=o1
> deliver all
\`\`\`
`)
})

test('leaves a lesson without questions unchanged', () => {
  const lesson = parseLesson(
    '01-small.md',
    readFileSync('lessons/01-first-faults.md', 'utf8').split('## Reproduce the double payment')[0]!,
  )
  expect(exportMarkdown(withoutAnswers(played(lesson)))).toBe(exportMarkdown(played(lesson)))
})
