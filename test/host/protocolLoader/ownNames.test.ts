/** Tests that a course's own numbers and names take precedence over the built-in ones. */
// @module-tag full
// isolated: it sets the current course
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { listExercises } from '../../../cli/course/exercises/listExercises.ts'
import { findByName } from '../../../cli/course/findByName.ts'
import { findLesson, readLessons } from '../../../cli/course/readLessons.ts'
import { mapItems } from '../../../cli/lines/map/mapItems.ts'
import { numberOf } from '../../../cli/lines/map/mapLines.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { addProtocols, alternatives, folderOf, protocols } from '../../../src/core/protocols/index.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { RESERVED_PROTOCOLS } from '../../../src/host/protocolLoader/reservedProtocols.ts'
import { NO_PROGRESS } from '../../../src/learner/workspace/progress.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { setCurrentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { runsOfUnits } from '../../../src/lessons/format/lesson.ts'
import { linksOf } from '../../../src/lessons/format/links.ts'
import { courseIssues } from '../../../src/lessons/format/rules/courseRules.ts'
import { titleMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { exportLessonPage } from '../../../src/teaching/export/exportSite.ts'
import { standaloneDocument } from '../../../src/teaching/export/standaloneProse.ts'
import { EXERCISE } from '../../cli/fakes.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-names-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const lesson = (title: string, front: string, text: string): string =>
  `---\ntitle: ${title}\nunit: Mine\nsources: [a book]\n${front}\n---\n\n${text}\n`

// `08-tickets` has the number of the built-in `08-locks`, and `41-saga` has the id of `15-saga`.
const LINKS = 'See [mine](08-tickets.md), [theirs](08-locks.md) and [sagas](41-saga.md).'
for (const [path, text] of Object.entries({
  'course.yaml': 'title: Mine\nlessons: [saga, locks, tickets, order]\n',
  'lessons/41-saga.md': lesson('My saga', 'exercises: [saga]', 'Some words.'),
  'lessons/08-tickets.md': lesson('Tickets', 'needs: [saga]\nexercises: [tickets]', LINKS),
  'exercises/41-saga/task.md': '',
  'exercises/08-tickets/task.md': '',
})) {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}
const course = readCourseFolder(folder)
setCurrentCourse(course)
const { lessons } = readLessons()
const tickets = findLesson('tickets')

test('the map numbers lessons by position, and keeps their order when a unit returns', () => {
  const items = runsOfUnits(mapItems({ lessons, exercises: [], progress: NO_PROGRESS })).flatMap(
    (one) => one.items,
  )
  expect(items.map((item) => `${numberOf(item)} ${item.id}`)).toEqual([
    '01 saga',
    '02 locks',
    '03 tickets',
    '04 order',
  ])
  expect(lessons.map(({ number }) => number)).toEqual(['41', '08', '08', '02'])
})

test('exercises follow their lessons, and an own one replaces the built-in one', () => {
  const all = listExercises()
  expect(all.map((one) => `${exerciseNumber(one)} ${one.id}`)).toEqual([
    '01 saga',
    '02 fencing-token',
    '03 tickets',
    '04 vector-clock',
  ])
  expect(all[0]!.folder).toBe(join(folder, 'exercises', '41-saga'))
})

test("a number means the file's number, as it did in earlier releases, and otherwise the displayed one", () => {
  const ids = ['2', '41', '02-order', '04-order'].map((name) => findLesson(name).id)
  expect(ids).toEqual(['order', 'saga', 'order', 'order'])
  expect(findByName(listExercises(), '3', 'exercise').id).toBe('tickets')
  expect(findByName(listExercises(), '02', 'exercise').id).toBe('vector-clock')
})

test('sharing a number or an id with a built-in lesson is not an error', () => {
  expect(findLesson('saga').title).toBe('My saga')
  expect(courseIssues(course, ['saga', 'tickets']).filter(({ isAdvice }) => isAdvice !== true)).toEqual([])
})

test('links lead to the lesson that they name, and show its position', () => {
  const labelled = 'See mine (lesson 03), theirs (lesson 02) and sagas (lesson 01).'
  expect(lineText(renderMarkdown(LINKS, 80)[0]!)).toBe(labelled)
  expect(standaloneDocument(LINKS, 'lesson')).toBe(labelled)
  expect(standaloneDocument('[CAP](05-cap.md)', 'lesson')).toBe('CAP (built-in lesson 05)')
  expect(linksOf(tickets, lessons).filter(({ kind }) => kind === 'lesson')).toHaveLength(2)
  const site = {
    title: 'Mine',
    lessons,
    exercises: [],
    terms: [],
    assignments: [],
    paths: [],
    cheatSheet: null,
    pages: [],
    dateOf: () => null,
  }
  const { text } = exportLessonPage({ lesson: tickets, cells: [] }, site)
  expect(text).toContain('<a href="08-tickets.html">mine</a>, <a href="08-locks.html">theirs</a>')
  expect(text).toMatch(/Mine 03 · .*Builds on 01 My saga/)
  expect(titleMarkdown(tickets)).toContain('Builds on 01 My saga')
})

test("an author's time for an exercise replaces the estimate", () => {
  expect([EXERCISE, { ...EXERCISE, minutes: 90 }].map(exerciseMinutes)).toEqual([15, 90])
})

test('an own protocol replaces a built-in one, and no name after the released ones is reserved', () => {
  expect(RESERVED_PROTOCOLS).toHaveLength(78)
  const own = { ...protocols.find(({ name }) => name === 'saga')! }
  addProtocols([own], [])
  expect(protocols.filter(({ name }) => name === 'saga')).toHaveLength(1)
  expect(protocols).toContain(own)
  expect(alternatives.filter(({ protocol }) => protocol === 'saga')).toEqual([])
  expect(folderOf('saga')).toBeNull()
})
