/** Tests that exported Markdown needs nothing from the course, and shows no raw markup in other programs. */
import { marked } from 'marked'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { setPhrases } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { setTranslator } from '../../../src/lessons/format/language/translator.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { useLanguage } from '../../../src/lessons/translate/useLanguage.ts'
import { cheatSheetDocument, cheatSheetOf } from '../../../src/teaching/export/cheatSheet.ts'
import { type ExportInput, exportJupyter, exportMarkdown } from '../../../src/teaching/export/index.ts'
import { cell, lessonOf } from '../../learner/review/lessons.ts'

const lessonWith = (body: string): Lesson => lessonOf('42-small.md', 'Small', 'Tools', body)
const render = (markdown: string): string => marked.parse(markdown, { async: false })
const predict = (option: string, reason = 'Because.'): string =>
  cell('predict', `Which?\n- [x] ${option} :: ${reason}\n- [ ] Other :: No.`)

function inputOf(lesson: Lesson): ExportInput {
  const notebook = new LessonRun(lesson, SESSION_INPUT)
  notebook.runAll()
  return { lesson, cells: notebook.cells }
}

function markdownHtml(lesson: Lesson): string {
  return render(exportMarkdown(inputOf(lesson)))
}

function jupyterHtml(lesson: Lesson): string {
  const cells: { cell_type: string; source: string[] }[] = JSON.parse(exportJupyter(inputOf(lesson))).cells
  return cells.flatMap((one) => (one.cell_type === 'markdown' ? render(one.source.join('')) : [])).join('')
}

describe.each([
  ['Markdown', markdownHtml],
  ['Jupyter', jupyterHtml],
])('%s', (_, htmlOf) => {
  test.each([
    ['Yes: `n1` can vote', 'Yes: <code>n1</code> can vote'],
    ['**Never `a`**, *or* ~~b~~', '<strong>Never <code>a</code></strong>, <em>or</em> <del>b</del>'],
    ['`<details> & $x$`', '<code>&#60;details&#62; &#38; &#36;x&#36;</code>'],
    ['2 \\* 3', '2 &#42; 3'],
    ['Only $x + \\$', 'Only <span>&#36;</span>x + <span>&#36;</span>'],
    ['[Locks](08-locks.md) or [this](https://a.org)', 'Locks (lesson 08) or this (https://a.org)'],
  ])('shows %s as HTML in an option and in the title of a fold', (markdown, html) => {
    for (const body of [predict(markdown), `<details><summary>${markdown}</summary>\n\nText.\n\n</details>`])
      expect(htmlOf(lessonWith(body))).toContain(`<summary>${html}</summary>`)
  })

  test('names the command for an exercise instead of linking to its file', () => {
    expect(htmlOf(lessonWith('In [**or-set**](../exercises/06-or-set/task.md) you merge.'))).toContain(
      'In <strong>or-set</strong> (<code>npx --no-install splitbrain check or-set</code>) you merge.',
    )
  })

  test("has no link to a lesson's file in a card, a reason or a caption", () => {
    const link = '[locks](08-locks.md)'
    const body = [
      cell(
        'algorithm id=card protocol=two-phase-commit',
        '# Title: Card\n# Conventions: standard\nOn a request | on.begin\n  ask everybody | send prepare',
      ),
      predict('This', `See ${link}.`),
      cell('scenario', `# Figure: Unlike ${link}\ncluster two-phase-commit\ncrash tm`),
    ]
    const html = htmlOf(lessonWith(body.join('')))
    expect(html).not.toContain('<a ')
    for (const text of ['algorithm card (lesson 01)', 'See locks (lesson 08)', 'Unlike locks (lesson 08)'])
      expect(html).toContain(text)
  })
})

test('a link within the lesson stays only where the viewer has its anchor', () => {
  const lesson = lessonWith('[Here](#part-1-disks), not [there](#fold-more).\n\n## Part 1: Disks')
  expect(markdownHtml(lesson)).toContain('<a href="#part-1-disks">Here</a>, not there.')
  expect(jupyterHtml(lesson)).toContain('Here, not there.')
})

test('a cheat sheet links to no file, and cites no source that it lacks', () => {
  const lesson = lessonWith('## Takeaways\n\n- Use [locks](08-locks.md), says [Gray](#source-1).')
  expect(cheatSheetDocument(cheatSheetOf('All', [lesson]))).toContain('Use locks (lesson 08), says Gray.')
})

describe("a notebook's Jupyter export", () => {
  const source = `# Notes\n${cell('scenario', 'cluster two-phase-commit\ncrash tm\nshow timeline')}`
  const exported = (): string => exportJupyter(inputOf(parseNotebook('/private/ann/my notes.md', source)))

  test('says how to open the notebook, without its folder', () => {
    expect(exported()).toContain("`npx --no-install splitbrain notebook 'my notes.md'`")
    expect(exported()).not.toContain('/private/ann')
  })

  test('has its instructions in the language of the reader', { tags: 'full' }, () => {
    useLanguage('zh-CN', packageRoot())
    onTestFinished(() => {
      setTranslator(null)
      setPhrases('en', {})
    })
    expect(exported()).toMatch(/内核.*<summary>文字版<\/summary>/s)
    expect(exported()).not.toMatch(/no kernel|as text/)
  })
})
