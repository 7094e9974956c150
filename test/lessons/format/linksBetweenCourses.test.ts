// isolated: switches the course
/** Follows the links to lessons 43 to 45, in courses that have those lessons, lack them or have their own. */
// @module-tag full
import { join } from 'node:path'
import { afterAll, afterEach, expect, test } from 'vitest'
import { listExercises } from '../../../cli/course/exercises/listExercises.ts'
import { lessonLabel, lessonLink } from '../../../src/core/draw/markdown/lessonLinks.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { builtInCourse, readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse, setCurrentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { linksIn, linksOf } from '../../../src/lessons/format/links.ts'
import { courseIssues } from '../../../src/lessons/format/rules/courseRules.ts'
import { siteWriter } from '../../../src/teaching/export/siteCourse.ts'
import { AnswerFolder } from '../../exercises/answers.ts'

const LINKING = ['first-faults', 'locks', 'outbox', 'tcc', 'saga', 'caching', 'serializability']
const ADDED = ['concurrent-requests', 'external-calls', 'redis-and-sql']

const files = new AnswerFolder()
afterAll(() => files.remove())
afterEach(() => setCurrentCourse(builtInCourse()))

/** Selects a strict course of the linking lessons and `more`. A name with a number is the instructor's own lesson. */
function selectCourse(name: string, more: readonly string[]): void {
  files.write(`${name}/course.yaml`, `title: Mine\nstrict: true\nlessons: [${[...LINKING, ...more]}]\n`)
  for (const own of more.filter((one) => /^\d/.test(one)))
    files.write(`${name}/lessons/${own}.md`, '---\ntitle: Mine\nunit: Mine\n---\nText.\n')
  setCurrentCourse(readCourseFolder(join(files.folder, name)))
}

/** Returns each link to a new lesson, with its label in the terminal and its address on the website. */
function followLinks() {
  const lessons = currentLessons()
  const writer = siteWriter({ lessons, exercises: [] })
  return LINKING.flatMap((id) => {
    const { parts } = lessons.find((lesson) => lesson.id === id)
    const links = parts
      .flatMap((part) => (part.kind === 'prose' ? linksIn(part.markdown) : []))
      .filter(({ href }) => ADDED.includes(lessonLink(href)?.id))
    expect(links, id).not.toEqual([])
    return links.map(({ href }) => ({
      href,
      label: lessonLabel(href),
      address: /href="(.*?)"/.exec(writer.inline(`[fix](${href})`))?.[1],
    }))
  })
}

const listErrors = () => courseIssues(currentCourse(), []).filter(({ isAdvice }) => !isAdvice)

test('in a course that includes the new lessons, each link leads to its section', () => {
  selectCourse('all', ADDED)
  for (const { href, label, address } of followLinks()) {
    expect(address).toContain(href.replace(/\.md#.*/, '.html#'))
    expect(label).toMatch(/^lesson (08|09|10)$/)
  }
})

test.each([
  ['leaves them out', []],
  ['has its own lessons 43 to 45', ['43-races', '44-experiments', '45-charts']],
])('in a course that %s, no link leads to another lesson', (name, own) => {
  selectCourse(name, own)
  for (const { href, label, address } of followLinks())
    expect([label, address]).toEqual([`built-in lesson ${href.slice(0, 2)}`, undefined])
  const lessons = currentLessons()
  const related = lessons.flatMap((lesson) => linksOf(lesson, lessons))
  expect(related.filter(({ lesson }) => lesson?.unit === 'Mine')).toEqual([])
  expect(listExercises().filter(({ number }) => Number(number) > 42)).toEqual([])
  expect(listErrors()).toEqual([])
})

test("an instructor's lesson with the name of a new one takes its place, without its sections or exercises", () => {
  const own = ['43-concurrent-requests', '50-external-calls', '44-redis-and-sql']
  selectCourse('names', own)
  expect(new Set(followLinks().map(({ address }) => address))).toEqual(
    new Set(own.map((one) => `${one}.html`)),
  )
  expect(listExercises().filter(({ number }) => Number(number) > 42)).toEqual([])
  expect(listErrors()).toEqual([])
})
