/** Generates the `results/results.json` that Gradescope reads after autograding one student. */
import { safeText } from '../draw/wrap.ts'
import { reasonOf, type StudentResult, submissionMistake, worthOf } from './classResult.ts'
import { explainCheck } from './explainCheck.ts'

/** The values of Gradescope's `visibility` field, which says when students see their results. */
export const VISIBILITIES = ['visible', 'after_due_date', 'after_published', 'hidden'] as const
export type Visibility = (typeof VISIBILITIES)[number]

/**
 * Returns the file's contents, or null if the machine failed to grade an answer. When the file is missing,
 * Gradescope reports an autograder failure and assigns no score. An answer that was submitted incorrectly
 * earns zero points, with an explanation that is always visible so that the student can resubmit.
 */
export function gradescopeResults(student: StudentResult, visibility: Visibility = 'visible'): string | null {
  const { answers, points, skipped } = student
  const mistake = submissionMistake(student)
  if (points === null && mistake === null) return null
  const tests = answers.flatMap((answer) => {
    const { grade, exercise } = answer
    if (grade.kind === 'notGraded') return []
    const { problem, checks } = grade.report
    return checks.map((check) => ({
      name: answers.length + skipped.length === 1 ? check.name : `${exercise?.id}: ${check.name}`,
      score: check.earned,
      max_score: check.points,
      output:
        problem !== null
          ? safeText(`${reasonOf(answer)}\nNext: ${problem.next}`)
          : check.verdict === 'passed'
            ? ''
            : check.verdict === 'skipped'
              ? 'This check was not reached.'
              : explainCheck(check, !grade.secret.includes(check.name)),
      visibility,
    }))
  })
  const missing = skipped.map((exercise) => ({
    name: exercise.id,
    score: 0,
    max_score: worthOf([exercise]),
    output: `Your submission has no answer to ${exercise.id}. Submit it as ${exercise.id}/start.ts.`,
    visibility: 'visible',
  }))
  const results = {
    score: tests.reduce((sum, { score }) => sum + score, 0),
    output: points === null ? safeText(mistake ?? '') : `${points.earned} of ${points.most} points`,
    visibility: points === null ? 'visible' : visibility,
    tests: [...tests, ...missing],
  }
  return `${JSON.stringify(results, null, 2)}\n`
}
