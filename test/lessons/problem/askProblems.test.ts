/** Tests how the versions of a problem reach learners: in feedback, reviews, quizzes and worksheets. */
// @module-tag full
import { expect, test } from 'vitest'
import { predictLines } from '../../../cli/lines/lesson/predictCell.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { versionsOf } from '../../../src/lessons/format/problem/versionCells.ts'
import {
  answerKey,
  exportHtml,
  exportMarkdown,
  exportMoodle,
  sheetCount,
  sheetOf,
  withoutAnswers,
} from '../../../src/teaching/export/index.ts'
import { LESSON } from './sampleProblem.ts'

const CELLS = versionsOf(cellsOf(LESSON)[0])
const RULE = 'The newest value in a majority wins.'

test('a wrong answer gets its misconception, the rule and a run', () => {
  const cell = CELLS.find(
    ({ generated: { version } }) => version.key === 'second' && version.mistaken[0] === 'both',
  )!
  const shown = (chosen: number | null) =>
    predictLines(cell, { state: { chosen } }, 80).lines.map(lineText).join('\n')
  const feedback = shown(cell.answers.findIndex(({ text }) => text === 'Both'))
  for (const text of ["A replica isn't enough.", RULE, 's1 → bob']) {
    expect(feedback).toContain(text)
    expect(shown(null)).not.toContain(text)
  }
  expect(shown(null)).toContain('● s3')
})

test('review asks each unseen version under one id, and then starts again', () => {
  const at = '2026-01-01T00:00:00Z'
  const asked = CELLS.map((_, times) => {
    const cards = { 'reads/read': Array(times).fill({ at, rating: 'good', due: at }) }
    const input = {
      lessons: [LESSON],
      store: { refresh() {}, reviews: { cards } },
      progress: () => ({ lessons: { reads: { finished: true, done: [], chosen: {}, opened: [] } } }),
      now: () => new Date('2026-02-01'),
    }
    const { flashcards } = new ReviewSession(input, 'due')
    expect(flashcards.map(({ id }) => id)).toEqual(['reads/read'])
    return [flashcards[0].generated.version, flashcards[0].options.findIndex(({ right }) => right)]
  })
  const written = CELLS.map(({ generated, answers }) => [
    generated.version,
    answers.findIndex(({ right }) => right),
  ])
  expect(asked).toEqual([...written.slice(2), ...written.slice(0, 2)])
})

test('Moodle gets a category with every version, each with its own picture and id', () => {
  const xml = exportMoodle(flashcardsOf([LESSON]), 'T')
  expect(xml.match(/(?<=<category><text>)[^<]+/g)).toEqual(['$course$/top/T/01 Reads/read'])
  for (const pattern of [/<idnumber>[^<]+/g, /base64,[\w+/]+/g])
    expect(new Set(xml.match(pattern)).size).toBe(CELLS.length)
  expect(xml.match(/(?<=fraction="100".*\n *<text>)[^<]+/g)).toEqual(
    CELLS.map(({ answers }) => answers.find(({ right }) => right).text),
  )
})

test('each worksheet has its own versions and no answers, and its key has them', () => {
  expect(sheetCount(LESSON)).toBe(Math.floor(CELLS.length / 2))
  const sheet = withoutAnswers({ lesson: sheetOf(LESSON, 2), cells: [] })
  const own = CELLS.slice(2, 4)
  expect(
    CELLS.filter(({ generated }) => exportMarkdown(sheet).includes(viewText(generated.version.picture))),
  ).toEqual(own)
  for (const text of [exportMarkdown(sheet), exportHtml(sheet)])
    expect(text).not.toMatch(/majority wins|isn.*t enough|→ bob/)
  expect(exportMarkdown(answerKey(sheet)).match(/(?<=Answer \d: )[^*]+/g)).toEqual(
    own.map(({ answers }) => answers.find(({ right }) => right).text),
  )
})
