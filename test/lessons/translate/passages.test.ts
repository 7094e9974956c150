/** A translation changes the words of a lesson and nothing else. */
// @module-tag full
// isolated: it changes the language
import { expect, test } from 'vitest'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { findSection } from '../../../cli/lines/lesson/sectionStart.ts'
import { setPhrases } from '../../../src/core/base/text/language.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { evidenceOf } from '../../../src/lessons/format/structure/evidence.ts'
import { takeawaysOf } from '../../../src/lessons/format/structure/mainLine.ts'
import { markupMismatch } from '../../../src/lessons/translate/markupMismatch.ts'
import { passagesOf, replaceLesson, replaceProse } from '../../../src/lessons/translate/passages.ts'

const { lessons } = loadCourse('lessons')
const translate = ({ texts }) => texts.map((text) => text.replace(/[a-z]+/i, '译$&'))

test('every lesson keeps its pieces, its sources, its right answers and the names of its sections', () => {
  for (const lesson of lessons) {
    const translated = replaceLesson(lesson, translate)
    const shape = (one) => ({
      pieces: piecesOf(one).map(({ id, fold }) => [id, fold]),
      cells: cellsOf(one).map(({ id, source, answers }) => [
        id,
        source,
        answers?.map(({ right, text, original = text }) => [right, original]),
      ]),
      takeaways: takeawaysOf(one).length,
    })
    expect(shape(translated)).toEqual(shape(lesson))
    for (const { kind, heading, title } of piecesOf(lesson)) {
      const name = kind === 'fold' ? title : heading
      if (name)
        expect(findSection(translated, name)?.piece.id, `${lesson.id}: ${name}`).toBe(
          findSection(lesson, name).piece.id,
        )
    }
  }
})

test('rewrapping a paragraph, a quote or a list item keeps its key', () => {
  const keys = (text) => passagesOf((replace) => replaceProse(text, replace)).flatMap(({ texts }) => texts)
  expect(keys('One\ntwo.\n\n> A\n> quote.\n\n- An\n  item.\n- An')).toEqual([
    'One two.',
    '> A quote.',
    'An item.',
    'An',
  ])
})

test.each([
  ['See [locks](08-locks.md).', '见[锁](09-locks.md)。', 'it lacks a link to 08-locks.md'],
  ['Run it.', '运行 `rm`。', 'it adds `rm`'],
  ['{n} cards', '卡片', 'it lacks {n}'],
  ['Hi.', '<script>x</script>', 'it adds <script>x</script>'],
  ['| a |\n|---|\n| b |', '| 甲 |\n|---|', 'it lacks a table of 1 by 1'],
  ['A **lock** is', '**锁（lock）**是', expect.stringContaining("isn't parsed as bold")],
  ['A **lock** is', '**锁**（lock）是', null],
])('%s translated as %s: %s', (original, translation, why) => {
  expect(markupMismatch(original, translation)).toEqual(why)
})

test('Chinese fills its lines, and no line starts with a closing mark or ends with an opening one', () => {
  const text =
    '参与者投了赞成票（vote），却还不知道结果；这种状态叫作“存疑”。coordinator 宕机多久，它就得持锁多久。'
  for (let width = 14; width < 60; width++) {
    const lines = wrapSpans(plain(text), width)
    expect(lines.map(lineText).join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''))
    expect(
      lines.filter((line) => lineWidth(line) > width || /^[，。；）”]|[（“]$/.test(lineText(line))),
    ).toEqual([])
    expect(Math.min(...lines.slice(0, -1).map(lineWidth))).toBeGreaterThan(width - 14)
  }
})

test("the evidence's title says that it stays in English, and keeps its anchor", ({ onTestFinished }) => {
  setPhrases('zh-CN', { 'Further evidence, in English': '英文' })
  onTestFinished(() => setPhrases('en', {}))
  const [title] = evidenceOf(replaceLesson(lessons[1], translate))
  expect(title.markdown).toContain('<summary>英文<!-- formerly: Further evidence: ')
})
