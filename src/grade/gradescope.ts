/** Generates the `results/results.json` that Gradescope reads after autograding one student. */
import { reasonOf, type StudentResult } from './classResult.ts'
import { explainCheck } from './explainCheck.ts'

/**
 * Returns the file's contents, or null if any answer is ungraded. When the file is missing, Gradescope
 * reports an autograder failure and assigns no score.
 */
export function gradescopeResults({ answers, points }: StudentResult): string | null {
  if (points === null) return null
  const tests = answers.flatMap((answer) => {
    const { grade, exercise } = answer
    if (grade.kind === 'notGraded') return []
    const { problem, checks } = grade.report
    return checks.map((check) => ({
      name: answers.length === 1 ? check.name : `${exercise?.id}: ${check.name}`,
      score: check.earned,
      max_score: check.points,
      output:
        problem !== null
          ? `${reasonOf(answer)}\nNext: ${problem.next}`
          : check.verdict === 'passed'
            ? ''
            : check.verdict === 'skipped'
              ? 'This check was not reached.'
              : explainCheck(check, !grade.secret.includes(check.name)),
      visibility: 'visible',
    }))
  })
  const output = `${points.earned} of ${points.most} points`
  return `${JSON.stringify({ score: points.earned, output, visibility: 'visible', tests }, null, 2)}\n`
}
