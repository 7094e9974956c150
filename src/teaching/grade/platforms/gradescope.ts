/** Generates the `results/results.json` that Gradescope reads after autograding one student. */
import { sum } from '../../../core/base/collections.ts'
import { safeText } from '../../../core/draw/wrap.ts'
import type { CheckResult } from '../../../exercises/format/exercise.ts'
import {
  type GradedAnswer,
  isIncident,
  pointsOf,
  reasonOf,
  type StudentResult,
  submissionMistake,
} from '../classResult.ts'
import { explainCheck } from '../reports/explainCheck.ts'
import { privateSummary, studentView } from '../reports/studentView.ts'
import { applyWeight, roundedScores, roundPoints, worthOf } from '../weights.ts'

/** The values of Gradescope's `visibility` field, which says when students see their results. */
export const VISIBILITIES = ['visible', 'after_due_date', 'after_published', 'hidden'] as const
export type Visibility = (typeof VISIBILITIES)[number]

interface Test {
  readonly name: string
  readonly score: number
  readonly max_score: number
  readonly output: string
  readonly visibility: Visibility
}

/**
 * Returns the file's contents, or null if the machine failed to grade an answer. When the file is missing,
 * Gradescope reports an autograder failure and assigns no score. An answer that was submitted incorrectly
 * earns zero points, with an explanation that is always visible so that the student can resubmit.
 */
export function gradescopeResults(
  student: StudentResult,
  visibility: Visibility = 'visible',
  revealsPrivate = false,
): string | null {
  const { answers, points, skipped, assignment } = student
  const mistake = submissionMistake(student)
  if (points === null && mistake === null) return null
  const missing = skipped.map(
    (exercise): Test => ({
      name: exercise.id,
      score: 0,
      max_score: worthOf([exercise], assignment),
      output: `Your submission has no answer to ${exercise.id}. ${howToSubmit(exercise.id, student)}`,
      visibility: 'visible',
    }),
  )
  const tests = answers.flatMap((answer) => testsOf(answer, student, visibility, revealsPrivate))
  // The summary is as visible as the public checks, so it must not include the private checks' points.
  const summary = answers.some((answer) => studentView(answer).withheld.length > 0)
    ? 'Your total includes private checks, whose points are released later.'
    : `${points?.earned} of ${points?.most} points`
  const graded = answers.map((one) => applyWeight(pointsOf(one)?.earned ?? 0, one.exercise, assignment))
  const results = {
    score: points?.earned ?? roundPoints(sum(graded)),
    output: points === null ? safeText(mistake ?? '') : summary,
    // By default this text is rendered as HTML, and it can contain the names of submitted files.
    output_format: 'text',
    stdout_visibility: 'hidden',
    visibility: points === null ? 'visible' : visibility,
    tests: [...tests, ...missing],
  }
  return `${JSON.stringify(results, null, 2)}\n`
}

function howToSubmit(id: string, { assignment }: StudentResult): string {
  return assignment !== undefined && isIncident(id, assignment)
    ? `Answer it with "splitbrain incident ${id} --student ID", then run "splitbrain submit ${assignment.id}", and upload the file that it writes.`
    : `Submit it as ${id}/start.ts.`
}

/**
 * Gradescope withholds the total while any test is invisible. So one delayed test carries the private checks'
 * points, and nothing meant only for staff is a test: it would hide the total for good.
 */
function testsOf(
  answer: GradedAnswer,
  { answers, skipped, assignment }: StudentResult,
  visibility: Visibility,
  revealsPrivate: boolean,
): readonly Test[] {
  const { grade, exercise } = answer
  if (grade.kind === 'notGraded') return []
  const named = (name: string): string =>
    answers.length + skipped.length === 1 ? name : `${exercise?.id}: ${name}`
  const scoreOf = roundedScores(grade.report.checks, exercise, assignment, 2)
  const scored = (name: string, checks: readonly CheckResult[]): Omit<Test, 'output' | 'visibility'> => {
    const { earned, most } = scoreOf(checks)
    return { name: named(name), score: earned, max_score: most }
  }
  const later = visibility === 'hidden' ? 'hidden' : 'after_published'
  const { withheld } = studentView(answer, revealsPrivate)
  const tests: Test[] = grade.report.checks
    .filter((check) => !withheld.includes(check))
    .map((check) => ({
      ...scored(check.name, [check]),
      output: outputOf(answer, check),
      visibility: check.isPrivate ? later : visibility,
    }))
  if (withheld.length > 0)
    tests.push({
      ...scored('Private checks', withheld),
      output: `${privateSummary(withheld)}.`,
      visibility: later,
    })
  return tests
}

function outputOf(answer: GradedAnswer, check: CheckResult): string {
  const { grade } = answer
  if (grade.kind === 'notGraded') return ''
  const { problem } = grade.report
  if (problem !== null) return safeText(`${reasonOf(answer)}\nNext: ${problem.next}`)
  if (check.verdict === 'skipped') return 'This check was not reached.'
  if (check.verdict !== 'passed')
    return explainCheck(check, !grade.secret.includes(check.name) && !check.isPrivate)
  return check.earned === 0 ? 'This check passed, but it earns no points until the first check passes.' : ''
}
