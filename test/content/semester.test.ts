/** Tests the path `semester` on the map and the website, and the course with dates that follows it. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readExercises, readStages } from '../../cli/course/exercises/readExercises.ts'
import { mapItems } from '../../cli/lines/map/mapItems.ts'
import { itemAfter } from '../../cli/lines/map/mapProgress.ts'
import { exerciseMinutes } from '../../src/exercises/format/exerciseMinutes.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { NO_PROGRESS } from '../../src/learner/workspace/progress.ts'
import { currentLessons, loadLessonsOf } from '../../src/lessons/format/course/course.ts'
import { builtInCourse, readCourseFolder } from '../../src/lessons/format/course/courseFolder.ts'
import { chosenPath } from '../../src/lessons/format/course/paths.ts'
import { runsOfUnits } from '../../src/lessons/format/lesson.ts'
import { pathIssues } from '../../src/lessons/format/rules/pathRules.ts'
import { pathsHtml } from '../../src/teaching/export/siteLists.ts'

const lessons = currentLessons()
const path = chosenPath('semester', lessons)
const [exercises, stages] = [readExercises(), readStages()]
const itemsOn = (id: string) =>
  mapItems({ lessons, exercises, stages, progress: { ...NO_PROGRESS, path: id } })
const nameOf = ({ kind, id }) => `${kind} ${id}`
const items = itemsOn('semester')

test('the map has twelve weeks, each with all that is planned for it, and loses nothing else', () => {
  const weeks = runsOfUnits(items.filter(({ isOnPath }) => isOnPath))
  expect(weeks).toHaveLength(12)
  expect(weeks[1].name).toBe('Week 2: Order and broadcast')
  expect(weeks.map((week) => week.items.map(({ id }) => id).sort())).toEqual(
    path.weeks.map((week) => [...week.lessons, ...week.exercises].sort()),
  )
  expect(items.map(nameOf).sort()).toEqual(itemsOn('everything').map(nameOf).sort())
  const units = runsOfUnits(items).map(({ name }) => name)
  expect(new Set(units).size).toBe(units.length)
})

test('no lesson, exercise or stage comes before a lesson that it needs', () => {
  expect(pathIssues(builtInCourse(), lessons)).toEqual([])
  const order = items.filter(({ isOnPath }) => isOnPath)
  for (const [i, item] of order.entries())
    if (item.kind === 'exercise')
      expect(order.slice(0, i).map(nameOf), item.id).toContain(`lesson ${item.exercise.lesson}`)
})

test("a week's homework comes before the next week", () => {
  const after = (kind, id) => nameOf(itemAfter(items, { kind, id }))
  expect(after('lesson', 'cap')).toBe('exercise abd-register')
  expect(after('exercise', 'abd-register')).toBe('exercise store-durable')
  expect(after('exercise', 'store-durable')).toBe('lesson base')
})

test('the website lists the weeks, and only lessons begin with a link', () => {
  const html = pathsHtml({ paths: [path], exercises: [...exercises, ...stages] }).join('\n')
  expect(html).toMatch(
    /Week 10: Clocks and Spanner<.*\n.*\n.*42-spanner.html.*\n.*exercise-spanner.html.*Stage 5/,
  )
  expect(html.match(/<li><a /g)).toHaveLength(27)
})

test('the course with dates loads, and has the same weeks', () => {
  const course = readCourseFolder(join(packageRoot(), 'lessons/semester'))
  const loaded = loadLessonsOf(course)
  expect(loaded.problems).toEqual([])
  expect(loaded.lessons.map(({ id }) => id)).toEqual(path.lessons.map(({ id }) => id))
  const days = [...Map.groupBy(course.plan, ({ date }) => date).values()]
  const weeks = course.assignments.map(({ title, exercises }, i) => ({
    title,
    lessons: days[i].map(({ lesson }) => lesson),
    exercises: exercises.map(({ id }) => id),
  }))
  expect(weeks).toEqual(path.weeks)
})

test('the homework hides its solutions, and is worth about a point a minute, apart from the warm-up', () => {
  const { assignments } = readCourseFolder(join(packageRoot(), 'lessons/semester'))
  expect(assignments.filter(({ showsSolution }) => showsSolution)).toEqual([])
  const minutes = new Map([...exercises, ...stages].map((one) => [one.id, exerciseMinutes(one)]))
  const assigned = assignments.flatMap(({ exercises }) => exercises)
  const outliers = assigned.filter(({ id, weight }) => Math.abs(weight - minutes.get(id)) > 10)
  expect(outliers).toMatchObject([{ id: 'total-order', weight: 10 }])
})
