/** Tests that pictures which earlier releases recorded still match, although their marks and legends have changed. */
// @module-tag full
import { expect, test } from 'vitest'
import { newLessonRun } from '../../cli/course/newSession.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { readText } from '../house/source.ts'

const SOURCE = readText('test/compatible/sixth/pictures.md')
const lessonOf = (source: string) => parseLesson('01-pictures.md', source)

test.each(cellsOf(lessonOf(SOURCE)).map(({ id }) => id))('%s', (id) => {
  expect(newLessonRun(lessonOf(SOURCE)).run(id)).toMatchObject({
    problem: null,
    matches: true,
    isReworded: true,
  })
})

test('a recording that lacks the violation does not match', () => {
  expect(newLessonRun(lessonOf(SOURCE.replaceAll('✗', ' '))).run('votes').matches).toBe(false)
})

test.each(['no-node', 'no-replica'])('a ring without a row for the keys with %s', (id) => {
  const source = readText('test/compatible/seventh/pictures.md')
  expect(newLessonRun(lessonOf(source)).run(id)).toMatchObject({ matches: true, isReworded: true })
  expect(newLessonRun(lessonOf(source.replaceAll('n2  1,', 'n2  2,'))).run(id).matches).toBe(false)
})
