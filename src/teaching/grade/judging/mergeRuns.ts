/** Merges the reports from running one answer with several seeds. */
import { verdictOf } from '../../../exercises/check/report/results.ts'
import type { CheckReport } from '../../../exercises/format/exercise.ts'

/** The report for a graded answer. */
export interface GradedReport {
  readonly report: CheckReport
  /**
   * The names of the checks that pass with the public seed but fail with a secret one. Their replay tokens
   * reveal the seed, so students must not see them.
   */
  readonly secret: readonly string[]
}

/**
 * Merges the reports, the first of which must come from the public seed. A check passes only if it passes in
 * every run; otherwise its first failing result is used.
 */
export function mergeRuns([first, ...others]: readonly CheckReport[]): GradedReport {
  if (first === undefined) throw new Error('there is no run to merge')
  const secret: string[] = []
  const checks = first.checks.map((check, i) => {
    if (check.verdict !== 'passed') return check
    const other = others.map((report) => report.checks[i]!).find(({ verdict }) => verdict !== 'passed')
    if (other !== undefined) secret.push(check.name)
    return other ?? check
  })
  const problem = first.problem ?? others.find((other) => other.problem !== null)?.problem ?? null
  return {
    report: { ...first, problem, checks, verdict: problem === null ? verdictOf(checks) : 'error' },
    secret,
  }
}
