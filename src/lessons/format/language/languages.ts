/** Locates the translations of a course: one folder per language, such as `lessons/zh-CN`. */

import { join } from 'node:path'
import { languageTag } from '../../../core/base/text/language.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { tryReadFolder } from '../../../host/files/tryRead.ts'
import type { CourseFolder } from '../course/courseFolder.ts'

/**
 * The catalogs that belong to no lesson: the course's title, units and paths; the glossary's definitions;
 * the final project's briefs; the gallery's titles and tours; and the phrases of the screens and of the website.
 */
export type CourseCatalog = 'names' | 'glossary' | 'project' | 'gallery' | 'screens'

/** A catalog of the text that programs build. `say` uses all those in `runs`. */
export function templateCatalog(courseFolder: string, language: string, name: `${string}/${string}`): string {
  return join(courseFolder, 'lessons', language, `${name}.po`)
}

/** `folder` contains the lesson. The name leaves out the lesson's number, which may change. */
export function lessonCatalog(folder: string, language: string, id: string): string {
  return join(folder, language, `${id}.po`)
}

export function courseCatalog(courseFolder: string, language: string, name: CourseCatalog): string {
  return join(courseFolder, 'lessons', language, 'course', `${name}.po`)
}

/** Returns English, the course's own language, and every language into which it or the program is translated. */
export function languagesOf({
  folder,
  language,
}: Pick<CourseFolder, 'folder' | 'language'>): readonly string[] {
  const translated = [packageRoot(), folder].flatMap((root) => languagesIn(join(root, 'lessons')))
  return [...new Set(['en', ...(language === undefined ? [] : [language]), ...translated])]
}

/** Returns the names of the subfolders that are language tags and contain catalogs. */
export function languagesIn(lessons: string): readonly string[] {
  return tryReadFolder(lessons)
    .sort()
    .filter((name) => languageTag(name) === name)
    .filter((name) =>
      tryReadFolder(join(lessons, name)).some((file) => /^(?:course|exercises|runs)$|\.po$/.test(file)),
    )
}
