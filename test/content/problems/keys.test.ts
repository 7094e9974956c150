/** Checks the recorded keys of the course's problems against independent rules, and against their protocols. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { readVersions } from '../../../src/lessons/format/lessonSource.ts'
import { auditProblems } from '../../../src/lessons/problem/auditProblems.ts'
import { FAMILIES } from './builtInFamilies.ts'

describe.each(FAMILIES)('$name', ({ versions, keyByRule }) => {
  test('a rule that reads only the picture gives every key', () => {
    expect(versions).toHaveLength(12)
    for (const { seed, key, picture } of versions) expect(keyByRule(picture), `seed ${seed}`).toBe(key)
  })
})

test.each([...new Set(FAMILIES.map(({ lesson }) => lesson))])('$number replays as recorded', (lesson) => {
  expect(auditProblems(lesson, readVersions('lessons', lesson.file), SESSION_INPUT, false).issues).toEqual([])
})
