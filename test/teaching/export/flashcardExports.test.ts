/** Tests the exports for Anki and Moodle, and the cheat sheet. */
import { expect, test } from 'vitest'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { escapeXml } from '../../../src/core/draw/svg/svgParts.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { everyVersion, flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import {
  cheatSheetHtml,
  cheatSheetMarkdown,
  cheatSheetOf,
  cheatSheetPage,
} from '../../../src/teaching/export/cheatSheet.ts'
import { exportAnki } from '../../../src/teaching/export/exportAnki.ts'
import { exportMoodle } from '../../../src/teaching/export/exportMoodle.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { cell, lessonOf, RETRIES, RETRIES_TEXT } from '../../learner/review/lessons.ts'

const COURSE = { id: 'cs-1', title: 'CS "1"' }
const notesOf = (text: string): string[][] =>
  text
    .trimEnd()
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .map((line) => line.split('\t'))

test('an Anki note is one line of five quoted fields, with the answer only on the back', () => {
  const text = exportAnki(flashcardsOf([RETRIES]), COURSE)
  expect(text).toMatch(/^#separator:Tab\n#html:true\n.*#guid column:1\n#deck column:4\n#tags column:5\n/s)
  const notes = notesOf(text)
  expect(notes.map((fields) => fields.length)).toEqual([5, 5, 5])
  for (const field of notes.flat()) expect(field).toMatch(/^"(?:[^"]|"")*"$/)
  const [, front, back, deck] = notes[0]!
  expect(front).toMatch(/id&lt;2.*<li>Once<\/li><li>Twice<\/li>/)
  expect([front, back].map((side) => side!.includes('tell the two apart'))).toEqual([false, true])
  expect(deck).toBe('"CS ""1"""')
})

