/** Tests that the map and the suggestions for what to do next follow the learner's path. */
import { expect, test } from 'vitest'
import { partingLines } from '../../../cli/commands/lesson/partingLines.ts'
import { readExercises } from '../../../cli/course/exercises/readExercises.ts'
import { mapItems } from '../../../cli/lines/map/mapItems.ts'
import { itemAfter } from '../../../cli/lines/map/mapProgress.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { LessonModel } from '../../../cli/screens/lesson/lessonModel.ts'
import { followingLesson, nextPlaces } from '../../../cli/screens/lesson/lessonSummary.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { type Progress, withLesson } from '../../../src/learner/workspace/progress.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { type FakeCourse, fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

function courseOn(path: string, finished: readonly string[] = []): FakeCourse {
  const course = fakeCourse(currentLessons())
  course.record((before) =>
    finished.reduce<Progress>((progress, id) => withLesson(progress, id, { finished: true }), {
      ...before,
      path,
    }),
  )
  return course
}

test('p offers the route to the marked lesson, which the map then shows first', {
  tags: 'full',
}, async () => {
  const course = courseOn('everything', ['first-faults'])
  const map = <CourseMap course={course} start={{ kind: 'lesson', id: 'tcc' }} />
  const screen = await Mounted.open(map, { columns: 112, rows: 24 })
  expect(screen.text).toMatch(/Builds on.*\n.*○ 13 /)
  await screen.type('?/path<enter><down><enter>')
  expect(course.progress.path).toBe('tcc')
  expect(screen.text).toContain('╭─ Everything ')
  expect(screen.text).toMatch(/your path: 1 of 5 lessons · \d+ h left/)
  expect(screen.text).toMatch(
    /Route to .*✓ 01 .*▸ ○ 04 .*○ 09 .*Exercise: .* \d+ min.*○ 13 .*○ 14 .*› Tools/s,
  )
})

test("a lesson's end suggests the next lesson of the path before its own exercise", () => {
  const course = courseOn('tcc', ['first-faults', 'exploring'])
  const model = new LessonModel(course.lessons.find(({ id }) => id === 'two-phase-commit')!, course)
  expect(nextPlaces(model, course).map(({ kind, id }) => `${kind} ${id}`)).toEqual([
    'lesson outbox',
    'exercise two-phase-commit',
  ])
  expect(followingLesson(model, course)?.id).toBe('outbox')
  model.close()
})

test("in a week, a lesson's end suggests the homework before the next lesson", () => {
  const course = fakeCourse(currentLessons(), readExercises())
  course.record((before) => ({ ...before, path: 'semester' }))
  const model = new LessonModel(course.lessons.find(({ id }) => id === 'cap')!, course)
  expect(nextPlaces(model, course).map(({ id }) => id)).toEqual(['abd-register', 'cap-register', 'base'])
  model.close()
})

test("a path's exercises come after its lessons and before the rest of the course", () => {
  const items = mapItems(courseOn('tcc', ['first-faults', 'exploring', 'two-phase-commit', 'outbox', 'tcc']))
  const exercise = itemAfter(items, { kind: 'lesson', id: 'tcc' })!
  expect(exercise).toMatchObject({ kind: 'exercise', id: 'two-phase-commit' })
  expect(itemAfter(items, exercise)).toMatchObject({ kind: 'lesson', id: 'order' })
})

test('a path that no longer exists leaves the whole course in its usual order', () => {
  const ids = (path: string): string[] => mapItems(courseOn(path)).map(({ id }) => id)
  expect(ids('gone')).toEqual(ids('everything'))
})

test('quitting says what was saved and what comes next', { tags: 'full' }, () => {
  const course = Object.assign(fakeCourse(currentLessons(), readExercises()), { unsaved: [] })
  const after = (path: string, finished: boolean): string => {
    course.record((before) => ({ ...withLesson(before, 'first-faults', { finished }), path }))
    return partingLines(course, '/work').map(lineText).join('\n')
  }
  expect(partingLines(course, '/work')).toEqual([])
  expect(after('first-hour', false)).toMatch(/saved in \/work\nNext: 01 Faults.*\n.*learn first-faults$/)
  expect(after('first-hour', true)).toMatch(/Book each payment once\n.*check book-once --watch$/)
  expect(after('crash-course', true)).toMatch(/Next: Faults and retries · Timeouts/)
  expect(partingLines({ ...course, unsaved: ['the disk is full'] }, '/work')).toEqual([])
})
