/** Resolves paths, which are named lists of lessons with a goal. */

import { t } from '../../../core/base/text/language.ts'
import type { Lesson } from '../lesson.ts'
import { BUILT_IN_PATHS } from './builtInPaths.ts'
import type { CourseFolder } from './courseFolder.ts'
import { currentCourse } from './currentCourse.ts'
import type { Week } from './parsePaths.ts'
import { EVERYTHING, type PlannedPath } from './parsePaths.ts'

export interface Path extends Omit<PlannedPath, 'lessons' | 'line'> {
  /** The name by which a learner selects the path. A route to a lesson has the lesson's id. */
  readonly id: string
  /** The lessons in the order in which to take them. */
  readonly lessons: readonly Lesson[]
}

/**
 * Returns the lessons of the path called `name`, or else the one lesson with that id. Returns null if there
 * is neither. Commands use `findLessons`, which also accepts numbers and explains an unknown name.
 */
export function lessonsNamed(name: string, lessons: readonly Lesson[]): readonly Lesson[] | null {
  const lesson = listedLesson(name, lessons)
  return pathsOf(lessons).find(({ id }) => id === name)?.lessons ?? (lesson === undefined ? null : [lesson])
}

/** Returns the course's paths, ending with `everything`. Omits missing lessons, and paths that have none. */
export function pathsOf(lessons: readonly Lesson[], course: CourseFolder = currentCourse()): readonly Path[] {
  const paths = plannedPaths(course).map(({ id, title, goal, lessons: names, line: _, ...options }): Path => {
    const found = names.flatMap(({ lesson }) => listedLesson(lesson, lessons) ?? [])
    return { id, title: t(title), goal: t(goal), lessons: [...new Set(found)], ...options }
  })
  return [
    ...paths.filter((path) => path.lessons.length > 0),
    { id: EVERYTHING, title: t('Everything'), goal: t('The whole course, in order.'), lessons },
  ]
}

/** Returns the path that a learner has stored, or `everything` if there is none or it no longer exists. */
export function chosenPath(id: string | undefined, lessons: readonly Lesson[]): Path {
  const paths = pathsOf(lessons)
  const target = id === undefined ? undefined : listedLesson(id, lessons)
  return (
    paths.find((path) => path.id === id) ?? (target === undefined ? paths.at(-1)! : routeTo(target, lessons))
  )
}

/** Returns the path by which the map orders its lessons. A selection of sections has a screen of its own. */
export function mappedPath(id: string | undefined, lessons: readonly Lesson[]): Path {
  const path = chosenPath(id, lessons)
  return path.digest === undefined ? path : chosenPath(EVERYTHING, lessons)
}

export function plannedPaths(course: CourseFolder): readonly PlannedPath[] {
  return course.id === null ? BUILT_IN_PATHS : (course.paths ?? [])
}

/** Finds a lesson by any name that `course.yaml` may use for it. */
export function listedLesson(name: string, lessons: readonly Lesson[]): Lesson | undefined {
  return lessons.find(({ id, number, file }) => [id, `${number}-${id}`, file].includes(name))
}

/** Returns the shortest path that ends with `target` and includes everything it needs, directly or not. */
export function routeTo(target: Lesson, lessons: readonly Lesson[]): Path {
  const needed = new Set([target.id])
  // A set's iterator also visits the entries that are added during the loop.
  for (const id of needed)
    for (const need of lessons.find((one) => one.id === id)?.needs ?? []) needed.add(need)
  return {
    id: pathsOf(lessons).some(({ id }) => id === target.id) ? `${target.number}-${target.id}` : target.id,
    title: t('Route to {lesson}', { lesson: target.title }),
    goal: t('This lesson and only the lessons that it builds on.'),
    lessons: [...lessons.filter(({ id }) => id !== target.id && needed.has(id)), target],
  }
}

/** Returns a heading such as `Week 6: Paxos`. */
export function weekTitle(week: Week, weeks: readonly Week[]): string {
  return t('Week {n}: {title}', { n: weeks.indexOf(week) + 1, title: t(week.title) })
}
