/** Tests that always pressing the same key does no better than guessing in the built-in course. */
import { expect, test } from 'vitest'
import { startReview } from '../../cli/course/startReview.ts'
import { loadLessonsOf } from '../../src/lessons/format/course/course.ts'
import { builtInCourse } from '../../src/lessons/format/course/courseFolder.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { type ShownOption, shownOptions } from '../../src/lessons/format/optionOrder.ts'
import { fakeCourse } from '../cli/fakes.ts'

const { lessons } = loadLessonsOf(builtInCourse())
const byLesson = lessons.map((lesson) => cellsOf(lesson).filter((cell) => cell.kind === 'predict'))

/** Returns how many more questions the best fixed position gets right than guessing does. */
function advantage(questions: readonly (readonly ShownOption[])[]): number {
  const scores = [0, 1, 2, -1].map((at) => questions.filter((options) => options.at(at)?.right).length)
  return Math.max(...scores) - questions.reduce((sum, { length }) => sum + 1 / length, 0)
}

test('no position is favored over the whole course, pinned options included', () => {
  const questions = byLesson.flat().map(shownOptions)
  expect(questions.length).toBeGreaterThan(180)
  expect(advantage(questions) / questions.length).toBeLessThan(0.07)
})

test('no position is favored within a lesson', () => {
  const favored = lessons.filter((_, i) => advantage(byLesson[i]!.map(shownOptions)) > 2)
  expect(favored.map(({ id }) => id)).toEqual([])
})

test('no position is favored in the placement test, and its options move when it is retaken', {
  tags: 'full',
}, async () => {
  const course = fakeCourse(lessons, [])
  course.record((progress) => ({ ...progress, path: 'crash-course' }))
  const orders = new Set<string>()
  for (let day = 1; day <= 5; day++) {
    const session = await startReview(course, 'placement', null, () => new Date(2027, 2, day))
    const questions = session.flashcards.map(({ options }) => options)
    orders.add(JSON.stringify(questions))
    while (session.choose(1)) session.next()
    expect(session.ratings.size).toBe(17)
    expect(17 - session.missed.length).toBe(questions.filter((options) => options[1]!.right).length)
    expect(advantage(questions)).toBeLessThanOrEqual(2)
  }
  expect(orders.size).toBe(5)
})