test('no header names a field, because Anki translates the names of its fields', () => {
  expect(exportAnki(flashcardsOf([RETRIES]), COURSE)).not.toMatch(/^#.*(?:Front|Back)/m)
})

test('GUIDs survive rewording and renumbering, and differ between courses', () => {
  const guids = (lesson = RETRIES, id = 'cs-1') =>
    notesOf(exportAnki(flashcardsOf([lesson]), { ...COURSE, id })).map(([guid]) => guid)
  expect(guids(lessonOf('07-retries.md', 'New', 'U', RETRIES_TEXT.replace('safe?', 'fine?')))).toEqual(
    guids(),
  )
  expect(new Set([...guids(), ...guids(RETRIES, 'cs-2')]).size).toBe(6)
})

test.each([
  ['C++::Systems', 'C++∷Systems'],
  ['a:\u001b:b:::c', 'a∷b∷:c'],
  [' :Cafe\u0301\u001f\u0007: ', 'Caf\u00e9'],
  ['2027', 'Course 2027'],
  ['\u001b', 'Course'],
  ['CS 1: a < b [new]', 'CS 1: a < b [new]'],
])('the course %j becomes the one deck %j, with the same GUIDs', (title, deck) => {
  const notes = notesOf(exportAnki(flashcardsOf([RETRIES]), { ...COURSE, title }))
  expect(notes.map((fields) => fields[3])).toEqual(notes.map(() => `"${deck}"`))
  expect(notes[0]![0]).toBe('"splitbrain:cs-1:retries/twice"')
})

test("Anki's own markup stays text on both sides of a card", () => {
  const markup =
    '[sound:x.mp3] [anki:tts lang=en_US]a[/anki:tts] [latex]b[/latex] [$]c[/$] [[type:Back]] {{c1::d}} `\\(e\\)`'
  const lesson = lessonOf(
    '01-a.md',
    'A [sound:y.mp3]',
    'U',
    cell('question id=q', `${markup}\n----\n${markup}`),
  )
  for (const side of notesOf(exportAnki(flashcardsOf([lesson]), COURSE))[0]!.slice(1, 3)) {
    expect(side).not.toMatch(/\[|\{\{|\\\(/)
    const shown = side.replace(/<[^>]*>/g, '').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
    expect(shown).toContain(markup.replaceAll('`', ''))
  }
})

test('a Moodle bank has a category for each lesson, and full marks for the right option', () => {
  const xml = exportMoodle(flashcardsOf([RETRIES]).slice(0, 2), 'R&D / Systems')
  expect(xml).toContain('<category><text>$course$/top/R&amp;D // Systems/42 Retries</text></category>')
  const questions = xml.split('<question type="multichoice">').slice(1)
  const marks = questions.map((one) =>
    [...one.matchAll(/fraction="(\d+)".*\s*<text>(\w+)/g)].map(([, mark, word]) => `${word} ${mark}`),
  )
  expect(marks).toEqual([
    ['Once 0', 'Twice 100'],
    ['True 0', 'False 100', 'It 0'],
  ])
  expect(questions[0]).toContain('&lt;code&gt;id&amp;lt;2&lt;/code&gt;')
  expect(questions[1]).toMatch(/<generalfeedback format="html"><text>.*Only with deduplication/s)
})

test("Moodle explains a prediction to every student, and doesn't repeat it to those who were right", () => {
  const xml = exportMoodle(flashcardsOf([RETRIES]).slice(0, 1), 'T')
  expect(xml).toMatch(/<generalfeedback format="html"><text>[^<]*tell the two apart/)
  expect(xml.match(/(?<=<feedback format="html"><text>)[^<]*/g)).toEqual([
    'Nothing detects the duplicate.',
    '',
  ])
})

test('the back of a generated problem has the run that proves its answer', { tags: 'full' }, async () => {
  const { LESSON } = await import('../../lessons/problem/sampleProblem.ts')
  const card = everyVersion(flashcardsOf([LESSON])[0]!).find(({ generated }) => generated?.version.witness)!
  const [, front, back] = notesOf(exportAnki([card], COURSE))[0]!
  const evidence = escapeXml(viewText(card.generated!.version.witness!)).replaceAll('\n', '<br>')
  expect([front!.includes(evidence), back!.includes(evidence)]).toEqual([false, true])
  expect(back).toMatch(/<div style=""[^"]*text-align:left""><pre>/)
})

test("a card or a cheat sheet doesn't link to a place in its lesson", () => {
  const text = 'Says [Gray](#source-1), [above](#locks) and [here](https://a.org).'
  const prediction = cell('predict id=p review=yes', `${text}\n- [x] Yes :: ${text}\n- [ ] No :: ${text}`)
  const lesson = lessonOf('01-a.md', 'A', 'U', `${prediction}\n## Takeaways\n\n- ${text}`)
  const cards = flashcardsOf([lesson])
  const page = cheatSheetPage(cheatSheetOf('All', [lesson]))
  for (const file of [exportAnki(cards, COURSE), exportMoodle(cards, 'T'), page]) {
    expect(file).not.toMatch(/#source-1|#locks/)
    expect(file).toMatch(/Says Gray, above and .*https:\/\/a\.org/)
  }
})

const sheet = cheatSheetOf('Basics', [lessonOf('01-none.md', 'None', 'U', 'Text.'), RETRIES])

test('a cheat sheet has the takeaways, tables and answers, and nothing else from the lesson', () => {
  const html = cheatSheetHtml(sheet, htmlWriter()).join('\n')
  for (const text of [html, cheatSheetMarkdown(sheet).join('\n')]) {
    expect(text).toMatch(/Basics.*42 Retries.*repeats the effect.*At most once.*retry safe\?.*idempotent/s)
    expect(text).not.toMatch(/None|Retries are free/)
  }
  expect(html).not.toMatch(/<script|<details/)
  expect(cheatSheetHtml(sheet, htmlWriter(), 'folded').join('')).toMatch(/<details>.*idempotent/s)
})

test('the columns of a comparison table share 80 columns evenly', () => {
  const lines = renderMarkdown(sheet.sections[0]!.summary, 80).map(lineText)
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80)
  expect(lines.join('\n')).toMatch(
    /^Mechanism +The sender transmits +The sender retries +The sender retries,/m,
  )
  expect(lines[lines.findIndex((line) => line.startsWith('Failure')) - 1]).toBe('')
})
