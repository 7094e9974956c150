/** Defines the contents of the course website, and the links between its pages. */

import { t } from '../../core/base/text/language.ts'
import { lessonLink } from '../../core/draw/markdown/lessonLinks.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { Assignment } from '../../lessons/format/course/assignments.ts'
import { lessonLabel } from '../../lessons/format/course/courseRoute.ts'
import type { Path } from '../../lessons/format/course/paths.ts'
import type { Term } from '../../lessons/format/glossary.ts'
import type { Incident } from '../../lessons/format/incident/incident.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { shownImage } from '../../lessons/format/media/findImage.ts'
import type { CoursePage } from '../../lessons/format/pages/coursePages.ts'
import { exercisePageName, LIST_PAGES, lessonPageName } from '../../lessons/format/pages/siteNames.ts'
import { headingId, linkableHeadings } from '../../lessons/format/structure/headings.ts'
import type { Manual } from '../../lessons/manual/manualPage.ts'
import { type HtmlWriter, htmlWriter, webLink } from '../html/htmlWriter.ts'
import type { CheatSheet } from './cheatSheet.ts'
import { rootOf } from './siteLanguages.ts'
import { linkedExercise } from './standaloneProse.ts'

export interface SiteCourse {
  readonly title: string
  readonly lessons: readonly Lesson[]
  readonly exercises: readonly SiteExercise[]
  readonly incidents?: readonly Incident[]
  readonly assignments: readonly Assignment[]
  /** The paths other than the whole course. */
  readonly paths: readonly Path[]
  readonly terms: readonly Term[]
  /** Null if there are no takeaways, or if the site must not reveal answers. */
  readonly cheatSheet: CheatSheet | null
  /** The instructor's pages and the getting-started page, in the order of the sidebar. */
  readonly pages: readonly CoursePage[]
  /** An instructor's site has only the part for learners. */
  readonly manual?: Manual
  /** The site's languages, beginning with the one at its root. Default: only the current one. */
  readonly languages?: readonly string[]
  /** The address at which the site is published, ending in a slash. */
  readonly siteUrl?: string | undefined
  /** The address of the program's git repository. */
  readonly repository?: string | undefined
  /** Returns the date of a lesson, such as `2027-02-15`, or null if none is set. */
  dateOf(lesson: Lesson): string | null
}

/** The public part of an exercise. It has no checks, hints or solution, so no page can reveal them. */
export interface SiteExercise {
  readonly id: string
  readonly number: string
  readonly title: string
  readonly kind?: 'app'
  /** The id of the exercise's lesson. */
  readonly lesson: string
  /** Set for a stage of the final project, as are its estimated `minutes`. */
  readonly stage?: number
  readonly minutes?: number
  /** The task description in Markdown, including its title. */
  readonly task: string
  /** The folder that the task's images are relative to. */
  readonly folder?: string
  /** The points of all its checks, which is its default weight in an assignment. */
  readonly points: number
  /** Whether the site has the scripts that its editor and checks need. */
  readonly isLive?: boolean
  /** The Markdown files of its starter. */
  readonly guides?: readonly { readonly name: string; readonly text: string }[]
}

/** Returns the generated lists that have any contents, in the order of the sidebar. */
export function listsOf(
  course: Omit<SiteCourse, 'pages'>,
): readonly { readonly name: string; readonly title: string }[] {
  return [
    { name: LIST_PAGES.assignments, title: t('Assignments'), exists: course.assignments.length > 0 },
    { name: LIST_PAGES.exercises, title: t('Exercises'), exists: course.exercises.length > 0 },
    { name: LIST_PAGES.incidents, title: t('Incidents'), exists: (course.incidents ?? []).length > 0 },
    { name: LIST_PAGES.paths, title: t('Paths'), exists: course.paths.length > 0 },
    { name: LIST_PAGES.cheatSheet, title: t('Cheat sheet'), exists: course.cheatSheet !== null },
    { name: LIST_PAGES.glossary, title: t('Glossary'), exists: true },
    { name: LIST_PAGES.search, title: t('Search'), exists: true },
  ].filter(({ exists }) => exists)
}

export function stagesOf({ exercises }: Pick<SiteCourse, 'exercises'>): readonly SiteExercise[] {
  return exercises.filter(({ stage }) => stage !== undefined).sort((a, b) => a.stage! - b.stage!)
}

/** Returns an exercise's title, after its number if it is a stage. */
export function stagedTitle({ stage, title }: SiteExercise): string {
  return stage === undefined ? title : t('Stage {stage}: {title}', { stage, title })
}

/**
 * Creates a writer that links to the site's lessons and exercises. A link to any other becomes plain text. Images
 * are relative to `folder`, or else to the lessons.
 */
export function siteWriter(course: SiteCourse, current?: Lesson, folder?: string): HtmlWriter {
  return htmlWriter((href, kind) => {
    if (kind === 'image') {
      const image = shownImage(href, folder)
      return image && rootOf(course) + image.address
    }
    const exercise = course.exercises.find((one) => one.id === linkedExercise(href))
    if (exercise !== undefined) return exercisePageName(exercise)
    const id = href.startsWith('#') ? current?.id : lessonLink(href)?.id
    const lesson = course.lessons.find((one) => one.id === id)
    if (lesson === undefined) return webLink(href, kind)
    const [, fragment] = href.split('#')
    const heading = fragment === undefined ? null : headingId(linkableHeadings(lesson), fragment)
    if (heading !== null) return `${lessonPageName(lesson)}#${heading}`
    const fold = fragment?.startsWith('fold-') ? `#${fragment}` : ''
    return webLink(href, kind) ?? lessonPageName(lesson) + fold
  })
}

export function numberedTitle(lesson: Lesson): string {
  return `${lessonLabel(lesson)} ${lesson.title}`
}

export function linkToLesson(lesson: Lesson): string {
  return `<a href="${lessonPageName(lesson)}">${escapeXml(numberedTitle(lesson))}</a>`
}

export function linkToExercise(exercise: SiteExercise): string {
  return `<a href="${exercisePageName(exercise)}">${escapeXml(stagedTitle(exercise))}</a>`
}
