/** Renders the end of a lesson's page: one next step, and smaller links to the alternatives. */
import { t } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { exercisesOf } from '../../lessons/format/course/exerciseOrder.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { exercisePageName, incidentPageName, lessonPageName } from '../../lessons/format/pages/siteNames.ts'
import { numberedTitle, type SiteCourse, stagedTitle } from './siteCourse.ts'

/** The next step is the lesson's first exercise, or else the next lesson. */
export function endingHtml(lesson: Lesson, { lessons, exercises, incidents = [] }: SiteCourse): string {
  const at = lessons.findIndex(({ id }) => id === lesson.id)
  const [before, after] = [lessons[at - 1], lessons[at + 1]]
  const own = exercisesOf(lessons[at] ?? lesson, exercises, lessons)
  const shared = exercises.filter((one) => lesson.exercises.includes(one.id) && !own.includes(one))
  const link = (page: string, text: string, rel?: string): string =>
    `<a href="${page}"${rel ? ` rel="${rel}"` : ''}>${escapeXml(text)}</a>`
  const [first, ...others] = [
    ...[...own, ...shared].map((one) =>
      link(exercisePageName(one), t('Exercise: {title}', { title: stagedTitle(one) })),
    ),
    ...(after
      ? [link(lessonPageName(after), t('Next: {lesson}', { lesson: numberedTitle(after) }), 'next')]
      : []),
    ...incidents
      .filter((one) => one.lesson === lesson.id)
      .map((one) => link(incidentPageName(one), t('Incident: {title}', { title: one.title }))),
  ]
  const links = [
    ...(first ? [`<p>${first.replace('>', ' class="button primary">')}</p>`] : []),
    ...others,
    ...(before
      ? [link(lessonPageName(before), t('Previous: {lesson}', { lesson: numberedTitle(before) }), 'prev')]
      : []),
  ]
  return `<nav class="next" aria-label="${escapeXml(t('Next'))}">\n${links.join('\n')}\n</nav>`
}
