/** Opens the screen for a lesson or exercise, importing its code on first use. */

import { createElement, type ReactElement } from 'react'
import type { CheckReport } from '../../src/exercises/format/exercise.ts'
import type { Path } from '../../src/lessons/format/course/paths.ts'
import type { Course, ExerciseSession } from '../course/course.ts'
import type { Navigation, Place } from '../hooks/navigation.ts'
import type { OpenPlace, OpenScreen } from '../hooks/screenStack.ts'

export function placesOf(course: Course): OpenPlace {
  return (place, navigation) => {
    if (place.kind === 'incident') return incidentScreen(course, place)
    const open = place.kind === 'lesson' ? openLesson(course, place) : openExercise(course, place, navigation)
    return open?.then((screen) => ({ ...screen, place })) ?? null
  }
}

/** Opens the search screen, with `typed` as the beginning of the query. */
export function showSearch(course: Course, { browse }: Pick<Navigation, 'browse'>, typed = ''): void {
  browse(import('./Search.tsx').then(({ Search }) => createElement(Search, { course, typed })))
}

/** Loads the screen of a path that covers only some sections. */
export async function crashCourseScreen(course: Course, path: Path): Promise<ReactElement> {
  const { CrashCourse } = await import('./review/CrashCourse.tsx')
  return createElement(CrashCourse, { course, path })
}

async function incidentScreen(course: Course, place: Place): Promise<OpenScreen> {
  const { practiceScreen } = await import('./incident/IncidentScreen.tsx')
  return { screen: practiceScreen(course, place.id), place }
}

function openLesson(course: Course, { id, section, repeat, cell, plan }: Place): Promise<OpenScreen> | null {
  const text = course.lessons.find((one) => one.id === id)
  if (text === undefined) return null
  return Promise.all([import('./lesson/Lesson.tsx'), import('./lesson/lessonModel.ts')]).then(
    ([{ Lesson }, { LessonModel }]) => {
      const lesson = new LessonModel(text, course)
      if (section !== undefined) lesson.startAt(section, repeat, plan)
      if (cell !== undefined) lesson.startAtPiece(cell)
      return { screen: createElement(Lesson, { lesson, course }), closed: () => lesson.close() }
    },
  )
}

/**
 * Opens an exercise screen, or returns null for an unknown id. `checkNow` starts a check immediately, which by
 * default happens for unfinished work. When the screen closes, `left` receives the last complete report.
 */
export function openExercise(
  course: Course,
  { id }: Place,
  { show, depth, backTo }: Pick<Navigation, 'show' | 'depth' | 'backTo'>,
  checkNow?: boolean,
  left: (report: CheckReport | null) => void = () => {},
): Promise<OpenScreen> | null {
  const exercise = [...course.exercises, ...(course.stages ?? [])].find((one) => one.id === id)
  if (exercise === undefined) return null
  return Promise.all([
    import('./Exercise.tsx'),
    import('./answerChecks.ts'),
    import('./Debugger.tsx'),
    import('./ContinueOffer.tsx'),
  ]).then(([{ Exercise }, { AnswerChecks }, { Debugger }, { ContinueOffer }]) => {
    const session = course.openExercise(exercise)
    const problem = session.prepare()
    const checks = new AnswerChecks(session, course)
    if (problem === null && (checkNow ?? isUnfinished(session, course))) checks.start()
    const { saveStory } = course
    const walk: Parameters<typeof Exercise>[0]['walk'] = (where, name, trace, notice) =>
      show(createElement(Debugger, { where, stories: [{ name, walk: trace }], saveStory, notice }))
    const watchLive = (): void => {
      const from = depth()
      void import('./answer/openLiveAnswer.tsx').then(({ watchLiveAnswer }) =>
        depth() === from ? watchLiveAnswer(exercise, session.file, { show, depth, backTo }, course) : null,
      )
    }
    const closed = (): void => {
      left(checks.finishedReport)
      checks.close()
    }
    const screen = createElement(Exercise, { checks, course, problem, walk, watchLive })
    return { screen: createElement(ContinueOffer, { checks, course }, screen), closed }
  })
}

/** The stages share one answer, so an edit doesn't mean that the learner has begun this one. */
function isUnfinished({ exercise, isEdited }: ExerciseSession, { progress }: Course): boolean {
  const known = progress.exercises[exercise.id]
  return isEdited && (known === undefined ? exercise.stage === undefined : known.failing !== null)
}
