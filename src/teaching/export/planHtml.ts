/** Renders the crash course for the website, where `?plan` reduces a lesson's page to the plan's sections. */
import { t } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { Path } from '../../lessons/format/course/paths.ts'
import { proseOf, type TopicSection, topicSections } from '../../lessons/format/digest/topicSections.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { LIST_PAGES, lessonPageName } from '../../lessons/format/pages/siteNames.ts'
import { anchorOf, headingId, linkableHeadings } from '../../lessons/format/structure/headings.ts'
import { htmlWriter } from '../html/htmlWriter.ts'
import { numberedTitle, type SiteCourse } from './siteCourse.ts'

const planPage = (lesson: Lesson): string => `${lessonPageName(lesson)}?plan`
const link = (href: string, text: string): string => `<a href="${href}">${escapeXml(text)}</a>`
const button = (href: string, text: string): string =>
  `<p><a class="button primary" href="${href}">${escapeXml(text)}</a></p>`

/** Lists the topics and their sections, for the page of paths. */
export function planListHtml(path: Path): readonly string[] {
  const topics = path.lessons.map((lesson) => {
    const items = sectionsOn(path, lesson).map((section) => {
      const time = escapeXml(t('{n} min', { n: section.minutes }))
      return section.heading === null
        ? `<li><details><summary>${escapeXml(section.title)} · ${time}</summary>${htmlWriter().prose(proseOf(section))}</details></li>`
        : `<li>${link(`${planPage(lesson)}#${section.anchor}`, section.title)} · ${time}</li>`
    })
    return `<li>${link(planPage(lesson), numberedTitle(lesson))}<ol>${items.join('')}</ol></li>`
  })
  return [
    `<p>${escapeXml(t('The placement test is only in the terminal. Here you read every topic, in the order below.'))}</p>`,
    button(planPage(path.lessons[0]!), t('Start reading')),
    `<ul class="map" data-path="${path.id}">\n${topics.join('\n')}\n</ul>`,
  ]
}

/** Returns what the bundle `plan` adds to a lesson's page, or nothing if no plan includes the lesson. */
export function planTemplate(lesson: Lesson, { paths }: SiteCourse): readonly string[] {
  const path = paths.find(({ digest }) => digest?.topics.some((topic) => topic.lesson === lesson.id))
  if (path === undefined) return []
  const sections = sectionsOn(path, lesson)
  const n = path.lessons.findIndex(({ id }) => id === lesson.id) + 1
  const next = path.lessons[n]
  const at = sections.findIndex(({ heading }) => heading === null)
  const anchors = sections.toSpliced(at, 1).map(({ anchor }) => anchor)
  const facts = [
    link(`${LIST_PAGES.paths}#path-${path.id}`, path.title),
    escapeXml(t('topic {n} of {all}', { n, all: path.lessons.length })),
    escapeXml(t('{n} min', { n: sections.reduce((sum, { minutes }) => sum + minutes, 0) })),
    link(lessonPageName(lesson), t('Read the whole lesson')),
  ]
  const onward = next
    ? button(planPage(next), t('Next in your plan: {lesson}', { lesson: next.title }))
    : button(LIST_PAGES.cheatSheet, t('That was the last topic. Review with the cheat sheet'))
  return [
    `<template data-mount="plan" data-sections="${anchors.join(' ')}" data-definitions="${at === 0 ? '' : anchors[at]}">`,
    `<p class="facts">${facts.join(' · ')}</p>`,
    `<details open><summary>${escapeXml(sections[at]!.title)}</summary>${htmlWriter().prose(proseOf(sections[at]!))}</details>`,
    `<nav class="next" aria-label="${escapeXml(path.title)}">${onward}</nav>`,
    '</template>',
  ]
}

/** The introduction has the anchor `main`. */
function sectionsOn({ digest }: Path, lesson: Lesson): (TopicSection & { readonly anchor: string })[] {
  const headings = linkableHeadings(lesson)
  return topicSections(digest!.topics.find((one) => one.lesson === lesson.id)!, lesson).map((section) => ({
    ...section,
    anchor: headingId(headings, anchorOf(section.heading ?? '')) ?? 'main',
  }))
}
