/** Checks a stage of the final project deeply, by repeating its random runs with other seeds in parallel. */
import { hashText } from '../../core/base/random.ts'
import type { Bound } from '../../core/base/verdict.ts'
import { boundText } from '../../core/base/verdict.ts'
import type { Effort } from '../../library/kit/checkFacts.ts'
import type { CheckReport, CheckResult, Exercise } from '../format/exercise.ts'
import { RANDOM_RUNG } from '../format/milestones.ts'
import { Checker, type CheckOptions, selectedChecks } from './checker.ts'
import { inBetterOrder } from './inBetterOrder.ts'
import { mapConcurrently } from './mapConcurrently.ts'
import { verdictOf } from './report/results.ts'

export interface DeepOptions extends CheckOptions {
  /** The number of checks that run at once. It doesn't affect the report. */
  readonly workers: number
  /** How many times each check with random runs is played. Default: 20. */
  readonly rounds?: number
  /** Called whenever a batch has passed, with the numbers of batches and of random runs so far. */
  onProgress?(done: number, all: number, runs: number): void
}

/**
 * The first batch is the ordinary check, and each other one repeats one check. The first failure in that order
 * ends the search. If `signal` aborts it or the store is edited, the report covers the batches that have
 * finished, and is null unless the first one has.
 */
export function checkDeeply(
  exercise: Exercise,
  file: string,
  options: DeepOptions,
): Promise<CheckReport | null> {
  return inBetterOrder(options, (pass) => checkBatches(exercise, file, { ...options, ...pass }))
}

async function checkBatches(
  exercise: Exercise,
  file: string,
  { workers, rounds = 20, onProgress, ...options }: DeepOptions,
): Promise<CheckReport | null> {
  const startedAt = performance.now()
  const batches = batchesOf(exercise, rounds, { ...options, deep: false })
  const checkers = Array.from({ length: Math.min(workers, batches.length) }, () => Checker.watching(exercise))
  const isStopped = (): boolean => options.signal?.aborted === true
  const hashes = new Set<string | undefined>()
  let [done, runs, hasFailed] = [0, 0, false]
  const play = async (batch: CheckOptions, checker: Checker): Promise<CheckReport | null> => {
    if (hasFailed || isStopped() || hashes.size > 1) return null
    // Ctrl-C reaches the fork too, which then looks like a problem of the machine.
    const report = await checker
      .check(file, batch)
      .catch((error) => (isStopped() ? null : Promise.reject(error)))
    if (report === null || isStopped()) return null
    hashes.add(report.codeHash)
    runs += report.checks.reduce((sum, { bounds }) => sum + runsIn(bounds), 0)
    if (report.problem !== null || report.checks.some(isFailure)) hasFailed = true
    else onProgress?.(++done, batches.length, runs)
    return report
  }
  try {
    const [first, ...others] = await mapConcurrently(batches, checkers, play)
    if (!first) return null
    if (first.verdict !== 'passed') return first
    const valid = others.filter((other) => other?.problem === null && other.codeHash === first.codeHash)
    const checks = valid.reduce((sofar, other) => withBatch(sofar, other!.checks), first.checks)
    const deep = valid.length === others.length ? 'finished' : 'stopped'
    return {
      ...first,
      checks,
      verdict: verdictOf(checks),
      deep,
      ms: Math.round(performance.now() - startedAt),
    }
  } finally {
    await Promise.all(checkers.map((checker) => checker.close()))
  }
}

function batchesOf(exercise: Exercise, rounds: number, options: CheckOptions): CheckOptions[] {
  const checks = selectedChecks(exercise, options)
  const names = checks.filter(({ rung }) => rung === RANDOM_RUNG).map(({ name }) => name)
  const repeats = Array.from({ length: rounds - 1 }, (_, round) => hashText(`${options.seed ?? 1} ${round}`))
  return [
    options,
    ...repeats.flatMap((seed) =>
      names.map((only) => ({ ...options, seed, only, types: false, scenarios: false })),
    ),
  ]
}

/** Adds a batch's results to the earlier ones, unless those already have a failure. */
function withBatch(earlier: readonly CheckResult[], batch: readonly CheckResult[]): readonly CheckResult[] {
  if (earlier.some(isFailure)) return earlier
  return earlier.map((check, i) => {
    const later = batch[i]!
    if (later.verdict === 'skipped') return check
    if (isFailure(later)) return later
    const bounds = addBounds([...(check.bounds ?? []), ...(later.bounds ?? [])])
    const warning = check.warning ?? later.warning
    return {
      ...check,
      bounds,
      bound: bounds.map(boundText).join('; '),
      ...(check.effort && later.effort && { effort: addEfforts(check.effort, later.effort) }),
      ...(warning && { warning }),
    }
  })
}

function addEfforts(a: Effort, b: Effort): Effort {
  return { ...a, runs: a.runs + b.runs, moved: (a.moved ?? 0) + (b.moved ?? 0) }
}

/** Adds up the runs of the bounds that have the same faults. */
function addBounds(bounds: readonly Bound[]): Bound[] {
  const groups = Map.groupBy(bounds, ({ budgets }) => budgets.join())
  return [...groups.values()].map((group) => ({ ...group[0]!, runs: runsIn(group) }))
}

function runsIn(bounds: readonly Bound[] = []): number {
  return bounds.reduce((sum, { runs = 0 }) => sum + runs, 0)
}

function isFailure({ verdict }: CheckResult): boolean {
  return verdict !== 'passed' && verdict !== 'skipped'
}
