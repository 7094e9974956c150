/** Holds the course that this process is working with. */
import { t } from '../../../core/base/text/language.ts'
import { setLessonLabels } from '../../../core/draw/markdown/lessonLinks.ts'
import type { Lesson } from '../lesson.ts'
import { builtInCourse, type CourseFolder, lessonFiles, slugOf } from './courseFolder.ts'

let current: CourseFolder | null = null
let planned: readonly string[] | null = null

/** Returns the course set by `setCurrentCourse`, or the built-in course by default. */
export function currentCourse(): CourseFolder {
  current ??= builtInCourse()
  return current
}

/** Selects the course. Must be called before any course content is read. */
export function setCurrentCourse(course: CourseFolder): void {
  current = course
  planned = null
  setLessonLabels(lessonNumber, (link) => {
    const isOutside = course.plan !== null && !plannedIds().includes(link.id)
    const number = lessonNumber(link)
    return isOutside ? t('built-in lesson {number}', { number }) : t('lesson {number}', { number })
  })
}

/**
 * Returns the number to display for a lesson: its position in `course.yaml` or, if there is no such list, the
 * number in its file name. File names, links and JSON always use the latter.
 */
export function lessonNumber({ id, number }: Pick<Lesson, 'id' | 'number'>): string {
  const at = plannedIds().indexOf(id)
  return at < 0 ? number : twoDigits(at + 1)
}

/** Returns the number that follows the last lesson in `course.yaml`. */
export function numberAfterLessons(): string {
  return twoDigits(plannedIds().length + 1)
}

const twoDigits = (number: number): string => String(number).padStart(2, '0')

/** Uses file names, so that a lesson with an error doesn't shift the numbers of the others. */
function plannedIds(): readonly string[] {
  const course = currentCourse()
  planned ??= course.plan === null ? [] : lessonFiles(course).files.map(({ file }) => slugOf(file))
  return planned
}

/** Returns the date of a lesson, such as `2027-02-15`, or null if `course.yaml` gives none. */
export function dateOf({ id, number }: Pick<Lesson, 'id' | 'number'>): string | null {
  const entry = currentCourse().plan?.find(({ lesson }) => [id, `${number}-${id}`].includes(lesson))
  return entry?.date ?? null
}
