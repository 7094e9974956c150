/** Lays a language's catalogs over the course. This module is loaded only if a language was chosen. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Phrases, setPhrases, t } from '../../core/base/text/language.ts'
import { createTranslator } from '../../core/draw/translate/createTranslator.ts'
import { contentKey } from '../../host/files/contentKey.ts'
import { CourseFileProblem, readCourseFile } from '../../host/files/courseFiles.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { tryReadFolder } from '../../host/files/tryRead.ts'
import { CourseProblem } from '../format/course/courseFolder.ts'
import { type CourseCatalog, courseCatalog, lessonCatalog } from '../format/language/languages.ts'
import { setTranslator } from '../format/language/translator.ts'
import type { Lesson } from '../format/lesson.ts'
import { cachedLesson } from '../format/lessonCache.ts'
import type { LessonBytes } from '../format/lessonSource.ts'
import { bareText, type Catalog, readCatalog, statusOf, translationOf } from './catalog.ts'
import { type Passage, type Replace, replaceIncident, replaceLesson, replaceProse } from './passages.ts'

/** Makes everything that is read from now on appear in `language`, as far as it is translated. */
export function useLanguage(language: string, courseFolder: string): void {
  const tables = new Map<CourseCatalog, Phrases>()
  const table = (name: CourseCatalog): Phrases => {
    if (!tables.has(name)) {
      const files = [...new Set([packageRoot(), courseFolder])].map((root) =>
        courseCatalog(root, language, name),
      )
      tables.set(name, Object.assign(Object.create(null), ...files.map((file) => phrasesIn(file, language))))
    }
    return tables.get(name)!
  }
  const lookUp = (name: CourseCatalog): Replace => {
    const phrases = table(name)
    const replace: Replace = ({ texts: [text = ''] }) => (text in phrases ? [phrases[text]!] : null)
    // An instructor's own terms may have been written in this language.
    return courseFolder === packageRoot() ? withMarks(replace) : replace
  }
  setPhrases(
    language,
    { ...table('gallery'), ...table('screens'), ...table('names') },
    createTranslator(() => runPhrases(language, courseFolder, ['commands', 'checks', 'runs'])),
  )
  setTranslator({
    lesson(lesson, folder, content) {
      const file = lessonCatalog(folder, language, lesson.id)
      const cached = content && existsSync(file) ? cachedTranslation(lesson, content, file, language) : null
      // Spreading a cached lesson would parse its parts.
      const translated = cached ?? translateLesson(lesson, readUsable(file))
      return Object.defineProperties({} as Lesson, {
        ...Object.getOwnPropertyDescriptors(translated),
        unit: { value: t(lesson.unit), enumerable: true },
      })
    },
    incident(incident, folder) {
      const catalog = readUsable(lessonCatalog(folder, language, `incident-${incident.id}`))
      return catalog.size === 0
        ? incident
        : replaceIncident(
            incident,
            withMarks((passage) => translationOf(catalog, passage)),
          )
    },
    definition: (says) => lookUp('glossary')({ context: '', kind: 'prose', texts: [says] })?.[0] ?? says,
    brief: (markdown) => replaceProse(markdown, lookUp('project')),
  })
}

/** Returns the translations of everything that runs and protocols can display. */
export function runPhrases(language: string, courseFolder: string, groups = ['runs']): Phrases {
  const tables = [...new Set([packageRoot(), courseFolder])].flatMap((root) =>
    groups.flatMap((group) =>
      catalogsIn(root, language, group).map((file) => phrasesIn(file, language, group)),
    ),
  )
  return Object.assign({}, ...tables)
}

function catalogsIn(root: string, language: string, group: string): readonly string[] {
  const folder = join(root, 'lessons', language, group)
  return tryReadFolder(folder)
    .sort()
    .flatMap((name) => (name.endsWith('.po') ? join(folder, name) : []))
}

function cachedTranslation(
  lesson: Lesson,
  content: LessonBytes,
  file: string,
  language: string,
): Lesson | null {
  return ignoringProblems(() => cachedLesson(lesson.file, [...content, readCourseFile(file)], language))
}

function translateLesson(lesson: Lesson, catalog: Catalog): Lesson {
  if (catalog.size === 0) return lesson
  return replaceLesson(
    lesson,
    withMarks((passage) => translationOf(catalog, passage)),
  )
}

/** Marks the passages that stay in the original language. Names stay unmarked, because links refer to them. */
function withMarks(replace: Replace): Replace {
  const marked = ({ kind, texts: [first = '', ...rest] }: Passage): readonly string[] | null => {
    if (kind === 'name' || kind === 'drawing') return null
    const isBlock = /^(?:[|>]|[-*] |\d+\. |```|~~~)/.test(first)
    return [`${t('(not translated)')}${isBlock ? '\n\n' : ' '}${first}`, ...rest]
  }
  return (passage) => replace(passage) ?? marked(passage)
}

function readUsable(file: string): Catalog {
  return ignoringProblems(() => readCatalog(file)) ?? new Map()
}

/** A broken catalog must not lock the learner out. The `translate` command reports it. */
function ignoringProblems<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof CourseProblem || error instanceof CourseFileProblem) return null
    throw error
  }
}

/** The usable translations of the built-in catalogs, by `contentKey`. Validating them takes longer than a frame. */
type PhraseCache = { readonly [key: string]: Phrases }

const caches = new Map<string, PhraseCache>()

/** Returns the usable translations in a catalog. The `group` names the cache that the build wrote for it. */
export function phrasesIn(file: string, language: string, group = 'course'): Phrases {
  const content = existsSync(file) ? ignoringProblems(() => readCourseFile(file)) : null
  if (content === null) return {}
  const cache = fileURLToPath(kitFile(`phrases.${language}.${group}.json`))
  caches.getOrInsertComputed(cache, () => (existsSync(cache) ? JSON.parse(readFileSync(cache, 'utf8')) : {}))
  return caches.get(cache)![contentKey(content)] ?? usablePhrases(readUsable(file))
}

function usablePhrases(catalog: Catalog): Phrases {
  return Object.fromEntries(
    [...catalog.values()].flatMap(({ msgid }) => {
      const status = statusOf(catalog, { context: '', kind: 'prose' }, msgid)
      return status.kind === 'translated' ? [[bareText(msgid), status.text]] : []
    }),
  )
}

/** Writes a cache for each folder of catalogs that belong to no lesson, such as `course` and `runs`. */
export function cachePhrases(courseFolder: string, language: string, to: string): void {
  const root = join(courseFolder, 'lessons', language)
  for (const group of tryReadFolder(root).filter((name) => !name.includes('.'))) {
    const entries = catalogsIn(courseFolder, language, group).map((file) => [
      contentKey(readFileSync(file)),
      usablePhrases(readUsable(file)),
    ])
    writeFileSync(join(to, `phrases.${language}.${group}.json`), JSON.stringify(Object.fromEntries(entries)))
  }
}
