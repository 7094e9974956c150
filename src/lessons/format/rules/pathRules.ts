/** Checks the paths of a course against its lessons. */

import { suggest } from '../../../core/scenario/words.ts'
import { COURSE_FILE, type CourseFolder, lessonFiles } from '../course/courseFolder.ts'
import { listedLesson, plannedPaths } from '../course/paths.ts'
import type { Lesson } from '../lesson.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'

/** Reports unknown and repeated lessons, and advises on lessons that come before their prerequisites. */
export function pathIssues(course: CourseFolder, lessons: readonly Lesson[]): readonly LessonIssue[] {
  const report = new IssueReporter(COURSE_FILE)
  const ids = lessons.map(({ id }) => id)
  const isInvalidFile = (name: string): boolean =>
    lessonFiles(course).files.some(({ file }) =>
      [file, file.slice(0, -3), file.replace(/^\d+-|\.md$/g, '')].includes(name),
    )
  return plannedPaths(course).flatMap((path) => {
    const taken: string[] = []
    return path.lessons.flatMap(({ lesson: name, line }): LessonIssue[] => {
      const issue = (message: string, remedy: string): LessonIssue =>
        report.issue(line, 'course', `the path "${path.id}" ${message}`, remedy)
      const lesson = listedLesson(name, lessons)
      if (lesson === undefined) {
        // An invalid lesson is reported at its own file.
        if (isInvalidFile(name)) return []
        const remedy = suggest(name, ids, 'add it to the course, or remove it from the path')
        return [issue(`lists "${name}", which is not a lesson of this course`, remedy)]
      }
      if (taken.includes(lesson.id)) return [issue(`lists "${name}" twice`, 'remove one of the two')]
      taken.push(lesson.id)
      // A digest consists of sections that were chosen to stand alone.
      if (path.digest !== undefined) return []
      return lesson.needs
        .filter((id) => ids.includes(id) && !taken.includes(id))
        .map((id) => ({
          ...issue(
            `reaches "${lesson.id}" without "${id}", which it builds on`,
            `list ${id} before it, unless learners on this path already know it`,
          ),
          rule: 'needs',
          isAdvice: true,
        }))
    })
  })
}
