/**
 * Renders an HTML page that shows where a class is struggling.
 *
 * The page names no students, so it can be shown to the class.
 */

import { count } from '../../../src/core/base/verdict.ts'
import { escapeXml } from '../../../src/core/draw/svg/svgParts.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import {
  type Counts,
  type ExerciseCounts,
  hardestChecks,
  hardestQuestions,
  type QuestionCounts,
} from '../../../src/teaching/grade/index.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { pageHtml } from '../../../src/teaching/html/pageHtml.ts'
import PAGE_STYLE from '../../../src/teaching/html/styles/page.css' with { type: 'text' }
import { type ClassCounts, struggleWords } from './classLines.ts'
import STYLE from './classPage.css' with { type: 'text' }

export function classPage({ students, exercises, questions }: ClassCounts): string {
  const checks = hardestChecks(exercises)
  const surprises = hardestQuestions(questions)
  return pageHtml({
    title: 'Where the class struggles',
    head: [`<style>\n${PAGE_STYLE}\n${STYLE}\n</style>`],
    body: [
      '<main>',
      '<h1>Where the class struggles</h1>',
      `<p class="facts">The progress of ${count(students, 'student')}</p>`,
      ...(checks.length === 0 ? [] : ['<h2>The hardest checks</h2>', '<ul>']),
      ...checks.map(
        ({ exercise, check }) =>
          `<li><b>${escapeXml(check.name)}</b> (${escapeXml(exercise.title)}). ${struggleWords(check)}</li>`,
      ),
      ...(checks.length === 0 ? [] : ['</ul>']),
      ...(surprises.length === 0 ? [] : ['<h2>The hardest questions</h2>']),
      ...surprises.map(questionHtml),
      '<h2>Every exercise and check</h2>',
      ...(exercises.length === 0 ? ['<p>Nobody has checked an exercise yet.</p>'] : exercises.map(tableHtml)),
      '</main>',
    ],
  })
}

function questionHtml({ lesson, question, answered, right, chosen }: QuestionCounts): string {
  const { prose, inline } = htmlWriter()
  const answers = shownOptions(question).map(
    (answer) =>
      `<li>${inline(answer.text)} <b>${chosen[answer.index]}</b>${answer.right ? ' <span class="good">(right)</span>' : ''}</li>`,
  )
  return [
    `<section class="predict"><p class="kind">${lessonNumber(lesson)} ${escapeXml(lesson.title)}: ${right} of ${answered} right</p>`,
    prose(question.question),
    `<ul>\n${answers.join('\n')}\n</ul></section>`,
  ].join('\n')
}

function tableHtml(counts: ExerciseCounts): string {
  const { exercise, tried, checks } = counts
  const most = Math.max(1, ...checks.map(({ open }) => open))
  return [
    `<h3>${exerciseNumber(exercise)} ${escapeXml(exercise.title)}</h3>`,
    `<div class="wide" tabindex="0"><table>`,
    '<thead><tr><th scope="col">Check</th><th scope="col">passed</th><th scope="col">stuck</th><th scope="col">gave up</th><th scope="col">hints</th></tr></thead>',
    '<tbody>',
    rowHtml(`All checks, tried by ${tried}`, counts, false),
    ...checks.map((check) => rowHtml(check.name, check, check.open === most)),
    '</tbody></table></div>',
  ].join('\n')
}

function rowHtml(name: string, { passed, open, gaveUp, hinted }: Counts, isMost: boolean): string {
  const cells = [passed, open, gaveUp, hinted].map((number) => `<td>${number}</td>`).join('')
  return `<tr${isMost ? ' class="most"' : ''}><th scope="row">${escapeXml(name)}</th>${cells}</tr>`
}
