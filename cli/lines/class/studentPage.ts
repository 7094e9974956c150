/** Renders one student's results as an HTML page, including a trace of the first failure in each answer. */

import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { escapeXml } from '../../../src/core/draw/svg/svgParts.ts'
import { safeText, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { SHARED_PROGRAM } from '../../../src/lessons/format/pages/sharedProgram.ts'
import {
  deductionWords,
  firstFailure,
  type GradedAnswer,
  type HandMark,
  type Points,
  pointsOf,
  privateSummary,
  type StudentResult,
  scoreIn,
  studentView,
  submissionMistake,
  weightedText,
  worthOf,
} from '../../../src/teaching/grade/index.ts'
import { pageHtml } from '../../../src/teaching/html/pageHtml.ts'
import PAGE_STYLE from '../../../src/teaching/html/styles/page.css' with { type: 'text' }
import { reportLines } from '../exercise/report.ts'
import type { ReportOptions } from '../exercise/reportOptions.ts'
import { SHARE_WIDTH, SHARED } from '../exercise/share.ts'

/**
 * Returns a self-contained page. It reveals nothing about other students, secret seeds or grader errors, and
 * only the score of the private checks unless `revealsPrivate` is set. `handMarks` has an entry for each of
 * the submission's rows in the gradebook.
 */
export function studentPage(
  result: StudentResult,
  revealsPrivate = false,
  handMarks: readonly (HandMark | null)[] = [],
): string {
  const { student, answers, skipped, points, deduction, assignment } = result
  const notice = deduction === undefined ? submissionMistake(result) : deductionWords(deduction)
  const name = escapeXml(student.name)
  const { sum, remark } = markWords(points, handMarks)
  const body = [
    '<main>',
    `<h1>${name}</h1>`,
    `<p class="facts">${assignment === undefined ? '' : `${escapeXml(assignment.title)}: `}${escapeXml(safeText(sum))}</p>`,
    ...(remark === null ? [] : [`<p><strong>${remark}</strong></p>`]),
    ...(notice === null ? [] : [`<p><strong>${escapeXml(safeText(notice))}</strong></p>`]),
    ...answers.flatMap((answer) => answerHtml(answer, result, revealsPrivate)),
    ...skipped.map(
      (exercise) =>
        `<h2>${escapeXml(exercise.title)}</h2>\n<p>0 of ${worthOf([exercise], assignment)} points: you submitted no answer.</p>`,
    ),
    '</main>',
  ]
  return pageHtml({ title: student.name, head: [`<style>\n${PAGE_STYLE}\n</style>`], body, language: 'en' })
}

/** A team shares one page, so it shows a hand mark only if every member has that mark. */
function markWords(
  points: Points | null,
  handMarks: readonly (HandMark | null)[],
): { readonly sum: string; readonly remark: string | null } {
  const automatic = points === null ? null : `${points.earned} of ${points.most} points`
  const byHand = handMarks.find((one) => one !== null)
  if (byHand === undefined) return { sum: automatic ?? 'Not everything is graded yet.', remark: null }
  const details =
    automatic === null
      ? 'The automatic results below are incomplete.'
      : `The automatic results below come to ${automatic}.`
  return handMarks.every((one) => one?.mark === byHand.mark)
    ? { sum: `${byHand.mark} of ${byHand.maximum} points`, remark: `Your mark was set by hand. ${details}` }
    : {
        sum: 'See the gradebook for your mark.',
        remark: `Some of your team's marks were set by hand. ${details}`,
      }
}

function answerHtml(
  answer: GradedAnswer,
  { assignment }: StudentResult,
  revealsPrivate: boolean,
): readonly string[] {
  const { exercise } = answer
  const { shown, withheld } = studentView(answer, revealsPrivate)
  const points = pointsOf(answer)
  const score = (some: Points): string => `${weightedText(some, exercise, assignment)} points`
  const isWeighted = points !== null && (assignment !== undefined || withheld.length > 0)
  const isLost = withheld.some(({ verdict }) => verdict !== 'passed')
  const advice = isLost ? ' They test the same task, but only your instructor can see what failed.' : ''
  // The report would count its points on another scale than the mark.
  const options = { hidesPoints: isWeighted, hasPrivate: withheld.length > 0 }
  return [
    `<h2>${escapeXml(exercise?.title ?? 'Another file')}${isWeighted ? `: ${score(points)}` : ''}</h2>`,
    ...(withheld.length === 0
      ? []
      : [
          `<p><strong>${privateSummary(withheld)}, for ${score(scoreIn(withheld))}.</strong>${advice}</p>`,
          `<p>The public checks earned ${score(pointsOf(shown)!)}:</p>`,
        ]),
    `<pre>${answerLines(shown, options).map(lineHtml).join('\n')}</pre>`,
  ]
}

function answerLines(answer: GradedAnswer, options: Partial<ReportOptions>): readonly Line[] {
  const { grade, problem } = answer
  if (grade.kind === 'notGraded')
    return wrapSpans(
      plain(`This answer is not graded${problem === null ? ' yet' : `: ${problem}`}.`),
      SHARE_WIDTH,
    )
  return reportLines(grade.report, {
    ...SHARED,
    ...options,
    next: traceLines(answer),
  })
}

function traceLines(answer: GradedAnswer): readonly Line[] {
  const failed = firstFailure(answer)
  const { grade } = answer
  if (grade.kind === 'notGraded' || failed === null || failed.trace === null) return []
  if (grade.secret.includes(failed.name) || failed.isPrivate)
    return [toned('dim', 'This happened in a run that `check` does not include.')]
  return [
    toned('dim', 'Step through the same trace with your own answer:'),
    plain(`${SHARED_PROGRAM} debug ${failed.trace.token}`),
  ]
}

function lineHtml(line: Line): string {
  return line
    .map(({ text, tone }) =>
      tone === 'plain' || text.trim() === ''
        ? escapeXml(text)
        : `<span class="${tone}">${escapeXml(text)}</span>`,
    )
    .join('')
    .trimEnd()
}
