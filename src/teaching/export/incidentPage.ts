/** Renders an incident's page and its data. The script generates the night, so the page itself has little text. */
import { t } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { currentCourse } from '../../lessons/format/course/currentCourse.ts'
import { type Incident, ticketQuote } from '../../lessons/format/incident/incident.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { incidentPageName } from '../../lessons/format/pages/siteNames.ts'
import { fill } from '../html/fillHtml.ts'
import { linkToLesson, type SiteCourse, siteWriter } from './siteCourse.ts'
import { type SiteFile, sitePage } from './sitePage.ts'
import { dataScript } from './siteScripts.ts'

export interface LiveIncident {
  readonly course: string | null
  readonly incident: Incident
  /** Sanitized HTML. The ticket still has its `{victim}`. */
  readonly ticket: string
  readonly debrief: string
}

export function incidentFiles(
  incident: Incident,
  course: SiteCourse,
): { readonly page: SiteFile; readonly script: SiteFile } {
  const { id, title, source } = incident
  const writer = siteWriter(course)
  const lesson = course.lessons.find((one) => one.id === incident.lesson)
  const lessonLink =
    lesson === undefined ? [] : [fill(t('Lesson: {lesson}'), { lesson: linkToLesson(lesson) })]
  const command = fill(t('In a terminal: {command}'), {
    command: `<code>${SHARED_PROGRAM} incident ${id}</code>`,
  })
  const report = source === null ? [] : [`<a href="${escapeXml(source)}">${fill(t('The real report'))}</a>`]
  const main = [
    `<header><h1>${escapeXml(title)}</h1>`,
    `<p class="facts">${[fill(t('Incident')), ...lessonLink, command].join(' · ')}</p></header>`,
    `<div class="incident" data-mount="incident" data-incident="${id}">`,
    `<noscript><p>${fill(t('An incident needs JavaScript.'))}</p></noscript></div>`,
  ]
  const live: LiveIncident = {
    course: currentCourse().id,
    incident,
    ticket: writer.prose(incident.ticket),
    debrief: `${writer.prose(incident.debrief)}<p>${[...report, ...lessonLink].join(' · ')}</p>`,
  }
  return {
    page: sitePage(course, { name: incidentPageName(incident), title, main }),
    script: dataScript(`incidents/${id}`, live),
  }
}

export function incidentsHtml(course: SiteCourse): readonly string[] {
  const { incidents = [], lessons } = course
  const writer = siteWriter(course)
  const ordered = [
    ...lessons.flatMap((lesson) => incidents.filter((one) => one.lesson === lesson.id)),
    ...incidents.filter((one) => !lessons.some(({ id }) => id === one.lesson)),
  ]
  const items = ordered.map((one) => {
    const lesson = lessons.find(({ id }) => id === one.lesson)
    const facts = lesson && fill(t('Lesson: {lesson}'), { lesson: linkToLesson(lesson) })
    const quote = `<blockquote>${writer.inline(ticketQuote(one))}</blockquote>`
    return `<li><a href="${incidentPageName(one)}">${escapeXml(one.title)}</a>${quote}${facts ? `<span class="facts">${facts}</span>` : ''}</li>`
  })
  return [
    `<p>${fill(t('You get a ticket and the logs of a night. Find the cause, reproduce the failure, and choose a fix.'))}</p>`,
    `<ul class="map tickets">\n${items.join('\n')}\n</ul>`,
  ]
}
