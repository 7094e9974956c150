/** Reports the translations that readers won't get, because the program then falls back to the original text. */

import { join } from 'node:path'
import { CourseFileProblem, readCourseText } from '../../../src/host/files/courseFiles.ts'
import { tryReadTree } from '../../../src/host/files/tryRead.ts'
import { CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { languagesIn } from '../../../src/lessons/format/language/languages.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { catalogOf } from '../../../src/lessons/translate/catalog.ts'
import { coverageOf } from '../../../src/lessons/translate/coverage.ts'
import type { Passage } from '../../../src/lessons/translate/passages.ts'
import { CatalogProblem, lineOfEntry, readPo } from '../../../src/lessons/translate/poFile.ts'
import { translatableIn } from '../translate/translatable.ts'

/** The built-in catalogs are left to their tests, because reading them all takes seconds. */
export function catalogIssues(lessons: readonly Lesson[], isChecked: (owner: string) => boolean) {
  const folder = join(currentCourse().folder, 'lessons')
  return (currentCourse().id === null ? [] : languagesIn(folder)).flatMap((language) => {
    const known = translatableIn(language, lessons)
    const files = tryReadTree(folder).filter(
      (file) => file.startsWith(`${language}/`) && file.endsWith('.po'),
    )
    return files.sort().flatMap((file) => {
      const { name, passages = [] } = known.find((one) => one.file === join(folder, file)) ?? {}
      const owner = lessons.find(({ id }) => id === name)?.file ?? file
      return isChecked(owner) ? issuesIn(folder, file, passages).map((issue) => ({ ...issue, owner })) : []
    })
  })
}

function issuesIn(folder: string, file: string, passages: readonly Passage[]): LessonIssue[] {
  const report = new IssueReporter(file)
  const path = join(folder, file)
  try {
    return coverageOf(catalogOf(readPo(path, true)), passages).flatMap(({ status, entry }) => {
      if (status.kind !== 'invalid' && status.kind !== 'stale') return []
      const line = lineOfEntry(readCourseText(path), entry!.msgid)
      const message = `readers see the original, because this translation is ${status.kind}`
      return status.kind === 'invalid'
        ? report.broken(line, 'translation', message, status.why)
        : report.advice(line, 'translation', message, 'run "translate" with --update, and revise it')
    })
  } catch (error) {
    if (!(error instanceof CourseProblem || error instanceof CourseFileProblem)) throw error
    const line = error instanceof CatalogProblem || error instanceof CourseFileProblem ? (error.line ?? 1) : 1
    return [
      report.broken(line, 'translation', `readers see the original, because ${error.reason}`, error.next),
    ]
  }
}
