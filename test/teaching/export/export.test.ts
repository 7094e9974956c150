/** Tests that exported lessons are complete, self-contained and safe to open. */
// @module-tag full

import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { readLessonSource } from '../../../src/lessons/format/lessonSource.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { setupOf } from '../../../src/lessons/format/setup.ts'
import { runLesson } from '../../../src/lessons/run/kernel/runLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { exportPictures } from '../../../src/teaching/export/exportPictures.ts'

const FILE = '09-two-phase-commit.md'

function runAll(file: string, source: string) {
  const lesson = parseLesson(file, source)
  const notebook = new LessonRun(lesson, SESSION_INPUT)
  notebook.runAll()
  return { lesson, cells: notebook.cells }
}

/** A real lesson. It contains TypeScript, so it runs on a kernel. */
const real = await runLesson(
  parseLesson(FILE, readLessonSource('lessons', FILE)),
  SESSION_INPUT,
  kitFile('kernel.js'),
)

function small(body: string) {
  return runAll(
    '01-small.md',
    `---\ntitle: Small & <odd>\nunit: Tools\nminutes: 5\nneeds: []\nexercises: []\nsources:\n  - A paper\n---\n\n${body}\n`,
  )
}

describe('HTML export', () => {
  test('includes every cell and the output of every run', () => {
    const html = exportHtml(real)
    for (const { cell } of real.cells) {
      if (cell.kind === 'scenario') expect(html).toContain(`id="run-${cell.id}"`)
      if (cell.kind === 'claim') expect(html).toContain(`id="claim-${cell.id}"`)
    }
    expect(html.match(/class="predict"/g)).toHaveLength(
      real.cells.filter((c) => c.cell.kind === 'predict' || c.cell.kind === 'question').length,
    )
    expect(html).toContain('Holds in all 75,220 states')
    expect(html).toContain('For the corrected statement,')
    expect(html).not.toContain('the cells do not show it')
  })

  test('has no scripts or external resources', () => {
    const html = exportHtml(real)
    expect(html).not.toMatch(/<script|<link|<img|<iframe|@import|url\(|\bsrc=|\bon[a-z]+=/i)
    expect(html.startsWith('<!doctype html>\n<html lang="en">')).toBe(true)
  })

  test('escapes disallowed HTML', () => {
    const html = exportHtml(
      small(
        'Look: <script>alert(1)</script> <b onclick="x()">b</b> [here](javascript:alert(1)) [there](https://example.org/a?b="c")\n\n<!-- not shown -->\n\n<iframe src="x"></iframe>',
      ),
    )
    expect(html).toContain('&lt;script&gt;')
    expect(html).toContain('&lt;iframe src=&quot;x&quot;&gt;')
    expect(html).not.toMatch(/<script|<iframe|<b onclick|href="javascript|not shown/)
    expect(html).toContain('<title>Small &amp; &lt;odd&gt; · Splitbrain</title>')
  })

  test('keeps collapsible sections and answers collapsed', () => {
    const html = exportHtml(
      small(
        '<details><summary>Also said</summary>\n\nmore\n\n</details>\n\n```predict\nWhich?\n- [x] this :: because\n- [ ] that :: no\n```',
      ),
    )
    expect(html).toContain('<details><summary>Also said</summary>')
    expect(html).toContain(
      '<details><summary>this</summary><p><b class="good">Correct.</b> because</p></details>',
    )
  })
})

describe('Markdown export', () => {
  test('has the caption and the written narration of a figure, as Jupyter does', () => {
    const input = small(
      '```scenario\n# Figure: A crash\ncluster two-phase-commit\n#: tm fails.\ncrash tm\n```',
    )
    expect(exportMarkdown(input)).toMatch(
      /\*\*Figure 1\.1\*\* A crash\n.*\n1\. tm fails\.\n\n<details>.*> cluster/s,
    )
    expect(JSON.parse(exportJupyter(input)).cells[1].source.join('')).toBe(
      '**Figure 1.1** A crash\n\n1. tm fails.',
    )
  })

  test('includes the commands and output of every run', () => {
    const text = exportMarkdown(real)
    for (const { cell } of real.cells)
      if (cell.kind === 'scenario') {
        const lines = cell.commands.map((command) => `> ${command.text}`)
        const folded = setupOf(cell)?.length ?? 0
        for (const block of [lines.slice(0, folded), lines.slice(folded)])
          expect(text).toContain(block.join('\n'))
        // A figure that selects what it shows exports that selection instead of its recorded pictures.
        if (cell.expected !== null && !cell.source.includes('# Show:')) expect(text).toContain(cell.expected)
      }
    expect(text).toMatch(/^# Two-phase commit\n/)
  })

  test('uses fences longer than any backticks in the content', () => {
    const text = exportMarkdown(small('```scenario\ncluster nobody ```\n```'))
    expect(text).toContain('````text\n> cluster nobody ```')
  })
})

test('exports each diagram under the name of its cell', () => {
  const pictures = exportPictures(real)
  expect(pictures.map((one) => one.name)).toContain('in-doubt.svg')
  expect(new Set(pictures.map((one) => one.name)).size).toBe(pictures.length)
  for (const { svg } of pictures) expect(svg).toMatch(/^<svg [^>]*role="img"[\s\S]*<\/svg>\n$/)
})

test('a cell that has not run is exported without output, and its claim as unproven', () => {
  const lesson = parseLesson(FILE, readLessonSource('lessons', FILE))
  const idle = { lesson, cells: new LessonRun(lesson, SESSION_INPUT).cells }
  expect(exportPictures(idle).map(({ name }) => name)).toEqual([
    'two-databases.svg',
    'commit-point.svg',
    'participant-states.svg',
  ])
  expect(exportHtml(idle)).toContain('to see it.')
})
