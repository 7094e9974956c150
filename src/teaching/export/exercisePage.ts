/** Renders an exercise's page. It shows the task without a script, and the script adds the editor and the checks. */

import { t } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import { replaceTitle } from '../../core/draw/markdown/findTitle.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { exerciseTranslator } from '../../exercises/format/exerciseTranslator.ts'
import { chooseReference } from '../../exercises/format/taskReference.ts'
import { algorithmsOf } from '../../lessons/format/algorithm/lessonAlgorithms.ts'
import { assignmentsWith } from '../../lessons/format/course/assignments.ts'
import { lessonOf } from '../../lessons/format/course/exerciseOrder.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { exercisePageName, lessonPageName, PROJECT_PAGE } from '../../lessons/format/pages/siteNames.ts'
import { algorithmAnchor } from '../figure/wholeAlgorithmHtml.ts'
import { fill } from '../html/fillHtml.ts'
import { linkToLesson, type SiteCourse, type SiteExercise, siteWriter } from './siteCourse.ts'
import { rootOf } from './siteLanguages.ts'
import { linkToAssignment } from './siteLists.ts'
import { type SiteFile, sitePage } from './sitePage.ts'

export function exerciseHead(course: SiteCourse): readonly string[] {
  return [`<link rel="stylesheet" href="${rootOf(course)}exercise.css">`]
}

/** The place of the panel that hands in, downloads and imports a learner's work. */
export const WORK_PANEL = '<section class="work" data-mount="work"></section>'

export function exerciseHtml(exercise: SiteExercise, course: SiteCourse): SiteFile {
  const { id, title, task, guides = [], isLive } = exercise
  const writer = siteWriter(course, undefined, exercise.folder)
  const lesson = lessonOf(exercise, course.lessons)
  const place = fill(t('{project}, stage {stage}'), {
    project: `<a href="${PROJECT_PAGE}">${fill(t('The final project'))}</a>`,
    stage: exercise.stage ?? 0,
  })
  const reference = chooseReference(exercise)
  const facts = [
    ...(lesson === undefined ? [] : [fill(t('Lesson: {lesson}'), { lesson: linkToLesson(lesson) })]),
    ...assignmentsWith(id, course.assignments).map((one) =>
      fill(t('Assignment: {assignment}'), { assignment: linkToAssignment(one) }),
    ),
    `<a href="#ctx">${fill(reference.title)}</a>`,
    fill(isLive ? t('Or check your answer in a terminal: {command}') : t('Check your answer: {command}'), {
      command: `<code>${SHARED_PROGRAM} check ${escapeXml(id)}</code>`,
    }),
  ]
  const sections = [
    '<section id="task">',
    ...(exercise.stage === undefined ? [] : [`<p class="kind">${place}</p>`]),
    writer.prose(task).replace(/(?<=<\/h1>)|$/, () => (lesson === undefined ? '' : algorithmLinks(lesson))),
    ...guides.map(
      ({ name, text }) =>
        `<details><summary>${escapeXml(name)}</summary>\n${writer.prose(replaceTitle(text, ''))}</details>`,
    ),
    `<p class="facts">${facts.join('<br>')}</p>`,
    `</section>\n<section id="ctx">\n<h2>${fill(reference.title)}</h2>`,
    writer.prose(exerciseTranslator().reference(reference.text)),
    '</section>',
  ]
  const main = [
    `<div class="exercise" data-mount="exercise" data-exercise="${escapeXml(id)}">\n<div class="panes">`,
    ...sections,
    `</div>\n<section class="workbench" aria-label="${fill(t('Your answer'))}"><noscript><p>${fill(t('The editor needs JavaScript.'))}</p></noscript></section>\n</div>`,
  ]
  return sitePage(course, {
    name: exercisePageName(exercise),
    title,
    head: exerciseHead(course),
    main: isLive ? main : sections,
  })
}

function algorithmLinks(lesson: Lesson): string {
  const links = algorithmsOf(lesson).map(
    ({ id, algorithm }) =>
      `<a href="${lessonPageName(lesson)}#${escapeXml(algorithmAnchor(id))}">${escapeXml(algorithm.title)}</a>`,
  )
  return links.length === 0
    ? ''
    : `\n<p>${fill(t('The algorithm on one card: {titles}'), { titles: commaList(links) })}</p>`
}
