/** Chooses the failure that a learner sees first. The order of the checks, and so their points, don't depend on it. */
import type { CheckInfo, CheckResult } from './exercise.ts'

/** Returns the first failure on the happy path, or else the first of all. */
export function shownFailure(checks: readonly CheckResult[]): CheckResult | null {
  const failed = checks.filter(({ verdict }) => verdict !== 'passed' && verdict !== 'skipped')
  return failed.find(({ isHappyPath }) => isHappyPath) ?? failed[0] ?? null
}

/** Like `shownFailure` while the checks still run. Returns null as long as a later result could replace it. */
export function settledFailure(done: readonly CheckResult[], all: readonly CheckInfo[]): CheckResult | null {
  const failed = shownFailure(done)
  const isPending = all.some(({ name, isHappyPath }) => isHappyPath && done.every((one) => one.name !== name))
  return isPending && !failed?.isHappyPath ? null : failed
}
