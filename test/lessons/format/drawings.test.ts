/** Tests declared drawings, from a lesson's source to each place that shows them, and wide hand-typed ones. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { slidesOf } from '../../../cli/lines/lesson/slides.ts'
import { type Line, lineText } from '../../../src/core/base/views/view.ts'
import type { Flow } from '../../../src/core/draw/declared/declaredDrawing.ts'
import { layOutFlow } from '../../../src/core/draw/declared/layOutFlow.ts'
import { parseDrawing } from '../../../src/core/draw/declared/parseDrawing.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { taskEntry } from '../../../src/lessons/search/entries.ts'
import { passagesOf, replaceLesson } from '../../../src/lessons/translate/passages.ts'
import { cheatSheetOf, cheatSheetPage } from '../../../src/teaching/export/cheatSheet.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { exportPictures } from '../../../src/teaching/export/exportPictures.ts'

const fence = (info: string, ...lines: string[]): string => [`\`\`\`${info}`, ...lines, '```', ''].join('\n')
const FLOW = fence(
  'flow id=states',
  '# Figure: States',
  'closed {good} | open / calls <fail>',
  '----',
  'closed -> open: **Trip** errors',
  'open -> closed: reset',
)
const LANES = fence(
  'lanes id=lock',
  '# Figure: A lock',
  'ann: 0-3 holds it | 3-7 ~slow | 7 DEL {bad}',
  'bob: 4- holds it',
  '# Axis: 3 expiry',
)

/** The body begins on line 5. */
const lessonOf = (body: string): Lesson => parseLesson('09-a.md', `---\ntitle: A\nunit: U\n---\n${body}`)
const proseOf = ({ parts }: Lesson): string =>
  parts.map((part) => (part.kind === 'prose' ? part.markdown : '')).join('')
const textOf = (lines: readonly Line[]): string => lines.map((line) => lineText(line).trimEnd()).join('\n')

describe('in the terminal', () => {
  test('a flow is transposed if it is too wide', () => {
    expect(`\n${textOf(renderMarkdown(FLOW, 60))}`).toMatchInlineSnapshot(`
      "
      States

                        Trip
        ╭────────╮     errors    ╭──────────────╮
        │ closed │──────────────▶│     open     │
        │        │◀──────────────│ calls <fail> │
        ╰────────╯     reset     ╰──────────────╯"
    `)
    expect(`\n${textOf(renderMarkdown(FLOW, 28))}`).toMatchInlineSnapshot(`
      "
      States

         ╭──────────────╮
         │    closed    │
         ╰──────────────╯
               │   ▲
         Trip  │   │
        errors │   │ reset
               ▼   │
         ╭──────────────╮
         │     open     │
         │ calls <fail> │
         ╰──────────────╯"
    `)
  })

  test('lanes have their own marks instead of milliseconds', () => {
    expect(`\n${textOf(renderMarkdown(LANES, 60))}`).toMatchInlineSnapshot(`
      "
      A lock

        ann  ┣━ holds it ━━━━━┫┣╌ slow ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌• DEL
        bob                          ┣━ holds it ━━━━━━━━━━━━━━━━▶
             ──────────────────┬─────────────────────────── time →
                               expiry"
    `)
  })

  test('a screen reader gets sentences', () => {
    expect(
      `\n${textOf(markdownForScreenReader(proseOf(lessonOf(FLOW + LANES)), 80))}`,
    ).toMatchInlineSnapshot(`
      "
      Figure 9.1: States.
      open: calls <fail>.
      From closed to open: Trip, errors.
      From open to closed: reset.

      Figure 9.2: A lock.
      From 0 to 3 (expiry), ann: holds it.
      From 3 (expiry) to 7, ann: slow.
      From 4 on, bob: holds it.
      At 7, ann: DEL.
      "
    `)
  })

  test('each drawing is a slide', () => {
    expect(slidesOf(lessonOf(`${FLOW}Text.\n\n${LANES}`)).map(({ kind }) => kind)).toEqual([
      'heading',
      'text',
      'text',
    ])
  })

  test('a wide hand-typed drawing scrolls, or is shown in parts, but never wraps', () => {
    const typed = fence('text', `a ${'─'.repeat(30)} b`, `c ${' '.repeat(30)} d`)
    const [left, right] = [0, 1].map((pan) =>
      textOf(renderMarkdown(typed, 24, { canOpenLinks: true, pan })).split('\n'),
    )
    expect(left!.slice(0, 2)).toEqual([`  a ${'─'.repeat(20)}`, '  c'])
    expect(right!.slice(0, 2)).toEqual([`  ${'─'.repeat(20)} b`, `${' '.repeat(23)}d`])
    expect(textOf(renderMarkdown(typed, 24))).toMatch(/a ─+\n.*\n.*part 1 of 2\n\n +─+ b\n/)
  })
})

test('no two boxes or labels of a flow overlap, and no arrow runs through a box', { tags: 'full' }, () => {
  const label = fc.constantFrom('', 'ok', 'no refutation in time', '**Cancel** 仅做记录')
  const arrow = fc.tuple(fc.nat(5), fc.nat(5), label).map(([a, b, text]) => `n${a} -> n${b}: ${text}`)
  const sources = fc.sample(fc.array(arrow, { minLength: 3, maxLength: 6 }), { seed: 1, numRuns: 30 })
  const layouts = sources.flatMap((arrows) => {
    const text = ['# Figure: F', 'n0 | n1 / 第二行 | n2', 'n3 | n4 | n5', '----', ...arrows].join('\n')
    return layOutFlow(parseDrawing({ lang: 'flow id=f', text })!.picture as Flow, 76) ?? []
  })
  // A labelled diagonal through a full grid may find no route, which `audit` reports.
  expect(layouts.length).toBeGreaterThan(sources.length * 0.75)
  for (const { parts, arrows, width } of layouts) {
    const cells = (kinds: RegExp): string[] =>
      parts
        .filter(({ kind }) => kinds.test(kind))
        .flatMap((part) =>
          Array.from(
            { length: part.width * part.height },
            (_, i) => `${part.x + (i % part.width)},${part.y + Math.floor(i / part.width)}`,
          ),
        )
    expect(width).toBeLessThanOrEqual(76)
    expect(new Set(cells(/box|label/)).size).toBe(cells(/box|label/).length)
    const boxes = new Set(cells(/box/))
    expect(
      arrows.flatMap(({ path }) => path.slice(1, -1)).filter(({ x, y }) => boxes.has(`${x},${y}`)),
    ).toEqual([])
  }
})

