/** Renders the contents of the website's overviews: assignments, exercises, paths and glossary. */

import { currentLanguage, t, tn } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { type Assignment, INCIDENT_POINTS } from '../../lessons/format/course/assignments.ts'
import { lessonOf } from '../../lessons/format/course/exerciseOrder.ts'
import type { Week } from '../../lessons/format/course/parsePaths.ts'
import { type Path, weekTitle } from '../../lessons/format/course/paths.ts'
import { termLabel } from '../../lessons/format/language/termLabel.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { incidentPageName, LIST_PAGES, PROJECT_PAGE, termId } from '../../lessons/format/pages/siteNames.ts'
import { isChinese } from '../../lessons/search/words.ts'
import { fill } from '../html/fillHtml.ts'
import { htmlWriter } from '../html/htmlWriter.ts'
import { planListHtml } from './planHtml.ts'
import type { SiteExercise } from './siteCourse.ts'
import { linkToExercise, linkToLesson, type SiteCourse, stagesOf } from './siteCourse.ts'

export function sizeOf(lessons: readonly Lesson[]): string {
  const minutes = lessons.reduce((sum, lesson) => sum + lesson.minutes, 0)
  const time =
    minutes < 90
      ? tn(minutes, '{n} minute', '{n} minutes')
      : tn(Math.round(minutes / 60), '{n} hour', '{n} hours')
  return tn(lessons.length, '{n} lesson, about {time}', '{n} lessons, about {time}', { time })
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  return [
    '<div class="wide" tabindex="0"><table>',
    `<tr>${headings.map((text) => `<th>${escapeXml(text)}</th>`).join('')}</tr>`,
    ...rows.map((row) => `<tr>${row.map((html) => `<td>${html}</td>`).join('')}</tr>`),
    '</table></div>',
  ].join('\n')
}

const listHtml = (items: readonly string[]): string =>
  items.length === 0 ? '' : items.reduce((list, item) => fill(t('{list}, {item}'), { list, item }))

const command = (words: string): string => `<code>${SHARED_PROGRAM} ${escapeXml(words)}</code>`

function dueHtml({ due, latePenalty }: Assignment): string {
  const date =
    due === null ? fill(t('no due date')) : fill(t('due {date}'), { date: `<time>${escapeXml(due)}</time>` })
  if (latePenalty === undefined) return date
  const words = latePenalty.isPerDay
    ? t('{date}, late penalty {percent}% per day')
    : t('{date}, late penalty {percent}%')
  return fill(words, { date, percent: latePenalty.percent })
}

/** Returns the assignment's title as a link, followed by its due date. */
export function linkToAssignment(assignment: Assignment): string {
  const href = `${LIST_PAGES.assignments}#assignment-${escapeXml(assignment.id)}`
  return fill(t('{assignment}, {due}'), {
    assignment: `<a href="${href}">${escapeXml(assignment.title)}</a>`,
    due: dueHtml(assignment),
  })
}

/** Every exercise of an assignment must be in the course. */
export function assignmentsHtml({ assignments, exercises }: SiteCourse): readonly string[] {
  return assignments.flatMap((assignment) => {
    const rows = assignment.exercises.map(({ id, weight }) => {
      const exercise = exercises.find((one) => one.id === id)!
      return { link: linkToExercise(exercise), points: weight ?? exercise.points }
    })
    for (const { id, weight } of assignment.incidents ?? []) {
      const link = fill(t('An incident, which you solve and hand in from the terminal: {command}'), {
        command: command(`incident ${id}`),
      })
      rows.push({ link, points: weight ?? INCIDENT_POINTS })
    }
    const total = Number(rows.reduce((sum, { points }) => sum + points, 0).toFixed(2))
    return [
      `<h2 id="assignment-${escapeXml(assignment.id)}">${escapeXml(assignment.title)}</h2>`,
      `<p>${fill(tn(total, '{n} point, {due}.', '{n} points, {due}.'), { due: dueHtml(assignment) })}</p>`,
      table(
        [t('Exercise'), t('Points')],
        rows.map(({ link, points }) => [link, String(points)]),
      ),
      `<p>${fill(t('To get the file that you hand in, open an exercise and choose "Hand in". In the terminal, run {command}.'), { command: command(`submit ${assignment.id}`) })}</p>`,
    ]
  })
}

