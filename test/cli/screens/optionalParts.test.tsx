/** Tests opening a lesson's optional parts, and the flashcards that come from them. */
// @module-tag full
import { expect, test } from 'vitest'
import { dueFlashcards } from '../../../src/learner/review/dueFlashcards.ts'
import { flashcardsOf } from '../../../src/learner/review/flashcards.ts'
import {
  mergeProgress,
  NO_PROGRESS,
  type Progress,
  progressText,
  readStoredProgress,
  withLesson,
} from '../../../src/learner/workspace/progress.ts'
import { NO_REVIEWS } from '../../../src/learner/workspace/reviews.ts'
import { cell, day, lessonOf, PREDICTION } from '../../learner/review/lessons.ts'
import { fakeCourse } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'

const question = (id: string): string => cell(`question id=${id}`, `What about ${id}?\n----\nNothing.`)
const part = (id: string): string => `\n<details><summary>On ${id}</summary>\n${question(id)}\n</details>\n`
const LESSON = lessonOf(
  '01-a.md',
  'A',
  'U',
  [
    cell('predict id=p', PREDICTION),
    '\nText.\n'.repeat(20),
    part('tracing'),
    part('generals'),
    question('main'),
  ].join(''),
)

const due = (progress: Progress): string[] =>
  dueFlashcards(flashcardsOf([LESSON]), progress, NO_REVIEWS, day(1)).map((flashcard) => flashcard.cell)

test('opening a part on the last row scrolls it into view, and adds only its flashcards', async () => {
  const course = fakeCourse([LESSON], [])
  const screen = await inLesson(course, { columns: 80, rows: 24 })
  await screen.type('1<tab>')
  expect(due(course.progress)).toEqual(['main'])
  await screen.type('<right>')
  expect(screen.text).toContain('What about tracing?')
  expect(due(readStoredProgress(progressText(course.progress)).progress)).toEqual(['tracing', 'main'])
})

test('a lesson that was finished in an earlier release keeps every flashcard', async () => {
  const course = fakeCourse([LESSON], [])
  course.record((progress) => withLesson(progress, 'a', { finished: true }))
  await (await inLesson(course)).type('1<tab><right>')
  expect(due(course.progress)).toEqual(['tracing', 'generals', 'main'])
})

test.each([[['generals']], [undefined]])('merging with opened=%j loses no flashcard', (opened) => {
  const one = withLesson(NO_PROGRESS, 'a', { opened: ['tracing'] })
  const other = withLesson(NO_PROGRESS, 'a', { finished: true, ...(opened && { opened }) })
  expect(due(mergeProgress(one, other))).toHaveLength(3)
  expect(due(mergeProgress(other, one))).toHaveLength(3)
})
