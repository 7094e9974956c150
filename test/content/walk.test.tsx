/**
 * Takes the whole course as a new learner, and checks that the right next step is offered each time. Cells
 * return their expected output without running; `auditLessons` and `auditExercises` run them.
 */

import { describe, expect, test } from 'vitest'
import { nextCommand, resumeCommand } from '../../cli/commands/exercise/nextCommand.ts'
import { readExercises } from '../../cli/course/exercises/readExercises.ts'
import { newLessonRun } from '../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { countedCells } from '../../cli/lines/lesson/pieces.ts'
import { type MapItem, mapItems } from '../../cli/lines/map/mapItems.ts'
import { nameOf } from '../../cli/lines/map/mapLines.ts'
import { nextItem } from '../../cli/lines/map/mapProgress.ts'
import { CourseMap } from '../../cli/screens/CourseMap.tsx'
import { LessonModel } from '../../cli/screens/lesson/lessonModel.ts'
import { missingCells, nextPlaces } from '../../cli/screens/lesson/lessonSummary.ts'
import { linesView } from '../../src/core/base/views/view.ts'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { withExercise, withLesson } from '../../src/learner/workspace/progress.ts'
import { cellsOf, type Lesson } from '../../src/lessons/format/lesson.ts'
import { shownOptions } from '../../src/lessons/format/optionOrder.ts'
import type { CellState } from '../../src/lessons/run/cellState.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import { type FakeCourse, fakeCourse } from '../cli/fakes.ts'
import { Mounted } from '../cli/screens/mounted.tsx'

const { lessons } = readLessons()
const exercises = readExercises()

/** Opens the built-in course with no progress. */
function newCourse(): FakeCourse {
  const course = fakeCourse(lessons, exercises)
  course.kernel = recordedKernel
  return course
}

/** A fake kernel that returns the expected output. */
function recordedKernel(lesson: Lesson): KernelClient {
  const notebook = newLessonRun(lesson)
  const runCell = (id: string): CellState => {
    const { states, ...record } = notebook.record
    const state = states.find(({ cell }) => cell.id === id)!
    const expected = 'expected' in state.cell ? state.cell.expected : null
    const done: CellState = { ...state, status: 'done', output: linesView(...(expected ?? '').split('\n')) }
    notebook.adopt({ ...record, states: states.map((one) => (one === state ? done : one)) }, notebook.session)
    return done
  }
  return {
    notebook,
    busy: false,
    stop: () => false,
    close: () => {},
    revise: (text, kept) => notebook.revise(text, kept),
    restart: () => notebook.restart(),
    ask(ask, { done }) {
      if (ask.kind === 'cell') runCell(ask.id)
      done({ kind: 'done', result: null, challenge: null })
    },
  }
}

/** Completes every cell of a lesson and closes it. */
function take(course: FakeCourse, lesson: Lesson) {
  const model = new LessonModel(lesson, course)
  model.enter()
  for (const cell of cellsOf(lesson)) {
    if (cell.kind === 'predict')
      model.predict(
        cell.id,
        shownOptions(cell).findIndex(({ right }) => right),
      )
    else model.run(cell.id)
    if (cell.kind === 'challenge')
      model.setMoves(cell.id, cell.solution, { steps: cell.steps, done: true, says: '' })
  }
  const end = {
    left: missingCells(model),
    next: nextPlaces(model, course).map(({ title }) => title.replace('Exercise:', 'the exercise')),
  }
  model.close()
  return end
}

function pass(course: FakeCourse, { id, checks }: Exercise): void {
  const points = checks.reduce((sum, check) => sum + check.points, 0)
  const result = { held: checks.length, checks: checks.length, earned: points, points, passed: true }
  course.record((progress) => withExercise(progress, id, result))
}

const commandFor = ({ kind, id }: MapItem): RegExp =>
  new RegExp(kind === 'lesson' ? ` learn ${id}$` : ` check ${id} --watch$`)

/** Returns the map's title. */
async function mapStatus(course: FakeCourse): Promise<string> {
  const map = await Mounted.open(<CourseMap course={course} start={null} />)
  return map.lines[0]!
}

describe('from the first lesson to the last', { tags: 'full' }, () => {
  const course = newCourse()
  const all = mapItems(course)

  test('at first nothing is done', async () => {
    expect(await mapStatus(course)).toMatch(`0 of ${lessons.length} lessons · `)
    expect(resumeCommand(course.progress)).toMatch(commandFor(all[0]!))
  })

  test.each(all.map((item, at) => ({ name: `${item.kind} ${item.id}`, item, next: all[at + 1] })))(
    '$name is next, can be done, and leads on',
    ({ item, next }) => {
      expect(nextItem(mapItems(course))).toMatchObject({ kind: item.kind, id: item.id })
      if (item.kind === 'exercise') {
        pass(course, item.exercise)
        const command = nextCommand(item.exercise, course.progress)
        expect(command).toMatch(next === undefined ? /^nothing: you have done all/ : commandFor(next))
        return
      }
      const { left, next: places } = take(course, item.lesson)
      expect(left).toEqual([])
      expect(places[0]).toBe(next === undefined ? undefined : nameOf(next))
    },
  )

  test('no lesson needs one that comes later', () => {
    const later = lessons.flatMap(({ file, needs }, at) =>
      needs.filter((id) => !lessons.slice(0, at).some((one) => one.id === id)).map((id) => `${file}: ${id}`),
    )
    expect(later).toEqual([])
  })

  test('at the end everything is done, and the final project is next', async () => {
    const [ofLessons, ofExercises] = [lessons.length, exercises.length]
    expect(await mapStatus(course)).toMatch(
      `${ofLessons} of ${ofLessons} lessons · ${ofExercises} of ${ofExercises} exercises · all read`,
    )
    expect(resumeCommand(course.progress)).toMatch(/project --stage 1$/)
  })
})

describe('out of order', () => {
  const finish = (course: FakeCourse, isDone: (lesson: Lesson) => boolean): void => {
    for (const lesson of lessons.filter(isDone))
      course.record((progress) => withLesson(progress, lesson.id, { finished: true }))
  }
  const last = lessons.at(-1)!
  const called = ({ number, title }: Lesson): string => `${number} ${title}`

  test('a skipped lesson is offered after the last one', () => {
    const course = newCourse()
    finish(course, ({ id }) => id !== 'base')
    expect(take(course, last).next).toContain('06 BASE and CRDTs')
  })

  test('rereading a lesson leads on to the first unfinished one', () => {
    const course = newCourse()
    finish(course, ({ number }) => number <= '10')
    expect(take(course, lessons[0]!).next).toEqual([
      'the exercise Book each payment once',
      called(lessons[10]!),
    ])
  })

  test('after the last lesson, the remaining exercises are offered', () => {
    const course = newCourse()
    finish(course, () => true)
    expect(take(course, last).next).toEqual([
      nameOf(mapItems(course).find(({ kind }) => kind === 'exercise')!),
    ])
  })

  test('a finished lesson that has gained cells stays finished, and shows what is new', () => {
    const course = newCourse()
    const [lesson] = lessons
    const [added, ...old] = countedCells(lesson!)
    course.record((progress) => withLesson(progress, lesson!.id, { finished: true, done: old }))
    const model = new LessonModel(lesson!, course)
    model.enter()
    expect(missingCells(model)).toEqual([added])
    model.run(old[0]!)
    model.close()
    expect(course.progress.lessons[lesson!.id]?.finished).toBe(true)
  })
})
