/** Collects what the website of the current course shows, without running a lesson. */

import { t } from '../../../src/core/base/text/language.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { pointsIn } from '../../../src/exercises/format/privateChecks.ts'
import { withStartHere } from '../../../src/exercises/format/startHere.ts'
import { currentCourse, dateOf } from '../../../src/lessons/format/course/currentCourse.ts'
import { EVERYTHING } from '../../../src/lessons/format/course/parsePaths.ts'
import { pathsOf } from '../../../src/lessons/format/course/paths.ts'
import { glossaryOf } from '../../../src/lessons/format/glossary.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import {
  type CoursePage,
  type CoursePages,
  readCoursePages,
} from '../../../src/lessons/format/pages/coursePages.ts'
import { gettingStarted } from '../../../src/lessons/format/pages/gettingStarted.ts'
import { START_PAGE } from '../../../src/lessons/format/pages/siteNames.ts'
import { assignmentIssues } from '../../../src/lessons/format/rules/assignmentRules.ts'
import { readManual } from '../../../src/lessons/manual/readManual.ts'
import { cheatSheetOf } from '../../../src/teaching/export/cheatSheet.ts'
import { listsOf, type SiteCourse, withoutAnswers } from '../../../src/teaching/export/index.ts'
import { runsPrivateProtocol } from '../protocols/privateProtocols.ts'
import { courseMedia } from './courseMedia.ts'

export type SiteAddresses = Pick<SiteCourse, 'siteUrl' | 'repository'>

/** The site can be rendered only if there are no `issues`. */
export function readSite(
  lessons: readonly Lesson[],
  exercises: readonly Exercise[],
  hidesAnswers: boolean,
  addresses: SiteAddresses = {},
  isPrivate: (file: string) => boolean = () => false,
): Pick<CoursePages, 'files' | 'issues'> & { readonly course: SiteCourse } {
  const { id, title, folder, assignments = [] } = currentCourse()
  const sheet = cheatSheetOf(title, lessons)
  const generated: Omit<SiteCourse, 'pages'> = {
    title: id === null ? t('Splitbrain: a course in distributed consistency') : title,
    ...addresses,
    lessons,
    exercises: exercises.map((exercise) => {
      const { id, number, title, lesson, task, stage, folder } = exercise
      const points = pointsIn(exercise.checks) + (privatePartOf(exercise)?.points ?? 0)
      return {
        id,
        number,
        title,
        lesson,
        task: withStartHere(exercise, exercise.linkableTask ?? task),
        folder,
        points,
        ...(exercise.kind !== undefined && { kind: exercise.kind }),
        ...(stage !== undefined && { stage, minutes: exerciseMinutes(exercise) }),
      }
    }),
    // An incident's script has its causes and its debrief.
    incidents: hidesAnswers ? [] : practiceIncidents().filter((one) => !runsPrivateProtocol(one)),
    assignments,
    paths: pathsOf(lessons).filter((path) => path.id !== EVERYTHING),
    terms: glossaryOf(lessons),
    cheatSheet: hidesAnswers || sheet.sections.length === 0 ? null : sheet,
    manual: readManual().slice(0, id === null ? undefined : 1),
    dateOf,
  }
  const lists = listsOf(generated).map(({ name }) => name)
  const { pages, files, issues } = readCoursePages({ folder, lessons, exercises, lists, isPrivate })
  const { images } = courseMedia({
    lessons: hidesAnswers ? lessons.map((lesson) => withoutAnswers({ lesson, cells: [] }).lesson) : lessons,
    exercises,
    incidents: generated.incidents ?? [],
    hidesAnswers,
  })
  const start: CoursePage = {
    name: START_PAGE,
    title: t('Getting started'),
    markdown: gettingStarted({
      course: id === null ? null : title,
      lesson: lessons[0]?.id,
      exercise: assignments[0]?.exercises[0]?.id ?? exercises[0]?.id,
      assignment: assignments[0]?.id,
      isOnSite: true,
      repository: addresses.repository,
    }),
    links: new Map(),
  }
  const unknown = assignmentIssues(
    assignments,
    exercises.map((one) => one.id),
  )
  return {
    course: {
      ...generated,
      pages: pages.some(({ name }) => name === START_PAGE) ? pages : [...pages, start],
    },
    files: new Map([...files, ...images.map(({ path, file }) => [`files/${path}`, file] as const)]),
    issues: [...unknown, ...issues],
  }
}
