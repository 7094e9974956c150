/** Presents the stages of the final project, on a page of its own and in a banner on the course map. */

import { phrase, t, tn } from '../../core/base/text/language.ts'
import { replaceTitle } from '../../core/draw/markdown/findTitle.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { lessonNumber } from '../../lessons/format/course/currentCourse.ts'
import type { CoursePage } from '../../lessons/format/pages/coursePages.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { exercisePageName, PROJECT_PAGE, START_PAGE } from '../../lessons/format/pages/siteNames.ts'
import { fill } from '../html/fillHtml.ts'
import { linkToLesson, type SiteCourse, siteWriter, stagesOf } from './siteCourse.ts'

/** An instructor's page of the same name replaces this text, and the stages follow it. */
export const DEFAULT_PROJECT: CoursePage = {
  name: PROJECT_PAGE,
  title: phrase('Final project'),
  markdown: phrase(
    '# The final project\n\nYou build one replicated key-value store, from a single server that survives a power cut to a cluster that answers `redis-cli`. Each stage says what clients are promised and leaves the design to you. Its checks then crash your servers and partition their network, and show you the run in which a promise broke.\n\nYour code carries over from stage to stage. You can start each stage after the lesson that it names, and passing one also counts for the earlier ones.',
  ),
  links: new Map(),
}

export function projectHtml(course: SiteCourse): readonly string[] {
  const items = stagesOf(course).map((one) => {
    const lesson = course.lessons.find(({ id }) => id === one.lesson)
    const [opening = ''] = replaceTitle(one.task, '')
      .trim()
      .split(/\n\s*\n/)
    const facts = [
      lesson && fill(t('After lesson {lesson}'), { lesson: linkToLesson(lesson) }),
      one.minutes && fill(t('about {n} min', { n: one.minutes })),
    ]
    return [
      `<li><h2><a href="${exercisePageName(one)}"><b>${one.stage}</b> ${escapeXml(one.title)}</a></h2>`,
      siteWriter(course, undefined, one.folder).prose(opening),
      `<p class="facts">${facts.filter(Boolean).join(' · ')} <span data-score="${escapeXml(one.id)}"></span></p></li>`,
    ].join('\n')
  })
  const inTerminal = t(
    'Every stage can be solved in the browser. In a {terminal}, {command} starts your store as real processes, and you can also write it in Python or Go.',
  )
  return [
    '<ol class="stages">',
    ...items,
    '</ol>',
    `<p>${fill(inTerminal, { terminal: `<a href="${START_PAGE}">${fill(t('terminal'))}</a>`, command: `<code>${SHARED_PROGRAM} project run</code>` })}</p>`,
  ]
}

export function projectBanner(course: SiteCourse): readonly string[] {
  const stages = stagesOf(course)
  if (stages.length === 0) return []
  const items = stages.map((one) => {
    const lesson = course.lessons.find(({ id }) => id === one.lesson)
    const after = lesson === undefined ? '' : t('after lesson {number}', { number: lessonNumber(lesson) })
    return `<li><a href="${exercisePageName(one)}"><b>${one.stage}</b> <span>${escapeXml(one.title)}</span> <small>${escapeXml(after)}</small></a></li>`
  })
  const pitch = tn(
    stages.length,
    'Build a key-value store in {n} stage, and then talk to it with redis-cli.',
    'Build a replicated key-value store in {n} stages, and then talk to it with redis-cli.',
  )
  return [
    `<div class="project"><div><h3><a href="${PROJECT_PAGE}">${fill(t('The final project'))}</a></h3>`,
    `<p>${escapeXml(pitch)}</p></div>`,
    '<ol>',
    ...items,
    '</ol></div>',
  ]
}
