/** Separates the part of a graded answer that its student may see from the results of the private checks. */
import { count } from '../../../core/base/verdict.ts'
import { verdictOf } from '../../../exercises/check/report/results.ts'
import type { CheckResult } from '../../../exercises/format/exercise.ts'
import { isPrivate, pointsIn } from '../../../exercises/format/privateChecks.ts'
import type { GradedAnswer, Points } from '../classResult.ts'

export interface StudentView {
  /** The answer as if the exercise had only its public checks. */
  readonly shown: GradedAnswer
  readonly withheld: readonly CheckResult[]
}

/** With `revealsPrivate`, nothing is withheld. */
export function studentView(answer: GradedAnswer, revealsPrivate = false): StudentView {
  const { grade } = answer
  if (revealsPrivate || grade.kind === 'notGraded' || !grade.report.checks.some(isPrivate))
    return { shown: answer, withheld: [] }
  const checks = grade.report.checks.filter((check) => !isPrivate(check))
  const verdict = grade.report.problem === null ? verdictOf(checks) : grade.report.verdict
  return {
    shown: { ...answer, grade: { ...grade, report: { ...grade.report, checks, verdict } } },
    withheld: grade.report.checks.filter(isPrivate),
  }
}

export function scoreIn(checks: readonly CheckResult[]): Points {
  return { earned: checks.reduce((sum, { earned }) => sum + earned, 0), most: pointsIn(checks) }
}

/** Summarizes private checks without naming them: `1 of 2 private checks passed`. */
export function privateSummary(withheld: readonly CheckResult[]): string {
  const passed = withheld.filter(({ verdict }) => verdict === 'passed').length
  return `${passed} of ${count(withheld.length, 'private check')} passed`
}