export function exercisesHtml({ exercises, lessons }: SiteCourse): readonly string[] {
  const rows = exercises.map((exercise) => {
    const lesson = lessonOf(exercise, lessons) ?? lessons.find(({ id }) => id === exercise.lesson)
    const score = `<span data-score="${escapeXml(exercise.id)}"></span>`
    return [linkToExercise(exercise), lesson === undefined ? '' : linkToLesson(lesson), score]
  })
  const project = fill(t('The stages build on each other, and make up {project}.'), {
    project: `<a href="${PROJECT_PAGE}">${fill(t('the final project'))}</a>`,
  })
  return [
    `<div class="exercise-list">${table([t('Exercise'), t('Lesson'), t('Your result')], rows)}</div>`,
    ...(stagesOf({ exercises }).length === 0 ? [] : [`<p class="facts">${project}</p>`]),
  ]
}

export function pathsHtml({ paths, exercises, incidents = [] }: SiteCourse): readonly string[] {
  const incidentsOf = ({ id }: Lesson): string =>
    incidents
      .filter(({ lesson }) => lesson === id)
      .map(
        (one) =>
          ` · <a href="${incidentPageName(one)}">${escapeXml(t('Incident: {title}', { title: one.title }))}</a>`,
      )
      .join('')
  const exercisesOf = (lesson: Lesson): string =>
    exercises
      .filter(({ id }) => lesson.exercises.includes(id))
      .map((one) => ` · ${fill(t('Exercise: {title}'), { title: linkToExercise(one) })}`)
      .join('')
  const language = currentLanguage() === 'en' ? '' : `--language ${currentLanguage()} `
  return [
    `<p>${fill(t('A path is a shorter way through the course, for a particular goal.'))}</p>`,
    ...paths.flatMap((path) => {
      const { id, title, goal, lessons, digest, hasIncidents, hasExercises, omits = digest?.omits } = path
      const size =
        digest === undefined
          ? sizeOf(lessons)
          : t('Selected sections of these lessons, in {n} hours', { n: digest.minutes / 60 })
      const item = (lesson: Lesson): string =>
        `<li>${linkToLesson(lesson)}${hasIncidents ? incidentsOf(lesson) : ''}${hasExercises ? exercisesOf(lesson) : ''}</li>`
      const items = path.weeks?.flatMap((week) => weekItems(week, path, exercises)) ?? lessons.map(item)
      return [
        `<h2 id="path-${escapeXml(id)}">${escapeXml(title)}</h2>`,
        `<p>${escapeXml(goal)}</p>`,
        `<p class="facts">${fill(t('{size}. To follow it in the terminal: {command}', { size }), { command: command(`${language}path ${id}`) })}</p>`,
        ...(omits === undefined ? [] : [`<p>${escapeXml(t(omits))}</p>`]),
        ...(digest === undefined
          ? [`<ul class="map" data-path="${escapeXml(id)}">`, ...items, '</ul>']
          : planListHtml(path)),
      ]
    }),
  ]
}

/** Only a lesson's item begins with a link, which is how the page's script finds the path's lessons. */
function weekItems(week: Week, { lessons, weeks = [] }: Path, exercises: readonly SiteExercise[]): string[] {
  const homework = week.exercises
    .flatMap((id) => exercises.filter((one) => one.id === id))
    .map((one) =>
      one.stage === undefined
        ? fill(t('Exercise: {title}'), { title: linkToExercise(one) })
        : linkToExercise(one),
    )
  return [
    `<li class="week">${escapeXml(weekTitle(week, weeks))}</li>`,
    ...lessons.filter(({ id }) => week.lessons.includes(id)).map((one) => `<li>${linkToLesson(one)}</li>`),
    `<li><span class="facts">${homework.join(' · ')}</span></li>`,
  ]
}

export function glossaryHtml({ terms, lessons }: SiteCourse): readonly string[] {
  const writer = htmlWriter()
  const entries = terms.flatMap(({ term, chinese, aliases = [], says, lessons: ids }) => {
    const links = lessons.filter(({ id }) => ids.includes(id)).map(linkToLesson)
    const readsChinese = currentLanguage() === 'zh-CN' || isChinese(term)
    const names = aliases.filter((name) => readsChinese || !isChinese(name))
    const also =
      names.length === 0
        ? ''
        : `<span class="facts">${escapeXml(t('Also: {names}', { names: commaList(names) }))}</span>`
    return [
      `<dt id="${termId(term)}">${escapeXml(termLabel({ term, chinese }))}</dt>`,
      `<dd>${writer.inline(says)} ${also}<span class="facts">${listHtml(links)}</span></dd>`,
    ]
  })
  return ['<dl>', ...entries, '</dl>']
}
