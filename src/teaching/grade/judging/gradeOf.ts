/** Converts a judge process's result into a grade, and decides whether the job should be retried. */
import type { CheckReport } from '../../../exercises/format/exercise.ts'
import type { Judgement } from './judgeJob.ts'
import { type GradedReport, mergeRuns } from './mergeRuns.ts'

/** The grade of an answer. `notGraded` implies nothing about the answer and is distinct from zero points. */
export type Grade =
  ({ readonly kind: 'graded' } & GradedReport) | { readonly kind: 'notGraded'; readonly why: string }

export function gradeOf(judgement: Judgement): Grade {
  if (judgement.kind === 'lost') return { kind: 'notGraded', why: judgement.why }
  const { runs } = judgement
  if (runs.some(({ stoppedBy }) => stoppedBy === 'outside'))
    return {
      kind: 'notGraded',
      why: 'it was stopped before it had ended, and no limit of processor time or memory was reached: grade it again when the machine is less busy, or with a larger --timeout',
    }
  const merged = mergeRuns(runs.map((run) => run.report))
  const error = courseError(merged.report)
  return error === null ? { kind: 'graded', ...merged } : { kind: 'notGraded', why: error }
}

/**
 * Returns true if a retry might do better: a run was stopped, or a check or the judge process had an error.
 */
export function shouldRetry(judgement: Judgement): boolean {
  return (
    judgement.kind === 'lost' ||
    judgement.runs.some(({ stoppedBy, report }) => stoppedBy !== null || courseError(report) !== null)
  )
}

/**
 * Describes the first check that ended in an error, which is never the answer's fault (an answer that does
 * not compile runs no checks). Returns null if there is no such check.
 */
function courseError({ checks, problem }: CheckReport): string | null {
  const failed = checks.find(({ verdict }) => verdict === 'error')
  return failed === undefined ? null : (problem?.message ?? `${failed.name}: ${failed.happened}`)
}
