/** Summarizes a student's result as a short HTML comment for a learning platform. */
import { count } from '../../../core/base/verdict.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { safeText } from '../../../core/draw/wrap.ts'
import type { CheckResult } from '../../../exercises/format/exercise.ts'
import {
  type GradedAnswer,
  isIncident,
  type Points,
  reasonOf,
  type StudentResult,
  submissionMistake,
} from '../classResult.ts'
import { deductionWords } from '../latePenalty.ts'
import { privateSummary, scoreIn, studentView } from '../reports/studentView.ts'
import { applyWeight, roundPoints, worthOf } from '../weights.ts'

// Platforms store these phrases and `N of M points.`, and later runs parse them, so they must not change.
const OPENING = 'Automatic feedback'
const CLOSING = 'End of the automatic feedback.'
const BY_HAND = 'Your mark was set by hand, and may differ from these points.'
/** Matches an earlier comment, even if the platform has stripped its tags or changed their case. */
const EARLIER = new RegExp(`(?:<p>)?${OPENING} on .*${CLOSING}(?:</p>)?`, 'is')

/**
 * Returns the comment for a student. It reveals nothing about other students or the reference. `isKept` means
 * that the row keeps a mark of the instructor's.
 */
export function feedbackComment(student: StudentResult, revealsPrivate: boolean, isKept = false): string {
  const { answers, skipped, points, deduction, assignment } = student
  const title = assignment?.title ?? 'your submission'
  if (points === null)
    return `${element('p', `${OPENING} on ${title}. ${submissionMistake(student)}`)} ${element('p', CLOSING)}`
  return [
    element('p', `${OPENING} on ${title}: ${points.earned} of ${points.most} points.`),
    ...(isKept ? [element('p', BY_HAND)] : []),
    ...(deduction === undefined ? [] : [element('p', deductionWords(deduction))]),
    ...answers.map((answer) => answerHtml(answer, student, revealsPrivate)),
    ...skipped.map((exercise) =>
      element(
        'p',
        `${exercise.title}: 0 of ${worthOf([exercise], assignment)} points. You submitted no answer.`,
      ),
    ),
    element('p', CLOSING),
  ].join(' ')
}

/**
 * Returns the points behind the mark that was uploaded with the automatic comment in `text`. The list is empty
 * if that run kept the instructor's mark, and the result is null if no automatic comment states any points.
 */
export function commentedPoints(text: string): readonly Points[] | null {
  const comment = EARLIER.exec(text.replace(/<\/?p>/g, ' ').replace(/\s+/g, ' '))?.[0] ?? ''
  const [, earned, most, rest] = /: ([\d.]+) of ([\d.]+) points\. ?(.*)/.exec(comment) ?? []
  if (rest === undefined) return null
  return rest.startsWith(BY_HAND) ? [] : [{ earned: Number(earned), most: Number(most) }]
}

/** Adds the comment to what a grader has written, replacing the comment of an earlier run. */
export function mergeComment(existing: string, comment: string): string {
  // Moodle's download holds plain text. Only a worksheet that `grade` wrote holds HTML.
  const html = existing.includes(`<p>${OPENING}`) ? existing : escapeXml(existing)
  return EARLIER.test(html) ? html.replace(EARLIER, () => comment) : `${html} ${comment}`.trim()
}

function answerHtml(answer: GradedAnswer, { assignment }: StudentResult, revealsPrivate: boolean): string {
  const { grade, exercise } = answer
  if (grade.kind === 'notGraded' || exercise === null) return ''
  const score = (checks: readonly CheckResult[]): string => {
    const { earned, most } = scoreIn(checks)
    return `${[earned, most].map((one) => roundPoints(applyWeight(one, exercise, assignment))).join(' of ')} points`
  }
  const { checks, problem, verdict } = grade.report
  const heading = `${exercise.title}: ${score(checks)}.`
  if (verdict === 'passed') return element('p', `${heading} All checks passed.`)
  if (problem !== null) return element('p', `${heading} Your answer doesn't run: ${reasonOf(answer)}`)
  const { withheld } = studentView(answer, revealsPrivate)
  const shown = checks.filter((check) => !withheld.includes(check))
  const failed = shown.filter((check) => check.verdict !== 'passed' && check.verdict !== 'skipped')
  const unreached = shown.filter((check) => check.verdict === 'skipped')
  // Without the first check, the other failures cost nothing more, and would only bury the reason.
  const hasBegun = failed[0] !== checks[0] || isIncident(exercise.id, assignment)
  const listed = hasBegun ? failed : failed.slice(0, 1)
  const others = failed.length - listed.length
  const items = [
    ...(hasBegun ? [] : ['An answer earns points only if it passes the first check.']),
    ...(failed.length + unreached.length === 0 ? [`All public checks passed (${score(shown)}).`] : []),
    ...listed.map((check) => `Failed "${check.name}" (${score([check])}): ${failureText(check)}`),
    ...(others === 0 ? [] : [`${count(others, 'other check')} also failed.`]),
    ...(unreached.length === 0 ? [] : [`The later checks were not reached (${score(unreached)}).`]),
    ...(withheld.length === 0 ? [] : [`${privateSummary(withheld)} (${score(withheld)}).`]),
    ...(assignment?.needsFullPass
      ? ['In this assignment, an answer earns points only if it passes every check.']
      : []),
  ]
  const list = items.map((item) => element('li', item).replace(/`([^`]+)`/g, '<code>$1</code>'))
  return `${element('p', heading)} <ul>${list.join(' ')}</ul>`
}

function failureText({ happened, why }: CheckResult): string {
  const sentences = [happened ?? 'it has no verdict', ...(why === null ? [] : [`Why: ${why}`])]
  // A quoted rule brings its own full stop.
  return sentences.map((text) => (/[.?!]"?$/.test(text) ? text : `${text}.`)).join(' ')
}

function element(tag: string, text: string): string {
  return `<${tag}>${escapeXml(safeText(text))}</${tag}>`
}
