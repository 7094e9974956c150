/** Renders the course map of the home page. `src/web/page/marks.ts` adds the learner's progress to it. */

import { t } from '../../../core/base/text/language.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { lessonLabel, unitQuestion } from '../../../lessons/format/course/courseRoute.ts'
import { exercisesOf } from '../../../lessons/format/course/exerciseOrder.ts'
import { type Lesson, runsOfUnits } from '../../../lessons/format/lesson.ts'
import {
  exercisePageName,
  incidentPageName,
  LIST_PAGES,
  lessonPageName,
} from '../../../lessons/format/pages/siteNames.ts'
import { fill } from '../../html/fillHtml.ts'
import { projectBanner } from '../projectPage.ts'
import type { SiteCourse } from '../siteCourse.ts'
import { linkToAssignment, sizeOf } from '../siteLists.ts'

export function courseMapHtml(course: SiteCourse): readonly string[] {
  const { lessons, assignments } = course
  const due = assignments.map((one) => `<li>${linkToAssignment(one)}</li>`)
  return [
    ...(due.length === 0 ? [] : [`<h2>${fill(t('Assignments'))}</h2>`, '<ul class="map">', ...due, '</ul>']),
    '<div class="route" id="course-map">',
    `<div class="route-head"><div><h2>${fill(t('Lessons'))}</h2>`,
    `<p>${fill(t('{text}.', { text: sizeOf(lessons) }))}</p></div>`,
    ...startPanel(course),
    '</div>',
    ...projectBanner(course),
    '<div class="units">',
    ...runsOfUnits(lessons).flatMap(({ name, items }) => unitHtml(name, items, course)),
    '</div>\n</div>',
  ]
}

/** Offers the first lesson, until the script replaces it with the one to continue. */
function startPanel({ lessons: [first], paths }: SiteCourse): readonly string[] {
  if (first === undefined) return []
  return [
    `<div class="start"><p class="facts">${fill(t('{n} minutes, with nothing to install', { n: first.minutes }))}</p>`,
    `<p class="title">${escapeXml(first.title)}</p>`,
    `<p class="go"><a class="button primary" href="${lessonPageName(first)}">${fill(t('Start the course'))}</a>`,
    paths.length === 0 ? '' : `<a class="button" href="${LIST_PAGES.paths}">${fill(t('Shorter paths'))}</a>`,
    '</p></div>',
  ]
}

function unitHtml(name: string, lessons: readonly Lesson[], course: SiteCourse): readonly string[] {
  const question = unitQuestion(lessons)
  return [
    `<details class="unit" open><summary><h3>${escapeXml(name)}</h3><span class="count">${fill(t('{part} of {all}', { part: 0, all: lessons.length }))}</span>`,
    question === null ? '' : `<span class="question">${escapeXml(question)}</span>`,
    '</summary><ol>',
    ...lessons.map((lesson) => lessonItem(lesson, course)),
    '</ol></details>',
  ]
}

/** A lesson is followed by its exercises, and by the stages of the project that it prepares for. */
function lessonItem(lesson: Lesson, { lessons, exercises, incidents = [], dateOf }: SiteCourse): string {
  const date = dateOf(lesson)
  const stages = exercises.filter((one) => one.stage !== undefined && one.lesson === lesson.id)
  const tasks = [...new Set([...exercisesOf(lesson, exercises, lessons), ...stages])].map((one) => {
    const { title, stage } = one
    const words =
      stage === undefined
        ? t('Exercise: {title}', { title })
        : t('Project, stage {stage}: {title}', { stage, title })
    return `<a class="task" href="${exercisePageName(one)}">${escapeXml(words)}</a>`
  })
  return [
    `<li><a class="lesson" href="${lessonPageName(lesson)}"><b>${lessonLabel(lesson)}</b> <span>${escapeXml(lesson.title)}</span>`,
    `<small>${date === null ? '' : `<time>${escapeXml(date)}</time> · `}${fill(t('{n} min', { n: lesson.minutes }))}</small></a>`,
    ...tasks,
    ...incidents
      .filter((one) => one.lesson === lesson.id)
      .map(
        (one) =>
          `<a class="task case" href="${incidentPageName(one)}">${escapeXml(t('Incident: {title}', { title: one.title }))}</a>`,
      ),
    '</li>',
  ].join('\n')
}