describe('in a lesson', () => {
  test('drawings are numbered with the cells, but shift no id of a cell', () => {
    const run = fence('scenario', 'cluster abd')
    const lesson = lessonOf(run + FLOW + run + LANES)
    expect(cellsOf(lesson).map(({ id }) => id)).toEqual(['cell-1', 'cell-2'])
    expect(Object.fromEntries(figureNumbers(lesson))).toEqual({
      'cell-1': '9.1',
      states: '9.2',
      'cell-2': '9.3',
      lock: '9.4',
    })
    expect(textOf(renderMarkdown(proseOf(lesson), 80))).toContain('Figure 9.4  A lock')
  })

  test.each(['flow', 'flow id=chart', 'lanes id=x'])('a block "%s" without a caption stays code', (info) => {
    const lesson = lessonOf(fence(info, 'st=>start: Start', 'st->e'))
    expect(textOf(renderMarkdown(proseOf(lesson), 80))).toBe('  st=>start: Start\n  st->e')
    expect(figureNumbers(lesson).size).toBe(0)
  })

  test.each([
    [
      FLOW.replace('open -> closed', 'opne -> closed'),
      /:10: no box is called "opne"; write one of closed, open/,
    ],
    [FLOW.replace('{good}', '{god}'), /:7: \{god\} is not a tone; write one of plain, good/],
    [FLOW.replace('----\n', ''), /:8: this arrow is among the boxes; write a line ----/],
    [FLOW.replace('open -> closed', 'open => closed'), /:10: this is not an arrow or a group; write/],
    [FLOW.replace('| open', '| closed | open'), /:9: two boxes are called "closed"; rename/],
    [
      FLOW.replace('| open', '| x | open').replace('open -> closed', '(open | closed)'),
      /:10: .* enclose "x"/,
    ],
    [LANES.replace('3-7', '7-3'), /:7: the bar 7-3 must end after it begins/],
    [LANES.replace('4- holds', 'holds'), /:8: "holds it" has no time; write/],
    [LANES.replace('bob:', 'bob'), /:8: a lane begins with its name/],
    [LANES + LANES, /:11: a cell or another drawing is called "lock"/],
  ])('mistake %# is reported at its line', (body, message) => {
    expect(() => lessonOf(body)).toThrow(message)
  })

  test('a translation may use the signs of the syntax, and gives boxes their width in columns', () => {
    const lesson = lessonOf(FLOW)
    expect(passagesOf((replace) => replaceLesson(lesson, replace)).at(-1)).toMatchObject({
      context: 'states',
      texts: ['States', 'closed', 'open / calls <fail>', '**Trip** errors', 'reset'],
    })
    const translated = replaceLesson(lesson, ({ texts }) =>
      texts.map((text) => (text === 'closed' ? '闭合 | a: $&' : text)),
    )
    const rows = textOf(renderMarkdown(proseOf(translated), 80)).split('\n')
    const at = rows.findIndex((row) => row.includes('闭合 | a: $&'))
    expect(rows[0]).toBe('Figure 9.1  States')
    expect(textWidth(rows[at]!)).toBe(textWidth(rows[at - 1]!))
  })

  test('search finds the labels', () => {
    const { paragraphs } = taskEntry({ id: 'a', title: 'A', lesson: null, task: FLOW })
    expect(paragraphs).toEqual(['States; closed; open calls <fail>; Trip errors; reset'])
  })

  test('every export has the pictures instead of their source', () => {
    const input = { lesson: lessonOf(`## Takeaways\n\n${FLOW}${LANES}`), cells: [] }
    for (const page of [exportHtml(input), cheatSheetPage(cheatSheetOf('A', [input.lesson]))]) {
      expect(page).toMatch(/<figure class="fig".*Figure 9\.1.*<svg.*calls &lt;fail&gt;.*From closed to open/)
      for (const rule of ['figure.fig {', '.flow {', '.lanes {', '.h-good{']) expect(page).toContain(rule)
    }
    for (const text of [exportMarkdown(input), exportJupyter(input)]) {
      expect(text).toMatch(/\*\*Figure 9\.1\*\* States[\s\S]*│ closed │/)
      expect(text).not.toContain('# Figure')
    }
    expect(exportPictures(input).map(({ name }) => name)).toEqual(['states.svg', 'lock.svg'])
  })
})

test.each([
  ['未命中时**查询**', '未命中时查询'],
  ['获得**多数**选票 / **两**轮', '获得多数选票'],
])('the label %s is drawn in bold, without its asterisks', (label, title) => {
  const drawing = JSON.stringify(
    parseDrawing({ lang: 'flow id=a', text: `# Figure: A\na | b\n----\na -> b: ${label}` }),
  )
  expect(renderMarkdown(FLOW.replace('reset', label), 80).map(lineText).join()).not.toContain('*')
  expect(drawing).toContain(`"title":"${title}"`)
})
