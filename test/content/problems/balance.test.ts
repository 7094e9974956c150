/** Checks that the course's lessons end with problems, and that their answers can't be guessed. */
// @module-tag full
import { expect, test } from 'vitest'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { sectionParts } from '../../../src/lessons/format/structure/mainLine.ts'
import { FAMILIES, lessons } from './builtInFamilies.ts'
import { keyPosition, problemsOf, REVIEWS, SCORES } from './guessing.ts'
import { hasReason, PREDICTION_SCORES, PREDICTIONS } from './guessingPredictions.ts'

test('nearly every lesson has two problems under their heading, and the final review a mixed set', () => {
  const counts = lessons.map((lesson) => [
    lesson.number,
    sectionParts(lesson, 'Problems').filter(({ cell }) => cell?.isProblem).length,
  ])
  expect(counts.filter(([, count]) => count !== 2)).toEqual([
    ['04', 0],
    ['32', 3],
    ['34', 6],
    ['43', 0],
    ['44', 0],
    ['45', 0],
  ])
  expect(FAMILIES.filter(({ family }) => family.isReviewed).length).toBeGreaterThanOrEqual(16)
})

test.each([0, 1, 2])('option %i is right for 25 to 40 percent of the design reviews', (position) => {
  const share = REVIEWS.filter((cell) => keyPosition(cell) === position).length / REVIEWS.length
  expect(share).toBeGreaterThanOrEqual(0.25)
  expect(share).toBeLessThanOrEqual(0.4)
})

test('every design review names its two requirements, and offers options that exclude each other', () => {
  for (const { id, question, answers } of REVIEWS) {
    expect(question.replaceAll('\n', ' '), id).toMatch(
      /Safety requires that .*\. Progress requires that .* What does the change do\?$/,
    )
    expect(answers.map(({ text }) => text)).toEqual([
      'It meets both requirements',
      'It stays safe, but can get stuck',
      'It is unsafe',
    ])
  }
})

test('the run behind a design review has a violation unless the change is safe', () => {
  for (const lesson of lessons)
    for (const review of problemsOf(lesson).filter((one) => REVIEWS.includes(one))) {
      const { source, expected } = cellsOf(lesson).find(({ id }) => id === review.see)
      // Where no property covers progress, the run shows that a reply never comes.
      const isStalled = keyPosition(review) === 1 && /^expect no /m.test(source)
      expect(isStalled || /violated/.test(expected), review.id).toBe(keyPosition(review) !== 0)
    }
})

test('no blind strategy beats chance by more than ten points', () => {
  expect(SCORES.filter(({ score, chance }) => score > chance + 10)).toEqual([])
})

test('in a prediction, either every option has a reason or none has', () => {
  const mixed = PREDICTIONS.filter(({ answers }) => new Set(answers.map(hasReason)).size > 1)
  expect(PREDICTIONS.length).toBeGreaterThan(180)
  expect(mixed.map(({ id }) => id)).toEqual([])
})

test('no blind strategy beats chance on the predictions by more than ten points', () => {
  expect(PREDICTION_SCORES.filter(({ score, chance }) => score > chance + 10)).toEqual([])
})
