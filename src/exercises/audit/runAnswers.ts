/** Runs several answers to an exercise concurrently, repeating some of them to detect nondeterminism. */

import type { NondeterministicCall } from '../../library/kit/checkMessages.ts'
import { mapConcurrently } from '../check/mapConcurrently.ts'
import { SharedChecker, type SharedOptions } from '../check/sharedChecker.ts'
import type { CheckReport, CheckResult, Exercise } from '../format/exercise.ts'

/** An answer to run, with the options for that run. */
export interface AnswerRun extends Omit<SharedOptions, 'types'> {
  readonly file: string
  readonly twice?: boolean
}

export interface Outcome {
  readonly report: CheckReport
  /**
   * The report from a second run with the same seed, or null if the answer ran only once. If a check failed
   * in the first run, only that check is rerun.
   */
  readonly again: CheckReport | null
}

interface RunOptions {
  readonly workers?: number
  readonly isDeep?: boolean
  /** Called before each answer's first run. */
  onAnswer?(file: string): void
}

/**
 * Runs the answers and returns their outcomes in order. Second runs happen last, in new processes and in
 * reverse order. Each answer then has a different predecessor, which exposes state leaking from one answer to
 * the next.
 */
export async function runAnswers(
  exercise: Exercise,
  runs: readonly AnswerRun[],
  { workers = 1, isDeep = false, onAnswer }: RunOptions = {},
): Promise<{ readonly outcomes: readonly Outcome[]; readonly calls: readonly NondeterministicCall[] }> {
  const checkers = Array.from(
    { length: Math.min(workers, runs.length) },
    () => new SharedChecker(exercise, isDeep),
  )
  try {
    const reports = await mapConcurrently(runs, checkers, (run, checker) => {
      onAnswer?.(run.file)
      return checker.check(run.file, { ...run, types: false })
    })
    const twice = [...runs.keys()].filter((i) => runs[i]!.twice && reports[i]!.problem === null).reverse()
    if (twice.length > 0) for (const checker of checkers) checker.restart()
    const second = await mapConcurrently(twice, checkers, (i, checker) => {
      const first = firstNotPassed(reports[i]!)
      const { keepsOrder = false, retested = [] } = reports[i]!
      const { file, expected = null } = runs[i]!
      return checker.check(file, {
        types: false,
        expected,
        keepsOrder,
        retested,
        ...(first && { only: first.name }),
      })
    })
    return {
      outcomes: reports.map((report, i) => ({ report, again: second[twice.indexOf(i)] ?? null })),
      calls: checkers.flatMap((checker) => checker.nondeterministicCalls),
    }
  } finally {
    await Promise.all(checkers.map((checker) => checker.close()))
  }
}

/** Returns the first check that ran and did not pass. */
export function firstNotPassed(report: CheckReport): CheckResult | undefined {
  return report.checks.find((check) => check.verdict !== 'passed' && check.verdict !== 'skipped')
}
