/**
 * Tests the answers that 1.2.0 stored for its generated problems, some of which have since been redrawn or replaced.
 * The stored learner has answered all of them correctly, apart from the second one in the lesson on 2PC.
 */
// @module-tag full
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { savedPlace } from '../../cli/screens/lesson/savedPlace.ts'
import { dueFlashcards } from '../../src/learner/review/dueFlashcards.ts'
import { flashcardsOf } from '../../src/learner/review/flashcards.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { migrateResults } from '../../src/lessons/run/migrateResults.ts'
import { NO_RESULTS } from '../../src/lessons/run/savedResults.ts'
import { countAnswers, countUnmatchedAnswers } from '../../src/teaching/grade/reports/countStruggles.ts'
import { readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'

const { progress, notebooks } = JSON.parse(readText('test/compatible/eighth/problemAnswers.json'))
const LESSONS = loadCourse('lessons').lessons.filter(({ id }) => id in notebooks)
const REPLACED = [
  'next-inquiry-2',
  'next-ballot-2',
  'next-takeover-2',
  'during-the-change',
  'reading-joe-2',
  'mixed-next-ballot',
]

describe.each(LESSONS)('$id', (lesson) => {
  const saved = notebooks[lesson.id]
  const { cells, older } = migrateResults({ ...NO_RESULTS, cells: saved }, lesson)

  test('the notebook keeps each answer, and gives it only to the same version', () => {
    expect(older).toEqual(saved.filter(({ id }) => REPLACED.includes(id)))
    expect(cells).toHaveLength(saved.length - older.length)
    for (const { id, source, answer } of cells) {
      const cell = cellsOf(lesson).find((one) => one.id === id)
      expect(source).toBe(cell.source)
      expect(answer).toBe(cell.answers[progress.lessons[lesson.id].chosen[id]].text)
    }
  })

  test('the saved position still names a problem', () => {
    const { block, focus } = savedPlace(lesson, progress.lessons[lesson.id], older)
    expect(cellsOf(lesson).find(({ id }) => id === focus)?.generated).toBeDefined()
    expect(block).toBe(focus)
  })
})

test('class judges no answer against a new picture', () => {
  const wrong = countAnswers(LESSONS, [progress]).filter(({ answered, right }) => right < answered)
  expect(wrong.map(({ question }) => question.id)).toEqual(['one-restart-2'])
  expect(countUnmatchedAnswers(LESSONS, [progress])).toBe(REPLACED.length)
})

test('review keeps the id of each family, and starts with the only real mistake', () => {
  const families = flashcardsOf(LESSONS).filter(({ generated }) => generated)
  const ids = Object.entries(notebooks).map(([lesson, [first]]) => `${lesson}/${first.id}`)
  const missed = 'two-phase-commit/one-restart'
  const others = ids.filter((id) => id !== missed && !id.startsWith('claims-court/'))
  expect(dueFlashcards(families, progress, { cards: {} }, new Date()).map(({ id }) => id)).toEqual([
    missed,
    ...others,
  ])
})

test('answering the new version keeps the old answer, and the lesson stays finished', () => {
  const workspace = scratch()
  writeFileSync(join(workspace, 'progress.json'), JSON.stringify(progress))
  const chosen = { 'next-ballot-seed-117': 3 }
  new ProgressFile(workspace).record((now) => ({
    ...now,
    lessons: { paxos: { ...now.lessons.paxos, chosen } },
  }))
  expect(new ProgressFile(workspace).progress.lessons.paxos).toMatchObject({
    finished: true,
    chosen: { ...progress.lessons.paxos.chosen, ...chosen },
  })
})

test('an answer stays outdated if a line that shifts the random draws was removed', () => {
  const lesson = LESSONS.find(({ id }) => id === 'serializability')
  const [first] = notebooks.serializability
  const saved = { ...first, source: first.source.replace('show messages\n', '') }
  expect(migrateResults({ ...NO_RESULTS, cells: [saved] }, lesson).cells).toEqual([saved])
})
