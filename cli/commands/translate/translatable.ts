/** Lists the catalogs that a translation of the current course consists of, and the text of each. */

import { join } from 'node:path'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { plannedPaths } from '../../../src/lessons/format/course/paths.ts'
import { ownTerms } from '../../../src/lessons/format/glossary.ts'
import { incidentsIn } from '../../../src/lessons/format/incident/loadIncidents.ts'
import {
  type CourseCatalog,
  courseCatalog,
  lessonCatalog,
} from '../../../src/lessons/format/language/languages.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { ownLessons } from '../../../src/lessons/format/rules/courseRules.ts'
import { galleryTexts } from '../../../src/lessons/gallery/galleryFile.ts'
import {
  type Passage,
  passagesOf,
  replaceIncident,
  replaceLesson,
  replaceProse,
} from '../../../src/lessons/translate/passages.ts'
import { readExercises, readStages } from '../../course/exercises/readExercises.ts'
import { lessonFolder } from '../../course/readLessons.ts'
import { screenPhrases } from './screenPhrases.ts'

export interface Translatable {
  /** A lesson's id, or a name such as `course/glossary`. */
  readonly name: string
  readonly file: string
  readonly passages: readonly Passage[]
}

export function translatableIn(language: string, all: readonly Lesson[]): readonly Translatable[] {
  const course = currentCourse()
  const lessons = ownLessons(course, all)
  const each = (kind: Passage['kind'], texts: readonly string[]): readonly Passage[] =>
    texts.map((text) => ({ context: '', kind, texts: [text] }))
  const isBuiltIn = course.id === null
  const names = [
    ...lessons.map(({ unit }) => unit),
    ...plannedPaths(course).flatMap(({ title, goal }) => [title, goal]),
  ]
  const stages = isBuiltIn ? readStages() : []
  const titled = isBuiltIn ? [...stages, ...readExercises()] : []
  const others: readonly (readonly [CourseCatalog, readonly Passage[]])[] = [
    ['names', each('name', [...names, ...titled.map(({ title }) => title)])],
    [
      'glossary',
      each(
        'prose',
        ownTerms(course.folder).map(({ says }) => says),
      ),
    ],
    [
      'project',
      stages.flatMap(({ templates }) => passagesOf((replace) => replaceProse(templates!.task, replace))),
    ],
    ['gallery', each('name', isBuiltIn ? galleryTexts() : [])],
    ['screens', each('name', (isBuiltIn ? screenPhrases(course.folder) : null) ?? [])],
  ]
  return [
    ...lessons.map((lesson) => ({
      name: lesson.id,
      file: lessonCatalog(lessonFolder(lesson.file), language, lesson.id),
      passages: passagesOf((replace) => replaceLesson(lesson, replace)),
    })),
    ...incidentsIn(course.folder).incidents.map((incident) => ({
      name: `incident-${incident.id}`,
      file: lessonCatalog(join(course.folder, 'lessons'), language, `incident-${incident.id}`),
      passages: passagesOf((replace) => replaceIncident(incident, replace)),
    })),
    ...others
      .filter(([, passages]) => passages.length > 0)
      .map(([name, passages]) => ({
        name: `course/${name}`,
        file: courseCatalog(course.folder, language, name),
        passages,
      })),
  ]
}
