/** Tests the built-in paths, the order of the built-in course, and the paths in `course.yaml`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parseTask } from '../../../src/exercises/format/parseTask.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import {
  builtInCourse,
  type CourseFolder,
  readCourseFolder,
  withReviewLast,
} from '../../../src/lessons/format/course/courseFolder.ts'
import { lessonsNamed, routeTo } from '../../../src/lessons/format/course/paths.ts'
import { courseIssues } from '../../../src/lessons/format/rules/courseRules.ts'
import { pathIssues } from '../../../src/lessons/format/rules/pathRules.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-paths-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const lessons = currentLessons()

function courseWith(paths: string): CourseFolder {
  writeFileSync(join(folder, 'course.yaml'), `title: Mine\nlessons: [first-faults, order]\npaths:${paths}\n`)
  return readCourseFolder(folder)
}

test('the built-in paths list only existing lessons, each after its prerequisites', () => {
  expect(pathIssues(builtInCourse(), lessons)).toEqual([])
})

test('a name resolves to the lessons of a path, or to one lesson', () => {
  expect(lessonsNamed('everything', lessons)).toEqual(lessons)
  expect(lessonsNamed('consensus', lessons)?.map(({ id }) => id)).toContain('paxos')
  expect(lessonsNamed('05-cap', lessons)?.map(({ id }) => id)).toEqual(['cap'])
  expect(lessonsNamed('nothing', lessons)).toBeNull()
})

test('a route includes indirect prerequisites, and survives a cycle', () => {
  const needs = { a: ['d'], b: [], c: ['a', 'missing'], d: ['c'] }
  const all = Object.entries(needs).map(([id, needs]) => ({ ...lessons[0]!, id, needs }))
  expect(routeTo(all[3]!, all).lessons.map(({ id }) => id)).toEqual(['a', 'c', 'd'])
})

test('the final review follows lessons with higher numbers', () => {
  const files = ['33-pbft.md', '34-claims-court.md', '35-caching.md', '40-ids-and-clocks.md']
  expect(withReviewLast(files)).toEqual([files[0], files[2], files[3], files[1]])
  expect(lessons.at(-1)?.id).toBe('claims-court')
})

test.each([
  [' [exam]', ':3: "paths" must map'],
  ['\n  My exam:\n    lessons: [order]', ':4: "My exam" is not a valid name'],
  ['\n  everything:\n    lessons: [order]', ':4: every course already has'],
  ['\n  exam: [order]', ':4: the path "exam" has no fields'],
  ['\n  exam:\n    lesson: [order]', ':5: "lesson" is not a field of a path'],
  ['\n  exam:\n    title: Exam\n    lessons: []', ':6: the path "exam" has no list'],
  ['\n  exam:\n    lessons:\n      - order\n      - cap: 1', ':7: the name of a lesson must be text'],
])('invalid paths are reported at their line: %j', (paths, message) => {
  expect(() => courseWith(paths)).toThrow(`course.yaml${message}`)
})

test('audit reports unknown and repeated lessons, and advises on skipped prerequisites', () => {
  const course = courseWith('\n  exam:\n    lessons:\n      - order\n      - first-fault\n      - 02-order')
  expect(courseIssues(course, [])).toMatchObject([
    { remedy: expect.stringContaining('shuffle: true'), isAdvice: true },
    { line: 6, rule: 'needs', isAdvice: true },
    { line: 7, rule: 'course', remedy: 'did you mean first-faults?' },
    { line: 8, rule: 'course', message: 'the path "exam" lists "02-order" twice' },
  ])
})

test("a task's minutes must be a positive whole number", () => {
  expect(parseTask('a', '---\nminutes: 90\n---\n# A\n').minutes).toBe(90)
  expect(() => parseTask('a', '---\nminutes: soon\n---\n# A\n')).toThrow('"minutes" is not')
})
