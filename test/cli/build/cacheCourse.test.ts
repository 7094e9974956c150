/** The build's lesson cache matches the result of parsing the files. */

import { expect, test } from 'vitest'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { cachedLesson } from '../../../src/lessons/format/lessonCache.ts'
import { readLessonBytes, readVersions } from '../../../src/lessons/format/lessonSource.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'

const { texts } = loadCourse('lessons')

test.each(Object.keys(texts))('%s', (file) => {
  expect(cachedLesson(file, readLessonBytes('lessons', file))).toEqual({
    ...parseLesson(file, texts[file]!, readVersions('lessons', file)),
    isBuiltIn: true,
  })
})

test('the cache misses for a changed file, and for the same text under another name', () => {
  const [file = ''] = Object.keys(texts)
  const content = readLessonBytes('lessons', file)
  const longer = (bytes) => Buffer.concat([bytes, Buffer.from('\n')])
  expect(cachedLesson(file, [longer(content[0]), content[1]])).toBeNull()
  expect(cachedLesson(file, [content[0], longer(content[1])])).toBeNull()
  expect(cachedLesson('99-other.md', content)).toBeNull()
})
