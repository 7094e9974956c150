/** Assigns exercises to lessons, which determines their order and the numbers shown for them. */

import type { Lesson } from '../lesson.ts'
import { currentLessons } from './course.ts'
import { currentCourse, lessonNumber, numberAfterLessons } from './currentCourse.ts'

interface ExerciseName {
  readonly id: string
  readonly number: string
  /** The id of the exercise's lesson, which defaults to its own id. */
  readonly lesson?: string
  /** Set for a stage of the final project, which draws on several lessons. */
  readonly stage?: number
}

/** Returns the lesson that the exercise names or, if the course omits it, the first one that lists it. */
export function lessonOf(
  { id, lesson = id, stage }: ExerciseName,
  lessons: readonly Lesson[],
): Lesson | undefined {
  const named = stage === undefined ? lessons.find((one) => one.id === lesson) : undefined
  return named ?? lessons.find(({ exercises }) => exercises.includes(id))
}

/** Returns the number to display. If `course.yaml` orders the lessons, it is the number of the lesson. */
export function exerciseNumber(exercise: ExerciseName): string {
  if (exercise.stage !== undefined) return `P${exercise.stage}`
  if (currentCourse().plan === null) return exercise.number
  const lesson = lessonOf(exercise, currentLessons())
  return lesson === undefined ? numberAfterLessons() : lessonNumber(lesson)
}

/** Sorts exercises in the order of their lessons in `course.yaml`. Those without a lesson come last. */
export function inLessonOrder<T extends ExerciseName>(exercises: readonly T[]): readonly T[] {
  if (currentCourse().plan === null) return exercises
  const lessons = currentLessons()
  return [
    ...lessons.flatMap((lesson) => exercisesOf(lesson, exercises, lessons)),
    ...exercises.filter((one) => lessonOf(one, lessons) === undefined),
  ]
}

/** Returns a lesson's exercises in the order of its list, followed by any that it doesn't list. */
export function exercisesOf<T extends ExerciseName>(
  lesson: Lesson,
  exercises: readonly T[],
  lessons: readonly Lesson[],
): readonly T[] {
  const rank = ({ id }: T): number =>
    lesson.exercises.includes(id) ? lesson.exercises.indexOf(id) : lesson.exercises.length
  return exercises.filter((one) => lessonOf(one, lessons) === lesson).sort((a, b) => rank(a) - rank(b))
}
