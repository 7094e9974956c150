/** Holds the course that this process is working with. */
import { builtInCourse, type CourseFolder } from './courseFolder.ts'
import type { Lesson } from './lesson.ts'

let current: CourseFolder | null = null

/** Returns the course set by `setCurrentCourse`, or the built-in course by default. */
export function currentCourse(): CourseFolder {
  current ??= builtInCourse()
  return current
}

/** Selects the course. Must be called before any course content is read. */
export function setCurrentCourse(course: CourseFolder): void {
  current = course
}

/** Returns the date of a lesson, such as `2027-02-15`, or null if `course.yaml` gives none. */
export function dateOf({ id, number }: Pick<Lesson, 'id' | 'number'>): string | null {
  const planned = currentCourse().plan?.find(({ lesson }) => [id, `${number}-${id}`].includes(lesson))
  return planned?.date ?? null
}
