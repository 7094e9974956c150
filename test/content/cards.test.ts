/** Checks that the built-in lessons tell a reader where to start, in a long card and in their sources. */
// @module-tag full
import { expect, test } from 'vitest'
import { algorithmLines } from '../../src/core/base/views/algorithm.ts'
import { namedText } from '../../src/core/draw/algorithm/algorithmAtStep.ts'
import { algorithmsOf } from '../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'

const { lessons, texts } = loadCourse('lessons')
const cards = lessons.flatMap(algorithmsOf).map(({ algorithm }) => algorithm)

test('every card of more than 300 words has a core', () => {
  const words = (card) =>
    [card.assumes, card.leftOut, ...algorithmLines(card).map(namedText)].join(' ').match(/\S+/g)
  expect(cards.filter((card) => words(card).length > 300 && !card.parts).map(({ title }) => title)).toEqual(
    [],
  )
})

test('the conventions are stated where the cards link to them, and on no card', () => {
  expect(texts['01-first-faults.md']).toContain('<summary>How to read an algorithm card</summary>')
  expect(cards.map(({ assumes }) => assumes).join()).not.toMatch(/fsyncs? what it reloads/)
})

test('every lesson names the source to read first', () => {
  expect(lessons.filter(({ readFirst }) => readFirst === undefined).map(({ id }) => id)).toEqual([])
})
