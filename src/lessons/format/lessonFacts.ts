/** Puts a lesson's front matter into words, for every medium. */
import { t } from '../../core/base/text/language.ts'
import { andList } from '../../core/base/text/phrasing.ts'
import { currentLessons } from './course/course.ts'
import { lessonNumber } from './course/currentCourse.ts'
import type { Lesson } from './lesson.ts'

export interface LessonFacts {
  /** A few words each, such as the unit. They share the line below the title. */
  readonly labels: readonly string[]
  /** Sentences without a final period, which may each take a line. */
  readonly notes: readonly string[]
}

export function lessonFacts(lesson: Lesson): LessonFacts {
  if (lesson.isNotebook) return { labels: [t('A Splitbrain notebook')], notes: [] }
  return {
    labels: [lesson.unit, t('{n} minutes', { n: lesson.minutes })],
    notes: [prerequisitesText(lesson)].filter((note) => note !== null),
  }
}

/** Returns the list of sources as inline Markdown, with a label on the one to read first. */
export function shownSources({ sources, readFirst }: Lesson): string[] {
  return sources.map((source, i) => (i + 1 === readFirst ? `**${t('Read this first:')}** ${source}` : source))
}

/** Returns a text such as `Builds on 03 Consistency models and 04 Model checking`, or null if the course has none of them. */
function prerequisitesText({ needs }: Lesson): string | null {
  if (needs.length === 0) return null
  const names = currentLessons()
    .filter(({ id }) => needs.includes(id))
    .map((lesson) => `${lessonNumber(lesson)} ${lesson.title}`)
  return names.length === 0 ? null : t('Builds on {lessons}', { lessons: andList(names) })
}
